package io.quorate.results.page;

import io.quorate.results.election.SweepCell;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The figures of a sweep: heat maps of heartbeat by timeout, and the Pareto front. */
final class SweepCharts {
    private final Sweep sweep;
    private final String command;

    SweepCharts(final Sweep sweep, final String command) {
        this.sweep = sweep;
        this.command = command;
    }

    List<ReportChart> all() {
        final List<ReportChart> figures = new ArrayList<>();
        final List<String> names = new ArrayList<>();
        for (final Sweep group : sweep.groups()) {
            final SweepCell first = group.cells().get(0);
            final String name = ifVarying(first, cell -> load(cell.rate()))
                    + ifVarying(first, cell -> cell.nodes() + "-nodes");
            names.add(name);
            final long same = names.stream().filter(name::equals).count();   // other conditions
            final String suffix = same == 1 ? name : name + "-" + same;
            figures.addAll(maps(first.kind() + suffix, group.cells()));
            if (!group.front().isEmpty()) {
                figures.add(pareto("pareto" + suffix, first.kind() + suffix, group));
            }
        }
        return figures;
    }

    /** Returns a part of a chart's name; empty if it would be the same for all cells. */
    private String ifVarying(final SweepCell cell, final Function<SweepCell, String> part) {
        return sweep.cells().stream().map(part).distinct().count() > 1 ? "-" + part.apply(cell)
                : "";
    }

    private static String load(final int rate) {
        return rate == 0 ? "idle" : "loaded-" + rate;
    }

    private List<ReportChart> maps(final String mode, final List<SweepCell> cells) {
        return Stream.of(
                map(mode + "-p50", mode + ": median election, ms", "ms", cells,
                        cell -> cell.times().p50().estimate()),
                map(mode + "-p99", mode + ": p99 of elections, ms", "ms", cells, SweepCell::p99Ms),
                map(mode + "-false", mode + ": most needless elections in an hour (95 %)",
                        "/h", cells, SweepCell::falsePerHour))
                .filter(map -> !((List<?>) map.data().get("cells")).isEmpty()).toList();
    }

    private ReportChart map(final String id, final String title, final String unit,
            final List<SweepCell> cells, final ToDoubleFunction<SweepCell> value) {
        final List<String> xs = cells.stream().sorted(Comparator
                .comparingInt(SweepCell::heartbeatMs)
                .thenComparingInt(cell -> cell.checks().intervalMs()))
                .map(SweepCharts::column).distinct().toList();
        final List<String> ys = cells.stream().sorted(Comparator
                .comparingInt(SweepCell::timeoutMinMs).thenComparingInt(SweepCell::timeoutMaxMs))
                .map(SweepCharts::range).distinct().toList();
        final List<double[]> points = new ArrayList<>();
        for (final SweepCell cell : cells) {
            final double at = value.applyAsDouble(cell);
            if (Double.isFinite(at)) {
                points.add(new double[] {xs.indexOf(column(cell)), ys.indexOf(range(cell)),
                    ReportLabels.round(at)});
            }
        }
        return new ReportChart(id, "heat", title, "A cell that is empty was dropped, or its sample"
                + " does not speak of this." + legend(cells), command,
                Map.of("x", "heartbeat ms", "y",
                        "election timeout ms", "xs", xs, "ys", ys, "cells", points, "unit", unit));
    }

    private static String range(final SweepCell cell) {
        return cell.timeoutMinMs() + ".." + cell.timeoutMaxMs();
    }

    private static String column(final SweepCell cell) {
        return cell.heartbeatMs() + checks(cell);
    }

    private static String checks(final SweepCell cell) {
        return cell.checks().isOn() ? ", " + cell.checks() : "";
    }

    private static String legend(final List<SweepCell> cells) {
        return cells.stream().anyMatch(cell -> cell.checks().isOn())
                ? " Checks are given as interval/timeout/retries." : "";
    }

    private ReportChart pareto(final String id, final String name, final Sweep some) {
        return new ReportChart(id, "scatter", name + ": p99 of elections against needless ones",
                "On the line, nothing is both faster and calmer. Labels are heartbeat and timeout."
                        + legend(some.cells()),
                command, Map.of("x", "p99 ms", "y", "most needless elections / h",
                        "points", points(some.cells()), "front", points(some.front())));
    }

    /** Cells with equal figures become one point that names them all. */
    private static List<List<Object>> points(final List<SweepCell> cells) {
        final Map<List<Double>, String> labels = new LinkedHashMap<>();
        for (final SweepCell cell : cells) {
            if (cell.p99Ms() > 0 && cell.watchedHours() > 0) {
                labels.merge(List.of(ReportLabels.round(cell.p99Ms()),
                        ReportLabels.round(cell.falsePerHour())),
                        cell.heartbeatMs() + " / " + range(cell) + checks(cell),
                        (one, other) -> one + "; " + other);
            }
        }
        return labels.entrySet().stream().map(point -> List.<Object>of(point.getKey().get(0),
                point.getKey().get(1), point.getValue())).toList();
    }
}
