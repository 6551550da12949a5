package io.quorate.results.compare;

import io.quorate.results.run.BenchmarkMetric;
import io.quorate.results.run.Parameters;
import io.quorate.results.run.Series;
import io.quorate.results.stats.ForkEstimate;
import io.quorate.results.stats.ForkGroups;
import io.quorate.results.stats.Interval;
import io.quorate.results.stats.Observations;
import io.quorate.results.stats.Quantiles.Quantile;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * One statistic of one benchmark, in A and in B.
 *
 * @param benchmark the benchmark, shortened for a table.
 * @param key       the parameters that tell this row from others of the same benchmark.
 * @param metric    what was measured.
 * @param q         which quantile is compared, in (0, 1).
 * @param a         what A observed.
 * @param b         what B observed.
 * @param ratio     B to A with its interval.
 * @param verdict   what follows.
 * @param moreForks of an inconclusive row, how many further forks of each side would settle it if
 *                   all goes on as it did, at most {@value #MANY}; otherwise 0.
 */
public record ComparisonRow(
        String benchmark,
        SortedMap<String, String> key,
        BenchmarkMetric metric,
        double q,
        Side a,
        Side b,
        Interval ratio,
        ComparisonVerdict verdict,
        int moreForks) {
    /**
     * The statistic in one of the runs.
     *
     * @param figure in the metric's unit, with its interval.
     * @param forks  how many JVMs it comes from.
     * @param n      how many observations it comes from.
     */
    public record Side(Interval figure, int forks, long n) {
        private static Side of(final Series series, final double q) {
            final Observations observations = series.observations();
            return new Side(series.figure(q).orElseThrow(), observations.forks(), observations.n());
        }
    }

    /** Not worth running: the settings differ too little to be told apart on this host. */
    public static final int MANY = 100;
    /** With fewer, JVMs that run at one of two speeds often all fall on the same side. */
    static final int ENOUGH_FORKS = 5;
    /** By forks and divisor: each takes a search for a root, and a row asks for up to a hundred. */
    private static final Map<List<Integer>, Double> REACHES = new ConcurrentHashMap<>();
    private static final double TAIL = (1 - Interval.CONFIDENCE) / 2;

    /**
     * A row whose verdict is still to come.
     *
     * @param chance of a ratio as far from 1, or farther, if A and B were equal
     */
    public record Unjudged(ComparisonRow row, double chance) {
    }

    /**
     * Compares quantile {@code q} of two series, which must both have enough observations for it.
     *
     * @param isInTurns whether the forks of A and B ran in turns
     */
    public static Unjudged of(final SortedMap<String, String> key, final Series a, final Series b,
            final double q, final boolean isInTurns) {
        return of(a.title(), key, a.metric(), q, Side.of(a, q), Side.of(b, q), isInTurns
                ? b.relativeTo(a, q)
                : ForkEstimate.of(b.byFork(q)).over(ForkEstimate.of(a.byFork(q))));
    }

    /** Creates a row without a verdict from a {@code ratio} that was estimated from the forks. */
    static Unjudged of(final String title, final SortedMap<String, String> key,
            final BenchmarkMetric metric, final double q, final Side a, final Side b,
            final ForkEstimate ratio) {
        return new Unjudged(new ComparisonRow(title, key, metric, q, a, b, ratio.interval(),
                ComparisonVerdict.INCONCLUSIVE, 0), ratio.chance());
    }

    /**
     * Estimates how many more forks it would take to reach a verdict, either different or
     * equivalent. Returns 0 if there is no ratio.
     *
     * @param divisor by which Holm's correction divides the significance level
     */
    static int moreForks(final Interval ratio, final int forks, final double effect,
            final int divisor) {
        if (forks < 2) {
            return 4 - forks;     // with four, the spread between forks is known well enough
        }
        if (!(ratio.low() > 0) || !Double.isFinite(ratio.high())) {
            return 0;
        }
        final double off = Math.abs(Math.log(ratio.estimate()));
        final double band = Math.log1p(effect) - off;
        final double now = Math.log(ratio.high() / ratio.low()) / 2 / reach(forks, 1);
        int more = 1;
        while (more < MANY && !(now * reach(forks + more, divisor) < off)
                && !(now * reach(forks + more, 1) < band)) {
            more++;
        }
        return more;
    }

    private static double reach(final int forks, final int divisor) {
        return REACHES.computeIfAbsent(List.of(forks, divisor), absent -> TDistribution
                .of(2.0 * forks - 2).inverseSurvivalProbability(TAIL / divisor) / Math.sqrt(forks));
    }

    /**
     * Returns a copy of this row with its verdict.
     *
     * @param chance  the p-value of the ratio
     * @param divisor by which Holm's correction divides the significance level
     */
    public ComparisonRow judged(final double chance, final int divisor, final double effect) {
        final int forks = Math.min(a.forks(), b.forks());
        ComparisonVerdict judged = ComparisonVerdict.of(ratio, effect, forks);
        if (judged == ComparisonVerdict.DIFFERENT && !HolmCorrection.isDifferent(chance, divisor)) {
            judged = ComparisonVerdict.INCONCLUSIVE;
        }
        return new ComparisonRow(benchmark, key, metric, q, a, b, ratio, judged,
                judged == ComparisonVerdict.INCONCLUSIVE
                        ? moreWholeGroups(forks, effect, divisor) : 0);
    }

    /** Returns the further forks that would settle this row, whose repetitions may be groups. */
    private int moreWholeGroups(final int forks, final double effect, final int divisor) {
        final int size = ForkGroups.forksPerGroup(q,
                Math.min((double) a.n() / a.forks(), (double) b.n() / b.forks()));
        final int groups = forks / size;
        final int more = moreForks(ratio, groups, effect, divisor);
        return more == 0 ? 0 : Math.min(MANY, (groups + more) * size - forks);
    }

    /** Whether this row is the median of a benchmark's main metric, not of one of its phases. */
    boolean isMainMedian() {
        return q == 0.5 && (metric.isMain() || metric.unit() == BenchmarkMetric.Unit.TIMES_FLOOR);
    }

    /**
     * Whether this row's description contains {@code words}, such as {@code failover p99}, ignoring
     * case. A number at their end must be whole, so that p99 is not p99.9.
     */
    boolean isCalled(final String words) {
        return Pattern.compile(Pattern.quote(words.strip()) + "(?!(?<=\\d)\\.?\\d)",
                Pattern.CASE_INSENSITIVE).matcher(benchmark + " " + Parameters.text(key) + " "
                        + metric.name() + " " + statistic()).find();
    }

    /** Whether the other row has the same figure of the same benchmark. */
    boolean isLike(final ComparisonRow other) {
        return benchmark.equals(other.benchmark) && metric.equals(other.metric) && q == other.q;
    }

    boolean hasFewForks() {
        return Math.min(a.forks(), b.forks()) < ENOUGH_FORKS;
    }

    /** Whether B is better than A by the point estimate, ignoring the interval. */
    public boolean isBetter() {
        return metric.unit().isBetter(ratio.estimate());
    }

    /**
     * Returns the statistic's name: {@code median} for averages, otherwise {@code p50}, {@code p99}
     * and so on.
     */
    public String statistic() {
        return metric.isAverage() ? "median" : Quantile.label(q);
    }

    /** What a comparison concludes: different, equivalent or inconclusive. */
    public enum ComparisonVerdict {
        /** The interval of the ratio excludes 1. */
        DIFFERENT,
        /** The whole interval lies within the smallest effect of interest. */
        EQUIVALENT,
        /** Neither: the data allow both, and more forks would settle it. */
        INCONCLUSIVE;

        /**
         * Returns the verdict for the confidence interval of a ratio.
         *
         * @param ratio  B to A, with its confidence interval.
         * @param effect smallest effect of interest: 0.05 is 5 % in either direction.
         * @param forks  the smaller number of forks of the two sides; one fork has no spread.
         */
        static ComparisonVerdict of(final Interval ratio, final double effect, final int forks) {
            if (forks < 2) {
                return INCONCLUSIVE;
            }
            if (ratio.isWithin(1 / (1 + effect), 1 + effect)) {
                // even where 1 is excluded: too small a difference to care for
                return EQUIVALENT;
            }
            return ratio.excludes(1) ? DIFFERENT : INCONCLUSIVE;
        }
    }
}
