package io.quorate.peers;

import io.quorate.results.Links;
import io.quorate.results.TextTable;
import io.quorate.results.run.PeerSeries.Statistic;
import io.quorate.results.run.PeerSeries;
import io.quorate.results.run.Series;
import io.quorate.results.stats.FigureFormat;
import io.quorate.results.stats.PerformanceTarget;
import io.quorate.results.stats.Quantile;
import io.quorate.results.stats.Quantiles;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats the results of all forks as tables. Of a system with several layouts, the main table
 * shows the fastest at each load.
 */
record PeerResultTables(PeerComparisonPlan plan, PeerResults results) {
    private static final double QUIET = 0.05;            // of the processors
    private static final double COMPILING = 0.1;         // of one processor
    private static final double NANOS_PER_MICRO = 1e3;

    /** Formats all tables, followed by the reasons for any missing results. */
    String text() {
        final Stream<TextTable> tables = plan.kinds().stream().allMatch(PeerKind::isOfGroups)
                ? Stream.of(new MultiGroupResultTable(plan, results).table())
                : Stream.of(commits(), new DeployedRatioTable(plan, results).table(),
                        new FailoverTable(plan, results).table(),
                        PerformanceTarget.table(PeerGoal.held(plan, results)));
        return tables.filter(table -> !table.isEmpty()).map(table -> "\n" + table)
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
        plan.kinds().forEach(kind -> text.append(compilers(kind)));
        if (plan.forks() == 1) {
            text.append("intervals: a single fork has none\n");
        }
        if (plan.trials() > 0) {
            text.append("failover: a median needs " + Quantile.needed(0.5) + " trials; heartbeats"
                    + " and timeouts apply where they can be set\n");
        }
        return text.toString();
    }

    /** Reports how much of the machine other processes used, which slows the systems unequally. */
    private String noise() {
        final double[] shares = results.costs(CostProfiler.OTHERS, Map.of());
        if (shares.length == 0) {
            return "";
        }
        final Quantiles sample = Quantiles.of(shares);
        return sample.max() < QUIET ? "noise: other work took less than "
                + FigureFormat.percent(QUIET) + " of the processors\n"
                : "noise: other work took " + FigureFormat.percent(sample.exact(0.5))
                        + " of the processors at the median and up to "
                        + FigureFormat.percent(sample.max()) + ": a quiet machine gives better\n"
                        + "       figures, above all for systems with many threads\n";
    }

    /** Reports forks whose JIT compilers began again after the warm-up. They count all the same. */
    private String compilers(final PeerKind kind) {
        final double[] shares = results.costs(CostProfiler.COMPILERS, Map.of("peer", kind.label()));
        final long busy = Arrays.stream(shares).filter(share -> share > COMPILING).count();
        return busy == 0 ? "" : kind + ": JIT compilers took more than "
                + FigureFormat.percent(COMPILING) + " of a processor in " + busy + " of "
                + shares.length + " measurements\n";
    }
}
