package io.quorate.results.view;

import io.quorate.results.AtomicFileWriter;
import io.quorate.results.run.Quantity;
import io.quorate.results.stats.Interval;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Curves with intervals, in panels that share an x axis. {@link PlotSvg} draws it.
 *
 * @param id   is part of its file's name
 * @param note what a reader must know
 */
public record Plot(String id, String title, String note, Axis x, List<Panel> panels) {
    /** The most curves of a picture: the eye tells no more markers apart. */
    static final int CURVES_MAX = 6;

    /** Leaves out panels without points. */
    public Plot {
        panels = panels.stream().filter(panel -> !panel.curves.isEmpty()).toList();
    }

    /**
     * The x axis.
     *
     * @param places where each labelled value lies
     * @param words  the places of values that are no numbers, which no curve leads to
     */
    public record Axis(String label, boolean isLog, Map<String, Double> places, Set<Double> words) {
        /** An axis of numbers, labelled at round ones. */
        public static Axis ofNumbers(final String label, final boolean isLog) {
            return new Axis(label, isLog, Map.of(), Set.of());
        }

        /**
         * An axis of ordered values. Positive numbers of one unit lie on a logarithmic scale, with
         * a word such as {@code off} before them. Other values stand at even distances.
         */
        static Axis of(final String label, final List<String> values) {
            final List<String> numbers = values.stream().filter(value -> Quantity.of(value)
                    .filter(number -> number.amount().signum() > 0).isPresent()).toList();
            final boolean isScale = numbers.size() > 1 && values.size() - numbers.size() < 2
                    && numbers.stream().map(value -> Quantity.of(value).orElseThrow().unit())
                            .distinct().count() == 1;
            final Map<String, Double> places = new LinkedHashMap<>();
            for (final String value : values) {
                places.put(value, !isScale ? places.size() : numbers.contains(value)
                        ? Quantity.millis(value) : before(numbers));
            }
            return new Axis(label, isScale, places, values.stream()
                    .filter(value -> !numbers.contains(value) && Quantity.millis(value) == 0)
                    .map(places::get).collect(Collectors.toSet()));
        }

        private static double before(final List<String> numbers) {
            final double first = Quantity.millis(numbers.getFirst());
            return first / Math.pow(Quantity.millis(numbers.getLast()) / first,
                    1.0 / Math.min(4, numbers.size()));
        }
    }

    /**
     * One pair of axes. Panels with the same label share their scale.
     *
     * @param label  of the y axis, with its unit
     * @param curves their points by their names; a name looks the same in all panels
     */
    public record Panel(String title, String label, Map<String, List<Point>> curves) {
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
    }

    /** The names of the curves of all panels. */
    List<String> names() {
        return panels.stream().flatMap(panel -> panel.curves.keySet().stream()).distinct().toList();
    }

    /** Splits this plot so that no part has too many curves; returns none if it has no curves. */
    public List<Plot> split() {
        final List<String> names = names();
        final int count = Math.ceilDiv(names.size(), CURVES_MAX);
        return IntStream.range(0, count).mapToObj(i -> new Plot(i == 0 ? id : id + "-" + (i + 1),
                title, note, x, panels.stream().map(panel -> {
                    final Map<String, List<Point>> kept = new LinkedHashMap<>(panel.curves);
                    kept.keySet().retainAll(names.subList(i * names.size() / count,
                            (i + 1) * names.size() / count));
                    return new Panel(panel.title, panel.label, kept);
                }).toList())).toList();
    }

    /** Draws the plot with up to that many panels side by side, each 85 mm wide. */
    public String svg(final int columns) {
        return new PlotSvg(this, Math.min(columns, panels.size())).draw();
    }

    /** Writes the plot as {@code ID.svg} into {@code directory}, and returns the file. */
    public Path writeSvg(final Path directory) {
        final Path file = directory.resolve(id + ".svg");
        AtomicFileWriter.replace(file, svg(2));
        return file;
    }
}
