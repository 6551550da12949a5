package io.quorate.benchmarks.virtual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.network.NetworkFiles;
import io.quorate.benchmarks.virtual.VirtualClusterSettings.Wire;
import io.quorate.results.election.ElectionModel;
import io.quorate.results.election.LossTolerance;
import io.quorate.results.election.PauseTolerance;
import io.quorate.results.network.Network;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The formulas for a network, against the node's own code in virtual time. */
class VirtualNetworkTest {
    private static VirtualClusterSettings settings(final Network network, final int nodes,
            final int heartbeatMs, final int timeoutMs) {
        return VirtualClusterSettings.of(nodes, timeoutMs, 2 * timeoutMs,
                Wire.of(ElectionModel.LOOPBACK_MS).over(network)).heartbeatMs(heartbeatMs);
    }

    /** A round trip too many or too few would be more than a tenth of each median. */
    @ParameterizedTest
    @CsvSource({"three-regions, 3, 400", "../examples/network.toml, 3, 400"})
    void electionsTakeAsLongAsTheThesisSays(final String name, final int nodes,
            final int elections) {
        final Network network = NetworkFiles.find(name);
        final ElectionModel model = ElectionModel.of(Map.of("nodes", "" + nodes,
                "heartbeat", "150ms", "election-timeout", "400ms..800ms", "election", "random",
                "network", network.toString())).orElseThrow();

        final ElectionStatistics found =
                ElectionStatistics.of(settings(network, nodes, 150, 400), elections);

        final double median = model.quantile(0.5);
        assertEquals(median, found.median(), median * (0.01 + 0.6 / Math.sqrt(elections)));
        final double mean = model.expected();
        assertEquals(mean, found.mean(), mean * (0.02 + 1 / Math.sqrt(elections)));
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"three-regions, 3", "three-regions, 5", "three-zones, 3",
        "../examples/network.toml, 3", "../examples/network.toml, 5"})
    void manyElectionsAgreeWithTheThesisClosely(final String name, final int nodes) {
        electionsTakeAsLongAsTheThesisSays(name, nodes, 4000);
    }

    /** One loss is too many for the first two timeouts, and two are for the third. */
    @Tag("long")
    @ParameterizedTest
    @CsvSource({"0.1, 160", "0.1, 190", "2, 300"})
    void lossesDeposeALeaderAtMostAsOftenAsPredicted(final String percent, final int timeoutMs) {
        final Network network = NetworkFiles.find("n:a+b+c:70/2/" + percent + ":0/0/0");
        final VirtualCluster cluster = new VirtualCluster(settings(network, 3, 40, timeoutMs));
        cluster.until(cluster::isSettled);
        cluster.nodes().stream().filter(node -> node != cluster.leader()).findFirst().orElseThrow()
                .crash(false);

        int deposed = 0;
        for (final long endNs = TimeUnit.HOURS.toNanos(1); cluster.nowNs() < endNs; deposed++) {
            cluster.until(() -> cluster.leader() == null || cluster.nowNs() >= endNs);
            cluster.until(() -> cluster.leader() != null);
        }

        final double predicted = new LossTolerance(
                new PauseTolerance(3, 40, timeoutMs, 0), network, 0).perHour();
        assertTrue(deposed > predicted / 2 && deposed < predicted + 3 * Math.sqrt(predicted),
                deposed + " elections, and " + predicted + " were predicted");
    }

    /** With a round trip of 70 ms, a timeout of 200 ms bears pauses of 90 to 130 ms. */
    @Tag("long")
    @ParameterizedTest
    @CsvSource({"85", "110", "140"})
    void theRoundTripShortensThePausesThatALeaderSurvives(final long pauseMs) {
        final int seconds = 4000;
        final int counted = new VirtualElectionRunner(
                settings(Network.NONE.withRoundTrip("70ms"), 3, 40, 200))
                .falseElections(new long[] {TimeUnit.MILLISECONDS.toNanos(pauseMs)}, 0.05, seconds);

        final double expected = 0.05 * seconds
                * new PauseTolerance(3, 40, 200, 70)
                        .deposed((double) pauseMs);
        assertEquals(expected, counted, 0.2 * expected + 2);
    }
}
