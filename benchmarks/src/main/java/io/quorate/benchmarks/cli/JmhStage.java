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
 * Benchmarks with their parameters and iterations, as a command such as {@code quick} plans them.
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
    /** A stage whose iterations all have one length. */
    public JmhStage(final String title, final String benchmark,
            final Map<String, List<String>> params, final int forks, final int warmups,
            final int iterations, final double seconds) {
        this(title, benchmark, params, forks, warmups, iterations, seconds, seconds);
    }

    /** Returns a case for each benchmark and each combination of its parameters. */
    public List<BenchmarkCase> cases() {
        return BenchmarkCase.of(options()).stream().map(each -> each.describedAs(title,
                BenchmarkCase.START_SECONDS + warmups * warmupSeconds + iterations * seconds))
                .toList();
    }

    /** Returns the cases of all these stages. */
    public static List<BenchmarkCase> cases(final List<JmhStage> stages) {
        return stages.stream().flatMap(stage -> stage.cases().stream()).toList();
    }

    /** Returns the benchmarks that this stage runs. */
    Set<BenchmarkListEntry> chosen() {
        return BenchmarkCatalogue.matching(List.of(benchmark), List.of());
    }

    /** The options for JMH. */
    Options options() {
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
