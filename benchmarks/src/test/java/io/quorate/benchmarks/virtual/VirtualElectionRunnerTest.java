package io.quorate.benchmarks.virtual;

import static io.quorate.benchmarks.virtual.VirtualClusterSettings.Wire;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.rig.Rigs;
import io.quorate.benchmarks.virtual.VirtualElectionRunner.VirtualElectionResult;
import io.quorate.results.election.ElectionModel;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VirtualElectionRunnerTest {
    private static final VirtualClusterSettings CALM = VirtualClusterSettings.of(3, 50, 100,
            Wire.of(0.05));

    @Test
    void theSameSeedGivesTheSameElections() {
        final List<VirtualElectionResult> trials = VirtualElectionRunner.run(CALM, 50);

        assertEquals(trials, VirtualElectionRunner.run(CALM, 50));
        assertNotEquals(trials, VirtualElectionRunner.run(CALM.seed(43), 50));
    }

    /** All that the node costs beyond its timeouts is the pre-vote's question and answer. */
    @Tag("long")
    @ParameterizedTest
    @CsvSource({"3, 50, 100", "5, 50, 100", "5, 150, 300"})
    void theNodeElectsAsFastAsTheModelSays(final int nodes, final double min, final double max) {
        final ElectionModel model =
                new ElectionModel(nodes, nodes - 1, min, max, min / 2, 0.05, 0);
        final ElectionStatistics found =
                ElectionStatistics.of(VirtualClusterSettings.of(nodes, min, max, Wire.of(0.05)),
                        2000);

        assertEquals(model.expected(), found.mean(), 0.05 * model.expected());
    }

    @ParameterizedTest
    @CsvSource("3, 20")
    void aDelayBetweenMembersLeavesNoResidual(final int nodes, final int roundTripMs) {
        final ElectionModel model = ElectionModel.of(Map.of("nodes", "" + nodes,
                "heartbeat", "75ms", "election-timeout", "150ms..300ms",
                "election", "random", "round-trip", roundTripMs + "ms")).orElseThrow();
        final ElectionStatistics found = ElectionStatistics.of(
                VirtualClusterSettings.of(nodes, 150, 300, Wire.of(roundTripMs / 2.0)), 600);

        assertEquals(model.quantile(0.5), found.median(), roundTripMs / 4.0);
    }

    /** A check is due every 3 s, and one that takes more than 200 ms is enough. */
    @Test
    void crashesFallAnywhereBetweenTwoChecks() {
        final double[] detectMs = ElectionStatistics.millis(VirtualElectionRunner.run(
                checking(3000, 200, 1), 100), VirtualElectionResult::detectNs);
        final ElectionStatistics found = ElectionStatistics.ofTimes(detectMs);

        assertEquals(1700, found.mean(), 350);
        assertTrue(DoubleStream.of(detectMs).min().orElseThrow() < 400, found.toString());
        assertTrue(found.max() > 2700, found.toString());
    }

    /** The wait after the suspicion is up to a heartbeat of 500 ms, far more than the checks. */
    @Test
    void detectionTakesNoLongerThanTheChecksAndTheRandomWaitBelongsToStand() {
        final List<VirtualElectionResult> trials =
                VirtualElectionRunner.run(checking(10, 20, 2), 100);
        final double[] detectMs = ElectionStatistics.millis(trials,
                VirtualElectionResult::detectNs);

        assertEquals(2 * 20 + 10, DoubleStream.of(detectMs).min().orElseThrow(), 1);
        assertEquals(2 * (20 + 10), DoubleStream.of(detectMs).max().orElseThrow(), 1);
        assertEquals(500 / 3.0, ElectionStatistics.ofTimes(ElectionStatistics.millis(trials,
                VirtualElectionResult::standNs)).mean(), 50);
    }

    private static VirtualClusterSettings checking(final int intervalMs, final int timeoutMs,
            final int retries) {
        return VirtualClusterSettings.of(3, 1000, 2000, Wire.of(0.05)).detection(Rigs.config(
                "election", "random", "detector", "leader-check",
                "check.interval", intervalMs + "ms",
                "check.timeout", timeoutMs + "ms", "check.retries", "" + retries).timing()
                .detection());
    }

    @Test
    void aLeaderIsDeposedByPausesAboveTheTimeoutAndByNoShorterOnes() {
        assertEquals(0, new VirtualElectionRunner(CALM).falseElections(new long[] {20_000_000}, 1,
                60));
        assertEquals(0, new VirtualElectionRunner(CALM).falseElections(new long[0], 1, 60));
        assertTrue(new VirtualElectionRunner(CALM).falseElections(new long[] {150_000_000}, 1,
                60) > 3);
    }
}
