package io.quorate.benchmarks.virtual;

import io.quorate.benchmarks.virtual.VirtualElectionRunner.VirtualElectionResult;
import io.quorate.results.stats.Quantiles;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * What many elections were like; times are milliseconds.
 *
 * @param n          how many there were
 * @param median     of the time until the new leader is heard
 * @param mean       the same on average
 * @param p90        the same at 90 %
 * @param p99        the same at 99 %
 * @param max        the longest
 * @param firstRound the share that took a single term; NaN of what is no election
 */
public record ElectionStatistics(int n, double median, double mean, double p90, double p99,
        double max, double firstRound) {
    private static final double NANOS_PER_MILLI = 1e6;

    /** Runs that many elections in virtual time, and summarizes them. */
    public static ElectionStatistics of(final VirtualClusterSettings settings,
            final int elections) {
        return of(VirtualElectionRunner.run(settings, elections));
    }

    /** Summarizes these elections. */
    public static ElectionStatistics of(final List<VirtualElectionResult> trials) {
        return of(millis(trials, VirtualElectionResult::electionNs),
                trials.stream().filter(trial -> trial.rounds() == 1).count()
                        / (double) trials.size());
    }

    /** Summarizes plain durations in milliseconds, without counting election rounds. */
    public static ElectionStatistics ofTimes(final double... ms) {
        return of(ms, Double.NaN);
    }

    private static ElectionStatistics of(final double[] ms, final double firstRound) {
        final Quantiles all = Quantiles.of(ms);
        double sum = 0;
        for (final double each : ms) {
            sum += each;
        }
        return new ElectionStatistics(ms.length, all.exact(0.5), sum / ms.length, all.exact(0.9),
                all.exact(0.99), all.max(), firstRound);
    }

    /** One measured time of each trial, in milliseconds. */
    public static double[] millis(final List<VirtualElectionResult> trials,
            final ToLongFunction<VirtualElectionResult> time) {
        return trials.stream().mapToDouble(trial -> time.applyAsLong(trial) / NANOS_PER_MILLI)
                .toArray();
    }
}
