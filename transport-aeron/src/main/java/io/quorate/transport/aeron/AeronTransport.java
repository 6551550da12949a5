package io.quorate.transport.aeron;

import io.quorate.internal.aeron.driver.InterruptDeferral;
import io.quorate.internal.aeron.member.MemberConnections;
import io.quorate.internal.aeron.streams.AeronErrors;
import io.quorate.internal.sockets.WaitsInSelector;
import io.quorate.internal.threads.Uninterrupted;
import io.quorate.port.ClientHandler;
import io.quorate.port.Transport;
import io.quorate.port.TransportCounters;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.security.ClearText;
import io.quorate.security.TrustedKey;
import io.quorate.wire.Message;
import java.nio.channels.Selector;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * A member's transport on an Aeron media driver. For one thread: {@link #poll} also runs the Aeron
 * client and an invoked driver.
 *
 * <p>If the Aeron client or the driver is lost, {@link #poll} reopens all connections. Until then
 * nothing is received, and what is sent is lost. If they cannot be opened for a minute,
 * {@link #poll} throws a {@link TransportException}.
 *
 * <p>Frames that are longer than a datagram are split and reassembled on arrival. A body must not
 * be longer than the limit with which the transport was opened.
 */
final class AeronTransport implements Transport, WaitsInSelector {
    private final ConnectionReopener<MemberConnections> reopener;
    private final TransportCounters counters;
    private final int frameCapacity;
    private List<Peer> peers;                            // null until the node sets them
    private MemberConnections connections;
    private long errorsCounted = AeronErrors.count();
    private boolean isClosed;

    AeronTransport(final ConnectionReopener<MemberConnections> reopener,
            final TransportCounters counters) {
        this.reopener = reopener;
        this.counters = counters;
        connections = reopener.current();
        frameCapacity = connections.frameCapacity();
    }

    @Override
    public int poll(final FrameHandler handler, final int limit) {
        if (isClosed) {
            return 0;
        }
        final boolean wasInterrupted = InterruptDeferral.suspend();
        try {
            final MemberConnections open = reopener.renewed();
            if (open != connections) {
                connections = open;
                onRenewed();
            }
            return open == null ? 0 : open.poll(handler, limit);
        } finally {
            InterruptDeferral.restore(wasInterrupted);
        }
    }

    @Override
    public long piecesFrom(final int memberId) {
        return connections == null ? 0 : connections.piecesFrom(memberId);
    }

    @Override
    public void flush() {
        if (connections != null && !isClosed) {
            connections.flush();
        }
    }

    @Override
    public boolean await(final long timeoutNs) {
        return connections != null && !isClosed && connections.await(timeoutNs);
    }

    @Override
    public Selector selector() {
        return connections == null || isClosed ? null : connections.driver().selectorOfWait();
    }

    @Override
    public long waits() {
        return connections == null ? 0 : connections.driver().selector().waits();
    }

    /** Wakes the thread that waits for messages, if there are open connections. */
    @Override
    public void wake() {
        final MemberConnections awaited = reopener.current();
        if (awaited != null) {
            awaited.wake();
        }
    }

    private void onRenewed() {
        countErrors();
        if (connections != null && peers != null) {
            connections.peers(peers);
        }
    }

    /**
     * Adds the process's new Aeron errors to this transport's counter. Each transport counts them,
     * as a driver's error may concern all.
     */
    private void countErrors() {
        while (errorsCounted < AeronErrors.count()) {
            errorsCounted++;
            counters.onError();
        }
    }

    @Override
    public void peers(final List<Peer> named) {
        peers = List.copyOf(named);
        if (connections != null) {
            Uninterrupted.run(() -> connections.peers(peers));
        }
    }

    @Override
    public boolean send(final int to, final Message message) {
        return connections == null ? lost() : connections.send(to, message);
    }

    @Override
    public boolean send(final int to, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        return connections == null ? lost() : connections.send(to, message, body, offset, length);
    }

    @Override
    public int pollClients(final ClientHandler handler, final int limit) {
        final boolean wasInterrupted = InterruptDeferral.suspend();
        try {
            return connections == null || isClosed ? 0 : connections.pollClients(handler, limit);
        } finally {
            InterruptDeferral.restore(wasInterrupted);
        }
    }

    @Override
    public boolean reply(final long client, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        final boolean wasInterrupted = InterruptDeferral.suspend();
        try {
            return connections == null ? lost()
                    : connections.reply(client, message, body, offset, length);
        } finally {
            InterruptDeferral.restore(wasInterrupted);
        }
    }

    @Override
    public boolean isSealing() {
        return true;
    }

    @Override
    public TrustedKey clientKey(final long client) {
        return connections == null ? null : connections.clients().keyOf(client);
    }

    @Override
    public String clientAddress(final long client) {
        return connections == null ? "" : connections.clients().addressOf(client);
    }

    @Override
    public boolean isReachable(final int memberId) {
        return connections != null && connections.isReachable(memberId);
    }

    @Override
    public TrustedKey memberKey(final int memberId) {
        return connections == null ? null : connections.keyOf(memberId);
    }

    @Override
    public List<ClearText> clearText() {
        return connections == null ? List.of() : connections.clearText();
    }

    private boolean lost() {
        counters.onLost();
        return true;
    }

    @Override
    public int frameCapacity() {
        return frameCapacity;
    }

    @Override
    public TransportCounters counters() {
        countErrors();
        return counters;
    }

    @Override
    public boolean pauseClient(final long client, final boolean isPaused) {
        return false;
    }

    @Override
    public void disconnectClient(final long client) {
        // the client's timeout must do
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            reopener.close();
        }
    }
}
