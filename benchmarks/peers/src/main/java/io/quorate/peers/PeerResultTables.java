package io.quorate.peers;

import io.quorate.peers.CommitResultsByPeer.Cell;
import io.quorate.results.FigureFormat;
import io.quorate.results.Interval;
import io.quorate.results.Links;
import io.quorate.results.PerformanceTarget;
import io.quorate.results.Quantiles;
import io.quorate.results.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * Formats the results of all forks as tables and as JMH's JSON. Of a system with several layouts,
 * the main table shows the fastest at each window.
 */
final class PeerResultTables {
    private static final String NONE = "-";
    private static final String ERROR = "ERROR";
    private static final double QUIET = 0.05;            // of the processors

    private final ForkPlan plan;
    private final Map<PeerKind, List<ForkResult>> results;
    private final CommitResultsByPeer figures;
    private final FailoverTable failovers;

    PeerResultTables(final ForkPlan plan, final Map<PeerKind, List<ForkResult>> results) {
        this.plan = plan;
        this.results = results;
        figures = new CommitResultsByPeer(plan, results);
        failovers = new FailoverTable(results);
    }

    /** Whether any measurement failed. */
    boolean hasErrors() {
        return results.values().stream().flatMap(List::stream)
                .anyMatch(ForkResult::hasError);
    }

    /** Whether any peer has commits to show. */
    boolean hasCommits() {
        return figures.cells().findAny().isPresent();
    }

    /** Formats all tables, followed by the reasons for any missing results. */
    String text() {
        final TextTable bars =
                PerformanceTarget.table(new PeerPerformanceGoals(plan, figures, failovers)
                        .held());
        if (isOfGroups()) {
            return "\n" + new MultiGroupResultTable(plan, results, figures).table() + notes();
        }
        final TextTable ratios = DeployedRatioTable.of(plan, figures);
        return "\n" + commits() + (ratios.isEmpty() ? "" : "\n" + ratios)
                + (plan.trials() == 0 ? "" : "\n" + failovers.table())
                + (bars.isEmpty() ? "" : "\n" + bars) + notes();
    }

    private boolean isOfGroups() {
        return results.keySet().stream().allMatch(PeerKind::isOfGroups);
    }

    private TextTable commits() {
        final TextTable table = new TextTable().right("payload").right("window").left("peer")
                .left("client").left("links").right("commits/s").right("95 % interval")
                .right("x quorate").right("p50 us").right("p50 interval").right("p99 us")
                .right("bytes/op").right("CPU s/M");
        if (results.keySet().stream().anyMatch(PeerKind::hasLayouts)) {
            table.left("layout");
        }
        for (final int payload : plan.payloads()) {
            for (final int window : plan.windows()) {
                results.keySet().forEach(kind -> table.row(row(kind, payload, window)));
            }
        }
        return table;
    }

    private List<Object> row(final PeerKind kind, final int payload, final int window) {
        final List<Object> cells = new ArrayList<>(List.of(payload, window, kind.label(),
                kind.way().label(), plan.links(kind).label()));
        final Cell fastest = figures.fastest(kind, payload, window);
        final List<CommitMeasurement> forks = figures.of(fastest);
        if (forks.isEmpty()) {
            cells.add(results.get(kind).isEmpty() ? NONE : ERROR);
            return cells;
        }
        cells.addAll(rate(forks));
        cells.add(share(kind, payload, window));
        cells.addAll(latency(forks));
        cells.add(
                FigureFormat.of(CommitResultsByPeer.median(forks, CommitMeasurement::bytesPerOp)));
        cells.add(
                FigureFormat.of(CommitResultsByPeer.median(forks,
                        CommitMeasurement::cpuNsPerOp) / 1e3));
        if (kind.hasLayouts()) {
            cells.add(fastest.layout());
        }
        return cells;
    }

    /** Formats the forks' mean throughput and its interval. */
    private static List<String> rate(final List<CommitMeasurement> forks) {
        return withInterval(forks, CommitMeasurement::perSecond);
    }

    /** Formats p50 with its interval, and p99, in microseconds. */
    private static List<String> latency(final List<CommitMeasurement> forks) {
        final List<String> cells = new ArrayList<>(withInterval(forks, fork -> fork.p50Ns() / 1e3));
        cells.add(withInterval(forks, fork -> fork.p99Ns() / 1e3).get(0));
        return cells;
    }

    private static List<String> withInterval(final List<CommitMeasurement> forks,
            final ToDoubleFunction<CommitMeasurement> figure) {
        final Interval mean = CommitResultsByPeer.figure(forks, figure).interval();
        return List.of(FigureFormat.of(mean.estimate()), mean.range(FigureFormat::of));
    }

    private String share(final PeerKind kind, final int payload, final int window) {
        return figures.figure(kind.measure(), payload, window, CommitMeasurement::perSecond)
                .map(ours -> figures.figure(kind, payload, window, CommitMeasurement::perSecond)
                        .orElseThrow().mean() / ours.mean())
                .map(FigureFormat::ratio).orElse(NONE);
    }

    /** The table of all layouts at all windows, for systems that have several layouts. */
    TextTable layouts() {
        final TextTable table = new TextTable().right("payload").right("window")
                .left("peer").left("layout").right("commits/s").right("95 % interval")
                .right("p50 us").right("p50 interval").right("p99 us");
        figures.cells().filter(cell -> cell.kind().hasLayouts()).forEach(cell -> {
            final List<Object> cells = new ArrayList<>(List.of(cell.payload(), cell.window(),
                    cell.kind().label(), cell.layout()));
            cells.addAll(rate(figures.of(cell)));
            cells.addAll(latency(figures.of(cell)));
            table.row(cells);
        });
        return table;
    }

    private String notes() {
        final StringBuilder text = new StringBuilder("\n");
        results.keySet().forEach(kind -> {
            note(text, kind, kind.hindrance(plan.durability()));
            figures.errors(kind).forEach(error -> note(text, kind, error));
            failovers.errors(kind).forEach(error -> note(text, kind, error));
        });
        results.keySet().stream().map(plan::links).distinct().sorted().map(Links::legend)
                .forEach(text::append);
        text.append(noise());
        if (plan.trials() > 0) {
            text.append("failover: heartbeats and timeouts where they can be set; see"
                    + " docs/BENCHMARKS.md\n");
        }
        return text.toString();
    }

    /** Reports how much of the machine other processes used, which slows the systems unequally. */
    private String noise() {
        final double[] shares = results.values().stream().flatMap(List::stream)
                .flatMap(fork -> fork.othersShares().stream()).mapToDouble(Double::doubleValue)
                .toArray();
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

    private static void note(final StringBuilder text, final PeerKind kind, final String what) {
        if (!what.isEmpty()) {
            text.append(kind.label()).append(": ").append(what).append('\n');
        }
    }

    /** The throughput in JMH's format, for tools that read JMH's files. */
    String jmh() {
        return "[\n" + figures.cells().map(this::jmh).collect(Collectors.joining(",\n"))
                + "\n]\n";
    }

    private String jmh(final Cell cell) {
        final List<CommitMeasurement> forks = figures.of(cell);
        final String rates = forks.stream().map(fork -> "[" + fork.perSecond() + "]")
                .collect(Collectors.joining(", "));
        return "  {\"benchmark\": \"io.quorate.peers.Commits\", \"mode\": \"thrpt\", \"forks\": "
                + forks.size() + ",\n   \"params\": {\"peer\": \"" + cell.kind().label()
                + "\", \"links\": \"" + plan.links(cell.kind()).label()
                + "\", \"durability\": \"" + plan.durability().label() + "\", \"payload\": \""
                + cell.payload() + "\", \"window\": \"" + cell.window() + "\""
                + (cell.kind().hasLayouts()
                        ? ", \"layout\": \"" + cell.layout() + "\"" : "")
                + "},\n   \"primaryMetric\": {\"score\": "
                + CommitResultsByPeer.median(forks, CommitMeasurement::perSecond)
                + ", \"scoreUnit\": \"ops/s\", \"rawData\": [" + rates + "]},\n"
                + "   \"secondaryMetrics\": {}}";
    }
}
