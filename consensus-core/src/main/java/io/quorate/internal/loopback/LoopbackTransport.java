package io.quorate.internal.loopback;

import static io.quorate.internal.loopback.LoopbackSender.LARGE;
import static io.quorate.internal.loopback.LoopbackSender.SMALL;

import io.quorate.port.ClientHandler;
import io.quorate.port.InMemoryTransport;
import io.quorate.port.TransportCounters;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.wire.Message;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * A member's transport on a {@link LoopbackNetwork}. For one thread; each member may have its own.
 * A frame may be up to 2 MiB long; a longer one throws an {@link IllegalArgumentException}.
 */
public final class LoopbackTransport extends InMemoryTransport {
    /** A longer reply takes the control link, which is large and which a client has free. */
    private static final int LONG_REPLY = SMALL / 4;

    private final TransportCounters counters = new TransportCounters();
    private final Int2ObjectHashMap<LoopbackSender> senders = new Int2ObjectHashMap<>();
    private final Int2ObjectHashMap<LoopbackSender> replySenders = new Int2ObjectHashMap<>();
    private final LoopbackNetwork network;
    private final int self;
    private final LoopbackInbox inbox;
    private final LoopbackInbox requests;
    private final FrameHandler onClientFrame = this::onClientFrame;
    private ClientHandler clientHandler;

    LoopbackTransport(final LoopbackNetwork network, final int self, final LoopbackInbox inbox,
            final LoopbackInbox requests) {
        this.network = network;
        this.self = self;
        this.inbox = inbox;
        this.requests = requests;
    }

    @Override
    public void peers(final List<Peer> peers) {
        final Set<Integer> ids = peers.stream().map(Peer::id).collect(Collectors.toSet());
        senders.keySet().removeIf(id -> !ids.contains(id));
        for (final int id : ids) {
            if (id != self && !senders.containsKey(id)) {
                senders.put(id, new LoopbackSender(self, network.inboxOf(id), counters,
                        SMALL, LARGE));
            }
        }
    }

    @Override
    public boolean send(final int to, final Message message) {
        message.seal(0);
        final LoopbackSender sender = senders.get(to);
        return sender == null ? lost() : sender.sendControl(message, message.buffer(), 0, 0);
    }

    @Override
    public boolean send(final int to, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        message.seal(length);
        final LoopbackSender sender = senders.get(to);
        return sender == null ? lost() : sender.sendBulk(message, body, offset, length);
    }

    private boolean lost() {
        counters.onLost();
        return true;
    }

    @Override
    public int frameCapacity() {
        return LoopbackLink.MAX_RECORD;
    }

    @Override
    public int poll(final FrameHandler handler, final int limit) {
        return inbox.poll(handler, limit);
    }

    @Override
    public int pollClients(final ClientHandler handler, final int limit) {
        clientHandler = handler;
        return requests.poll(onClientFrame, limit);
    }

    private void onClientFrame(final DirectBuffer buffer, final int offset, final int length) {
        clientHandler.onFrame(requests.currentSender(), buffer, offset, length);
    }

    @Override
    public boolean reply(final long client, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        final int number = (int) client;
        LoopbackSender sender = replySenders.get(number);
        if (sender == null) {
            sender = new LoopbackSender(self, network.client(number), counters, LARGE, SMALL);
            replySenders.put(number, sender);
        }
        if (sender.isReceiverClosed()) {
            replySenders.remove(number);         // a client's number is never reused
            counters.onLost();
            return true;
        }
        message.seal(length);
        return length > LONG_REPLY ? sender.sendControl(message, body, offset, length)
                : sender.sendBulk(message, body, offset, length);
    }

    @Override
    public TransportCounters counters() {
        return counters;
    }

    @Override
    public void close() {
        network.close(self, requests);
        network.inboxOf(self).compareAndSet(inbox, null);
    }
}
