package io.quorate.results.stats;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/** Formats measured figures with as many digits as a measurement supports. */
public final class FigureFormat {
    private static final String[] MAGNITUDES = {"", "k", "M", "G"};
    private static final double THOUSANDS_FROM = 10_000;
    private static final int DIGITS_MAX = 4;
    private static final int DIGITS_WITHOUT_INTERVAL = 3;
    /** The margin of an interval is at least this many units of the last digit. */
    private static final double STEPS_PER_MARGIN = 3;
    /** Forks that agree this closely show the instrument's resolution, and earn no extra digit. */
    private static final double NO_SPREAD = 1e-9;

    private FigureFormat() {
    }

    /**
     * Formats a value with four significant digits: {@code 171.4}, {@code 0.02300}, {@code 412.3k},
     * {@code 1.204M}.
     */
    public static String of(final double value) {
        final int magnitude = magnitude(value);
        return digits(value / Math.pow(1000, magnitude), DIGITS_MAX) + MAGNITUDES[magnitude];
    }

    /**
     * Formats a figure and its interval with the digits that the interval allows, such as
     * {@code 4.5 (4.0 to 5.1)}. A figure without an interval has three digits.
     */
    public static String of(final Interval figure) {
        return estimate(figure) + (figure.isBounded() ? " (" + ends(figure, " to ") + ")" : "");
    }

    /** Formats only the estimate, for a table that has a column for the {@link #range}. */
    public static String estimate(final Interval figure) {
        return rounded(figure.estimate(), figure);
    }

    /** Formats only the interval, as {@code 4.0 .. 5.1}; a dash if there is none. */
    public static String range(final Interval figure) {
        return figure.isBounded() ? ends(figure, " .. ") : "-";
    }

    private static String ends(final Interval figure, final String between) {
        return rounded(figure.low(), figure) + between + rounded(figure.high(), figure);
    }

    /**
     * Rounds the estimate or an end of {@code figure}. The margin is the distance from the estimate
     * to the nearer end, and comes to 3 to 30 units of the last digit.
     */
    private static String rounded(final double value, final Interval figure) {
        final int magnitude = magnitude(figure.estimate());
        final double unit = Math.pow(1000, magnitude);
        final double margin = Math.min(figure.estimate() - figure.low(),
                figure.high() - figure.estimate());
        if (!figure.isBounded() || margin <= NO_SPREAD * Math.abs(figure.estimate()) || value == 0
                || !Double.isFinite(value)) {
            return digits(value / unit, DIGITS_WITHOUT_INTERVAL) + MAGNITUDES[magnitude];
        }
        final double allowed = Math.max(exponent(margin / STEPS_PER_MARGIN),
                exponent(figure.estimate()) - (DIGITS_MAX - 1));
        // The ends of a very wide interval keep one digit at least, and the usual four at most.
        final double last = Math.min(exponent(value),
                Math.max(allowed, exponent(value) - (DIGITS_MAX - 1)));
        return BigDecimal.valueOf(value).setScale((int) -last, RoundingMode.HALF_UP)
                .scaleByPowerOfTen(-3 * magnitude).toPlainString() + MAGNITUDES[magnitude];
    }

    private static double exponent(final double value) {
        return Math.floor(Math.log10(Math.abs(value)));
    }

    /** Returns the index of a value's suffix in {@link #MAGNITUDES}. */
    private static int magnitude(final double value) {
        return Math.abs(value) >= THOUSANDS_FROM && Double.isFinite(value)
                ? Math.min(MAGNITUDES.length - 1, (int) exponent(value) / 3) : 0;
    }

    /** Formats a ratio with three digits: {@code 0.227}, {@code 1.31}. */
    public static String ratio(final double value) {
        return digits(value, 3);
    }

    /** A share as a percentage: {@code 2.5 %}, {@code 31 %}. */
    public static String percent(final double share) {
        if (!Double.isFinite(share) || Math.abs(share) >= 10) {
            return digits(100 * share, 1) + " %";
        }
        final BigDecimal rounded = BigDecimal.valueOf(100 * share)
                .setScale(Math.abs(share) < 0.1 ? 1 : 0, RoundingMode.HALF_UP);
        return (rounded.signum() == 0 ? "0" : rounded.stripTrailingZeros().toPlainString()) + " %";
    }

    private static String digits(final double value, final int significant) {
        if (!Double.isFinite(value)) {
            return Double.isNaN(value) ? "-" : value > 0 ? "inf" : "-inf";
        }
        if (value == 0) {
            return "0";
        }
        final BigDecimal rounded = new BigDecimal(value)
                .round(new MathContext(significant, RoundingMode.HALF_UP));
        final int decimals = significant - rounded.precision() + rounded.scale();   // 5 is 5.000
        return rounded.setScale(Math.max(0, decimals), RoundingMode.HALF_UP).toPlainString();
    }
}
