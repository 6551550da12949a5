package io.quorate.studies;

import io.quorate.benchmarks.virtual.VirtualCluster;
import io.quorate.benchmarks.virtual.VirtualClusterSettings;
import io.quorate.client.QuorateClient;
import io.quorate.internal.sim.clients.ScriptedClientChannel;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.raft.Role;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * How soon a client finds the leader: the library's own client, in virtual time. It knows where all
 * members are, and nothing else.
 */
final class LeaderDiscoverySimulation {
    private static final long TURN_NS = 50_000;
    private static final long SETTLED_NS = 20_000_000;
    private static final long REST_NS = 2_000_000_000L;
    private static final int TURNS_MAX = 10_000_000;
    private static final byte[] COMMAND = new byte[Long.BYTES];

    private final VirtualCluster cluster;
    private final ScriptedClientChannel way;
    private final long silenceNs;
    private QuorateClient client;
    private long term;                       // of the leader that is gone
    private long electedNs;                  // when another was elected; 0 while none was

    /**
     * Clients of a new cluster.
     *
     * @param silenceNs    after which a client asks another member
     * @param isForwarding whether members send writes on to their leader, or name it
     */
    LeaderDiscoverySimulation(final VirtualClusterSettings settings, final long silenceNs,
            final boolean isForwarding) {
        this.silenceNs = silenceNs;
        cluster = new VirtualCluster(settings, 0,
                () -> (index, command, offset, length, reply) -> 0,
                VirtualCluster.INGRESS.forwarding(isForwarding));
        way = cluster.clients();
        cluster.watch(this::onWorked);
        cluster.until(cluster::isSettled);
        client = connect();
    }

    private QuorateClient connect() {
        final var builder = QuorateClient.builder(VirtualCluster.ID).window(1).inline()
                .responseTimeout(Duration.ofNanos(silenceNs)).callTimeout(Duration.ofHours(1))
                .deadTimeout(Duration.ofSeconds(1), Duration.ofSeconds(1));
        for (final SimulatedNode node : cluster.nodes()) {
            builder.member(node.id(), "");
        }
        return builder.connect(way, cluster::nowNs);
    }

    private void onWorked(final SimulatedNode node) {
        if (electedNs == 0 && node.role() == Role.LEADER && node.raft().term() > term) {
            electedNs = cluster.nowNs();
        }
    }

    /** Crashes the leader; returns the time from the next election to the client's answer. */
    long afterCrash() {
        cluster.until(cluster::isSettled);
        ask();
        cluster.pass(REST_NS + cluster.random().nextLong(cluster.settings().heartbeatNs()));
        final SimulatedNode victim = cluster.leader();
        term = victim.raft().term();
        electedNs = 0;
        victim.crash(false);
        ask();
        final long foundNs = cluster.nowNs() - electedNs;
        victim.startIfDown();
        return foundNs;
    }

    /** Measures the time from a new client's first request to its answer. */
    long newcomer() {
        client.close();
        cluster.pass(SETTLED_NS + cluster.random().nextLong(cluster.settings().heartbeatNs()));
        way.close();                         // what the one before is still told, nobody hears
        client = connect();
        final long fromNs = cluster.nowNs();
        ask();
        return cluster.nowNs() - fromNs;
    }

    private void ask() {
        final boolean[] isAnswered = new boolean[1];
        client.submit(COMMAND, reply -> isAnswered[0] = true);
        turnUntil(() -> isAnswered[0]);
    }

    private void turnUntil(final BooleanSupplier holds) {
        for (int turns = 0; !holds.getAsBoolean(); turns++) {
            if (turns == TURNS_MAX) {
                throw new IllegalStateException("a client got no answer");
            }
            cluster.pass(TURN_NS);
            client.doWork();
        }
    }
}
