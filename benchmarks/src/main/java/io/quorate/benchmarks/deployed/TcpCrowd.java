package io.quorate.benchmarks.deployed;

import io.quorate.client.QuorateClient;
import io.quorate.internal.sockets.TcpSettings;
import io.quorate.kv.KeyValue;
import io.quorate.node.NodeConfig;
import io.quorate.node.Reply;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.server.client.RemoteCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;

/**
 * Many TCP clients of the leader, each with a connection and a session of its own. One thread runs
 * them all, to leave the processors to the members. Each takes three open files in this process.
 */
final class TcpCrowd implements AutoCloseable {
    /** The clients that are served before the thread pauses, while they are idle. */
    private static final int BATCH = 20;
    /** A client looks at the clock once in so many cycles, to ask for the members when due. */
    private static final int CYCLES = 16;
    private static final long ROUND_NS = TimeUnit.SECONDS.toNanos(1);
    /** Between two turns of all clients: with threads of their own they would sleep, not poll. */
    private static final long SWEEP_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);
    /** Longer than a round, as a client reads its replies only once in each. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(3);
    private static final byte[] WRITE = KeyValue.put("crowd", "value");

    private final List<QuorateClient> clients = new ArrayList<>();

    /** Creates the clients. They connect with their first command. */
    TcpCrowd(final RemoteCluster cluster, final int leaderId, final int count) {
        final List<Peer> leader =
                cluster.members().stream().filter(member -> member.id() == leaderId).toList();
        try {
            while (clients.size() < count) {
                clients.add(RemoteCluster.connect(cluster.client().transport(TcpSettings.TRANSPORT)
                        .link(NodeConfig.Wire.NO_LINK).window(1).callTimeout(CALL_TIMEOUT)
                        .responseTimeout(RESPONSE_TIMEOUT).onlyListedMembers().inline(), leader));
            }
        } catch (final RuntimeException e) {
            close();
            throw new IllegalStateException("only " + clients.size() + " of " + count + " clients"
                    + " could be created; they need \"ulimit -n " + (3 * count + 1000) + "\"", e);
        }
    }

    /** Lets all clients write at once; returns when each has its answer. */
    void writeByAll() {
        final List<CompletableFuture<Reply>> replies =
                clients.stream().map(client -> client.submit(WRITE)).toList();
        for (int first = 0; first < clients.size();) {
            for (int i = first; i < clients.size(); i++) {
                if (!replies.get(i).isDone()) {
                    clients.get(i).doWork();
                }
            }
            while (first < clients.size() && replies.get(first).isDone()) {
                replies.get(first++).join();     // throws unless it is committed
            }
            LockSupport.parkNanos(first < clients.size() ? SWEEP_PAUSE_NS : 0);
        }
    }

    /** Runs each client in the course of a second, so that it sends what idle clients send. */
    void idleForARound() {
        final long beganNs = System.nanoTime();
        for (int i = 1; i <= clients.size(); i++) {
            for (int cycle = 0; cycle < CYCLES; cycle++) {
                clients.get(i - 1).doWork();
            }
            if (i % BATCH == 0 || i == clients.size()) {
                LockSupport.parkNanos(beganNs + ROUND_NS * i / clients.size() - System.nanoTime());
            }
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(clients);
    }
}
