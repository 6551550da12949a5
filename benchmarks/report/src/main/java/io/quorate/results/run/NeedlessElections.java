package io.quorate.results.run;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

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
    public static Optional<NeedlessElections> of(final Stream<Trial> trials) {
        return trials.filter(trial -> !trial.flags().contains(Trial.WARMUP)
                && trial.get(Measure.WATCHED_NS).isPresent())
                .map(trial -> new NeedlessElections(trial.get(Measure.NEEDLESS_ELECTIONS).orElse(0),
                        trial.get(Measure.WATCHED_NS).getAsLong()))
                .reduce((a, b) -> new NeedlessElections(a.count + b.count,
                        a.watchedNs + b.watchedNs));
    }

    public double perMinute() {
        return count * 60e9 / watchedNs;
    }

    @Override
    public String toString() {
        final double seconds = watchedNs / 1e9;
        return count + " in " + String.format(Locale.ROOT, seconds < 2 ? "%.1f" : "%.0f", seconds)
                + " s";
    }
}
