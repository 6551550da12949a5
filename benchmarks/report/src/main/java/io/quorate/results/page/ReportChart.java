package io.quorate.results.page;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * One figure of a report: what it shows, in words and as data; the page knows how to draw a kind.
 *
 * @param id      unique on the page, and its anchor.
 * @param kind    how it is drawn: one of the functions in {@code report.js}.
 * @param title   what it shows.
 * @param note    what a reader must know, in one or two sentences.
 * @param command what was typed to make the data.
 * @param data    what the kind needs; times are milliseconds unless a name says otherwise.
 */
record ReportChart(
        String id, String kind, String title, String note, String command, Map<String, ?> data) {
    /** Creates a chart from a plot, already drawn as SVG. */
    static ReportChart of(final Plot plot, final String command) {
        return new ReportChart(plot.id(), "drawn", plot.title(), plot.note(), command,
                Map.of("svg", new PlotSvg(plot).draw(false), "table", plot.table()));
    }

    /** Splits {@code curves} into even groups, so that no figure has too many colours. */
    static <T> List<List<T>> parts(final List<T> curves) {
        final int count = (curves.size() + Plot.CURVES_MAX - 1) / Plot.CURVES_MAX;
        return IntStream.range(0, count).mapToObj(i -> curves.subList(i * curves.size() / count,
                (i + 1) * curves.size() / count)).toList();
    }

    /** Returns the id of one part of a split figure; {@code part} counts from 0. */
    static String idOfPart(final String id, final int part) {
        return part == 0 ? id : id + "-" + (part + 1);
    }

    /**
     * Splits this chart into several if it has too many curves. {@code key} names the list of
     * curves in the chart's data.
     */
    List<ReportChart> split(final String key) {
        final List<ReportChart> charts = new ArrayList<>();
        for (final List<?> curves : parts((List<?>) data.get(key))) {
            final Map<String, Object> some = new LinkedHashMap<>(data);
            some.put(key, curves);
            charts.add(
                    new ReportChart(idOfPart(id, charts.size()), kind, title, note, command, some));
        }
        return charts;
    }
}
