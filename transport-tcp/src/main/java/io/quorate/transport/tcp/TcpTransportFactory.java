package io.quorate.transport.tcp;

import io.quorate.JvmFlags;
import io.quorate.internal.sockets.ListenAddress;
import io.quorate.internal.sockets.TcpAdapter;
import io.quorate.internal.sockets.TcpSettings;
import io.quorate.port.ClientTransport;
import io.quorate.port.Transport;
import io.quorate.port.TransportException;
import java.util.List;
import java.util.function.Function;

/**
 * Opens the transport {@code tcp}. It is found by its name, so a program only needs this module on
 * its class path. docs/operate/network.md explains its settings.
 */
@SuppressWarnings("exports")
public final class TcpTransportFactory implements TcpAdapter {
    @Override
    public List<String> names() {
        return List.of(TcpSettings.TRANSPORT);
    }

    @Override
    public boolean isLendable() {
        return true;
    }

    @Override
    public Transport open(final Settings settings) {
        JvmFlags.requireCore(List.of());
        for (final String key : settings.options().keySet()) {
            if (!TcpSettings.isKey(key) && !key.equals(ListenAddress.KEY)) {
                throw new TransportException("transport." + key + " has no effect with transport ="
                        + " tcp; remove it");
            }
        }
        requireAddresses(settings);
        return new TcpTransport(settings, System::nanoTime);
    }

    /** A client may be given a member's settings, so it skips those of other transports. */
    @Override
    public ClientTransport openClient(final Settings settings) {
        return connections(settings);
    }

    private static TcpClientTransport connections(final Settings settings) {
        JvmFlags.requireCore(List.of());
        if (TcpSettings.of(settings.options()).entrances().isEmpty()) {
            requireAddresses(settings);
        }
        return new TcpClientTransport(settings, System::nanoTime);
    }

    private static void requireAddresses(final Settings settings) {
        final TcpSettings tcp = TcpSettings.of(settings.options());
        settings.members().forEach(member -> tcp.addressOf(member.address()));
    }

    @Override
    public Transport addClientPort(final Transport ofMembers, final Settings settings) {
        requireAddresses(settings);
        return new TransportWithTcpClients(ofMembers, settings, System::nanoTime);
    }

    @Override
    public ClientTransport openClient(final Settings settings,
            final Function<List<Peer>, ClientTransport> fallback) {
        return new FallbackClientTransport(connections(settings), settings.members(), fallback);
    }
}
