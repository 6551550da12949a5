package io.quorate.benchmarks.cli;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;

/**
 * One invocation of JMH within a longer run, such as {@code quick} or {@code compare}.
 *
 * @param title      what it measures, for the line of progress
 * @param benchmark  which benchmark, by a pattern
 * @param params     the parameters that are not at their defaults
 * @param forks      JVMs, each with a cluster of its own
 * @param warmups    iterations in each before those that count
 * @param iterations iterations, or trials, in each
 * @param seconds    how long an iteration takes; of a trial, about
 * @param warmupSeconds how long an iteration of the warm-up takes
 */
public record JmhStage(String title, String benchmark, Map<String, List<String>> params, int forks,
        int warmups, int iterations, double seconds, double warmupSeconds) {
    private static final double START_SECONDS = 2;     // of a JVM and its cluster

    /** A stage whose iterations all have one length. */
    public JmhStage(final String title, final String benchmark,
            final Map<String, List<String>> params, final int forks, final int warmups,
            final int iterations, final double seconds) {
        this(title, benchmark, params, forks, warmups, iterations, seconds, seconds);
    }

    /** The number of all iterations, over all forks and parameters. */
    public int allIterations() {
        return combinations() * forks * (warmups + iterations);
    }

    /** Estimates how many seconds this stage takes. */
    public int allSeconds() {
        return (int) Math.ceil(combinations() * forks
                * (START_SECONDS + warmups * warmupSeconds + iterations * seconds));
    }

    private int combinations() {
        return params.values().stream().mapToInt(List::size).reduce(1, (a, b) -> a * b);
    }

    /** Returns the benchmarks that this stage runs. */
    Set<BenchmarkListEntry> chosen() {
        return BenchmarkCatalogue.matching(List.of(benchmark), List.of());
    }

    /** The options for JMH. */
    public Options options() {
        final ChainedOptionsBuilder options = new OptionsBuilder()
                .include(benchmark)
                .forks(forks)
                .warmupIterations(warmups)
                .measurementIterations(iterations)
                .warmupTime(time(warmupSeconds))
                .measurementTime(time(seconds));
        params.forEach((name, values) -> options.param(name, values.toArray(String[]::new)));
        return options.build();
    }

    private static TimeValue time(final double seconds) {
        return TimeValue.milliseconds(Math.round(seconds * 1000));
    }
}
