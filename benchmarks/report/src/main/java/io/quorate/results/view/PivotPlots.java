package io.quorate.results.view;

import io.quorate.results.run.Figure;
import io.quorate.results.run.Quantity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Draws a {@link Pivot}. One key is the x axis, the lines tell curves apart, and each combination
 * of the other keys has a panel.
 */
public final class PivotPlots {
    private final Pivot pivot;
    private final String x;                              // null if nothing varies
    private final List<String> lines;
    private final List<String> panels;

    public PivotPlots(final Pivot pivot) {
        this.pivot = pivot;
        final List<String> rest = new ArrayList<>(pivot.keys());
        rest.removeAll(pivot.lines());
        x = pivot.x().or(() -> rest.stream().max(Comparator
                .<String, Boolean>comparing(key -> values(key).stream()
                        .filter(value -> Quantity.of(value).isPresent()).count() > 1)
                .thenComparingInt(key -> values(key).size()))).orElse(null);
        rest.remove(x);
        lines = new ArrayList<>(pivot.lines());
        while (pivot.lines().isEmpty() && !rest.isEmpty()
                && (lines.isEmpty() || curvesWith(rest.getFirst()) <= Plot.CURVES_MAX)) {
            lines.add(rest.removeFirst());
        }
        panels = rest;
    }

    private List<String> values(final String key) {
        return pivot.entries().map(entry -> entry.get(List.of(key))).distinct()
                .sorted(Pivot::compare).map(List::getFirst).toList();
    }

    private long curvesWith(final String key) {
        return pivot.entries().map(entry -> List.of(entry.get(lines), entry.get(key))).distinct()
                .count();
    }

    /** Returns all metrics as one picture; none if nothing varies. */
    public List<Plot> together() {
        return plot("", pivot.columns());
    }

    /** Returns a picture for each metric, which its id names. */
    public List<Plot> byMetric() {
        return pivot.columns().stream().flatMap(column -> plot(
                column.label().replaceAll("[^A-Za-z0-9.]+", "-"), List.of(column)).stream())
                .toList();
    }

    private List<Plot> plot(final String id, final List<Pivot.Column> all) {
        final List<Pivot.Column> columns = all.stream()
                .filter(column -> x != null && !column.own(List.of(x)).isEmpty()).toList();
        if (columns.isEmpty()) {
            return List.of();
        }
        final Plot.Axis axis = Plot.Axis.of(x, columns.stream()
                .flatMap(column -> column.entries().stream()).map(entry -> entry.get(List.of(x)))
                .distinct().sorted(Pivot::compare).map(List::getFirst).toList());
        final List<Figure> figures = columns.stream().flatMap(column -> column.entries().stream())
                .map(Pivot.Entry::figure).toList();
        return new Plot(id, String.join(", ", columns.stream().map(Pivot.Column::label).toList())
                + " by " + x, PivotTables.legend(figures)
                        + (figures.stream().anyMatch(Figure::isFailed)
                                ? " A hollow marker has missed its offered rate. " : " ")
                        + pivot.caption(pivot.conditions(columns)),
                axis, columns.stream().flatMap(column -> panels(column, axis)).toList()).split();
    }

    private Stream<Plot.Panel> panels(final Pivot.Column column, final Plot.Axis axis) {
        final DisplayUnit unit = column.unit();
        final List<String> ofPanel = column.own(panels);
        final List<String> ofCurve = column.own(lines);
        return column.entries().stream().collect(Collectors.groupingBy(entry -> entry.get(ofPanel),
                () -> new TreeMap<>(Pivot::compare), Collectors.toList())).values().stream()
                .map(entries -> {
                    final Map<String, List<Plot.Point>> curves = new LinkedHashMap<>();
                    entries.stream().sorted(
                            Comparator.comparing(entry -> entry.get(ofCurve), Pivot::compare))
                            .forEach(entry -> curves.computeIfAbsent(label(ofCurve, entry),
                                    _ -> new ArrayList<>()).add(new Plot.Point(
                                            axis.places().get(entry.get(x)),
                                            entry.figure().value().dividedBy(unit.size()),
                                            entry.figure().isFailed())));
                    return new Plot.Panel(label(ofPanel, entries.getFirst()),
                            column.label() + " (" + unit.symbol() + ")", curves);
                });
    }

    static String label(final List<String> names, final Pivot.Entry entry) {
        return names.stream().map(name -> name + "=" + entry.get(name))
                .collect(Collectors.joining(", "));
    }
}
