package io.quorate.port;

import io.quorate.security.Keyring;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Opens transports of some kinds. Found through {@link java.util.ServiceLoader} and chosen by name.
 */
public interface TransportFactory {
    /**
     * The names of its kinds in configuration, such as {@code loopback}, {@code aeron-ipc} and
     * {@code aeron-udp}.
     */
    List<String> names();

    /**
     * Opens a member's transport.
     *
     * @throws TransportException if an address cannot be used or a driver is missing
     */
    Transport open(Settings settings);

    /**
     * Opens a client's transport.
     *
     * @param settings with 0 for {@code self}
     * @throws TransportException if an address cannot be used, a driver is missing, or this
     *         transport has no clients
     */
    default ClientTransport openClient(final Settings settings) {
        throw new TransportException("transport = " + settings.name() + " does not support clients;"
                + " choose another transport");
    }

    /**
     * What transport to open, and how.
     *
     * @param name one of {@link #names}
     * @param clusterId separates clusters on one host or driver
     * @param self the member's own id
     * @param members all members, including this one
     * @param options the keys of the node's configuration that begin with {@code transport.},
     *                without that prefix; an unknown key is refused by name
     * @param longestBody length of the longest body by this member's own limits, in bytes. An entry
     *                    that another member has accepted may be longer, up to {@link #BODY_MAX}:
     *                    make room for it when it comes
     * @param keyring the keys of this member or client, and where clear text is allowed
     */
    record Settings(String name, long clusterId, int self, List<Peer> members,
            Map<String, String> options, int longestBody, Keyring keyring) {
        /** Length of the longest body that any transport accepts, in bytes. */
        public static final int BODY_MAX = (2 << 20) - 1024;

        /** Copies the members and the options, in their order. */
        public Settings {
            members = List.copyOf(members);
            options = Collections.unmodifiableMap(new LinkedHashMap<>(options));
        }

        /** The same settings for another cluster. */
        public Settings withClusterId(final long id) {
            return new Settings(name, id, self, members, options, longestBody, keyring);
        }
    }

    /**
     * A member and its address.
     *
     * @param id 1 or more, unique in the cluster
     * @param address {@code host:port} for UDP; may be empty for other transports
     */
    record Peer(int id, String address) {
    }
}
