package io.quorate.results.view;

import io.quorate.results.stats.Interval;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Where values lie along an axis, and which of them are labelled.
 *
 * @param ticks the labels by their values
 */
record Scale(double min, double max, boolean isLog, SortedMap<Double, String> ticks) {
    private static final int TICKS_MAX = 6;
    /** A logarithmic y axis is used from this ratio of the largest to the smallest figure on. */
    private static final double WIDE = 20;
    /** How far an interval may widen a y axis; beyond that it ends without a cap. */
    private static final double REACH = 2.5;

    /** Returns the scale of an x axis with points at these places. */
    static Scale ofX(final Plot.Axis axis, final DoubleSummaryStatistics places) {
        final double low = places.getMin();
        final double high = places.getMax();
        final double margin = axis.places().isEmpty() ? 0.03
                : Math.max(0.08, 0.5 / axis.places().size() - 0.02);
        final double factor = Math.max(1.05, Math.pow(high / low, margin));
        final double room = Math.max(high > low ? 0 : 1, margin * (high - low));
        final SortedMap<Double, String> ticks = !axis.places().isEmpty() ? new TreeMap<>()
                : labelled(axis.isLog() ? round(low, high) : even(Math.max(high, 1)).stream()
                        .filter(tick -> tick >= low && tick <= high).toList());
        axis.places().forEach((label, place) -> ticks.put(place, label));
        return axis.isLog() ? new Scale(low / factor, high * factor, true, ticks)
                : new Scale(low - room, high + room, false, ticks);
    }

    /** Returns the scale of a y axis for these figures: from zero, unless they differ widely. */
    static Scale ofY(final List<Interval> figures) {
        final DoubleSummaryStatistics sizes =
                figures.stream().mapToDouble(Interval::estimate).summaryStatistics();
        final double high = figures.stream().mapToDouble(y -> !y.isBounded() ? y.estimate()
                : y.estimate() == 0 ? y.high() : Math.min(y.high(), REACH * sizes.getMax()))
                .max().orElseThrow();
        if (sizes.getMin() <= 0 || sizes.getMax() < WIDE * sizes.getMin()) {
            final List<Double> ticks = even(high > 0 ? high : 1);
            return new Scale(0, ticks.getLast(), false, labelled(ticks));
        }
        final double min = steps(sizes.getMin() / 10, sizes.getMin() / 1.2, 1, 2, 5).getLast();
        final double max = steps(high, 10 * high, 1, 2, 5).getFirst();
        return new Scale(min, max, true, labelled(round(min, max)));
    }

    /** Returns even steps from zero to {@code high} or beyond. */
    private static List<Double> even(final double high) {
        final double step = steps(high / (TICKS_MAX - 1), high * 10, 1, 2, 5).getFirst();
        return IntStream.rangeClosed(0, (int) Math.ceil(high / step)).mapToObj(i -> i * step)
                .toList();
    }

    private static List<Double> round(final double min, final double max) {
        final List<Double> fine = steps(min, max, 1, 2, 5);
        return fine.size() <= TICKS_MAX + 2 ? fine : steps(min, max, 1);
    }

    /** Returns the powers of ten times {@code factors} from {@code min} to {@code max}. */
    private static List<Double> steps(final double min, final double max, final int... factors) {
        return IntStream.rangeClosed((int) Math.floor(Math.log10(min)), (int) Math.log10(max) + 1)
                .boxed().flatMap(power -> IntStream.of(factors)
                        .mapToObj(factor -> factor * Math.pow(10, power)))
                .filter(tick -> tick >= min && tick <= max).toList();
    }

    private static SortedMap<Double, String> labelled(final List<Double> ticks) {
        return new TreeMap<>(ticks.stream().collect(Collectors.toMap(tick -> tick, tick -> {
            final int power = tick >= 1e6 ? 6 : tick >= 10_000 ? 3 : 0;
            return new BigDecimal(tick, new MathContext(4)).movePointLeft(power)
                    .stripTrailingZeros().toPlainString()
                    + (power == 6 ? "M" : power == 3 ? "k" : "");
        })));
    }

    /** Returns a value's position on the axis, clamped to the range 0 to 1. */
    double share(final double value) {
        return Math.clamp(isLog ? Math.log(Math.max(value, min) / min) / Math.log(max / min)
                : (value - min) / (max - min), 0, 1);
    }
}
