package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.ForkSeed;
import io.quorate.benchmarks.input.MemberSettings;
import io.quorate.benchmarks.virtual.VirtualClusterSettings;
import io.quorate.benchmarks.virtual.VirtualElectionRunner;
import io.quorate.benchmarks.virtual.VirtualElectionRunner.VirtualElectionResult;
import io.quorate.detector.ElectionSettings.Kind;
import io.quorate.results.election.ElectionTimes;
import io.quorate.results.election.LossTolerance;
import io.quorate.results.election.PauseTolerance;
import io.quorate.results.network.Network;
import io.quorate.results.run.Parameters;
import io.quorate.results.stats.Quantiles.Quantile;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One choice of {@code tune}: the longest timeout is twice the shortest, of ten heartbeats. */
record TunedTimeouts(int nodes, int timeoutMinMs, Network network, Kind election) {
    private static final int HEARTBEATS = 10;
    private static final int FORKS_MAX = 5;

    int heartbeatMs() {
        return Math.max(1, timeoutMinMs / HEARTBEATS);
    }

    int timeoutMaxMs() {
        return 2 * timeoutMinMs;
    }

    /** Whether a leader's heartbeat is answered before the timeout. */
    boolean clearsRoundTrip() {
        return timeoutMinMs > heartbeatMs() + network.longestRoundTripMs(nodes);
    }

    /** Returns which pauses depose a leader with these settings. */
    PauseTolerance tolerance() {
        return new PauseTolerance(nodes, heartbeatMs(), timeoutMinMs,
                network.longestRoundTripMs(nodes));
    }

    /** Returns how often in an hour the network's losses depose a leader under that load. */
    double deposedByLossPerHour(final int rate) {
        return new LossTolerance(tolerance(), network, rate).perHour();
    }

    private Map<String, String> settings() {
        return Map.of(Parameters.HEARTBEAT, heartbeatMs() + "ms", "election", election.label(),
                Parameters.TIMEOUT, timeoutMinMs + "ms.." + timeoutMaxMs() + "ms");
    }

    /** Divides elections into forks, each of which has enough for a median. */
    private static int forks(final int elections) {
        return Math.clamp(elections / Quantile.needed(0.5), 1, FORKS_MAX);
    }

    /** Runs at least that many elections in virtual time. */
    ElectionTimes simulate(final int elections) {
        final VirtualClusterSettings cluster = VirtualClusterSettings.of(nodes,
                MemberSettings.parse(settings(), 3).timing(), network);
        return ElectionTimes.ofForks(IntStream.rangeClosed(1, forks(elections)).parallel()
                .mapToObj(fork -> VirtualElectionRunner
                        .run(cluster.seed(ForkSeed.of(MeasurementPlan.SEED, fork)),
                                Math.ceilDiv(elections, forks(elections)))
                        .stream().mapToDouble(VirtualElectionResult::electionNs).toArray())
                .toList());
    }

    /** Returns the plan of at least that many real elections. */
    Plan plan(final int elections) {
        final Map<String, List<String>> words = new TreeMap<>();
        Stream.of(settings(), network.params(), Map.of(Plan.MEASURE, "election",
                "nodes", "" + nodes, Plan.FORKS, "" + forks(elections),
                Plan.TRIALS, "" + Math.ceilDiv(elections, forks(elections))))
                .forEach(some -> some.forEach((key, value) -> words.put(key, List.of(value))));
        return Plan.of("tune", words);
    }
}
