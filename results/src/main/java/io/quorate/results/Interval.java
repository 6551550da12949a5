package io.quorate.results;

import java.util.function.DoubleFunction;

/**
 * A figure and how far the truth may lie from it.
 *
 * @param estimate the figure of the sample itself.
 * @param low      lower end of the confidence interval.
 * @param high     upper end of the confidence interval.
 */
public record Interval(double estimate, double low, double high) {

    /** Whether {@code value} lies in the interval, ends included; false when NaN is involved. */
    public boolean contains(final double value) {
        return low <= value && value <= high;
    }

    /** Whether the whole interval lies in {@code [from, to]}; false when NaN is involved. */
    public boolean isWithin(final double from, final double to) {
        return from <= low && high <= to;
    }

    /** Formats the interval as {@code low .. high}; a single fork has none. */
    public String range(final DoubleFunction<String> format) {
        return Double.isInfinite(high) ? "one fork"
                : Double.isNaN(high) ? "-" : format.apply(low) + " .. " + format.apply(high);
    }

    /** Returns a copy that is {@code factor} times as wide on a logarithmic scale. */
    Interval stretched(final double factor) {
        return new Interval(
                estimate,
                estimate * Math.pow(low / estimate, factor),
                estimate * Math.pow(high / estimate, factor));
    }

    /** Whether the whole interval lies on one side of a value; false when NaN is involved. */
    public boolean excludes(final double value) {
        return high < value || value < low;
    }
}
