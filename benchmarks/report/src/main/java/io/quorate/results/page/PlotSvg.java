package io.quorate.results.page;

import io.quorate.results.page.Plot.PlotAxis;
import io.quorate.results.stats.Interval;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;

/**
 * Draws a {@link Plot} as SVG. Curves differ by colour and by marker, so that a print in grey tells
 * them apart too. It is drawn on white; the classes let a dark page replace the colours.
 */
final class PlotSvg {
    /** Those of Okabe and Ito, which the colour-blind tell apart; as in {@code report.js}. */
    static final List<String> COLOURS =
            List.of("#0072b2", "#d55e00", "#009e73", "#b5568f", "#b88600", "#555555");
    /** The index of the neutral one of the {@link #COLOURS}. */
    static final int GREY = 5;
    private static final List<String> MARKERS = List.of("m-4,0a4,4 0 1,0 8,0a4,4 0 1,0 -8,0z",
            "m-4,-4h8v8h-8z", "m0,-5l5,9h-10z", "m0,-5l5,5l-5,5l-5,-5z", "m0,5l5,-9h-10z",
            "m-2,-5h4v3h3v4h-3v3h-4v-3h-3v-4h3z");
    private static final int WIDTH = 960;
    private static final int EDGE = 16;
    private static final int LINE = 18;
    private static final double LETTER = 7.4;            // wide enough for common fonts at 13 px
    private static final int LEFT = 64;                  // of a panel, beside its axes
    private static final int ABOVE = 34;
    private static final int BELOW = 48;
    private static final int SHIFT = 5;                  // between curves, for their intervals
    /** How far an interval may widen an axis; beyond that it ends without a cap. */
    private static final double REACH = 2.5;

    private final Plot plot;
    private final List<String> names;
    private final StringBuilder svg = new StringBuilder();
    private double top = EDGE;                           // of what is drawn next

    PlotSvg(final Plot plot) {
        this.plot = plot;
        names = plot.names();
    }

    /** Returns the SVG document, with title and note only if {@code isStandalone}. */
    String draw(final boolean isStandalone) {
        if (isStandalone) {
            text(EDGE, top + 14, "font-size='17' font-weight='bold'", plot.title());
            top += LINE + 10;
        }
        legend();
        final int columns = Math.min(2, plot.panels().size());
        final double width = (WIDTH - EDGE) / (double) columns;
        final int height = plot.panels().size() > 2 ? 270 : 380;
        for (int i = 0; i < plot.panels().size(); i++) {
            final int row = i / columns;
            panel(plot.panels().get(i), new Box(i % columns * width + LEFT,
                    top + row * height + ABOVE, width - LEFT - EDGE, height - ABOVE - BELOW));
        }
        top += Math.ceil(plot.panels().size() / (double) columns) * height;
        if (isStandalone) {
            paragraph(EDGE, plot.note());
        }
        return format("<svg xmlns='http://www.w3.org/2000/svg' class='plot' width='%d'"
                + " height='%2$.0f' viewBox='0 0 %1$d %2$.0f' color='#1c2330' font-size='13'"
                + " font-family='Helvetica, Arial, sans-serif'>%n<title>%3$s</title>%n"
                + "<rect class='paper' width='100%%' height='100%%' fill='#fff'/>%n%4$s</svg>%n",
                WIDTH, top + EDGE, escaped(plot.title()), svg);
    }

    /** Draws the legend: names side by side as far as they fit, long names on several lines. */
    private void legend() {
        double left = EDGE;
        for (final String name : names) {
            final double width = 48 + LETTER * name.length();
            if (left > EDGE && left + width > WIDTH) {
                left = EDGE;
                top += LINE;
            }
            path(name, "stroke-width='1.5'", format("M%.1f,%.1fh24", left, top + 9));
            marker(name, left + 12, top + 9, false);
            paragraph(left + 30, name);
            top -= LINE;
            left += width;
        }
        top += LINE;
    }

    private void paragraph(final double left, final String words) {
        final int letters = (int) ((WIDTH - left) / LETTER) + 1;
        Pattern.compile("\\S.{0," + letters + "}(?=\\s|$)").matcher(words).results()
                .forEach(line -> {
                    text(left, top + 13, "", line.group());
                    top += LINE;
                });
    }

    /** The part of the picture between a panel's axes. */
    private record Box(double left, double top, double width, double height) {
        double x(final double share) {
            return left + share * width;
        }

        double y(final double share) {
            return top + (1 - share) * height;
        }
    }

    private void panel(final Plot.Panel panel, final Box box) {
        final PlotAxis xs = PlotAxis.ofValues(plot.panels().stream().flatMap(Plot.Panel::points)
                .map(Plot.Point::x).distinct().sorted().toList());
        final PlotAxis ys = yAxis(panel);
        text(box.left, box.top - 10, "font-weight='bold'", panel.title());
        for (final double tick : ys.ticks()) {
            rule(format("M%.1f,%.1fh%.1f", box.left, box.y(ys.share(tick)), box.width), 0.15);
            text(box.left - 6, box.y(ys.share(tick)) + 4, "text-anchor='end'",
                    PlotAxis.label(tick));
        }
        for (final double tick : xs.ticks()) {
            rule(format("M%.1f,%.1fv5", box.x(xs.share(tick)), box.y(0)), 0.7);
            text(box.x(xs.share(tick)), box.y(0) + LINE, "text-anchor='middle'",
                    plot.xLabel(tick));
        }
        rule(format("M%.1f,%.1fv%.1fh%.1f", box.left, box.top, box.height, box.width), 0.7);
        text(box.x(0.5), box.y(0) + 2 * LINE, "text-anchor='middle'", plot.xAxis());
        text(0, 0, format("text-anchor='middle' transform='translate(%.1f %.1f) rotate(-90)'",
                box.left - 46, box.y(0.5)), panel.unit());
        panel.curves().forEach((name, points) -> curve(name, points, box, xs, ys));
    }

    /**
     * Returns a panel's y axis. Panels with the same unit share it, so that they can be compared by
     * eye.
     */
    private PlotAxis yAxis(final Plot.Panel panel) {
        final DoubleSummaryStatistics range = plot.panels().stream()
                .filter(other -> other.unit().equals(panel.unit())).flatMap(Plot.Panel::points)
                .map(Plot.Point::y).flatMapToDouble(PlotSvg::extent).summaryStatistics();
        return panel.isFromZero() ? PlotAxis.fromZero(range.getMax() > 0 ? range.getMax() : 1)
                : PlotAxis.logarithmic(range.getMin(), range.getMax());
    }

    /** Returns the values that an axis must reach to show {@code y}. */
    private static DoubleStream extent(final Interval y) {
        return y.isBounded() ? DoubleStream.of(Math.max(y.low(), y.estimate() / REACH),
                Math.min(y.high(), y.estimate() * REACH)) : DoubleStream.of(y.estimate());
    }

    private void curve(final String name, final List<Plot.Point> points, final Box box,
            final PlotAxis xs, final PlotAxis ys) {
        final double shift = SHIFT * (names.indexOf(name) - (names.size() - 1) / 2.0);
        final ToDoubleFunction<Plot.Point> x = point -> box.x(xs.share(point.x())) + shift;
        final DoubleUnaryOperator y = value -> box.y(ys.share(value));
        final List<String> corners = points.stream().filter(point -> !point.isFailed())
                .map(point -> format("%.1f,%.1f", x.applyAsDouble(point),
                        y.applyAsDouble(point.y().estimate()))).toList();
        if (corners.size() > 1) {
            path(name, "stroke-width='1.5'", "M" + String.join("L", corners));
        }
        for (final Plot.Point point : points) {
            final Interval at = point.y();
            if (point.hasInterval()) {
                path(name, "class='interval'", format("M%.1f,%.1f%sV%.1f%s", x.applyAsDouble(point),
                        y.applyAsDouble(at.low()), at.low() < ys.min() ? "" : "h-3h6h-3",
                        y.applyAsDouble(at.high()), at.high() > ys.max() ? "" : "h-3h6"));
            }
            marker(name, x.applyAsDouble(point), y.applyAsDouble(at.estimate()), point.isFailed());
        }
    }

    private void marker(final String name, final double x, final double y, final boolean isHollow) {
        final String shape = format("M%.1f,%.1f", x, y) + MARKERS.get(names.indexOf(name));
        path(name, isHollow ? "class='paper' fill='#fff'" : "fill='currentColor'", shape);
    }

    private void path(final String name, final String attributes, final String path) {
        svg.append(format("<g class='curve-%d' color='%s' fill='none' stroke='currentColor'>"
                + "<path %s d='%s'/></g>%n", names.indexOf(name), COLOURS.get(names.indexOf(name)),
                attributes, path));
    }

    private void rule(final String path, final double opacity) {
        svg.append(format("<path fill='none' stroke='currentColor' opacity='%.2f' d='%s'/>%n",
                opacity, path));
    }

    private void text(final double x, final double y, final String attributes, final String text) {
        svg.append(format("<text x='%.1f' y='%.1f' fill='currentColor' %s>%s</text>%n", x, y,
                attributes, escaped(text)));
    }

    static String escaped(final String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;");
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private static String format(final String format, final Object... values) {
        return String.format(Locale.ROOT, format, values);
    }
}
