package io.quorate.results;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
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
        final List<SweepCell> all = sweep.cells();
        final boolean isOneLoad = all.stream().mapToInt(SweepCell::rate).distinct().count() < 2;
        for (final String mode : all.stream().map(SweepCell::kind).distinct().toList()) {
            for (final int rate : all.stream().mapToInt(SweepCell::rate).distinct().toArray()) {
                figures.addAll(maps(isOneLoad ? mode : mode + "-" + load(rate), all.stream()
                        .filter(cell -> cell.kind().equals(mode) && cell.rate() == rate).toList()));
            }
        }
        for (final int rate : all.stream().mapToInt(SweepCell::rate).distinct().toArray()) {
            final Sweep some = sweep.ofRate(rate);
            if (!some.front().isEmpty()) {
                figures.add(pareto(isOneLoad ? "pareto" : "pareto-" + load(rate), some));
            }
        }
        return figures;
    }

    private static String load(final int rate) {
        return rate == 0 ? "idle" : "loaded-" + rate;
    }

    private List<ReportChart> maps(final String mode, final List<SweepCell> cells) {
        return Stream.of(
                map(mode + "-p50", mode + ": median election, ms", "ms", cells, SweepCell::p50Ms),
                map(mode + "-p99", mode + ": p99 of elections, ms", "ms", cells, SweepCell::p99Ms),
                map(mode + "-false", mode + ": most needless elections in an hour (95 %)",
                        "/h", cells, SweepCell::falsePerHour))
                .filter(map -> !((List<?>) map.data().get("cells")).isEmpty()).toList();
    }

    private ReportChart map(final String id, final String title, final String unit,
            final List<SweepCell> cells, final ToDoubleFunction<SweepCell> value) {
        final List<Integer> xs =
                cells.stream().map(SweepCell::heartbeatMs).distinct().sorted().toList();
        final List<String> ys = cells.stream().sorted(Comparator
                .comparingInt(SweepCell::timeoutMinMs).thenComparingInt(SweepCell::timeoutMaxMs))
                .map(SweepCharts::range).distinct().toList();
        final List<double[]> points = new ArrayList<>();
        for (final SweepCell cell : cells) {
            final double at = value.applyAsDouble(cell);
            if (Double.isFinite(at)) {
                points.add(new double[] {xs.indexOf(cell.heartbeatMs()), ys.indexOf(range(cell)),
                    ReportLabels.round(at)});
            }
        }
        return new ReportChart(id, "heat", title, "A cell that is empty was dropped, or its sample"
                + " does not speak of this.", command, Map.of("x", "heartbeat ms", "y",
                        "election timeout ms", "xs", xs, "ys", ys, "cells", points, "unit", unit));
    }

    private static String range(final SweepCell cell) {
        return cell.timeoutMinMs() + ".." + cell.timeoutMaxMs();
    }

    private ReportChart pareto(final String id, final Sweep some) {
        return new ReportChart(id, "scatter", "What speed costs: p99 of elections against"
                + " needless ones", "On the line, nothing is both faster and calmer. Labels are"
                        + " heartbeat and shortest timeout.", command, Map.of("x", "p99 ms", "y",
                                "most needless elections / h", "points", points(some.cells()),
                                "front", points(some.front())));
    }

    private static List<Object> points(final List<SweepCell> cells) {
        final List<Object> points = new ArrayList<>();
        for (final SweepCell cell : cells) {
            if (cell.p99Ms() > 0 && cell.watchedHours() > 0) {
                points.add(List.of(ReportLabels.round(cell.p99Ms()),
                        ReportLabels.round(cell.falsePerHour()),
                        cell.heartbeatMs() + " / " + cell.timeoutMinMs()));
            }
        }
        return points;
    }
}
