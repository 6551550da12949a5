package io.quorate.client;

import io.quorate.node.ConfigException;
import io.quorate.node.config.SecuritySettings;
import io.quorate.port.ClientTransport;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory;
import io.quorate.security.KeyListChangeGuard;
import io.quorate.wire.Message;
import java.util.List;
import org.agrona.DirectBuffer;

/** The transport of a client with keys. It keeps the list of keys up to date until it is closed. */
final class SecureClientTransport implements ClientTransport {
    private final ClientTransport transport;
    private final Runnable endWatch;

    private SecureClientTransport(final ClientTransport transport, final Runnable endWatch) {
        this.transport = transport;
        this.endWatch = endWatch;
    }

    /**
     * Opens a client's transport. Without keys, returns the factory's transport unwrapped.
     *
     * @throws ConfigException if there are keys, and the transport would not use them
     */
    static ClientTransport open(final TransportFactory factory,
            final TransportFactory.Settings settings) {
        final ClientTransport opened = factory.openClient(settings);
        if (!settings.keyring().isOn()) {
            return opened;
        }
        if (!opened.isSealing()) {
            opened.close();
            throw SecuritySettings.notSealing(settings.name(), settings.keyring());
        }
        return new SecureClientTransport(opened, settings.keyring().watch(KeyListChangeGuard.NONE));
    }

    @Override
    public boolean send(final int member, final Message message, final DirectBuffer body,
            final int offset, final int length) {
        return transport.send(member, message, body, offset, length);
    }

    @Override
    public int frameCapacity() {
        return transport.frameCapacity();
    }

    @Override
    public int poll(final Transport.FrameHandler handler, final int limit) {
        return transport.poll(handler, limit);
    }

    @Override
    public void flush() {
        transport.flush();
    }

    @Override
    public boolean canChangeMembers() {
        return transport.canChangeMembers();
    }

    @Override
    public void members(final List<TransportFactory.Peer> members) {
        transport.members(members);
    }

    @Override
    public boolean isSealing() {
        return transport.isSealing();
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
    public void close() {
        endWatch.run();
        transport.close();
    }
}
