package io.quorate.benchmarks.cli;

import io.quorate.results.Links;
import io.quorate.results.TextTable;
import io.quorate.results.run.PeerSeries.Figure;
import io.quorate.results.run.PeerSeries.Statistic;
import io.quorate.results.run.PeerSeries;
import io.quorate.results.stats.FigureFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The README's figures: Quorate compared with Aeron Cluster, with a process for each node. Each row
 * comes from one recorded run of {@code quorate peers}.
 */
final class ReadmeTables {
    private static final String OURS = "quorate-deployed";
    private static final String THEIRS = "aeron-cluster-deployed";

    /**
     * One row of the table.
     *
     * @param unit   what a figure is divided by to be shown
     * @param figure finds the figure of the named system
     */
    private record Row(String title, String durability, double unit,
            BiFunction<PeerSeries, String, Optional<Figure>> figure) {
    }

    private ReadmeTables() {
    }

    /** Formats the table, taking each row from the first of {@code runs} that has both systems. */
    static String of(final List<RunSummary> runs) {
        final TextTable table = new TextTable().left("").right("Quorate").right("Aeron Cluster")
                .right("Quorate relative to Aeron Cluster").left("links");
        rows().forEach(row -> runs.stream()
                .filter(run -> run.setting("durability").equals(row.durability))
                .flatMap(run -> cells(row, run).stream()).findFirst().ifPresent(table::row));
        return table.markdown() + "\nBrackets hold the 95 % interval of a figure, which is then"
                + " the geometric mean of the forks.\n";
    }

    private static List<Row> rows() {
        final List<Row> rows = new ArrayList<>();
        for (final String durability : List.of("page-cache", "fsync")) {
            for (final int payload : List.of(32, 1024)) {
                final String what = (payload == 32 ? "32 B, " : "1 KiB, ") + durability + ": ";
                rows.add(new Row(what + "p50 in us, one at a time", durability, 1e3,
                        (run, peer) -> run.figure(peer, payload, 1, Statistic.P50)));
                rows.add(new Row(what + "commits/s, 1,024 outstanding", durability, 1,
                        (run, peer) -> run.figure(peer, payload, 1024, Statistic.THROUGHPUT)));
            }
        }
        rows.add(new Row("failover after `kill -9`, timeout 500 ms: p50 in ms", "page-cache", 1e6,
                (run, peer) -> run.medianFailover(peer, "common")));
        return rows;
    }

    private static Optional<List<String>> cells(final Row row, final RunSummary run) {
        final PeerSeries series = new PeerSeries(run.series());
        // A latency log's name leaves out links=loopback, and older runs state no links at all.
        final Links unnamed =
                run.setting(Links.KEY).isEmpty() ? Links.LOOPBACK_64K : Links.LOOPBACK;
        return row.figure.apply(series, OURS).flatMap(ours -> row.figure.apply(series, THEIRS)
                .map(theirs -> List.of(
                        "[" + row.title + "](" + PublishCommand.RECORDED + run.name() + ")",
                        FigureFormat.of(ours.interval().dividedBy(row.unit)),
                        FigureFormat.of(theirs.interval().dividedBy(row.unit)),
                        FigureFormat.of(ours.over(theirs)),
                        ours.series().params().getOrDefault(Links.KEY, unnamed.label()))));
    }
}
