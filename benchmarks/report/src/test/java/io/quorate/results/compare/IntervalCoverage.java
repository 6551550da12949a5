package io.quorate.results.compare;

import io.quorate.results.election.ElectionTimes;
import io.quorate.results.election.HostPauseLog;
import io.quorate.results.election.PauseTolerance;
import io.quorate.results.election.SpuriousElectionEstimate;
import io.quorate.results.run.BenchmarkMetric;
import io.quorate.results.run.Series;
import io.quorate.results.stats.ForkEstimate;
import io.quorate.results.stats.HistogramObservations;
import io.quorate.results.stats.Interval;
import io.quorate.results.stats.Observations;
import io.quorate.results.stats.SingleValueObservations;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.apache.commons.statistics.distribution.NormalDistribution;

/**
 * Counts how often each kind of printed interval holds the truth, on simulated runs whose truth is
 * known. The samples go through the code that the tables use. Not thread-safe.
 */
public final class IntervalCoverage {
    /** The true median of every simulated series. */
    private static final double MEDIAN = 1e6;
    /** The true ratio of B to A. */
    private static final double RATIO = 1.2;
    /** Standard deviations of the logarithm: within a fork, between forks, between rounds. */
    private static final double WITHIN = 0.25;
    private static final double BETWEEN = 0.03;
    private static final double DRIFT = 0.2;
    private static final int FORKS = 6;
    private static final int MINUTES = 600;
    private static final long MINUTE_MS = 60_000;
    private static final double STALLS_PER_MINUTE = 0.005;

    private final Random random;

    /** A kind of interval that the suite prints. */
    public enum Kind {
        /** The median of iteration averages. */
        THROUGHPUT,
        /** The median of a few trials in each fork. */
        MEDIAN,
        /** A tail that each fork reaches. */
        TAIL,
        /** A tail that only groups of forks reach. */
        TAIL_OF_GROUPS,
        /** A percentile of histograms. */
        LATENCY,
        /** B relative to A, from two runs. */
        RATIO,
        /** B relative to A, on a machine that drifts. */
        INTERLEAVED_RATIO,
        /** B relative to A, each divided by its floor. */
        FLOOR_RATIO,
        /** The median of short forks with skewed times. */
        CELL_MEDIAN,
        /** The tail of simulated elections, with seeds as forks. */
        CELL_TAIL,
        /** The one-sided bound of {@link SpuriousElectionEstimate}. */
        NEEDLESS_ELECTIONS,
    }

    /** Creates a simulation; the same seed gives the same counts. */
    public IntervalCoverage(final long seed) {
        random = new Random(seed);
    }

    /** Returns in how many of {@code runs} simulated runs the interval holds the truth. */
    public int count(final Kind kind, final int runs) {
        int held = 0;
        for (int i = 0; i < runs; i++) {
            held += holds(kind) ? 1 : 0;
        }
        return held;
    }

    private boolean holds(final Kind kind) {
        return switch (kind) {
            case THROUGHPUT -> holds(rates(rounds(0), 1), 0.5);
            case MEDIAN -> holds(trials(12, 4), 0.5);
            case TAIL -> holds(trials(FORKS, 30), 0.9);
            case TAIL_OF_GROUPS -> holds(trials(12, 100), 0.99);
            case LATENCY -> holds(latencies(), 0.99);
            case RATIO -> holds(compared(rounds(0), false), RATIO);
            case INTERLEAVED_RATIO -> holds(compared(rounds(DRIFT), true), RATIO);
            case FLOOR_RATIO -> holds(byFloor(RATIO).over(byFloor(1)).interval(), RATIO);
            case CELL_MEDIAN -> holds(cell(6).p50(), electionMs(0.5));
            case CELL_TAIL -> holds(cell(400).p99(), electionMs(0.99));
            case NEEDLESS_ELECTIONS -> mostNeedlessElections() >= 60 * STALLS_PER_MINUTE;
        };
    }

    private static boolean holds(final Series series, final double q) {
        return holds(series.figure(q).orElseThrow(), MEDIAN
                * Math.exp(WITHIN * NormalDistribution.of(0, 1).inverseCumulativeProbability(q)));
    }

    /** An interval without ends holds everything, so it counts as a miss. */
    private static boolean holds(final Interval interval, final double truth) {
        return interval.isBounded() && interval.contains(truth);
    }

    private Interval compared(final double[] rounds, final boolean isInTurns) {
        return ComparisonRow.of(new TreeMap<>(), rates(rounds, 1), rates(rounds, RATIO), 0.5,
                isInTurns).row().ratio();
    }

    private ForkEstimate byFloor(final double ratio) {
        final double[] rounds = rounds(DRIFT);
        return rates(rounds, ratio).relativeTo(rates(rounds, 1), 0.5);
    }

    /** Draws the machine's speed in each round of forks. */
    private double[] rounds(final double drift) {
        return DoubleStream.generate(() -> factor(drift)).limit(FORKS).toArray();
    }

    private Series rates(final double[] rounds, final double ratio) {
        return series(BenchmarkMetric.throughput(), new SingleValueObservations(
                DoubleStream.of(rounds).mapToObj(speed -> fork(speed * ratio, 4)).toList()));
    }

    private Series trials(final int forks, final int trials) {
        return series(BenchmarkMetric.headline("failover"), new SingleValueObservations(
                Stream.generate(() -> fork(1, trials)).limit(forks).toList()));
    }

    private ElectionTimes cell(final int electionsPerFork) {
        return ElectionTimes.ofForks(Stream.generate(() -> random.doubles(electionsPerFork)
                .map(q -> 1e6 * electionMs(q)).toArray()).limit(5).toList());
    }

    /** Returns quantile {@code q} of the earlier of two timeouts of 50 to 100 ms. */
    private static double electionMs(final double q) {
        return 100 - 50 * Math.sqrt(1 - q);
    }

    private Series latencies() {
        final List<List<SortedMap<Double, Long>>> forks = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            final SortedMap<Double, Long> histogram = new TreeMap<>();
            for (final double nanos : fork(1, 1000)) {
                histogram.merge(Math.rint(nanos / 1e4) * 1e4, 1L, Long::sum);
            }
            forks.add(List.of(histogram));
        }
        return series(BenchmarkMetric.latency(), new HistogramObservations(forks));
    }

    private static Series series(final BenchmarkMetric metric, final Observations observations) {
        return new Series("simulated", new TreeMap<>(), metric, observations);
    }

    private double[] fork(final double speed, final int observations) {
        final double median = MEDIAN * speed * factor(BETWEEN);
        return DoubleStream.generate(() -> median * factor(WITHIN)).limit(observations).toArray();
    }

    private double factor(final double deviation) {
        return Math.exp(deviation * random.nextGaussian());
    }

    /** Samples a host whose rare stalls outlast every election timeout. */
    private double mostNeedlessElections() {
        final List<HostPauseLog.Minute> minutes = new ArrayList<>();
        for (int i = 0; i < MINUTES; i++) {
            minutes.add(new HostPauseLog.Minute(i * MINUTE_MS, (i + 1) * MINUTE_MS,
                    random.nextDouble() < STALLS_PER_MINUTE
                            ? List.of(new HostPauseLog.Pauses(1000, 1)) : List.of()));
        }
        return SpuriousElectionEstimate.of(HostPauseLog.ofMinutes(minutes),
                new PauseTolerance(3, 10, 100, 0)).atMost();
    }
}
