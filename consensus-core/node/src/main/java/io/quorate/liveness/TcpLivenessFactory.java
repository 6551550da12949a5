package io.quorate.liveness;

import io.quorate.OwnHostAddressResolver;
import io.quorate.port.Liveness;
import io.quorate.port.LivenessFactory;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.port.TransportFactory.Settings;
import java.net.InetAddress;
import java.net.UnknownHostException;

/** Opens links over TCP, at the port of each member's own address. */
public final class TcpLivenessFactory implements LivenessFactory {
    @Override
    public String name() {
        return "tcp";
    }

    @Override
    public Liveness open(final Settings settings, final int incarnation) {
        return open(settings, incarnation, true);
    }

    @Override
    public Liveness open(final Settings settings, final int incarnation,
            final boolean isUnshared) {
        final String address = settings.members().stream()
                .filter(member -> member.id() == settings.self()).map(Peer::address).findFirst()
                .orElse("");
        if (address.isEmpty()) {
            throw new TransportException("detector.link = tcp needs addresses; give each member"
                    + " host:port, or set detector.link = none");
        }
        return TcpLiveness.open(new Handshake(settings.clusterId(), settings.self(), incarnation),
                settings.keyring(), listenAddress(address, settings), isUnshared);
    }

    /**
     * Returns the address to listen at. That is the wildcard address if the host's own name
     * resolves to loopback but some members are remote.
     */
    private static String listenAddress(final String address, final Settings settings) {
        final String host = OwnHostAddressResolver.hostOf(address);
        try {
            final InetAddress found = InetAddress.getByName(host);
            return found.equals(OwnHostAddressResolver.forMembers(host, found, settings.members(),
                    InetAddress::getByName)) ? address
                            : "0.0.0.0" + address.substring(host.length());
        } catch (final UnknownHostException unknown) {
            return address;                      // listening fails, and says why
        }
    }

    @Override
    public Liveness watch(final Settings settings) {
        return TcpLiveness.watch(settings.clusterId(), settings.keyring(),
                PeerAddressResolver::resolve);
    }
}
