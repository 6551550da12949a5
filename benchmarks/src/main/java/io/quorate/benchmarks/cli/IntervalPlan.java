package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.input.MemberSettings;
import io.quorate.detector.DetectorKind;
import io.quorate.results.run.Quantity;
import io.quorate.results.run.Spellings;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The plan of {@code quick} and of {@code experiment}: in each cell, elections of an idle cluster,
 * failovers under load, and commits. Processes have only failovers of an idle leader, within which
 * their elections are timed, and commits.
 *
 * @param trials      crashes in each fork
 * @param iterations  of commits in each fork, after {@code warmups}
 * @param seconds     of each of these
 * @param params      further ones, for each benchmark that has them
 * @param allowanceMs what the network adds to the timeouts of elections and checks
 */
record IntervalPlan(List<Cell> cells, int forks, int trials, int warmups, int iterations,
        double seconds, Map<String, List<String>> params, int allowanceMs) {
    private static final int ALLOWANCES_IN_A_TRIAL = 5;
    private static final int HEARTBEATS_IN_A_TIMEOUT = 5;
    private static final int TIMEOUTS_OF_QUIET = 10;
    private static final int CALM_MS_MAX = 60_000;
    private static final int COMMIT_TIMEOUT_MS = 1000;   // no pause shall depose the leader
    private static final double RESTART_SECONDS = 0.2;
    private static final double RESTING_SECONDS = 8;     // until the members' compilers are idle

    /** With a {@code checkMs} of 0 there are no checks, so that the election timeout decides. */
    record Cell(int heartbeatMs, int checkMs) {
        @Override
        public String toString() {
            return "heartbeat " + heartbeatMs + " ms"
                    + (checkMs == 0 ? "" : ", checks " + checkMs + " ms");
        }
    }

    List<JmhStage> stages() {
        return cells.stream().flatMap(cell -> Stream.of(
                crashes("election", "ElectionLatencyBenchmark", cell, 0),
                crashes("failover", "FailoverTimeBenchmark", cell, calmMs()),
                commits("CommitThroughputBenchmark", cell))).toList();
    }

    /** Returns the stages for members that are processes. */
    List<JmhStage> stagesOfProcesses() {
        return cells.stream().flatMap(cell -> Stream.of(
                crashes("failover", "DeployedFailoverBenchmark", cell,
                        calmMs() + 1000 * RESTING_SECONDS),
                commits("DeployedCommitsBenchmark", cell))).toList();
    }

    /**
     * Returns how long trials must wait so that no member is paused twice within
     * {@code health.quiet}, for which it would let the others go first in an election.
     */
    static int calmMsFor(final int heartbeatMs, final int allowanceMs) {
        final int longestTimeoutMs = 2 * (HEARTBEATS_IN_A_TIMEOUT * heartbeatMs + allowanceMs);
        return Math.min(CALM_MS_MAX, TIMEOUTS_OF_QUIET * longestTimeoutMs / 2);
    }

    private double calmMs() {
        return Quantity.of(params.getOrDefault("calmMs", List.of("0")).get(0))
                .map(calm -> calm.amount().doubleValue()).orElse(0.0);
    }

    private JmhStage crashes(final String what, final String benchmark, final Cell cell,
            final double calmMs) {
        final int timeoutMs = HEARTBEATS_IN_A_TIMEOUT * cell.heartbeatMs + allowanceMs;
        final Map<String, List<String>> all = params(cell, timeoutMs);
        if (cell.checkMs > 0) {
            all.put(MemberSettings.CHECK_TIMEOUT, List.of(cell.checkMs + allowanceMs + "ms"));
        }
        final double waitedMs = 2.5 * cell.heartbeatMs + ALLOWANCES_IN_A_TRIAL * allowanceMs
                + (cell.checkMs > 0 ? 6 * cell.checkMs : 1.3 * timeoutMs) + calmMs;
        return new JmhStage(what + ", " + cell, benchmark, all, forks, 0, trials,
                RESTART_SECONDS + waitedMs / 1000);
    }

    private JmhStage commits(final String benchmark, final Cell cell) {
        final Map<String, List<String>> all = params(cell, allowanceMs
                + Math.max(COMMIT_TIMEOUT_MS, HEARTBEATS_IN_A_TIMEOUT * cell.heartbeatMs));
        all.putIfAbsent("window", List.of("64"));
        return new JmhStage("commits, " + cell, benchmark, all, forks,
                warmups, iterations, seconds, 1);
    }

    private Map<String, List<String>> params(final Cell cell, final int timeoutMs) {
        final Map<String, List<String>> all = new TreeMap<>(params);
        all.put(MemberSettings.HEARTBEAT, List.of(cell.heartbeatMs + "ms"));
        all.put(Spellings.TIMEOUT, List.of(timeoutMs + "ms.." + 2 * timeoutMs + "ms"));
        if (cell.checkMs > 0) {
            all.put(MemberSettings.DETECTOR, List.of(DetectorKind.LEADER_CHECK.label()));
            all.put(MemberSettings.CHECK_INTERVAL, List.of(cell.checkMs + "ms"));
        }
        return all;
    }
}
