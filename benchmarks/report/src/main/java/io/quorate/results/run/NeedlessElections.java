package io.quorate.results.run;

import io.quorate.results.stats.Interval;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.statistics.distribution.GammaDistribution;

/**
 * How often a healthy leader was replaced while trials waited for their faults.
 *
 * @param watchedNs for how long they waited
 */
public record NeedlessElections(long count, long watchedNs) {
    /** Adds up the trials of a series, also those without a time; empty if none has counted. */
    public static Optional<NeedlessElections> of(final Series series, final List<Trial> trials) {
        return of(trials.stream().filter(trial -> trial.benchmark().equals(series.benchmark())
                && trial.params().equals(series.params())));
    }

    /** Adds up these trials, but for those of the warm-up. */
    private static Optional<NeedlessElections> of(final Stream<Trial> trials) {
        return trials.filter(trial -> !trial.flags().contains(Trial.WARMUP)
                && trial.get(Measure.WATCHED_NS).isPresent())
                .map(trial -> new NeedlessElections(trial.get(Measure.NEEDLESS_ELECTIONS).orElse(0),
                        trial.get(Measure.WATCHED_NS).getAsLong()))
                .reduce((a, b) -> new NeedlessElections(a.count + b.count,
                        a.watchedNs + b.watchedNs));
    }

    /** Returns their rate, with the exact 95 % interval of a Poisson count. */
    public Interval perMinute() {
        final double tail = (1 - Interval.CONFIDENCE) / 2;
        return new Interval(count,
                count == 0 ? 0 : GammaDistribution.of((double) count, 1)
                        .inverseCumulativeProbability(tail),
                GammaDistribution.of(count + 1.0, 1).inverseSurvivalProbability(tail))
                .dividedBy(watchedNs / 60e9);
    }
}
