package io.quorate.results.view;

import io.quorate.results.stats.Interval;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.apache.commons.text.StringEscapeUtils;
import org.apache.commons.text.WordUtils;

/**
 * Draws a {@link Plot} as SVG, without fonts or a browser. A panel is 85 mm wide, at which its text
 * has 8 points. Curves differ by colour, marker and dashes, so a print in grey tells them apart.
 */
final class PlotSvg {
    /** Those of Okabe and Ito, which the colour-blind tell apart. */
    private static final List<String> COLOURS =
            List.of("#0072b2", "#d55e00", "#009e73", "#b5568f", "#b88600", "#444444");
    private static final List<String> DASHES =
            List.of("none", "6 3", "1.5 2.5", "8 3 1.5 3", "3 3", "12 3");
    private static final List<String> MARKERS = List.of("m-3,0a3,3 0 1,0 6,0a3,3 0 1,0 -6,0z",
            "m-2.8,-2.8h5.6v5.6h-5.6z", "m0,-4l3.8,6.5h-7.6z", "m0,-4l4,4l-4,4l-4,-4z",
            "m0,4l3.8,-6.5h-7.6z", "m-1,-4h2v3h3v2h-3v3h-2v-3h-3v-2h3z");
    private static final int MILLIMETRES = 85;
    private static final int WIDTH = 330;                // of a panel, in those millimetres
    private static final int HEIGHT = 140;               // between a panel's axes
    private static final int EDGE = 6;
    private static final int LINE = 14;
    private static final double LETTER = 6;              // wide enough for common fonts
    private static final int LEFT = 52;
    private static final int SHIFT = 4;                  // between curves, for their intervals
    private static final int MARKED_MAX = 12;            // points of a curve

    private final Plot plot;
    private final int columns;
    private final List<String> names;
    private final Scale xs;
    private final StringBuilder svg = new StringBuilder();
    private double top = EDGE;                           // of what is drawn next

    PlotSvg(final Plot plot, final int columns) {
        this.plot = plot;
        this.columns = columns;
        names = plot.names();
        xs = Scale.ofX(plot.x(), plot.panels().stream().flatMap(Plot.Panel::points)
                .mapToDouble(Plot.Point::x).summaryStatistics());
    }

    String draw() {
        legend();
        for (int first = 0; first < plot.panels().size(); first += columns) {
            final double rowTop = top;
            double bottom = top;
            for (int i = first; i < Math.min(first + columns, plot.panels().size()); i++) {
                top = rowTop;
                panel(plot.panels().get(i), (i - first) * WIDTH);
                bottom = Math.max(bottom, top);
            }
            top = bottom;
        }
        paragraph(EDGE, columns * WIDTH, "", plot.note());
        return format("<svg xmlns='http://www.w3.org/2000/svg' width='%dmm' height='%.1fmm'"
                + " viewBox='0 0 %d %.0f' fill='#1c2330' font-size='11'"
                + " font-family='Helvetica, Arial, sans-serif'>\n<title>%s</title>\n"
                + "<rect width='100%%' height='100%%' fill='#fff'/>\n%s</svg>\n",
                columns * MILLIMETRES, (top + EDGE) * MILLIMETRES / WIDTH, columns * WIDTH,
                top + EDGE, StringEscapeUtils.escapeXml10(plot.title()), svg);
    }

    /** Draws the names side by side as far as they fit, and long ones on several lines. */
    private void legend() {
        double left = EDGE;
        for (final String name : names.stream().filter(each -> !each.isEmpty()).toList()) {
            final double width = 56 + LETTER * name.length();
            if (left > EDGE && left + width <= columns * WIDTH) {
                top -= LINE;
            } else {
                left = EDGE;
            }
            line(name, format("M%.1f,%.1fh28", left, top + 7));
            marker(name, left + 14, top + 7, false);
            paragraph(left + 34, columns * WIDTH, "", name);
            left += width;
        }
    }

    private void paragraph(final double left, final double right, final String attributes,
            final String words) {
        WordUtils.wrap(words, (int) (0.92 * (right - left) / LETTER), "\n", true).lines()
                .forEach(line -> {
                    text(left, top + 11, attributes, line);
                    top += LINE;
                });
    }

    private void panel(final Plot.Panel panel, final double start) {
        final double left = start + LEFT;
        final double width = WIDTH - LEFT - 2 * EDGE;
        top += EDGE;
        paragraph(start + EDGE, start + WIDTH, "font-weight='bold'", panel.title());
        final double bottom = top + EDGE + HEIGHT;
        final Scale ys = Scale.ofY(plot.panels().stream()
                .filter(other -> other.label().equals(panel.label())).flatMap(Plot.Panel::points)
                .map(Plot.Point::y).toList());
        final DoubleUnaryOperator x = value -> left + width * xs.share(value);
        final DoubleUnaryOperator y = value -> bottom - HEIGHT * ys.share(value);
        ys.ticks().forEach((tick, label) -> {
            rule(format("M%.1f,%.1fh%.1f", left, y.applyAsDouble(tick), width), 0.15);
            text(left - 4, y.applyAsDouble(tick) + 4, "text-anchor='end'", label);
        });
        rule(format("M%.1f,%.1fv%dh%.1f", left, bottom - HEIGHT, HEIGHT, width), 0.7);
        text(0, 0, format("text-anchor='middle' transform='translate(%.1f %.1f) rotate(-90)'",
                start + LINE, bottom - HEIGHT / 2.0), panel.label());
        top = bottom;
        xLabels(x, start);
        text(left + width / 2, top + LINE, "text-anchor='middle'", plot.x().label());
        top += LINE + EDGE;
        panel.curves().forEach((name, points) -> curve(name, points, x, y, ys));
    }

    /** Writes each label into the first row in which it has room. */
    private void xLabels(final DoubleUnaryOperator x, final double start) {
        final List<Double> ends = new ArrayList<>();
        xs.ticks().forEach((tick, label) -> {
            final double half = LETTER * label.length() / 2;
            final double middle = Math.min(x.applyAsDouble(tick), start + WIDTH - half);
            final int row = IntStream.range(0, ends.size())
                    .filter(i -> ends.get(i) + LETTER / 2 < middle - half).findFirst()
                    .orElse(ends.size());
            if (row == ends.size()) {
                ends.add(0.0);
            }
            ends.set(row, middle + half);
            rule(format("M%.1f,%.1fv4", x.applyAsDouble(tick), top), 0.7);
            text(middle, top + (row + 1) * LINE + 1, "text-anchor='middle'", label);
        });
        top += ends.size() * LINE + 1;
    }

    private void curve(final String name, final List<Plot.Point> points,
            final DoubleUnaryOperator place, final DoubleUnaryOperator y, final Scale ys) {
        final double shift = SHIFT * (names.indexOf(name) - (names.size() - 1) / 2.0);
        final ToDoubleFunction<Plot.Point> x = point -> place.applyAsDouble(point.x()) + shift;
        final List<String> corners = points.stream()
                .filter(point -> !point.isFailed() && !plot.x().words().contains(point.x()))
                .map(point -> format("%.1f,%.1f", x.applyAsDouble(point),
                        y.applyAsDouble(point.y().estimate()))).toList();
        if (corners.size() > 1) {
            line(name, "M" + String.join("L", corners));
        }
        for (final Plot.Point point : points) {
            final Interval at = point.y();
            if (at.isBounded() && at.low() < at.high()) {
                path(name, "class='interval' fill='none'", format("M%.1f,%.1f%sV%.1f%s",
                        x.applyAsDouble(point), y.applyAsDouble(at.low()),
                        at.low() < ys.min() ? "" : "h-2h4h-2", y.applyAsDouble(at.high()),
                        at.high() > ys.max() ? "" : "h-2h4"));
            }
            if (points.size() <= MARKED_MAX || corners.size() < 2) {
                marker(name, x.applyAsDouble(point), y.applyAsDouble(at.estimate()),
                        point.isFailed());
            }
        }
    }

    private void line(final String name, final String path) {
        path(name, "fill='none' stroke-width='1.3' stroke-dasharray='"
                + DASHES.get(names.indexOf(name)) + "'", path);
    }

    private void marker(final String name, final double x, final double y, final boolean isHollow) {
        path(name, "fill='" + (isHollow ? "#fff" : COLOURS.get(names.indexOf(name))) + "'",
                format("M%.1f,%.1f", x, y) + MARKERS.get(names.indexOf(name)));
    }

    private void path(final String name, final String attributes, final String path) {
        svg.append(format("<path stroke='%s' %s d='%s'/>\n", COLOURS.get(names.indexOf(name)),
                attributes, path));
    }

    private void rule(final String path, final double opacity) {
        svg.append(format("<path fill='none' stroke='#1c2330' opacity='%.2f' d='%s'/>\n", opacity,
                path));
    }

    private void text(final double x, final double y, final String attributes, final String text) {
        svg.append(format("<text x='%.1f' y='%.1f' %s>%s</text>\n", x, y, attributes,
                StringEscapeUtils.escapeXml10(text)));
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private static String format(final String format, final Object... values) {
        return String.format(Locale.ROOT, format, values);
    }
}
