package io.quorate.internal.sockets;

import io.quorate.port.TransportException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The options below {@code transport.} that concern TCP.
 *
 * @param offset     a member's TCP port minus the port of its address
 * @param maxClients the connections of clients that a member takes
 * @param entrances  where a client connects instead of at the members' own ports; may be empty
 */
public record TcpSettings(int offset, int maxClients, List<String> entrances) {
    /** The transport's name. */
    public static final String TRANSPORT = "tcp";
    public static final String OFFSET = "tcp.port-offset";
    public static final String MAX_CLIENTS = "tcp.max-clients";
    public static final String LISTEN = "tcp.listen";
    public static final String CONNECT = "tcp.connect";
    /** The option that names the transport of clients, or {@link #AUTO}. */
    public static final String CLIENT = "client";
    /** TCP, and the members' own transport to a member that does not answer by TCP. */
    public static final String AUTO = "auto";
    public static final int USUAL_OFFSET = 1000;
    public static final int USUAL_MAX_CLIENTS = 16_384;

    private static final List<String> KEYS = List.of(OFFSET, LISTEN, MAX_CLIENTS, CONNECT, CLIENT);

    /** Reads the options; throws {@link TransportException} if one of TCP is unknown or wrong. */
    public static TcpSettings of(final Map<String, String> options) {
        for (final String key : options.keySet()) {
            if (isKey(key) && !KEYS.contains(key)) {
                throw new TransportException("transport." + key + " is not a known key; the TCP"
                        + " keys are transport." + String.join(", transport.", KEYS));
            }
        }
        return new TcpSettings(read(options, OFFSET, TcpSettings::offset, USUAL_OFFSET),
                read(options, MAX_CLIENTS, TcpSettings::maxClients, USUAL_MAX_CLIENTS),
                read(options, CONNECT, TcpSettings::entrances, List.of()));
    }

    private static <T> T read(final Map<String, String> options, final String key,
            final Function<String, T> parser, final T otherwise) {
        try {
            return options.containsKey(key) ? parser.apply(options.get(key)) : otherwise;
        } catch (final IllegalArgumentException e) {
            throw new TransportException("transport." + key + " = " + options.get(key) + " "
                    + e.getMessage(), e);
        }
    }

    /** Whether that option is meant for TCP, so that other transports pass it over. */
    public static boolean isKey(final String key) {
        return key.startsWith("tcp.") || key.equals(CLIENT);
    }

    /** Whether these options give the members a TCP port, or tell a client where one is. */
    public static boolean isOffered(final Map<String, String> options) {
        return options.containsKey(OFFSET) || options.containsKey(CONNECT);
    }

    /** Returns where TCP clients reach the member of that address; empty if nowhere. */
    public static Optional<String> portOf(final String transport,
            final Map<String, String> options, final String member) {
        try {
            return transport.equals(TRANSPORT) || options.containsKey(OFFSET)
                    ? Optional.of(of(options).addressOf(member)) : Optional.empty();
        } catch (final TransportException unusable) {
            return Optional.empty();
        }
    }

    /** Like the next two, it throws an error whose message follows the key and the text. */
    public static int offset(final String text) {
        return number(text, -Address.PORT_MAX, Address.PORT_MAX);
    }

    public static int maxClients(final String text) {
        return number(text, 1, 1 << 20);
    }

    public static List<String> entrances(final String text) {
        final List<String> addresses = Stream.of(text.split(",", -1)).map(String::strip).toList();
        if (addresses.stream().anyMatch(each -> Address.orNull(each) == null)) {
            throw new IllegalArgumentException("must be host:port, or a comma-separated list of"
                    + " them, such as localhost:10001");
        }
        return addresses;
    }

    private static int number(final String text, final int min, final int max) {
        if (!text.matches("[+-]?\\d{1,8}") || Integer.parseInt(text) < min
                || Integer.parseInt(text) > max) {
            throw new IllegalArgumentException("must be a whole number, " + min + " to " + max);
        }
        return Integer.parseInt(text);
    }

    /**
     * Returns the {@code host:port} of the TCP port that belongs to a member's address.
     *
     * @throws TransportException if there can be none
     */
    public String addressOf(final String member) {
        final Address address = Address.orNull(member);
        if (address == null) {
            throw new TransportException("'" + member + "' is not a valid TCP address; give each"
                    + " member.N as host:port");
        }
        final int port = address.port() + offset;
        if (port < 1 || port > Address.PORT_MAX) {
            throw new TransportException(member + " plus transport." + OFFSET + " = " + offset
                    + " is not a valid port; change one of them");
        }
        return new Address(address.host(), port).toString();
    }
}
