package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.rig.RigConfig;
import io.quorate.benchmarks.trial.OpenLoopClient;
import io.quorate.benchmarks.virtual.VirtualClusterSettings;
import io.quorate.detector.ElectionSettings.Kind;
import io.quorate.results.election.ElectionModel;
import io.quorate.results.election.LeaderChecks;
import io.quorate.results.election.LossTolerance;
import io.quorate.results.election.PauseTolerance;
import io.quorate.results.election.SweepCell;
import io.quorate.results.network.Network;
import java.util.Map;
import java.util.TreeMap;

/**
 * The settings of one cell of a sweep.
 *
 * @param rate commands a second; 0 for an idle cluster
 */
record SweepPoint(int nodes, int heartbeatMs, int timeoutMinMs, int timeoutMaxMs, int rate,
        LeaderChecks checks, Network network, Kind election) {
    private static final double DELAY_MS = 0.05;
    private static final int REAL_NODES_MAX = 7;
    static final int VIRTUAL_NODES_MAX = 15;

    /** A point with ranked elections, and without a network. */
    SweepPoint(final int nodes, final int heartbeatMs, final int timeoutMinMs,
            final int timeoutMaxMs, final int rate, final LeaderChecks checks) {
        this(nodes, heartbeatMs, timeoutMinMs, timeoutMaxMs, rate, checks, Network.NONE,
                Kind.RANKED);
    }

    /** Returns the benchmark that measures this point on this machine. */
    String benchmark() {
        return rate == 0 ? "ElectionLatencyBenchmark" : "FailoverTimeBenchmark";
    }

    /** Returns this point as parameters of its benchmark. */
    Map<String, String> params() {
        final Map<String, String> params = new TreeMap<>(detectorParams());
        params.putAll(Map.of("nodes", "" + nodes, "heartbeatMs", "" + heartbeatMs,
                "electionTimeoutMinMs", "" + timeoutMinMs,
                "electionTimeoutMaxMs", "" + timeoutMaxMs));
        params.putAll(network.params());
        if (rate > 0) {
            params.put("rate", "" + rate);
        }
        return params;
    }

    private Map<String, String> detectorParams() {
        return !checks.isOn() ? Map.of("detector", "election-timeout", "election", election.label())
                : Map.of("detector", "leader-check", "checkIntervalMs", "" + checks.intervalMs(),
                        "checkTimeoutMs", "" + checks.timeoutMs(),
                        "checkRetries", "" + checks.retries(), "election", election.label());
    }

    /**
     * Returns the simulator's settings. Each command restarts an election timeout, so a shorter
     * heartbeat stands for the load. With leader checks the heartbeat stays as it is: they ignore
     * commands, and the random wait before an election is a part of the heartbeat.
     */
    VirtualClusterSettings virtual() {
        return VirtualClusterSettings
                .of(nodes, timeoutMinMs, timeoutMaxMs,
                        VirtualClusterSettings.Wire.of(DELAY_MS).over(network))
                .heartbeatMs(checks.isOn() ? heartbeatMs : ElectionModel.heartbeatOf(params()))
                .detection(RigConfig.of(detectorParams()).timing().detection());
    }

    /** Returns which pauses depose a leader with these settings. */
    PauseTolerance tolerance() {
        return new PauseTolerance(nodes, heartbeatMs, timeoutMinMs, checks,
                network.longestRoundTripMs(nodes), election == Kind.RANKED);
    }

    /** Returns how often in an hour the network's losses depose a leader, at most. */
    double deposedByLossPerHour() {
        return new LossTolerance(tolerance(), network, rate).perHour();
    }

    /** Whether a cell has these settings. */
    boolean isOf(final SweepCell cell) {
        return equals(new SweepPoint(cell.nodes(), cell.heartbeatMs(), cell.timeoutMinMs(),
                cell.timeoutMaxMs(), cell.rate(), cell.checks(), network, election));
    }

    /** Returns why this point cannot be run; empty if it can. */
    String obstacle(final boolean isSimulated) {
        if (nodes < 3 || nodes > (isSimulated ? VIRTUAL_NODES_MAX : REAL_NODES_MAX)) {
            return "nodes must be 3 to " + REAL_NODES_MAX + ", or to " + VIRTUAL_NODES_MAX
                    + " in virtual time";
        }
        if (!isSimulated && rate > OpenLoopClient.RATE_MAX) {
            return "the rate must be at most " + OpenLoopClient.RATE_MAX;
        }
        if (timeoutMinMs <= heartbeatMs) {
            return "the timeout must be above the heartbeat";
        }
        if (timeoutMinMs <= heartbeatMs + network.longestRoundTripMs(nodes)) {
            return "the timeout must be above the heartbeat plus "
                    + network.describeRoundTrip(nodes);
        }
        if (checks.isOn() && checks.timeoutMs() <= network.longestRoundTripMs(nodes)) {
            return "checkTimeoutMs must be above " + network.describeRoundTrip(nodes);
        }
        return timeoutMaxMs > timeoutMinMs ? "" : "the longest timeout must be above the shortest,"
                + " because otherwise split votes repeat forever in virtual time";
    }

    @Override
    public String toString() {
        return nodes + " nodes, heartbeat " + heartbeatMs + " ms, timeout " + timeoutMinMs + ".."
                + timeoutMaxMs + " ms, " + (checks.isOn() ? checks + ", " : "")
                + (rate == 0 ? "idle" : rate + " commands/s");
    }
}
