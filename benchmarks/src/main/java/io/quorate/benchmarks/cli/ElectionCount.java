package io.quorate.benchmarks.cli;

import io.quorate.results.stats.Quantile;
import java.util.Optional;

/**
 * The elections of one cell, divided into forks of equal length. In virtual time a fork is a
 * cluster with a seed of its own.
 *
 * @param asked how many elections the user asked for; 1 or more
 */
record ElectionCount(int asked) {
    private static final int FORKS_MAX = 5;

    int forks() {
        return (int) Math.min(FORKS_MAX, (asked - 1) / Quantile.needed(0.5) + 1);
    }

    int perFork() {
        return (asked - 1) / forks() + 1;
    }

    /** Says so if the number that {@code option} gave is rounded up, or too small. */
    Optional<String> note(final String option) {
        if (forks() == 1) {
            return Optional.of(option + " " + asked + " is too few: a median needs "
                    + Quantile.needed(0.5) + " elections, and its interval more");
        }
        return asked % forks() == 0 ? Optional.empty() : Optional.of(option + " " + asked
                + " is rounded up to " + forks() + " forks of " + perFork() + " elections");
    }
}
