package io.quorate.peers;

import io.quorate.benchmarks.cli.BenchmarkCase;
import io.quorate.results.run.JmhJson;
import io.quorate.results.run.PeerSeries;
import io.quorate.results.run.Series;
import io.quorate.results.stats.Quantiles;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the forks of a comparison have measured. If a fork has failed, its system has no figure in
 * that layout or at that timing, because the other forks could only be its luckier ones.
 */
final class PeerResults {
    /** Two peers have the same load if neither has fewer commands outstanding than this share. */
    private static final double EQUAL_LOAD = 0.75;

    private final PeerSeries series;
    private final List<JmhJson.Secondary> costs;
    private final Map<BenchmarkCase, String> failures;

    /** {@code failures} holds the reason for each case that has failed. */
    PeerResults(final List<Series> all, final List<JmhJson.Secondary> costs,
            final Map<BenchmarkCase, String> failures) {
        final Set<String> failed = failures.keySet().stream().map(each -> setUp(each.params()))
                .collect(Collectors.toSet());
        series = new PeerSeries(
                all.stream().filter(each -> !failed.contains(setUp(each.params()))).toList());
        this.costs = costs;
        this.failures = failures;
    }

    private static String setUp(final Map<String, String> params) {
        return params.get("peer") + " " + params.getOrDefault("setting",
                params.getOrDefault("layout", PeerSeries.ONLY_LAYOUT));
    }

    PeerSeries series() {
        return series;
    }

    /** Returns a line for each case that has failed. */
    List<String> errors() {
        return failures.entrySet().stream().map(each -> error(each.getKey(), each.getValue()))
                .toList();
    }

    static String error(final BenchmarkCase of, final String reason) {
        return "ERROR in " + of.title() + ": " + reason;
    }

    /** Returns a metric of {@link CostProfiler} for each fork that has these parameters. */
    double[] costs(final String metric, final Map<String, String> params) {
        return costs.stream().filter(each -> each.name().equals(metric)
                && each.params().entrySet().containsAll(params.entrySet()))
                .mapToDouble(JmhJson.Secondary::score).toArray();
    }

    /** Returns the median of such a metric over the forks of a series; NaN if they have none. */
    double cost(final String metric, final Series throughput) {
        final double[] forks = costs(metric, throughput.params());
        return forks.length == 0 ? Double.NaN : Quantiles.of(forks).exact(0.5);
    }

    /**
     * Returns whether two systems had about as many commands outstanding. Only then can their
     * latencies be compared: a client that refuses commands has a shorter queue.
     */
    boolean haveEqualLoad(final Series one, final Series other) {
        final double ratio =
                cost(CostProfiler.OUTSTANDING, one) / cost(CostProfiler.OUTSTANDING, other);
        return Math.min(ratio, 1 / ratio) >= EQUAL_LOAD;
    }
}
