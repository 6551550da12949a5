package io.quorate.peers;

import io.quorate.benchmarks.cli.BenchmarkCase;
import io.quorate.benchmarks.cli.BenchmarkCatalogue;
import java.util.List;
import java.util.Map;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;

/**
 * One benchmark of one system, with its parameters and iterations.
 *
 * @param title         what it measures, for the line of progress
 * @param params        the parameters that are not at their defaults
 * @param iterations    iterations, or trials, in each fork, after {@code warmups}
 * @param seconds       how long an iteration takes; of a trial, about
 * @param warmupSeconds how long an iteration of the warm-up takes
 */
record JmhStage(String title, String benchmark, Map<String, List<String>> params, int forks,
        int warmups, int iterations, double seconds, double warmupSeconds) {
    /** A stage whose iterations all have one length. */
    JmhStage(final String title, final String benchmark, final Map<String, List<String>> params,
            final int forks, final int warmups, final int iterations, final double seconds) {
        this(title, benchmark, params, forks, warmups, iterations, seconds, seconds);
    }

    BenchmarkCase asCase() {
        return BenchmarkCase.of(BenchmarkCatalogue.matching(List.of(benchmark), List.of())
                .getFirst(),
                new OptionsBuilder().forks(forks).warmupIterations(warmups)
                        .measurementIterations(iterations).warmupTime(time(warmupSeconds))
                        .measurementTime(time(seconds)).build(), params).getFirst();
    }

    private static TimeValue time(final double seconds) {
        return TimeValue.milliseconds(Math.round(seconds * 1000));
    }
}
