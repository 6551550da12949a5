package io.quorate.internal.sockets;

import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.port.TransportFactory.Settings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.Optional;

/** Finds where a member listens. Behind NAT that is not the address by which others know it. */
public final class ListenAddress {
    /** The option with that address, as {@code host} or {@code host:port}. */
    public static final String KEY = "listen";

    private ListenAddress() {
    }

    /** The member's own address in the list; empty if it has none. */
    public static String listed(final Settings settings) {
        return settings.members().stream().filter(member -> member.id() == settings.self())
                .map(Peer::address).findFirst().orElse("");
    }

    /** Returns {@code transport.listen} as {@code host:port}, if it is set for a member. */
    public static Optional<String> given(final Settings settings) {
        return Optional.ofNullable(settings.options().get(KEY))
                .filter(text -> settings.self() != 0).map(text -> filled(text, listed(settings)));
    }

    /** Returns {@code transport.listen} as {@code host:port}, or else the listed address. */
    public static String orListed(final Map<String, String> options, final String listed) {
        return filled(options.getOrDefault(KEY, listed), listed);
    }

    /** Returns the {@code host:port} of the member's TCP port. */
    public static String ofTcpPort(final Settings settings) {
        final String usual = TcpSettings.of(settings.options()).addressOf(of(settings));
        return filled(settings.options().getOrDefault(TcpSettings.LISTEN, usual), usual);
    }

    /** Gives a host the port of another address, unless it has one. */
    private static String filled(final String text, final String other) {
        final Address address = Address.orNull(other);
        return hasPort(text) || address == null ? text
                : new Address(text, address.port()).toString();
    }

    /**
     * Checks the setting's text, and returns it.
     *
     * @throws IllegalArgumentException whose message follows the key and the text
     */
    public static String parse(final String text) {
        // Without brackets, the end of an IPv6 address would pass for a port.
        if (!Address.hostOf(hasPort(text) ? text : text + ":1").matches("[^:\\[]+|\\[.+]")) {
            throw new IllegalArgumentException("must be host or host:port, such as 172.16.0.2,"
                    + " 0.0.0.0:9001 or [fd00::7]");
        }
        return text;
    }

    private static boolean hasPort(final String text) {
        return text.lastIndexOf(':') > text.lastIndexOf(']');
    }

    /**
     * Returns the {@code host:port} at which the member listens by TCP. Without
     * {@code transport.listen} that is its own address, or the wildcard address if its name means
     * loopback on its own host while some members are remote.
     */
    public static String of(final Settings settings) {
        return given(settings).orElseGet(() -> {
            final String address = listed(settings);
            final String host = Address.hostOf(address);
            try {
                final InetAddress found = InetAddress.getByName(host);
                return found.equals(OwnHostAddressResolver.forMembers(host, found,
                        settings.members(), InetAddress::getByName)) ? address
                                : filled("0.0.0.0", address);
            } catch (final UnknownHostException unknown) {
                return address;                  // listening fails, and says why
            }
        });
    }

    /** Looks the host up; throws {@link TransportException} if it is unknown. */
    public static InetSocketAddress resolve(final String address) {
        final InetSocketAddress found = Address.parse(address).resolve();
        if (found.isUnresolved()) {
            throw new TransportException("this member cannot listen at " + address + ", because"
                    + " that host cannot be resolved; correct this member's member.N line or"
                    + " transport.listen");
        }
        return found;
    }
}
