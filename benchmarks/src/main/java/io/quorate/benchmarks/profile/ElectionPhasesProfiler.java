package io.quorate.benchmarks.profile;

import io.quorate.results.run.Measure;
import io.quorate.results.run.Trial;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.ScalarResult;

/**
 * Shows the phases of an election or a failover beside JMH's time, by {@code -prof phases}.
 *
 * <p>Each figure is the average over the trials, and the phases add up to the average time. Three
 * more figures are averaged over the trials that have them: when the winner last heard from the old
 * leader, when the end of its TCP link was seen, which is a part of {@code detect}, and how long
 * the backlog took to drain. The run folder's {@code trials.csv} has the phases of each trial.
 */
public final class ElectionPhasesProfiler implements InternalProfiler {
    private static final double NANOS_PER_MILLI = 1e6;
    private static final Set<Measure> BESIDE_PHASES =
            Set.of(Measure.LAST_HEARD_NS, Measure.STREAM_END_NS, Measure.DRAIN_NS);
    private static volatile Trial latest;

    /** Made by JMH. */
    public ElectionPhasesProfiler() {
    }

    /** Passes a trial to the profiler, if there is one. */
    public static void show(final Trial trial) {
        latest = trial;
    }

    @Override
    public String getDescription() {
        return "Phases of an election or a failover, in ms: detect, stand, vote, announce, ...";
    }

    @Override
    public void beforeIteration(final BenchmarkParams benchmark, final IterationParams iteration) {
        latest = null;
    }

    @Override
    public Collection<? extends Result<?>> afterIteration(final BenchmarkParams benchmark,
            final IterationParams iteration, final IterationResult result) {
        return latest == null ? List.of() : results(latest);
    }

    static List<ScalarResult> results(final Trial trial) {
        final List<ScalarResult> results = new ArrayList<>();
        for (final Map.Entry<Measure, Long> each : trial.measures().entrySet()) {
            final Measure measure = each.getKey();
            if (BESIDE_PHASES.contains(measure)) {
                results.add(millis(measure.title(), each.getValue()));
            } else if (measure.isPhase()) {
                results.add(millis("phase." + measure.title(), each.getValue()));
            } else if (measure == Measure.ROUNDS) {
                results.add(new ScalarResult("rounds", each.getValue(), "#",
                        AggregationPolicy.AVG));
            }
        }
        return results;
    }

    private static ScalarResult millis(final String label, final long nanos) {
        return new ScalarResult(label, nanos / NANOS_PER_MILLI, "ms", AggregationPolicy.AVG);
    }
}
