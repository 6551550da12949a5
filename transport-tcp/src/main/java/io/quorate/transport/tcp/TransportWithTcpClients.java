package io.quorate.transport.tcp;

import io.quorate.internal.sockets.WaitsInSelector;
import io.quorate.port.ClientHandler;
import io.quorate.port.ForwardingTransport;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.port.TransportFactory.Settings;
import io.quorate.security.ClearText;
import io.quorate.security.TrustedKey;
import io.quorate.wire.Message;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

/**
 * Adds a TCP port for clients to a member whose transport is another one, such as Aeron.
 *
 * <p>Between waits, the member's thread checks the TCP sockets with a system call of their own.
 * While no TCP client is connected, it does so only after a millisecond without a wait or a check,
 * so that an unused port adds no system call to a commit.
 *
 * <p>With {@code transport.aeron.threading = shared}, that thread waits in no selector. An idle
 * member then notices its first TCP connection only when its wait ends, after up to 20 ms.
 */
final class TransportWithTcpClients extends ForwardingTransport {
    private final Endpoint endpoint;
    private final Sockets sockets;
    private final MemberPort port;
    private boolean isTcpFirst;
    private boolean isClosed;

    TransportWithTcpClients(final Transport ofMembers, final Settings settings,
            final NanoClock clock) {
        super(ofMembers);
        endpoint = new Endpoint(settings, ofMembers.counters(), ofMembers::wake, clock);
        sockets = endpoint.sockets;
        port = new MemberPort(endpoint, settings, null);
    }

    private static boolean isTcp(final long client) {
        return client >= MemberPort.FIRST_NUMBER;
    }

    /** The two kinds of clients take turns at going first, so that the limit starves neither. */
    @Override
    public int pollClients(final ClientHandler handler, final int limit) {
        if (isClosed) {
            return 0;
        }
        sockets.isOnlyListening = port.isUnused();
        endpoint.beginPoll();
        final int upkeep = port.upkeep();
        isTcpFirst = !isTcpFirst;
        int frames = isTcpFirst ? port.pollClients(handler, limit) : 0;
        frames += frames < limit ? transport.pollClients(handler, limit - frames) : 0;
        frames += isTcpFirst ? 0 : port.pollClients(handler, limit - frames);
        return upkeep + frames + sockets.takeProgress();
    }

    @Override
    public boolean reply(final long client, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        return isTcp(client) ? port.reply(client, message, body, offset, length)
                : transport.reply(client, message, body, offset, length);
    }

    @Override
    public boolean pauseClient(final long client, final boolean isPaused) {
        return isTcp(client) ? port.pauseClient(client, isPaused)
                : transport.pauseClient(client, isPaused);
    }

    @Override
    public void disconnectClient(final long client) {
        if (isTcp(client)) {
            port.disconnectClient(client);
        } else {
            transport.disconnectClient(client);
        }
    }

    @Override
    public void flush() {
        transport.flush();
        sockets.flush();
    }

    /**
     * Waits for both transports in one system call. If the other one waits in no selector, the
     * thread may wait there only while no client would wait with it.
     */
    @Override
    public boolean await(final long timeoutNs) {
        if (!isClosed && transport instanceof WaitsInSelector other && other.selector() != null) {
            return sockets.awaitWith(other, timeoutNs);
        }
        return port.isUnused() && transport.await(timeoutNs);
    }

    @Override
    public void peers(final List<Peer> peers) {
        transport.peers(peers);
        port.peers(peers);
    }

    @Override
    public TrustedKey clientKey(final long client) {
        return isTcp(client) ? port.clientKey(client) : transport.clientKey(client);
    }

    @Override
    public String clientAddress(final long client) {
        return isTcp(client) ? port.clientAddress(client) : transport.clientAddress(client);
    }

    @Override
    public List<ClearText> clearText() {
        return Stream.concat(transport.clearText().stream(), port.clearClients().stream()).toList();
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            try (transport) {
                sockets.close();
            }
        }
    }
}
