package io.quorate.results.page;

import io.quorate.results.AtomicFileWriter;
import io.quorate.results.TextTable;
import io.quorate.results.run.Series;
import io.quorate.results.stats.FigureFormat;
import io.quorate.results.stats.Interval;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A figure of curves with intervals, in panels side by side. It needs no browser: {@link PlotSvg}
 * draws it.
 *
 * @param id    names its file, and is its anchor in a report
 * @param note  what a reader must know
 * @param xAxis the label of the logarithmic x axis that all panels have
 * @param xLabels words that stand on that axis in place of numbers
 */
public record Plot(String id, String title, String note, String xAxis, List<Panel> panels,
        Map<Double, String> xLabels) {
    /** The most curves of a figure: the eye tells no more colours apart. */
    static final int CURVES_MAX = 6;

    /** Leaves out curves and panels without points. */
    public Plot {
        panels = panels.stream().filter(panel -> !panel.curves.isEmpty()).toList();
    }

    /** A plot with numbers on its x axis. */
    public Plot(final String id, final String title, final String note, final String xAxis,
            final List<Panel> panels) {
        this(id, title, note, xAxis, panels, Map.of());
    }

    String xLabel(final double x) {
        return xLabels.getOrDefault(x, PlotAxis.label(x));
    }

    /**
     * One pair of axes.
     *
     * @param unit   of the y axis, which is logarithmic unless {@code isFromZero}
     * @param curves their points by their names; a name has one colour in all panels
     */
    public record Panel(String title, String unit, boolean isFromZero,
            Map<String, List<Point>> curves) {
        /** Orders the points of each curve by x. */
        public Panel {
            final Map<String, List<Point>> ordered = new LinkedHashMap<>();
            curves.forEach((name, points) -> ordered.put(name,
                    points.stream().sorted(Comparator.comparingDouble(Point::x)).toList()));
            ordered.values().removeIf(List::isEmpty);
            curves = ordered;
        }

        Stream<Point> points() {
            return curves.values().stream().flatMap(List::stream);
        }
    }

    /**
     * One measured figure.
     *
     * @param y        with its 95 % interval, if it has one
     * @param isFailed whether its load was missed, so that it is drawn apart from its curve
     */
    public record Point(double x, Interval y, boolean isFailed) {
        /**
         * Creates a plot point at {@code x} whose y is the series' quantile {@code q} divided by
         * {@code unit}. Empty if the sample is too small.
         */
        static Optional<Point> of(final double x, final Series series, final double q,
                final double unit) {
            return series.figure(q).map(y -> new Point(x, y.dividedBy(unit), false));
        }

        boolean hasInterval() {
            return y.isBounded() && y.low() < y.high();
        }
    }

    /** The names of the curves of all panels. */
    List<String> names() {
        return panels.stream().flatMap(panel -> panel.curves.keySet().stream()).distinct().toList();
    }

    /** Splits this plot so that no part has too many colours; returns none if it has no curves. */
    List<Plot> split() {
        final List<Plot> plots = new ArrayList<>();
        for (final List<String> some : ReportChart.parts(names())) {
            plots.add(new Plot(ReportChart.idOfPart(id, plots.size()), title, note, xAxis,
                    panels.stream().map(panel -> {
                        final Map<String, List<Point>> kept = new LinkedHashMap<>(panel.curves);
                        kept.keySet().retainAll(some);
                        return new Panel(panel.title, panel.unit, panel.isFromZero, kept);
                    }).toList(), xLabels));
        }
        return plots;
    }

    /**
     * Formats the plot as a text table: a row for each point of a curve, a column for each panel.
     */
    public String table() {
        final TextTable table = new TextTable().left("").right(xAxis);
        panels.forEach(panel -> table.right(panel.title + ", " + panel.unit));
        for (final String name : names()) {
            panels.stream().flatMap(panel -> panel.curves.getOrDefault(name, List.of()).stream())
                    .mapToDouble(Point::x).distinct().sorted().forEach(x -> table.row(
                            Stream.concat(Stream.of(name, xLabel(x)),
                                    panels.stream().map(panel -> cell(panel, name, x))).toList()));
        }
        return table.toString();
    }

    private static String cell(final Panel panel, final String name, final double x) {
        return panel.curves.getOrDefault(name, List.of()).stream().filter(point -> point.x == x)
                .findFirst().map(point -> point.isFailed ? "FAILED" : FigureFormat.of(point.y))
                .orElse("-");
    }

    /** Writes the plot as {@code ID.svg} into {@code directory}, and returns the file. */
    public Path writeSvg(final Path directory) {
        final Path file = directory.resolve(id + ".svg");
        AtomicFileWriter.replace(file, new PlotSvg(this).draw(true));
        return file;
    }

    /**
     * An axis of a {@link Plot}: where a value lies on it, and which values are labelled.
     *
     * @param ticks the values that are labelled
     */
    record PlotAxis(double min, double max, boolean isLog, List<Double> ticks) {
        private static final int TICKS_MAX = 7;
        private static final double MARGIN = 0.08;           // of the length, at each end

        /**
         * A logarithmic axis with a tick at each value, or at round values if they are too close.
         */
        static PlotAxis ofValues(final List<Double> sorted) {
            final double first = sorted.get(0);
            final double last = sorted.getLast();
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
         * Creates a linear axis from zero to a round value above {@code high}, which must be
         * positive.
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

        /**
         * Returns the ticks from {@code min} to {@code max}: powers of ten times {@code factors}.
         */
        private static List<Double> steps(final double min, final double max,
                final int... factors) {
            return IntStream.rangeClosed((int) Math.floor(Math.log10(min)),
                    (int) Math.log10(max) + 1)
                    .boxed().flatMap(power -> IntStream.of(factors)
                            .mapToObj(factor -> factor * Math.pow(10, power)))
                    .filter(tick -> tick >= min && tick <= max).toList();
        }

        /** Returns a value's position on the axis, clamped to the range 0 to 1. */
        double share(final double value) {
            final double share = isLog ? Math.log(value / min) / Math.log(max / min) : value / max;
            return Math.max(0, Math.min(1, share));
        }

        /**
         * A value without needless digits: {@code 0.5}, {@code 1024}, {@code 20k}, {@code 1.5M}.
         */
        static String label(final double value) {
            final boolean isThousands = value >= 10_000 || value >= 1000 && value % 100 == 0;
            final int power = value >= 1e6 ? 6 : isThousands ? 3 : 0;
            return new BigDecimal(value, new MathContext(4)).movePointLeft(power)
                    .stripTrailingZeros()
                    .toPlainString() + (power == 6 ? "M" : power == 3 ? "k" : "");
        }
    }
}
