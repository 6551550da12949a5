package io.quorate.liveness;

import io.quorate.internal.liveness.Handshake;
import io.quorate.internal.liveness.TcpLiveness;
import io.quorate.internal.sockets.AddressResolver;
import io.quorate.internal.sockets.ListenAddress;
import io.quorate.port.Lendable;
import io.quorate.port.Liveness;
import io.quorate.port.LivenessFactory;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Settings;

/** Opens links over TCP, at the port of each member's own address. */
public final class TcpLivenessFactory implements LivenessFactory, Lendable {
    @Override
    public String name() {
        return "tcp";
    }

    @Override
    public Liveness open(final Settings settings, final int incarnation,
            final boolean isUnshared) {
        if (ListenAddress.listed(settings).isEmpty()) {
            throw new TransportException("detector.link = tcp needs addresses; give each member a"
                    + " host:port, or set detector.link = none");
        }
        return TcpLiveness.open(new Handshake(settings.clusterId(), settings.self(), incarnation),
                settings.keyring(), ListenAddress.of(settings), isUnshared);
    }

    @Override
    public Liveness watch(final Settings settings) {
        return TcpLiveness.watch(settings.clusterId(), settings.keyring(),
                AddressResolver::resolveAll);
    }
}
