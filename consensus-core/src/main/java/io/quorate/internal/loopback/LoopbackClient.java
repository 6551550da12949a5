package io.quorate.internal.loopback;

import io.quorate.port.InMemoryClientTransport;
import io.quorate.port.Transport.FrameHandler;
import io.quorate.port.TransportCounters;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.wire.Message;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;

/** A client's transport on a {@link LoopbackNetwork}. For one thread; members may run on others. */
final class LoopbackClient extends InMemoryClientTransport {
    private final TransportCounters counters = new TransportCounters();
    private final Int2ObjectHashMap<LoopbackSender> senders = new Int2ObjectHashMap<>();
    private final AtomicReference<LoopbackInbox> registration;
    private final int self;
    private final IntFunction<AtomicReference<LoopbackInbox>> requestInbox;
    private final LoopbackInbox inbox;
    private final Runnable onClose;

    /**
     * Creates a client without connections; {@link #members} adds them.
     *
     * @param self         the client's number
     * @param requestInbox gives the inbox of a member
     * @param onClose      run when it closes
     */
    LoopbackClient(final int self, final AtomicReference<LoopbackInbox> registration,
            final IntFunction<AtomicReference<LoopbackInbox>> requestInbox,
            final Runnable onClose) {
        this.self = self;
        this.registration = registration;
        this.requestInbox = requestInbox;
        this.onClose = onClose;
        inbox = registration.get();
    }

    @Override
    public boolean canChangeMembers() {
        return true;
    }

    /** Adds senders for new members. Ignores addresses; a sender to a removed member may stay. */
    @Override
    public void members(final List<Peer> members) {
        for (final Peer member : members) {
            if (!senders.containsKey(member.id())) {
                senders.put(member.id(), new LoopbackSender(self, requestInbox.apply(member.id()),
                        counters, LoopbackSender.SMALL, LoopbackSender.LARGE));
            }
        }
    }

    @Override
    public boolean send(final int member, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        message.seal(length);
        return senders.get(member).sendBulk(message, body, offset, length);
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
    public void close() {
        if (registration.compareAndSet(inbox, null)) {
            senders.values().forEach(LoopbackSender::close);
            onClose.run();
        }
    }
}
