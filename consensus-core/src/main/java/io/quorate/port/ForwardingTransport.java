package io.quorate.port;

import io.quorate.security.ClearText;
import io.quorate.security.TrustedKey;
import io.quorate.wire.Message;
import java.util.List;
import org.agrona.DirectBuffer;

/** Passes every call on to another transport. Extend it to change some of the calls. */
public abstract class ForwardingTransport implements Transport {
    /** The transport that gets the calls. */
    protected final Transport transport;

    /** Passes calls on to {@code transport}. */
    protected ForwardingTransport(final Transport transport) {
        this.transport = transport;
    }

    @Override
    public boolean send(final int to, final Message message) {
        return transport.send(to, message);
    }

    @Override
    public boolean send(final int to, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        return transport.send(to, message, body, offset, length);
    }

    @Override
    public int frameCapacity() {
        return transport.frameCapacity();
    }

    @Override
    public int poll(final FrameHandler handler, final int limit) {
        return transport.poll(handler, limit);
    }

    @Override
    public long piecesFrom(final int memberId) {
        return transport.piecesFrom(memberId);
    }

    @Override
    public void flush() {
        transport.flush();
    }

    @Override
    public int pollClients(final ClientHandler handler, final int limit) {
        return transport.pollClients(handler, limit);
    }

    @Override
    public boolean reply(final long client, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        return transport.reply(client, message, body, offset, length);
    }

    @Override
    public boolean pauseClient(final long client, final boolean isPaused) {
        return transport.pauseClient(client, isPaused);
    }

    @Override
    public void disconnectClient(final long client) {
        transport.disconnectClient(client);
    }

    @Override
    public void peers(final List<TransportFactory.Peer> peers) {
        transport.peers(peers);
    }

    @Override
    public boolean await(final long timeoutNs) {
        return transport.await(timeoutNs);
    }

    @Override
    public void wake() {
        transport.wake();
    }

    @Override
    public boolean isSealing() {
        return transport.isSealing();
    }

    @Override
    public TrustedKey clientKey(final long client) {
        return transport.clientKey(client);
    }

    @Override
    public String clientAddress(final long client) {
        return transport.clientAddress(client);
    }

    @Override
    public boolean isReachable(final int memberId) {
        return transport.isReachable(memberId);
    }

    @Override
    public TrustedKey memberKey(final int memberId) {
        return transport.memberKey(memberId);
    }

    @Override
    public List<ClearText> clearText() {
        return transport.clearText();
    }

    @Override
    public TransportCounters counters() {
        return transport.counters();
    }

    @Override
    public void close() {
        transport.close();
    }
}
