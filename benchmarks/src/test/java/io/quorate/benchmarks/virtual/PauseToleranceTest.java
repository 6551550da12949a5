package io.quorate.benchmarks.virtual;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.benchmarks.rig.Rigs;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.results.election.PauseTolerance;
import java.nio.ByteBuffer;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The formula by which needless elections are counted, against the node's own code. */
class PauseToleranceTest {
    private static final int PAUSES = 150;
    private static final long MS = 1_000_000;

    @Test
    void commandsDoNotKeepALeaderFromSteppingDown() {
        pausesDeposeALeaderAsOftenAsPredicted(3, 10, 50, true, 45, 0.5, "random");
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({
        // nodes, heartbeat, timeout, load, pause, share, election
        "3,  10,   50, false,  39, 0, random",
        "3,  10,   50, false,  51, 1, random",
        "3,  10,   50, false,  39, 0, ranked",
        "3,  10,   50, false,  45, 0.5, ranked",
    })
    void pausesDeposeALeaderAsOftenAsPredicted(final int nodes, final int heartbeatMs,
            final int timeoutMs, final boolean isLoaded, final int pauseMs,
            final double share, final String election) {
        final VirtualClusterSettings plain = VirtualClusterSettings.of(nodes, timeoutMs,
                2 * timeoutMs, VirtualClusterSettings.Wire.of(0.05)).heartbeatMs(heartbeatMs);
        final VirtualCluster cluster = new VirtualCluster(
                plain.detection(Rigs.config("election", election).timing().detection()));
        final long deposed = IntStream.range(0, PAUSES)
                .filter(i -> isDeposed(cluster, isLoaded, pauseMs)).count();

        assertEquals(share, new PauseTolerance(nodes, heartbeatMs, timeoutMs, 0).deposed(pauseMs),
                0.01);
        assertEquals(share, deposed / (double) PAUSES,
                0.02 + 2 * Math.sqrt(share * (1 - share) / PAUSES));
    }

    private static boolean isDeposed(final VirtualCluster cluster, final boolean isLoaded,
            final int pauseMs) {
        cluster.until(cluster::isSettled);
        cluster.startNewTerm();
        cluster.pass(cluster.random().nextLong(100 * MS));
        final SimulatedNode leader = cluster.leader();
        final long term = leader.raft().term();
        for (int i = 0; isLoaded && i < 12; i++) {
            cluster.propose(leader, new UnsafeBuffer(ByteBuffer.allocate(Long.BYTES)));
            cluster.pass(MS);
        }
        leader.stand(pauseMs * MS, false);
        cluster.pass(pauseMs * MS);
        cluster.pass(25 * MS);
        cluster.until(cluster::isSettled);
        return cluster.leader().raft().term() > term;
    }
}
