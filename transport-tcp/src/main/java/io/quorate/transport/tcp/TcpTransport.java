package io.quorate.transport.tcp;

import io.quorate.internal.sealing.SealedFrameHeader;
import io.quorate.internal.sockets.AddressResolver;
import io.quorate.port.ClientHandler;
import io.quorate.port.Transport;
import io.quorate.port.TransportCounters;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.port.TransportFactory.Settings;
import io.quorate.security.ClearText;
import io.quorate.security.TrustedKey;
import io.quorate.transport.tcp.Connection.End;
import io.quorate.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.NanoClock;

/** The transport of a member with {@code transport = tcp}: to the other members, and to clients. */
final class TcpTransport implements Transport {
    static final int FRAME_CAPACITY = (64 << 10) - SealedFrameHeader.OVERHEAD - Integer.BYTES;

    /** For so long after a member has called, messages wait for the connections back to it. */
    private static final long CALL_BACK_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Endpoint endpoint;
    private final Sockets sockets;
    private final MemberPort port;
    private final Int2ObjectHashMap<Lanes> byMember = new Int2ObjectHashMap<>();
    private Lanes[] all = {};
    private boolean isClosed;

    /** The two connections to another member. */
    private final class Lanes {
        private final AddressResolver address;
        private final OutgoingLink control;
        private final OutgoingLink bulk;
        private long calledNs = sockets.nowNs - CALL_BACK_NS;

        Lanes(final int member, final AddressResolver address) {
            this.address = address;
            control = new OutgoingLink(endpoint, member, Lane.CONTROL, List.of(address));
            bulk = new OutgoingLink(endpoint, member, Lane.BULK, List.of(address));
        }

        void tend() {
            final int breaks = control.breaks;
            control.tend();
            if (control.breaks != breaks && control.lastEnd == End.SILENT) {
                bulk.disconnect();
            }
            bulk.tend();
        }

        boolean send(final OutgoingLink link, final Message message, final DirectBuffer body,
                final int offset, final int length) {
            if (!link.isOpen() && sockets.nowNs - calledNs >= CALL_BACK_NS) {
                return lost();
            }
            final boolean isTaken = link.isOpen() && link.send(message, body, offset, length);
            if (!isTaken) {
                endpoint.counters.onRefused();
            }
            return isTaken;
        }
    }

    TcpTransport(final Settings settings, final NanoClock clock) {
        endpoint = new Endpoint(settings, new TransportCounters(), null, clock);
        sockets = endpoint.sockets;
        port = new MemberPort(endpoint, settings, this::onCalled);
        peers(settings.members());
    }

    /** A member that calls is there, so it is called back at once and misses no message. */
    private void onCalled(final Greeting greeting) {
        final Lanes lanes = byMember.get(greeting.from());
        if (lanes != null) {
            lanes.calledNs = sockets.nowNs;
            lanes.control.onCalledBy(greeting.process());
            lanes.bulk.onCalledBy(greeting.process());
        }
    }

    @Override
    public void peers(final List<Peer> peers) {
        if (isClosed) {
            return;
        }
        port.peers(peers);
        for (final Lanes lanes : all) {
            if (lanes.address != port.resolverOf(lanes.control.member)) {
                lanes.control.disconnect();
                lanes.bulk.disconnect();
                byMember.remove(lanes.control.member);
            }
        }
        for (final Peer peer : peers) {
            final AddressResolver address = port.resolverOf(peer.id());
            if (address != null && !byMember.containsKey(peer.id())) {
                byMember.put(peer.id(), new Lanes(peer.id(), address));
            }
        }
        all = byMember.values().toArray(new Lanes[0]);
    }

    @Override
    public int poll(final FrameHandler handler, final int limit) {
        if (isClosed) {
            return 0;
        }
        endpoint.frames = handler;
        endpoint.beginPoll();
        final int upkeep = port.upkeep();
        int frames = sockets.receive(Lane.CONTROL, limit);
        frames += sockets.receive(Lane.BULK, limit - frames);
        for (final Lanes lanes : all) {
            lanes.tend();
        }
        return upkeep + frames + sockets.takeProgress();
    }

    @Override
    public int pollClients(final ClientHandler handler, final int limit) {
        return isClosed ? 0 : port.pollClients(handler, limit);
    }

    @Override
    public boolean send(final int to, final Message message) {
        final Lanes lanes = byMember.get(to);
        return lanes == null ? lost() : lanes.send(lanes.control, message, message.buffer(), 0, 0);
    }

    @Override
    public boolean send(final int to, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        final Lanes lanes = byMember.get(to);
        return lanes == null ? lost() : lanes.send(lanes.bulk, message, body, offset, length);
    }

    private boolean lost() {
        endpoint.counters.onLost();
        return true;
    }

    @Override
    public boolean reply(final long client, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        return port.reply(client, message, body, offset, length);
    }

    @Override
    public boolean pauseClient(final long client, final boolean isPaused) {
        return port.pauseClient(client, isPaused);
    }

    @Override
    public void disconnectClient(final long client) {
        port.disconnectClient(client);
    }

    @Override
    public void flush() {
        sockets.flush();
    }

    @Override
    public boolean await(final long timeoutNs) {
        return !isClosed && sockets.await(timeoutNs);
    }

    @Override
    public void wake() {
        sockets.wake();
    }

    @Override
    public int frameCapacity() {
        return FRAME_CAPACITY;
    }

    @Override
    public long piecesFrom(final int memberId) {
        return port.piecesFrom(memberId);
    }

    @Override
    public boolean isSealing() {
        return true;
    }

    @Override
    public TrustedKey clientKey(final long client) {
        return port.clientKey(client);
    }

    @Override
    public String clientAddress(final long client) {
        return port.clientAddress(client);
    }

    @Override
    public TrustedKey memberKey(final int memberId) {
        final IncomingLink from = port.controlFrom(memberId);
        final Lanes to = byMember.get(memberId);
        return from != null && from.key() != null ? from.key()
                : to == null ? null : to.control.provenKey;
    }

    @Override
    public boolean isReachable(final int memberId) {
        final Lanes lanes = byMember.get(memberId);
        return lanes != null && lanes.control.isOpen() && port.controlFrom(memberId) != null;
    }

    @Override
    public List<ClearText> clearText() {
        final List<ClearText> clear = new ArrayList<>();
        for (final Lanes lanes : all) {
            final IncomingLink from = port.controlFrom(lanes.control.member);
            final String reason = lanes.control.whyClear() != null ? lanes.control.whyClear()
                    : from == null ? null : from.whyClear();
            if (reason != null) {
                clear.add(new ClearText(lanes.control.member, lanes.address.toString(), reason));
            }
        }
        clear.addAll(port.clearClients());
        return clear;
    }

    @Override
    public TransportCounters counters() {
        return endpoint.counters;
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            sockets.close();
            byMember.clear();
        }
    }
}
