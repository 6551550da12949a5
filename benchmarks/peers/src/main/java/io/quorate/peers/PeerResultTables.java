package io.quorate.peers;

import io.quorate.benchmarks.cli.BenchmarkCase;
import io.quorate.peers.PeerComparisonPlan.ElectionTimingPreset;
import io.quorate.peers.adapter.ElectionTiming;
import io.quorate.results.AtomicFileWriter;
import io.quorate.results.Links;
import io.quorate.results.TextTable;
import io.quorate.results.run.JmhJson;
import io.quorate.results.run.PeerSeries;
import io.quorate.results.run.PeerSeries.Figure;
import io.quorate.results.run.PeerSeries.Statistic;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunView;
import io.quorate.results.run.Series;
import io.quorate.results.stats.FigureFormat;
import io.quorate.results.stats.Quantiles;
import io.quorate.results.stats.Quantiles.Quantile;
import io.quorate.results.view.Figures;
import io.quorate.results.view.Pivot;
import io.quorate.results.view.PivotPlots;
import io.quorate.results.view.PivotTables;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats the results of all forks as tables. Of a system with several layouts, the main table
 * shows the fastest at each load.
 */
record PeerResultTables(PeerComparisonPlan plan, PeerResults results) {
    private static final double QUIET = 0.05;            // of the processors
    private static final double NANOS_PER_MICRO = 1e3;

    /** Formats a whole run, and writes its picture and the table of layouts into its folder. */
    static String report(final PeerComparisonPlan plan, final RecordedRun run,
            final Map<BenchmarkCase, String> failures) {
        final PeerResults results =
                new PeerResults(run.series(), JmhJson.secondaries(run.path()), failures);
        final PeerResultTables tables = new PeerResultTables(plan, results);
        final TextTable layouts = tables.layouts();
        if (!layouts.isEmpty()) {
            AtomicFileWriter.replace(run.path().resolve("layouts.txt"), layouts + "\n");
        }
        return tables.text() + tables.latencyByLoad(
                new RecordedRun(run.path(), run.info(), run.environment(), results.series().all()));
    }

    /** Draws latency against offered load, and returns it as a table. */
    private String latencyByLoad(final RecordedRun run) {
        if (plan.rates().isEmpty()) {
            return "";
        }
        final List<io.quorate.results.run.Figure> figures = Figures.of(List.of(run)).stream()
                .filter(each -> each.params().containsKey("rate") && each.metric()
                        .equals("latency"))
                .toList();
        final StringBuilder text = new StringBuilder();
        if (!figures.isEmpty()) {
            final Pivot pivot = new Pivot(figures, new RunView("rate", List.of(), figures.stream()
                    .filter(each -> each.statistic().matches("p50|p99"))
                    .map(each -> each.label()).distinct().toList(), List.of()));
            text.append("\nLatency by offered load:\n").append(new PivotTables(pivot).text());
            new PivotPlots(pivot).byMetric().forEach(
                    plot -> text.append("picture " + plot.writeSvg(run.path()) + "\n"));
        }
        final List<String> drawn = run.series().stream()
                .filter(series -> series.params().containsKey("rate")
                        && series.metric().name().equals("latency"))
                .map(series -> series.params().get("peer")).toList();
        plan.able().stream().filter(kind -> !drawn.contains(kind.label())).forEach(kind -> text
                .append(kind + ": no latency by load, because it failed"
                        + " or answers out of order\n"));
        return text.toString();
    }

    /** Formats all tables, followed by the reasons for any missing results. */
    String text() {
        return Stream.of(commits(), new DeployedRatioTable(plan, results).table(),
                new KillTable(plan, results).table())
                .filter(table -> !table.isEmpty()).map(table -> "\n" + table)
                .collect(Collectors.joining()) + notes();
    }

    private TextTable commits() {
        final TextTable table = new TextTable().right("payload").right("window").left("peer")
                .left("client").left("links").right("commits/s").right("95 % interval")
                .right("x quorate").right("x interval").right("p50 us").right("p50 interval")
                .right("p99 us").right("p99 interval").right("bytes/op").right("CPU s/M");
        if (plan.kinds().stream().anyMatch(PeerKind::hasLayouts)) {
            table.left("layout");
        }
        for (final int payload : plan.payloads()) {
            for (final int window : plan.windows()) {
                plan.kinds().forEach(kind -> table.row(row(kind, payload, window)));
            }
        }
        return table;
    }

    private List<Object> row(final PeerKind kind, final int payload, final int window) {
        final List<Object> cells = new ArrayList<>(List.of(payload, window, kind.label(),
                kind.way().label(), plan.links(kind).label()));
        final PeerSeries series = results.series();
        series.fastest(kind.label(), payload, window).ifPresentOrElse(fastest -> {
            cells.addAll(cells(fastest, Statistic.THROUGHPUT));
            cells.addAll(FigureCells.ratio(series.figure(fastest, Statistic.THROUGHPUT),
                    series.figure(kind.measure().label(), payload, window, Statistic.THROUGHPUT)));
            cells.addAll(cells(fastest, Statistic.P50));
            cells.addAll(cells(fastest, Statistic.P99));
            cells.add(FigureFormat.ratio(results.cost(CostProfiler.BYTES, fastest)));
            cells.add(FigureFormat.ratio(results.cost(CostProfiler.CPU, fastest)));
            if (kind.hasLayouts()) {
                cells.add(PeerSeries.layout(fastest));
            }
        }, () -> cells.add(results.gap(kind)));
        return cells;
    }

    private List<String> cells(final Series throughput, final Statistic statistic) {
        return FigureCells.of(results.series().figure(throughput, statistic),
                statistic == Statistic.THROUGHPUT ? 1 : NANOS_PER_MICRO);
    }

    /** The table of all layouts at all loads, for systems that have several layouts. */
    TextTable layouts() {
        final TextTable table = new TextTable().right("payload").right("window")
                .left("peer").left("layout").right("commits/s").right("95 % interval")
                .right("p50 us").right("p50 interval").right("p99 us").right("p99 interval");
        for (final PeerKind kind : plan.kinds().stream().filter(PeerKind::hasLayouts).toList()) {
            for (final int payload : plan.payloads()) {
                for (final int window : plan.windows()) {
                    results.series().layouts(kind.label(), payload, window)
                            .forEach(layout -> table.row(layoutRow(layout)));
                }
            }
        }
        return table;
    }

    private List<String> layoutRow(final Series layout) {
        final Map<String, String> params = layout.params();
        return Stream.concat(
                Stream.of("payload", "window", "peer", "layout").map(params::get),
                Stream.of(Statistic.values()).flatMap(each -> cells(layout, each).stream()))
                .toList();
    }

    private String notes() {
        final StringBuilder text = new StringBuilder("\n");
        for (final PeerKind kind : plan.kinds()) {
            final String hindrance = kind.hindrance(plan.durability());
            text.append(hindrance.isEmpty() ? "" : kind + ": " + hindrance + "\n");
        }
        results.errors().forEach(error -> text.append(error).append('\n'));
        plan.kinds().stream().map(plan::links).distinct().sorted().map(Links::legend)
                .forEach(text::append);
        text.append(noise());
        text.append(compilers());
        if (plan.forks() == 1) {
            text.append("intervals: none, because there is only one fork\n");
        }
        if (plan.trials() > 0) {
            text.append("failover: a median needs " + Quantile.needed(0.5) + " trials; heartbeats"
                    + " and timeouts apply where they can be set.\n          A kill is the easiest"
                    + " fault; \"quorate peers failover\" also measures silent faults\n");
        }
        return text.toString();
    }

    /** Reports how much of the machine other processes used, which slows the systems unequally. */
    private String noise() {
        final double[] shares = results.costs(PeerSeries.OTHERS, Map.of());
        if (shares.length == 0) {
            return "";
        }
        final Quantiles sample = Quantiles.of(shares);
        return sample.max() < QUIET ? "noise: other work took less than "
                + FigureFormat.percent(QUIET) + " of the processors\n"
                : "noise: other work took " + FigureFormat.percent(sample.exact(0.5))
                        + " of the processors at the median and up to "
                        + FigureFormat.percent(sample.max()) + ": a quiet machine gives better\n"
                        + "       figures, especially for systems with many threads\n";
    }

    /** Reports forks whose JIT compilers began again after the warm-up. They count all the same. */
    private String compilers() {
        final Map<String, double[]> shares = new LinkedHashMap<>();
        plan.kinds().forEach(kind -> shares.put(kind.toString(),
                results.costs(PeerSeries.COMPILERS, Map.of("peer", kind.label()))));
        return PeerSeries.compilersNote(shares).map(note -> note + "\n").orElse("");
    }

    /**
     * Shows each variant of deployed Quorate relative to Aeron Cluster's fastest layout, by cell.
     */
    private record DeployedRatioTable(PeerComparisonPlan plan, PeerResults results) {
        private static final String AERON = PeerKind.AERON_CLUSTER_DEPLOYED.label();

        /** Returns the table; it is empty unless both systems were measured. */
        TextTable table() {
            final TextTable table = new TextTable().left("relative to Aeron Cluster")
                    .right("payload").right("window").right("commits/s ratio")
                    .right("95 % interval").right("p50 ratio")
                    .right("p50 interval").right("p99 ratio").right("p99 interval").left("note");
            final PeerSeries series = results.series();
            for (final PeerKind kind : PeerKind.QUORATE_VARIANTS) {
                for (final int payload : plan.payloads()) {
                    for (final int window : plan.windows()) {
                        series.fastest(kind.label(), payload, window).ifPresent(ours -> series
                                .fastest(AERON, payload, window)
                                .ifPresent(theirs -> table.row(row(ours, theirs))));
                    }
                }
            }
            return table;
        }

        private List<String> row(final Series ours, final Series theirs) {
            final Map<String, String> params = ours.params();
            final List<String> cells = new ArrayList<>(
                    Stream.of("peer", "payload", "window").map(params::get).toList());
            for (final Statistic statistic : Statistic.values()) {
                cells.addAll(FigureCells.ratio(results.series().figure(ours, statistic),
                        results.series().figure(theirs, statistic)));
            }
            if (!results.haveEqualLoad(ours, theirs)) {
                cells.add("unequal load: "
                        + Math.round(results.cost(CostProfiler.OUTSTANDING, ours))
                        + " and " + Math.round(results.cost(CostProfiler.OUTSTANDING, theirs))
                        + " outstanding");
            }
            return cells;
        }
    }

    /** Shows the failover times, with a row for each timing and system. */
    private record KillTable(PeerComparisonPlan plan, PeerResults results) {
        private static final double NANOS_PER_MILLI = 1e6;

        /** Returns the table; it is empty if no failovers were asked for. */
        TextTable table() {
            final TextTable table = new TextTable().left("failover").left("setting")
                    .right("heartbeat ms").right("timeout ms").right("n").right("min ms")
                    .right("p50 ms").right("p50 interval").right("max ms").right("x quorate")
                    .right("x interval");
            if (plan.trials() > 0) {
                for (final ElectionTimingPreset setting : ElectionTimingPreset.values()) {
                    plan.kinds().forEach(kind -> table.row(row(kind, setting)));
                }
            }
            return table;
        }

        private List<Object> row(final PeerKind kind, final ElectionTimingPreset setting) {
            final ElectionTiming timing = setting.timing(kind);
            final List<Object> cells = new ArrayList<>(List.of(kind.label(), setting.label(),
                    timing.heartbeatMs(), timing.electionTimeoutMs()));
            final PeerSeries series = results.series();
            final Optional<Figure> median = series.medianFailover(kind.label(), setting.label());
            series.failovers(kind.label(), setting.label()).map(Series::observations)
                    .ifPresentOrElse(times -> {
                        cells.add(times.n());
                        cells.add(millis(times.quantile(0.5 / times.n())));
                        cells.addAll(FigureCells.of(median, NANOS_PER_MILLI));
                        cells.add(millis(times.max()));
                        cells.addAll(FigureCells.ratio(median,
                                series.medianFailover(kind.measure().label(), setting.label())));
                    }, () -> cells.add(results.gap(kind)));
            return cells;
        }

        private static String millis(final double ns) {
            return FigureFormat.ratio(ns / NANOS_PER_MILLI);
        }
    }
}
