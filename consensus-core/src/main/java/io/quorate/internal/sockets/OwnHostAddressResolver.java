package io.quorate.internal.sockets;

import io.quorate.port.TransportFactory.Peer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Finds the address that other hosts mean by this host's name. Debian and Ubuntu enter that name in
 * {@code /etc/hosts} as 127.0.1.1, where no other host could reach a member.
 */
public final class OwnHostAddressResolver {
    private static final Pattern MEANT_AS_LOOPBACK =
            Pattern.compile("[0-9.]+|.*:.*|(.*[.-])?(localhost|loopback)\\d?(\\..*)?");
    private static final int ANY_PORT = 9;

    /** Looks up the IP address of a host, which may take seconds. */
    @FunctionalInterface
    public interface Lookup {
        /** The host's address. */
        InetAddress find(String host) throws UnknownHostException;
    }

    private OwnHostAddressResolver() {
    }

    /**
     * Returns the address at which all members can reach {@code host}, which is normally
     * {@code found}. If {@code found} is a loopback address and some member is remote, returns the
     * local address that leads to that member instead.
     *
     * @param found the result of looking up {@code host}
     */
    public static InetAddress forMembers(final String host, final InetAddress found,
            final List<Peer> members, final Lookup names) {
        if (!found.isLoopbackAddress()
                || MEANT_AS_LOOPBACK.matcher(host.toLowerCase(Locale.ROOT)).matches()) {
            return found;
        }
        for (final Peer member : members) {
            final InetAddress local = localAddressTo(member, names);
            if (local != null) {
                return local;
            }
        }
        return found;
    }

    /**
     * Returns this host's address on the route to {@code member}, without sending anything. Returns
     * null if the member is on loopback, unknown or unreachable.
     */
    private static InetAddress localAddressTo(final Peer member, final Lookup names) {
        try (DatagramSocket socket = new DatagramSocket()) {
            final InetAddress remote = names.find(Address.hostOf(member.address()));
            if (remote.isLoopbackAddress()) {
                return null;
            }
            socket.connect(remote, ANY_PORT);
            return socket.getLocalAddress().isAnyLocalAddress() ? null : socket.getLocalAddress();
        } catch (final IOException | UncheckedIOException unreachable) {
            return null;
        }
    }
}
