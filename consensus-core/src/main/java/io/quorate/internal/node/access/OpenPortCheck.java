package io.quorate.internal.node.access;

import io.quorate.internal.sockets.Address;
import io.quorate.internal.sockets.ListenAddress;
import io.quorate.internal.sockets.TcpSettings;
import io.quorate.node.ConfigException;
import io.quorate.port.TransportFactory.Settings;
import io.quorate.security.Keyring;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Keeps a member whose settings say nothing of security from serving other hosts. It looks up no
 * name, because a host's own name may mean loopback now and another address later.
 */
public final class OpenPortCheck {
    private static final Set<String> WITHOUT_PORT = Set.of("loopback", "aeron-ipc");

    private OpenPortCheck() {
    }

    /** Throws a {@link ConfigException} if the member would be open to anybody on a network. */
    public static void require(final Settings settings) {
        if (!settings.keyring().equals(Keyring.LOOPBACK_ONLY)) {
            return;
        }
        final String own = ListenAddress.orListed(settings.options(),
                ListenAddress.listed(settings));
        final List<String> addresses = new ArrayList<>();
        if (!WITHOUT_PORT.contains(settings.name())) {
            addresses.add(own);
        }
        if (TcpSettings.portOf(settings.name(), settings.options(), own).isPresent()) {
            addresses.add(settings.options().getOrDefault(TcpSettings.LISTEN, own));
        }
        for (final String address : addresses) {
            if (!address.isEmpty() && !Address.isLoopback(address)
                    && !Address.isLoopback(Address.hostOf(address))) {
                throw new ConfigException("member " + settings.self() + " has no keys, so anybody"
                        + " who reaches " + address + " could read and write its data; name keys in"
                        + " security.key and security.keys (\"quorate init\" makes them), or set"
                        + " security = off; see docs/operate/security.md");
            }
        }
    }
}
