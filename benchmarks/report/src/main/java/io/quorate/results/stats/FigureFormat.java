package io.quorate.results.stats;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Collection;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.DoubleFunction;

/** Formats measured figures so that those of one column can be compared by eye. */
public final class FigureFormat {
    private static final String[] MAGNITUDES = {"", "k", "M", "G"};
    private static final double THOUSANDS_FROM = 10_000;
    private static final int DIGITS_MAX = 4;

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

    /** Formats a figure with three digits, and its interval alike: {@code 4.52 (4.01 to 5.10)}. */
    public static String of(final Interval figure) {
        return of(figure, column(List.of(figure)));
    }

    /** Formats a figure and its interval with the precision of a {@link #column}. */
    public static String of(final Interval figure, final DoubleFunction<String> column) {
        return column.apply(figure.estimate()) + (!figure.isBounded() ? ""
                : " (" + column.apply(figure.low()) + " to " + column.apply(figure.high()) + ")");
    }

    /**
     * Returns the one format for all numbers of these figures. The smallest estimate gets three
     * digits, so that rounding neither hides nor invents a difference of one percent.
     */
    public static DoubleFunction<String> column(final Collection<Interval> figures) {
        final DoubleSummaryStatistics sizes = figures.stream()
                .mapToDouble(each -> each.estimate() == 0 ? each.high() : Math.abs(each.estimate()))
                .filter(size -> size > 0 && Double.isFinite(size)).summaryStatistics();
        final int magnitude = sizes.getCount() == 0 ? 0 : magnitude(sizes.getMin());
        final int last = sizes.getCount() == 0 ? 0 : (int) exponent(sizes.getMin()) - 2;
        return value -> !Double.isFinite(value) ? digits(value, 1)
                : BigDecimal.valueOf(value).setScale(-last, RoundingMode.HALF_UP)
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
