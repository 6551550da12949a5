package io.quorate.benchmarks.relay;

import io.quorate.benchmarks.cluster.LossyLinks;
import io.quorate.benchmarks.network.Arrivals;
import io.quorate.internal.sockets.TcpSettings;
import io.quorate.internal.threads.ThreadJoiner;
import io.quorate.node.ClientConfig;
import io.quorate.node.NodeConfig;
import io.quorate.results.network.Network;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;

/**
 * Forwards the traffic between processes of this host, with the delay, jitter and loss of a
 * {@link Network}, and loses a further share of it on request. For each ordered pair of members
 * there is an address at which the one reaches the other:
 * <pre>
 *   member 1 ◄──► 127.8.1.2:9002  relay  ◄──► 127.0.0.1:9002  member 2
 *   member 2 ◄──► 127.8.2.1:9001  relay  ◄──► 127.0.0.1:9001  member 1
 * </pre>
 * A cluster's log carries one address for each member, the same for all. So members are named, and
 * each process has a {@link #hosts file of hosts} of its own that says what a name means to it.
 *
 * <p>On test hosts the relay is on the client's host, and the same addresses begin with
 * {@value #ON_TEST_HOSTS}, which the members' hosts route there.
 *
 * <p>A thread of its own does the work; the rest is for any thread.
 */
public final class Relay implements AutoCloseable {
    /** The first half of the relay's addresses on test hosts. */
    public static final String ON_TEST_HOSTS = "10.233";

    private static final String ON_LOOPBACK = "127.8";
    private static final String HOME = "127.0.0.1";
    private static final long WAIT_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long NAP_NS = TimeUnit.MICROSECONDS.toNanos(20);

    /** Handles a channel that is ready. */
    @FunctionalInterface
    interface Ready {
        void onReady() throws IOException;
    }

    private final List<InetSocketAddress> members;
    private final LossyLinks links;
    private final Network network;
    private final SplittableRandom seeds;
    private final Selector selector;
    private final List<RelayedDatagrams> ways = new ArrayList<>();
    private final List<RelayedTcpLink> doors = new ArrayList<>();
    private final Thread thread = new Thread(this::run, "quorate-relay");
    private volatile boolean isClosed;
    private volatile Exception failure;

    /**
     * Starts a relay between members on loopback or on test hosts, for UDP and for the TCP
     * connections that their settings call for.
     *
     * @param members where they listen; their ids begin at 1
     * @param seed    decides jitter and loss
     * @throws IOException if this host has no other addresses than 127.0.0.1 to lend
     */
    public Relay(final List<InetSocketAddress> members, final ClientConfig config,
            final Network network, final long seed) throws IOException {
        this.network = network;
        seeds = new SplittableRandom(seed);
        this.members = List.copyOf(members);
        links = new LossyLinks(members.size());
        selector = Selector.open();
        try {
            for (int from = 1; from <= members.size(); from++) {
                for (int to = 1; to <= members.size(); to++) {
                    if (from != to) {
                        open(from, to, config);
                    }
                }
            }
        } catch (final IOException e) {
            letGo();
            throw e;
        }
        thread.setDaemon(true);
        thread.start();
    }

    private void open(final int from, final int to, final ClientConfig config) throws IOException {
        final InetSocketAddress front = at(meeting(from, to), to);
        final InetSocketAddress back = members.get(to - 1);
        ways.add(new RelayedDatagrams(selector, links, arrivals(), from, to, front, back));
        if (!config.link().equals(NodeConfig.Wire.NO_LINK)) {
            // A watcher believes an end once its next connection is refused. That takes a round
            // trip, but this kernel refuses at once, so the end itself comes that much later.
            doors.add(new RelayedTcpLink(selector, links, this::arrivals, from, to, front, back,
                    network.link(from, to).roundTripNs()));
        }
        if (config.transport().equals(TcpSettings.TRANSPORT)) {
            final int port = front.getPort() + TcpSettings.of(config.options()).offset();
            doors.add(new RelayedTcpLink(selector, links, this::arrivals, from, to,
                    new InetSocketAddress(front.getAddress(), port),
                    new InetSocketAddress(back.getAddress(), port), 0));
        }
    }

    private Arrivals arrivals() {
        return new Arrivals(network, seeds.nextLong());
    }

    private InetSocketAddress at(final String host, final int member) {
        return new InetSocketAddress(host, members.get(member - 1).getPort());
    }

    private String meeting(final int from, final int to) {
        return (members.get(0).getAddress().isLoopbackAddress() ? ON_LOOPBACK : ON_TEST_HOSTS)
                + "." + from + "." + to;
    }

    /** The address of a member, by the name that all members use. */
    public String address(final int member) {
        return name(member) + ":" + members.get(member - 1).getPort();
    }

    private static String name(final int member) {
        return "member-" + member + ".internal";
    }

    /** The hosts file for a member's process, for {@code -Djdk.net.hosts.file}. */
    public String hosts(final int self) {
        final StringBuilder hosts = new StringBuilder(HOME + " localhost\n");
        hosts.append(HOME).append(' ').append(thisHost()).append('\n');
        for (int member = 1; member <= members.size(); member++) {
            hosts.append(member == self ? members.get(self - 1).getHostString()
                    : meeting(self, member)).append(' ').append(name(member)).append('\n');
        }
        return hosts.toString();
    }

    private static String thisHost() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (final UnknownHostException e) {
            return "localhost";
        }
    }

    /**
     * Sets the shares, from 0 to 1, of a member's sent and received datagrams to drop. If either is
     * 1, the member's TCP links stay open but carry nothing, as in a partition.
     */
    public void lose(final int member, final double sentShare, final double receivedShare) {
        links.loseOf(member, sentShare, receivedShare);
        selector.wakeup();
    }

    /** How many datagrams {@link #lose} has dropped, Aeron's own ones included. */
    public long lost() {
        return links.lost();
    }

    /**
     * Throws if the relay has failed.
     *
     * @throws IllegalStateException with the relay's failure as its cause
     */
    public void requireRuns() {
        if (failure != null) {
            throw new IllegalStateException("the relay between the processes has failed", failure);
        }
    }

    // ---- the thread -----------------------------------------------------------------------------

    private void run() {
        try {
            long waitNs = WAIT_NS;
            while (!isClosed) {
                if (selector.selectedKeys().isEmpty()) {
                    select(waitNs);
                }
                final List<SelectionKey> keys = List.copyOf(selector.selectedKeys());
                selector.selectedKeys().clear();
                for (final SelectionKey key : keys) {
                    if (key.isValid()) {
                        ((Ready) key.attachment()).onReady();
                    }
                }
                waitNs = deliver();
                selector.selectNow();            // only now a closed port refuses
                for (final RelayedTcpLink door : doors) {
                    door.check(System.nanoTime());
                }
            }
        } catch (final IOException | RuntimeException e) {
            failure = e;
        } finally {
            letGo();
        }
    }

    /** A selector waits for whole milliseconds only, so the rest is spent in short naps. */
    private void select(final long waitNs) throws IOException {
        final long waitMs = TimeUnit.NANOSECONDS.toMillis(waitNs);
        if (waitMs > 0) {
            selector.select(waitMs);
        } else if (selector.selectNow() == 0) {
            LockSupport.parkNanos(Math.min(waitNs, NAP_NS));
        }
    }

    /** Passes on what is due; returns how long the thread may wait. */
    private long deliver() {
        long waitNs = WAIT_NS;
        for (final RelayedDatagrams way : ways) {
            waitNs = Math.min(waitNs, way.deliver(System.nanoTime()));
        }
        for (final RelayedTcpLink door : doors) {
            waitNs = Math.min(waitNs, door.deliver());
        }
        return waitNs;
    }

    private void letGo() {
        ways.forEach(RelayedDatagrams::close);
        doors.forEach(RelayedTcpLink::close);
        CloseHelper.quietClose(selector);
    }

    @Override
    public void close() {
        isClosed = true;
        selector.wakeup();
        ThreadJoiner.awaitEnd(thread);
    }
}
