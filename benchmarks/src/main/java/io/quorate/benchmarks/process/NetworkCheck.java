package io.quorate.benchmarks.process;

import io.quorate.benchmarks.process.SshHosts.Traffic;
import io.quorate.results.Links;
import io.quorate.server.cli.BadInputException;
import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;

/**
 * Checks before a run that the user's hosts and the client reach each other. Behind a firewall the
 * members would only wait for an election that never ends.
 */
final class NetworkCheck {
    static final String CLIENT_REMEDY = "the client runs on this machine and does not connect"
            + " through ssh, so run the command inside the hosts' network, or specify other"
            + " addresses as HOST=ADDRESS";

    private static final String MEMBER_PORTS = "the ports 10,000 to 31,999";
    private static final int WAIT_MS = 10_000;
    private static final int DATAGRAM_WAIT_MS = 250;
    private static final int CONNECTS = 5;
    private static final int BACKLOG = 1024;
    /** The sockets that this JVM has opened for a check. */
    private static final Queue<Closeable> LISTENING = new ConcurrentLinkedQueue<>();

    private final Traffic traffic;
    private final List<Party> parties;                   // the client, then the hosts

    /** Somebody who listens by TCP and echoes datagrams at that port. */
    private record Party(Host host, String title, int port) {
        static Party listening(final Host host, final String title, final int wanted) {
            final String address = host.address();
            return new Party(host, title, host.call(() -> listen(address, wanted)));
        }
    }

    private NetworkCheck(final Traffic traffic, final List<Party> parties) {
        this.traffic = traffic;
        this.parties = parties;
    }

    /**
     * Returns for each host how long it took the client and the others to connect to it.
     *
     * @throws BadInputException if some of that traffic does not arrive
     */
    static List<Map<String, String>> run(final Host client, final List<SshHost> hosts,
            final Traffic traffic) {
        final List<Integer> all = IntStream.rangeClosed(0, hosts.size()).boxed().toList();
        try {
            final NetworkCheck check = new NetworkCheck(traffic, SshHosts.inParallel(all, i -> {
                final SshHost host = i == 0 ? null : hosts.get(i - 1);
                return host == null ? Party.listening(client, "this machine", 0) : Party
                        .listening(host, "host " + host.target().name(), host.freePorts(1).get(0));
            }));
            final List<Map<String, String>> facts =
                    SshHosts.inParallel(all.subList(1, all.size()), check::reachHost);
            SshHosts.inParallel(hosts, host -> host.call(NetworkCheck::stopListening));
            return facts;
        } finally {
            stopListening();
        }
    }

    private Map<String, String> reachHost(final int to) {
        final Map<String, String> facts = new TreeMap<>();
        for (int from = 0; from < parties.size(); from++) {
            if (from != to) {
                facts.put("tcp_connect_us_from_" + (from == 0 ? "client" : "host_" + from),
                        Long.toString(connect(from, to) / 1000));
                if (from == 0 ? traffic == Traffic.UDP_WITH_CLIENT : traffic != Traffic.TCP) {
                    requireEcho(from, to);
                }
            }
        }
        if (traffic == Traffic.UDP_WITH_CLIENT) {
            requireEcho(to, 0);
        }
        return facts;
    }

    private long connect(final int from, final int to) {
        final InetSocketAddress at = socketOf(to);
        final long ns = parties.get(from).host.call(() -> shortestConnectNs(at));
        if (ns < 0) {
            throw blocked(from, to, "TCP", "open " + MEMBER_PORTS + " in the firewall; "
                    + (from == 0 ? CLIENT_REMEDY : "if the hosts know each other by other"
                            + " addresses, name them as HOST=ADDRESS"));
        }
        return ns;
    }

    private void requireEcho(final int from, final int to) {
        final InetSocketAddress at = socketOf(to);
        if (!parties.get(from).host.call(() -> isEchoed(at))) {
            throw blocked(from, to, "UDP", "let the firewall pass datagrams of 1,408 bytes to "
                    + (to == 0 ? "all ports" : MEMBER_PORTS) + ", or avoid UDP with -p "
                    + (from == 0 || to == 0 ? "transport.client=tcp" : "transport=tcp"));
        }
    }

    private InetSocketAddress socketOf(final int party) {
        return new InetSocketAddress(parties.get(party).host.address(), parties.get(party).port);
    }

    private BadInputException blocked(final int from, final int to, final String protocol,
            final String remedy) {
        return new BadInputException(parties.get(from).title + " cannot reach "
                + parties.get(to).title + " by " + protocol + " at "
                + parties.get(to).host.address() + ":" + parties.get(to).port + "; " + remedy);
    }

    /** Returns the port; for 0 it takes one by UDP alone, as the client of a benchmark does. */
    private static int listen(final String address, final int port) throws IOException {
        final InetSocketAddress at = new InetSocketAddress(address, port);
        final DatagramSocket udp = new DatagramSocket(at);
        LISTENING.add(udp);
        if (port != 0) {
            LISTENING.add(new ServerSocket(port, BACKLOG, at.getAddress()));
        }
        SshProcess.inBackground(() -> echo(udp));
        return udp.getLocalPort();
    }

    private static void echo(final DatagramSocket udp) {
        while (!udp.isClosed()) {
            try {
                final DatagramPacket packet = packet();
                udp.receive(packet);
                udp.send(packet);
            } catch (final IOException closedOrBlocked) {
                Thread.onSpinWait();                     // the sender reports it
            }
        }
    }

    private static DatagramPacket packet() {
        return new DatagramPacket(new byte[Links.SSH.datagramBytes()], Links.SSH.datagramBytes());
    }

    private static Void stopListening() {
        for (Closeable socket = LISTENING.poll(); socket != null; socket = LISTENING.poll()) {
            CloseHelper.quietClose(socket);
        }
        return null;
    }

    /** Returns -1 if no connection can be made. */
    private static long shortestConnectNs(final InetSocketAddress at) {
        long shortestNs = Long.MAX_VALUE;
        for (int i = 0; i < CONNECTS; i++) {
            try (Socket socket = new Socket()) {
                final long startNs = System.nanoTime();
                socket.connect(at, WAIT_MS);
                shortestNs = Math.min(shortestNs, System.nanoTime() - startNs);
            } catch (final IOException e) {
                return -1;
            }
        }
        return shortestNs;
    }

    private static boolean isEchoed(final InetSocketAddress at) {
        try (DatagramSocket udp = new DatagramSocket()) {
            udp.connect(at);
            udp.setSoTimeout(DATAGRAM_WAIT_MS);
            for (int waitedMs = 0; waitedMs < WAIT_MS; waitedMs += DATAGRAM_WAIT_MS) {
                udp.send(packet());
                if (receives(udp)) {
                    return true;
                }
            }
            return false;
        } catch (final IOException refused) {
            return false;
        }
    }

    private static boolean receives(final DatagramSocket udp) throws IOException {
        try {
            udp.receive(packet());
            return true;
        } catch (final SocketTimeoutException e) {
            return false;
        }
    }
}
