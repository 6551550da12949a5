package io.quorate.benchmarks.process;

import io.quorate.internal.sockets.FreePorts;
import io.quorate.internal.sockets.TcpSettings;
import io.quorate.server.cli.BadInputException;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the address and the free ports of one of the user's hosts. */
final class HostNetwork {
    private static final int PORTS_TRIED_MAX = 10_000;

    private HostNetwork() {
    }

    /**
     * Returns the IPv4 address at which a host's members listen: the one that the user gave, or the
     * one at which ssh has arrived, or the only one that it has.
     *
     * @throws BadInputException if there is no such address
     */
    static String address(final AgentConnection agent, final SshTarget target) {
        final String given = target.address();
        final List<String> own = agent.call(HostNetwork::ownAddresses);
        final List<String> wanted =
                agent.call(() -> given.isEmpty() ? arrivedAt() : resolved(given));
        final List<String> chosen = given.isEmpty() && own.size() == 1 ? own
                : own.stream().filter(wanted::contains).toList();
        if (chosen.isEmpty()) {
            throw new BadInputException("host " + target.name() + (given.isEmpty()
                    ? " was not reached by ssh at any of its IPv4 addresses " + own
                    : " has the IPv4 addresses " + own + ", and " + given + " is not one of them")
                    + "; write " + target.name() + "=ADDRESS with the address that the other hosts"
                    + " can reach");
        }
        return chosen.get(0);
    }

    private static List<String> ownAddresses() throws SocketException {
        return NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses)
                .filter(each -> each instanceof Inet4Address && !each.isLoopbackAddress())
                .map(InetAddress::getHostAddress).sorted().toList();
    }

    private static List<String> arrivedAt() {
        return Stream.of(System.getenv().getOrDefault("SSH_CONNECTION", "").split(" ")).skip(2)
                .limit(1).toList();
    }

    private static List<String> resolved(final String name) {
        try {
            return Stream.of(InetAddress.getAllByName(name)).map(InetAddress::getHostAddress)
                    .toList();
        } catch (final UnknownHostException e) {
            return List.of();
        }
    }

    /** Returns the address of this machine from which it reaches a host; sends nothing. */
    static String addressTowards(final SshTarget target) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(target.address(), 1));
            return socket.getLocalAddress().getHostAddress();
        } catch (final SocketException e) {
            throw new BadInputException("this machine has no route to host " + target.name()
                    + " at " + target.address() + "; " + NetworkCheck.CLIENT_REMEDY, e);
        }
    }

    /** Describes the network interface of this machine that has that address. */
    static Map<String, String> interfaceFacts(final String address) throws SocketException {
        final NetworkInterface device =
                NetworkInterface.getByInetAddress(new InetSocketAddress(address, 0).getAddress());
        return Map.of("interface", device.getName(),
                "mtu_bytes", Integer.toString(device.getMTU()));
    }

    /** Finds ports as {@link FreePorts} does, which are free at that address of this machine. */
    static List<Integer> freePorts(final String address, final int count) throws IOException {
        final List<Integer> ports = Stream.generate(() -> FreePorts.find(1).get(0))
                .limit(PORTS_TRIED_MAX).filter(port -> isFree(address, port)
                        && isFree(address, port + TcpSettings.USUAL_OFFSET))
                .limit(count).toList();
        if (ports.size() < count) {
            throw new IOException(address + " has too few free ports from 10,000 to 31,999");
        }
        return ports;
    }

    private static boolean isFree(final String address, final int port) {
        final InetSocketAddress at = new InetSocketAddress(address, port);
        try (DatagramSocket udp = new DatagramSocket(at);
                ServerSocket tcp = new ServerSocket(port, 1, at.getAddress())) {
            return udp.isBound() && tcp.isBound();
        } catch (final IOException taken) {
            return false;
        }
    }
}
