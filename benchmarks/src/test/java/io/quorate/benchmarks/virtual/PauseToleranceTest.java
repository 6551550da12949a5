package io.quorate.benchmarks.virtual;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.benchmarks.rig.Rigs;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.results.election.LeaderChecks;
import io.quorate.results.election.PauseTolerance;
import java.nio.ByteBuffer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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
    void theLeaderAndItsFollowersBothCount() {
        pausesDeposeALeaderAsOftenAsPredicted(3, 20, 60, "37/30/1", false, 50, 0.77, "random");
    }

    @Test
    void aFollowerWakesForItsNextCheckWhileItWaitsToStartAnElection() {
        pausesDeposeALeaderAsOftenAsPredicted(3, 100, 1000, "20/10/1", false, 30, 0.36, "random");
    }

    @Test
    void aRankedFollowerStartsAnElectionAsSoonAsItSuspectsItsLeader() {
        pausesDeposeALeaderAsOftenAsPredicted(3, 100, 1000, "20/10/1", false, 20, 0.5, "ranked");
    }

    @Test
    void commandsDoNotKeepALeaderFromSteppingDown() {
        pausesDeposeALeaderAsOftenAsPredicted(3, 10, 50, "0/0/0", true, 45, 0.5, "random");
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({
        // nodes, heartbeat, timeout, check interval/timeout/retries, load, pause, share, election
        "3,  10,   50,   0/0/0, false,  39, 0, random",
        "3,  10,   50,   0/0/0, false,  51, 1, random",
        "3,  10,   50, 10/30/3, false,  45, 0.5, random",      // it steps down before checks fail
        "3,  20, 1000, 20/30/2, false,  79, 0, random",
        "3,  20, 1000, 20/30/2, false,  90, 0.5, random",
        "3,  20, 1000, 20/30/2, false, 101, 1, random",
        "5, 100, 1000, 10/20/1, false,  45, 0.58, random",
        "3,  10,   50,   0/0/0, false,  39, 0, ranked",
        "3,  10,   50,   0/0/0, false,  45, 0.5, ranked",
        "5, 100, 1000, 10/20/1, false,  25, 0.5, ranked",
    })
    void pausesDeposeALeaderAsOftenAsPredicted(final int nodes, final int heartbeatMs,
            final int timeoutMs, final String checked, final boolean isLoaded, final int pauseMs,
            final double share, final String election) {
        final VirtualClusterSettings plain = VirtualClusterSettings.of(nodes, timeoutMs,
                2 * timeoutMs, VirtualClusterSettings.Wire.of(0.05)).heartbeatMs(heartbeatMs);
        final int[] of = Stream.of(checked.split("/")).mapToInt(Integer::parseInt).toArray();
        final LeaderChecks checks = new LeaderChecks(of[0], of[1], of[2]);
        final VirtualCluster cluster = new VirtualCluster(plain.detection((!checks.isOn()
                ? Rigs.config("election", election)
                : Rigs.config("detector", "leader-check", "election", election,
                        "check.interval", of[0] + "ms", "check.timeout", of[1] + "ms",
                        "check.retries", "" + of[2])).timing().detection()));
        final long deposed = IntStream.range(0, PAUSES)
                .filter(i -> isDeposed(cluster, isLoaded, pauseMs)).count();

        assertEquals(share, new PauseTolerance(nodes, heartbeatMs, timeoutMs, checks, 0,
                election.equals("ranked")).deposed(pauseMs), 0.01);
        assertEquals(share, deposed / (double) PAUSES,
                0.02 + 2 * Math.sqrt(share * (1 - share) / PAUSES));
    }

    private static boolean isDeposed(final VirtualCluster cluster, final boolean isLoaded,
            final int pauseMs) {
        cluster.until(cluster::isSettled);
        cluster.startNewTerm();                          // so that the followers check in step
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
