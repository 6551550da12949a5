package io.quorate.results.stats;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.OptionalDouble;
import org.apache.commons.statistics.descriptive.Quantile.EstimationMethod;

/**
 * The exact quantiles of one sample, each an observation that really occurred (nearest rank: the
 * smallest observation with at least {@code q * n} of the sample at or below it).
 *
 * <p>Immutable; the array it is made from is copied.
 */
public final class Quantiles {
    private final double[] sorted;

    private Quantiles(final double[] sorted) {
        Arrays.sort(sorted);
        this.sorted = sorted;
    }

    /** Creates the quantiles of a non-empty sample; values are exact up to 2^53. */
    public static Quantiles of(final long[] sample) {
        return of(Arrays.stream(sample).asDoubleStream().toArray());
    }

    /** The quantiles of a sample that is not empty and has no NaN. */
    public static Quantiles of(final double[] sample) {
        if (sample.length == 0) {
            throw new IllegalArgumentException("an empty sample has no quantiles");
        }
        return new Quantiles(sample.clone());
    }

    /** The rank, from 0, of a quantile among n sorted observations. */
    public static int rank(final double q, final int n) {
        return (int) rank(q, (long) n);
    }

    static long rank(final double q, final long n) {
        final long below = (long) Math.ceil(q * n - 1e-9);     // 0.9 * 10 is 9 in binary too
        return Math.min(n - 1, Math.max(0, below - 1));
    }

    public int n() {
        return sorted.length;
    }

    public double min() {
        return sorted[0];
    }

    public double max() {
        return sorted[sorted.length - 1];
    }

    /**
     * The observation at a quantile in (0, 1), whether or not the sample is large enough for it.
     */
    public double exact(final double q) {
        return sorted[rank(q, sorted.length)];
    }

    /**
     * Returns the median-unbiased estimate of quantile {@code q} (definition 8 of Hyndman and Fan).
     * The nearest rank of a small sample is too low: of two observations it is the smaller one.
     */
    double interpolated(final double q) {
        return org.apache.commons.statistics.descriptive.Quantile.withDefaults()
                .with(EstimationMethod.HF8).evaluate(sorted.length, i -> sorted[i], q);
    }

    /** Returns quantile {@code q}, in (0, 1), or the reason why the sample is too small for it. */
    public Quantile at(final double q) {
        final boolean supported = sorted.length >= Quantile.needed(q);
        return new Quantile(
                q, sorted.length,
                supported ? OptionalDouble.of(exact(q)) : OptionalDouble.empty(),
                max());
    }

    /**
     * One quantile of a sample, or the reason why the sample is too small for it.
     *
     * @param q     which quantile, in (0, 1).
     * @param n     how many observations the sample has.
     * @param value the quantile, in the sample's unit; empty when {@code n < needed(q)}.
     * @param max   the largest observation: all that is known of the tail of a small sample.
     */
    public record Quantile(double q, long n, OptionalDouble value, double max) {
        /** A quantile is given when the sample reaches beyond it with at least this probability. */
        private static final double ASSURANCE = 0.95;

        /** Returns a quantile's label, such as {@code p99.9} for {@code 0.999}. */
        public static String label(final double q) {
            final BigDecimal percent = BigDecimal.valueOf(q).movePointRight(2);
            return "p" + percent.setScale(4, RoundingMode.HALF_UP).stripTrailingZeros()
                    .toPlainString();
        }

        /**
         * How many observations are needed to report quantile {@code q}: enough that one lies
         * beyond it with 95 % probability. That is 5 for the median, 29 for p90, 299 for p99 and
         * 2995 for p99.9.
         */
        public static long needed(final double q) {
            final double towardsTail = Math.max(q, 1 - q);
            return (long) Math.ceil(Math.log(1 - ASSURANCE) / Math.log(towardsTail));
        }

        public boolean isSupported() {
            return value.isPresent();
        }

        /**
         * Why there is no value: {@code p99: n=120 too few (needs 299)}; empty when there is one.
         */
        public String reason() {
            return isSupported() ? "" : label(q) + ": n=" + n + " too few (needs " + needed(q)
                    + ")";
        }
    }
}
