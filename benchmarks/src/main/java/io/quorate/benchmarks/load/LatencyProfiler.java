package io.quorate.benchmarks.load;

import io.quorate.results.run.JmhJson;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.ScalarResult;

/**
 * Shows the latencies of all commands beside JMH's score, by {@code -prof latency}.
 *
 * <p>JMH's score is the average of the iterations' quantiles, and of their maxima the largest; the
 * quantiles of all commands together are in the run folder's histograms.
 */
public final class LatencyProfiler implements InternalProfiler {
    private static final double NANOS_PER_MICRO = 1e3;
    private static volatile Histogram latest;
    private static volatile double achievedPerSecond;        // of an open loop; else 0

    /** Made by JMH. */
    public LatencyProfiler() {
    }

    /** Passes an iteration's latencies, and the rate that an open loop achieved. */
    static void show(final Histogram latencyNs, final double perSecond) {
        latest = latencyNs.copy();                       // the loop records its drain there too
        achievedPerSecond = perSecond;
    }

    @Override
    public String getDescription() {
        return "Latency of all commands: p50, p99, p99.9, max; the rate that an open loop achieved";
    }

    @Override
    public void beforeIteration(final BenchmarkParams benchmark, final IterationParams iteration) {
        latest = null;
    }

    @Override
    public Collection<? extends Result<?>> afterIteration(final BenchmarkParams benchmark,
            final IterationParams iteration, final IterationResult result) {
        final Histogram histogram = latest;
        if (histogram == null || histogram.getTotalCount() == 0) {
            return List.of();
        }
        final List<Result<?>> results = new ArrayList<>(List.of(
                quantile(histogram, "latency.p50", 50),
                quantile(histogram, "latency.p99", 99),
                quantile(histogram, "latency.p99.9", 99.9),
                new ScalarResult("latency.max", histogram.getMaxValue() / NANOS_PER_MICRO, "us",
                        AggregationPolicy.MAX)));
        if (achievedPerSecond > 0) {
            results.add(new ScalarResult(JmhJson.ACHIEVED, achievedPerSecond, "ops/s",
                    AggregationPolicy.AVG));
        }
        return List.copyOf(results);
    }

    private static ScalarResult quantile(final Histogram histogram, final String name,
            final double percentile) {
        return new ScalarResult(name,
                histogram.getValueAtPercentile(percentile) / NANOS_PER_MICRO, "us",
                AggregationPolicy.AVG);
    }
}
