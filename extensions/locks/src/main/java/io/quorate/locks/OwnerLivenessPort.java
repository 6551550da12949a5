package io.quorate.locks;

import io.quorate.internal.liveness.TcpLiveness;
import io.quorate.internal.locks.state.SessionOwnerMonitor;
import io.quorate.internal.sockets.Address;
import io.quorate.port.TransportException;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.Map;

/**
 * The TCP port by which members notice the end of this process. Its sessions share it. Members take
 * a closed port for a death, so it stays open until the last of them is closed.
 */
final class OwnerLivenessPort implements AutoCloseable {
    private static final int ATTEMPTS = 3;               // another process may take a free port
    private static final Map<Place, OwnerLivenessPort> OPEN = new HashMap<>();

    /** Where to listen; port 0 is any. */
    record Place(InetSocketAddress address, boolean isUnshared) {
    }

    final int id;
    final InetSocketAddress address;
    private final Place place;
    private final TcpLiveness link;
    private int users;

    private OwnerLivenessPort(final Place place) throws IOException {
        this.place = place;
        id = 1 + new SecureRandom().nextInt(Integer.MAX_VALUE - 1);
        address = place.address.getPort() != 0 ? place.address : freePort(place.address);
        link = TcpLiveness.open(SessionOwnerMonitor.LINK_ID, id, 0, textOf(address),
                place.isUnshared);
        link.awaitAccepting();
    }

    /** Returns how often the last connection of the members has ended. */
    int timesUnwatched() {
        return link.timesUnwatched();
    }

    private static InetSocketAddress freePort(final InetSocketAddress any) throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, any.getAddress())) {
            return new InetSocketAddress(any.getAddress(), socket.getLocalPort());
        }
    }

    /**
     * Returns the shared listener at {@code place}, opening it if needed. Each caller must close it
     * once.
     */
    static OwnerLivenessPort open(final Place place) throws IOException {
        synchronized (OPEN) {
            for (int attempt = 1; !OPEN.containsKey(place); attempt++) {
                try {
                    OPEN.put(place, new OwnerLivenessPort(place));
                } catch (final TransportException e) {
                    if (attempt == ATTEMPTS) {
                        throw new IOException(String.valueOf(e.getCause()), e);
                    }
                }
            }
            OPEN.get(place).users++;
            return OPEN.get(place);
        }
    }

    /**
     * Returns this host's address on the route to {@code member}; loopback if the member has no
     * network address.
     */
    static InetAddress localAddressTo(final String member) throws IOException {
        final String host = Address.hostOf(member);
        if (host.isEmpty()) {
            return InetAddress.getLoopbackAddress();
        }
        try (DatagramSocket socket = new DatagramSocket()) {         // it sends nothing
            socket.connect(new InetSocketAddress(host, 1));
            return socket.getLocalAddress();
        }
    }

    /** Formats an address as members expect it: the IP address without a scope, and the port. */
    static String textOf(final InetSocketAddress address) {
        final String host = address.getAddress().getHostAddress().replaceFirst("%.*", "");
        return (address.getAddress() instanceof Inet6Address ? "[" + host + "]" : host) + ":"
                + address.getPort();
    }

    @Override
    public void close() {
        synchronized (OPEN) {
            if (--users == 0) {
                OPEN.remove(place);
                link.close();
            }
        }
    }
}
