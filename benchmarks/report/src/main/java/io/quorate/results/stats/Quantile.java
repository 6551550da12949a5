package io.quorate.results.stats;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.OptionalDouble;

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
        return "p" + percent.setScale(4, RoundingMode.HALF_UP).stripTrailingZeros().toPlainString();
    }

    /**
     * How many observations are needed to report quantile {@code q}: enough that one lies beyond it
     * with 95 % probability. That is 5 for the median, 29 for p90, 299 for p99 and 2995 for p99.9.
     */
    public static long needed(final double q) {
        final double towardsTail = Math.max(q, 1 - q);
        return (long) Math.ceil(Math.log(1 - ASSURANCE) / Math.log(towardsTail));
    }

    public boolean isSupported() {
        return value.isPresent();
    }

    /** Why there is no value: {@code p99: n=120 too few (needs 299)}; empty when there is one. */
    public String reason() {
        return isSupported() ? "" : label(q) + ": n=" + n + " too few (needs " + needed(q) + ")";
    }
}
