package io.quorate.results.page;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.stream.IntStream;

/**
 * An axis of a {@link Plot}: where a value lies on it, and which values are labelled.
 *
 * @param ticks the values that are labelled
 */
record PlotAxis(double min, double max, boolean isLog, List<Double> ticks) {
    private static final int TICKS_MAX = 7;
    private static final double MARGIN = 0.08;           // of the length, at each end

    /** A logarithmic axis with a tick at each value, or at round values if they are too close. */
    static PlotAxis ofValues(final List<Double> sorted) {
        final double first = sorted.get(0);
        final double last = sorted.get(sorted.size() - 1);
        final double margin = Math.max(1.1, Math.pow(last / first, MARGIN));
        final double gap = Math.pow(last / first, 1.0 / (2 * TICKS_MAX));
        final boolean areApart = IntStream.range(1, sorted.size())
                .allMatch(i -> sorted.get(i) / sorted.get(i - 1) >= gap);
        return new PlotAxis(first / margin, last * margin, true,
                areApart ? sorted : round(first / margin, last * margin));
    }

    /** A logarithmic axis between round values around a positive range. */
    static PlotAxis logarithmic(final double low, final double high) {
        final List<Double> wide = steps(low / 10, high * 10, 1, 2, 5);
        final double min = wide.stream().filter(tick -> tick < low).max(Double::compare)
                .orElse(low);
        final double max = wide.stream().filter(tick -> tick > high).findFirst().orElse(high);
        return new PlotAxis(min, max, true, round(min, max));
    }

    /**
     * Creates a linear axis from zero to a round value above {@code high}, which must be positive.
     */
    static PlotAxis fromZero(final double high) {
        final double step = steps(high / (TICKS_MAX - 1), high * 10, 1, 2, 5).get(0);
        final int count = (int) Math.floor(high / step) + 1;
        return new PlotAxis(0, count * step, false,
                IntStream.rangeClosed(0, count).mapToObj(i -> i * step).toList());
    }

    private static List<Double> round(final double min, final double max) {
        final List<Double> fine = steps(min, max, 1, 2, 5);
        return fine.size() <= TICKS_MAX + 1 ? fine : steps(min, max, 1);
    }

    /** Returns the ticks from {@code min} to {@code max}: powers of ten times {@code factors}. */
    private static List<Double> steps(final double min, final double max, final int... factors) {
        return IntStream.rangeClosed((int) Math.floor(Math.log10(min)), (int) Math.log10(max) + 1)
                .boxed().flatMap(power -> IntStream.of(factors)
                        .mapToObj(factor -> factor * Math.pow(10, power)))
                .filter(tick -> tick >= min && tick <= max).toList();
    }

    /** Returns a value's position on the axis, clamped to the range 0 to 1. */
    double share(final double value) {
        final double share = isLog ? Math.log(value / min) / Math.log(max / min) : value / max;
        return Math.max(0, Math.min(1, share));
    }

    /** A value without needless digits: {@code 0.5}, {@code 1024}, {@code 20k}, {@code 1.5M}. */
    static String label(final double value) {
        final boolean isThousands = value >= 10_000 || value >= 1000 && value % 100 == 0;
        final int power = value >= 1e6 ? 6 : isThousands ? 3 : 0;
        return new BigDecimal(value, new MathContext(4)).movePointLeft(power).stripTrailingZeros()
                .toPlainString() + (power == 6 ? "M" : power == 3 ? "k" : "");
    }
}
