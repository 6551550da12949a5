package io.quorate.results.run;

import io.quorate.results.host.Disturbance;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One election or failover: a row of {@code trials.csv}.
 *
 * @param benchmark JMH's full name of the benchmark, so that both records of a run agree.
 * @param params    its JMH parameters.
 * @param fork      which JVM of this benchmark and these parameters, from 0; set when the parts of
 *                  a run are merged.
 * @param trial     which trial of that JVM, from 0.
 * @param seed      what the random choices of the trial's fork were drawn from.
 * @param flags     words that set the trial apart, such as {@link #WARMUP}, {@link #FAILED}.
 * @param measures  what was measured.
 */
public record Trial(
        String benchmark,
        SortedMap<String, String> params,
        int fork,
        int trial,
        long seed,
        SortedSet<String> flags,
        Map<Measure, Long> measures) {

    /** Flag of a trial before the measured ones: recorded, never compared. */
    public static final String WARMUP = "warmup";
    /** Flag of a trial that broke a promise (a lost write, no leader in time): it has no time. */
    public static final String FAILED = "failed";
    /**
     * Flag of a trial in which an election had begun before the fault, or was cut short by another,
     * as happens on a busy host: it has no time.
     */
    public static final String MISSED = "missed";

    public Trial {
        params = Collections.unmodifiableSortedMap(new TreeMap<>(params));
        flags = Collections.unmodifiableSortedSet(new TreeSet<>(flags));
        final Map<Measure, Long> copy = new EnumMap<>(Measure.class);
        copy.putAll(measures);
        measures = Collections.unmodifiableMap(copy);
    }

    /** A trial that has measured nothing yet. */
    public static Trial of(
            final String benchmark,
            final Map<String, String> params,
            final int trial,
            final long seed) {
        return new Trial(
                benchmark, new TreeMap<>(params), 0, trial, seed, new TreeSet<>(), Map.of());
    }

    /** This trial with one more measure. */
    public Trial with(final Measure measure, final long value) {
        return with(Map.of(measure, value));
    }

    /** This trial with further measures. */
    public Trial with(final Map<Measure, Long> further) {
        final Map<Measure, Long> more = new TreeMap<>(measures);
        more.putAll(further);
        return new Trial(benchmark, params, fork, trial, seed, flags, more);
    }

    /** This trial with one more flag, a word of lower-case letters, digits and dashes. */
    public Trial flagged(final String flag) {
        if (!flag.matches("[a-z0-9-]+")) {
            throw new IllegalArgumentException(
                    "a flag must be one word of a-z, 0-9 and '-', not '" + flag + "'");
        }
        final SortedSet<String> more = new TreeSet<>(flags);
        more.add(flag);
        return new Trial(benchmark, params, fork, trial, seed, more, measures);
    }

    /** A copy of this trial with another fork number. */
    public Trial ofFork(final int number) {
        return new Trial(benchmark, params, number, trial, seed, flags, measures);
    }

    public OptionalLong get(final Measure measure) {
        final Long value = measures.get(measure);
        return value == null ? OptionalLong.empty() : OptionalLong.of(value);
    }

    /**
     * Whether something outside the cluster disturbed this trial. A disturbed trial still counts.
     */
    public boolean isDisturbed() {
        return Disturbance.isIn(flags);
    }

    /** Whether this trial counts in the results: it is no warm-up, and has a valid time. */
    public boolean isMeasured() {
        return Collections.disjoint(flags, List.of(WARMUP, FAILED, MISSED));
    }
}
