package io.quorate.internal.sockets;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A host and a port, as {@code host:port}.
 *
 * @param host a name or an IP address, as it was written; that of IPv6 usually in brackets
 */
public record Address(String host, int port) {
    public static final int PORT_MAX = 65_535;

    private static final Pattern TEXT = Pattern.compile("([^\\s,/]+):(\\d{1,5})");
    private static final Pattern NUMERIC = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}|.*:.*");
    private static final Pattern LOOPBACK = Pattern.compile(
            "(?i)127(\\.\\d+){3}|\\[?(0*:)+0*1]?|localhost|ip6-(localhost|loopback)");

    /** Parses the text, or throws an error whose message follows the key and the text. */
    public static Address parse(final String text) {
        final Address address = orNull(text);
        if (address == null) {
            throw new IllegalArgumentException("must be host:port with a port from 1 to " + PORT_MAX
                    + ", such as localhost:9001");
        }
        return address;
    }

    /** Returns null if the text is no address, as that of a member within one process may be. */
    public static Address orNull(final String text) {
        final Matcher parts = TEXT.matcher(text);
        final int port = parts.matches() ? Integer.parseInt(parts.group(2)) : 0;
        return port < 1 || port > PORT_MAX ? null : new Address(parts.group(1), port);
    }

    /** Returns the host in that text; empty if it is no address. */
    public static String hostOf(final String text) {
        final Address address = orNull(text);
        return address == null ? "" : address.host;
    }

    /** Whether a host is an IP address, which needs no lookup. */
    public static boolean isNumeric(final String host) {
        return NUMERIC.matcher(host).matches();
    }

    /** Whether a host means loopback on every machine. It looks up no name. */
    public static boolean isLoopback(final String host) {
        return LOOPBACK.matcher(host).matches();
    }

    public static Address of(final InetAddress host, final int port) {
        final String number = host.getHostAddress();
        return new Address(host instanceof Inet6Address ? "[" + number + "]" : number, port);
    }

    /** Looks the host up, which may take seconds. The result is unresolved if it is unknown. */
    public InetSocketAddress resolve() {
        return new InetSocketAddress(host, port);
    }

    /** Like {@link #resolve}, but returns all addresses of the host, which may be none. */
    public List<InetSocketAddress> resolveAll() {
        try {
            return Stream.of(InetAddress.getAllByName(host))
                    .map(found -> new InetSocketAddress(found, port)).toList();
        } catch (final UnknownHostException none) {
            return List.of();
        }
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
