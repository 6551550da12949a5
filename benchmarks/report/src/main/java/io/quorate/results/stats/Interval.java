package io.quorate.results.stats;

/**
 * A figure and how far the truth may lie from it.
 *
 * @param estimate the figure of the sample itself.
 * @param low      lower end of the confidence interval.
 * @param high     upper end of the confidence interval.
 */
public record Interval(double estimate, double low, double high) {
    /** How often an interval holds the truth. */
    public static final double CONFIDENCE = 0.95;

    /** Returns a figure that has no interval, because nothing repeated it. */
    public static Interval unbounded(final double estimate) {
        return new Interval(estimate, 0, Double.POSITIVE_INFINITY);
    }

    /** Whether both ends are known. */
    public boolean isBounded() {
        return Double.isFinite(low) && Double.isFinite(high);
    }

    /** Returns this figure in a unit that is {@code size} times as large. */
    public Interval dividedBy(final double size) {
        return new Interval(estimate / size, low / size, high / size);
    }

    /** Whether {@code value} lies in the interval, ends included; false when NaN is involved. */
    public boolean contains(final double value) {
        return low <= value && value <= high;
    }

    /** Whether the whole interval lies in {@code [from, to]}; false when NaN is involved. */
    public boolean isWithin(final double from, final double to) {
        return from <= low && high <= to;
    }

    /** Whether the whole interval lies on one side of a value; false when NaN is involved. */
    public boolean excludes(final double value) {
        return high < value || value < low;
    }
}
