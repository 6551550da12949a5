package io.quorate.benchmarks.cli;

import java.util.List;
import java.util.Map;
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
        return cases(GivenParameters.NONE);
    }

    /** Does the same with further parameters, which override those of this stage. */
    List<BenchmarkCase> cases(final GivenParameters given) {
        final double timed = warmups * warmupSeconds + iterations * seconds;
        return BenchmarkCase.of(options(), given.over(params)).stream().map(each ->
                each.describedAs(title, BenchmarkCase.startSeconds(each.benchmark()) + timed))
                .toList();
    }

    /** Returns the cases of all these stages. */
    public static List<BenchmarkCase> cases(final List<JmhStage> stages) {
        return stages.stream().flatMap(stage -> stage.cases().stream()).toList();
    }

    private Options options() {
        return new OptionsBuilder()
                .include(benchmark)
                .forks(forks)
                .warmupIterations(warmups)
                .measurementIterations(iterations)
                .warmupTime(time(warmupSeconds))
                .measurementTime(time(seconds))
                .build();
    }

    private static TimeValue time(final double seconds) {
        return TimeValue.milliseconds(Math.round(seconds * 1000));
    }
}
