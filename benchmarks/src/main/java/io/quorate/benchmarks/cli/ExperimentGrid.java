package io.quorate.benchmarks.cli;

import io.quorate.results.stats.Quantile;
import io.quorate.server.BadInputException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The cells of {@code quorate experiment}: for each heartbeat and each interval of
 * checks, elections of an idle cluster, failovers under load, and commits.
 *
 * @param checksMs intervals of leader checks; 0 is none, so that the election timeout decides
 * @param trials   crashes in each fork
 * @param seconds  of commits in each fork, after the warm-up
 * @param typed    further parameters, for each benchmark that has them
 */
record ExperimentGrid(List<Integer> heartbeatsMs, List<Integer> checksMs, int trials, int seconds,
        Map<String, List<String>> typed) {
    private static final int HEARTBEATS_IN_A_TIMEOUT = 5;
    private static final int COMMIT_TIMEOUT_MS = 1000;   // no pause shall depose the leader
    private static final double RESTART_SECONDS = 0.2;
    private static final int INTERVAL_MS_MAX = 1000;
    private static final Set<String> OF_THE_GRID = Set.of("heartbeatMs", "electionTimeoutMinMs",
            "electionTimeoutMaxMs", "detector", "checkIntervalMs", "checkTimeoutMs",
            "checkRetries");

    ExperimentGrid {
        heartbeatsMs = heartbeatsMs.stream().distinct().toList();
        checksMs = checksMs.stream().distinct().toList();
        if (heartbeatsMs.isEmpty() || checksMs.isEmpty()
                || heartbeatsMs.stream().anyMatch(ms -> ms < 1 || ms > INTERVAL_MS_MAX)
                || checksMs.stream().anyMatch(ms -> ms < 0 || ms > INTERVAL_MS_MAX)) {
            throw new BadInputException("--heartbeats must be 1 to 1000, and --checks 0 to 1000");
        }
        if (trials < Quantile.needed(0.5)) {
            throw new BadInputException("--trials must be " + Quantile.needed(0.5) + " or more,"
                    + " for a median of each fork");
        }
        typed.forEach((key, values) -> {
            if (OF_THE_GRID.contains(key) || values.size() > 1) {
                throw new BadInputException("-p " + key + " can't be: the grid is set by"
                        + " --heartbeats and --checks, and any other parameter has one value");
            }
        });
    }

    /** Returns the stages; throws a {@link BadInputException} if one cannot run. */
    List<JmhStage> stages(final int forks) {
        final List<JmhStage> stages = new ArrayList<>();
        for (final int heartbeatMs : heartbeatsMs) {
            for (final int checkMs : checksMs) {
                stages.add(crashes("election", "ElectionLatency", heartbeatMs, checkMs, forks));
                stages.add(crashes("failover", "FailoverTime", heartbeatMs, checkMs, forks));
                stages.add(commits(heartbeatMs, checkMs, forks));
            }
        }
        BenchmarkCatalogue.requireKnown(BenchmarkCatalogue.matching(
                stages.stream().map(JmhStage::benchmark).toList(), List.of()), typed.keySet());
        BenchmarkCatalogue.check(
                FailoverDelay.fitted(JmhStage.cases(stages), List.of(), note -> {}));
        return stages;
    }

    private JmhStage crashes(final String what, final String benchmark, final int heartbeatMs,
            final int checkMs, final int forks) {
        final int timeoutMs = HEARTBEATS_IN_A_TIMEOUT * heartbeatMs;
        final Map<String, List<String>> params = params(benchmark, heartbeatMs, timeoutMs);
        if (checkMs > 0) {
            params.put("detector", List.of("leader-check"));
            params.put("checkIntervalMs", List.of(Integer.toString(checkMs)));
            params.put("checkTimeoutMs", List.of(Integer.toString(checkMs)));
        }
        final double waitedMs = 2.5 * heartbeatMs + (checkMs > 0 ? 6 * checkMs : 1.3 * timeoutMs);
        return new JmhStage(title(what, heartbeatMs, checkMs), benchmark + "Benchmark", params,
                forks, 0, trials, RESTART_SECONDS + waitedMs / 1000);
    }

    private JmhStage commits(final int heartbeatMs, final int checkMs, final int forks) {
        final String benchmark = checkMs == 0 ? "CommitThroughput" : "LeaderCheckCost";
        final Map<String, List<String>> params = params(benchmark, heartbeatMs,
                Math.max(COMMIT_TIMEOUT_MS, HEARTBEATS_IN_A_TIMEOUT * heartbeatMs));
        params.putIfAbsent("window", List.of("64"));
        if (checkMs > 0) {
            params.put("checkIntervalMs", List.of(Integer.toString(checkMs)));
        }
        return new JmhStage(title("commits", heartbeatMs, checkMs), benchmark + "Benchmark", params,
                forks, JmhStage.COMMIT_WARMUP_SECONDS, seconds, 1);
    }

    private Map<String, List<String>> params(final String benchmark, final int heartbeatMs,
            final int timeoutMs) {
        final Map<String, List<String>> params = BenchmarkCatalogue.known(typed, benchmark
                + "Benchmark");
        params.put("heartbeatMs", List.of(Integer.toString(heartbeatMs)));
        params.put("electionTimeoutMinMs", List.of(Integer.toString(timeoutMs)));
        params.put("electionTimeoutMaxMs", List.of(Integer.toString(2 * timeoutMs)));
        return params;
    }

    private static String title(final String what, final int heartbeatMs, final int checkMs) {
        return what + ", heartbeat " + heartbeatMs + " ms"
                + (checkMs == 0 ? "" : ", checks " + checkMs + " ms");
    }
}
