package io.quorate.benchmarks.cli;

import io.quorate.results.FigureFormat;
import io.quorate.results.Interval;
import io.quorate.results.Links;
import io.quorate.results.Series;
import io.quorate.results.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The README's figures: Quorate beside Aeron Cluster, with a process for each node. They are read
 * from the tables that recorded runs of {@code quorate peers} printed. Each row is of one run. Runs
 * that state their links also have intervals and ratios.
 */
final class ReadmeTables {
    private static final List<String> PEERS = List.of("quorate-deployed", "aeron-cluster-deployed");
    private static final List<String> DURABILITIES = List.of("page-cache", "fsync");
    private static final Map<String, String> SIZES = Map.of("32", "32 B", "1024", "1 KiB");
    /** The column of each figure's interval. */
    private static final Map<String, String> INTERVALS = Map.of(
            "commits/s", "95 % interval", "commits/s ratio", "95 % interval",
            "p50 us", "p50 interval", "p50 ratio", "p50 interval", "p50 ms", "p50 interval");

    private ReadmeTables() {
    }

    /** Formats the table, taking each row from the first of {@code runs} that has it. */
    static String of(final List<RunSummary> runs) {
        final List<List<String>> lines = rows().stream().flatMap(row -> runs.stream()
                .filter(run -> run.setting("durability").equals(row.durability))
                .flatMap(run -> cells(row, run).stream()).limit(1)).toList();
        final TextTable table = new TextTable().left("").right("Quorate").right("Aeron Cluster");
        if (runs.stream().allMatch(run -> run.peers().isEmpty()
                || run.setting(Links.KEY).isEmpty())) {
            lines.forEach(line -> table.row(line.subList(0, 1 + PEERS.size())));
            return table.markdown();
        }
        table.right("Quorate relative to Aeron Cluster").left("links");
        lines.forEach(table::row);
        return table.markdown() + "\nBrackets hold the 95 % interval of a figure, which is then"
                + " the geometric mean of the forks.\n";
    }

    private static List<Row> rows() {
        final List<Row> rows = new ArrayList<>();
        for (final String durability : DURABILITIES) {
            for (final String payload : List.of("32", "1024")) {
                final String what = SIZES.get(payload) + ", " + durability + ": ";
                rows.add(new Row(what + "p50 in us, one at a time", durability,
                        Map.of("payload", payload, "window", "1"), "peer", "p50 us"));
                rows.add(new Row(what + "commits/s, 1,024 outstanding", durability,
                        Map.of("payload", payload, "window", "1024"), "peer", "commits/s"));
            }
        }
        rows.add(new Row("failover after `kill -9`, timeout 500 ms: p50 in ms", "page-cache",
                Map.of("setting", "common"), "failover", "p50 ms"));
        return rows;
    }

    private static Optional<List<String>> cells(final Row row, final RunSummary run) {
        final List<Map<String, String>> printed = TextTable.read(run.peers());
        final String links = printed.stream().filter(line -> PEERS.get(0).equals(line.get("peer")))
                .map(line -> line.get(Links.KEY)).filter(Objects::nonNull).findFirst()
                .orElse(Links.LOOPBACK_64K.label());
        return row.figures(printed).map(figures -> Stream.of(
                List.of("[" + row.title + "](" + PublishCommand.RECORDED + run.name() + ")"),
                figures, List.of(row.ratio(printed).or(() -> row.ratioOfTrials(run.series()))
                        .orElse(""), links))
                .flatMap(List::stream).toList());
    }

    /** Formats a cell of a printed line, with the interval that belongs to it if there is one. */
    private static String withInterval(final Map<String, String> line, final String column) {
        final String interval = line.getOrDefault(INTERVALS.getOrDefault(column, ""), "");
        final String estimate = line.getOrDefault(column, "");
        final String[] ends = interval.split(" \\.\\. ", -1);
        if (ends.length != 2) {
            return estimate;
        }
        final String printed = estimate + " (" + ends[0] + " to " + ends[1] + ")";
        final String rounded = FigureFormat.of(new Interval(FigureFormat.parse(estimate),
                FigureFormat.parse(ends[0]), FigureFormat.parse(ends[1])));
        // Older runs printed four digits whatever the interval. Rounding must never add a digit.
        return decimals(rounded) <= decimals(printed) ? rounded : printed;
    }

    private static int decimals(final String cell) {
        return cell.replaceFirst("^\\d+\\.?(\\d*).*", "$1").length();
    }

    /**
     * One row of the table.
     *
     * @param where       the cells by which its printed lines are known
     * @param peerColumn  the column of these lines that names the system
     * @param figureColumn the column that has the figure
     */
    record Row(String title, String durability, Map<String, String> where, String peerColumn,
            String figureColumn) {
        /** Finds each system's figure in a run's printed tables; empty if any is missing. */
        Optional<List<String>> figures(final List<Map<String, String>> printed) {
            final List<String> figures = PEERS.stream().flatMap(peer -> printed.stream()
                    .filter(line -> peer.equals(line.get(peerColumn))
                            && line.entrySet().containsAll(where.entrySet()))
                    .map(line -> withInterval(line, figureColumn))
                    .filter(cell -> cell.matches("\\d.*")).limit(1)).toList();
            return figures.size() == PEERS.size() ? Optional.of(figures) : Optional.empty();
        }

        /** Finds the ratio of the two figures with its interval; empty if the run printed none. */
        Optional<String> ratio(final List<Map<String, String>> printed) {
            return printed.stream()
                    .filter(line -> PEERS.get(0).equals(line.get("relative to Aeron Cluster"))
                            && line.entrySet().containsAll(where.entrySet()))
                    .map(line -> withInterval(line, figureColumn.replace(" us", "") + " ratio"))
                    .findFirst();
        }

        /** Estimates the ratio of the two systems' median trials; empty if either has none. */
        Optional<String> ratioOfTrials(final List<Series> all) {
            final List<Series> sides = PEERS.stream().flatMap(peer -> all.stream()
                    .filter(series -> series.metric().name().equals(peerColumn)
                            && peer.equals(series.params().get("peer"))
                            && series.params().entrySet().containsAll(where.entrySet()))
                    .limit(1)).toList();
            return sides.size() < PEERS.size() ? Optional.empty() : Optional.of(
                    FigureFormat.of(sides.get(0).relativeTo(sides.get(1), 0.5).interval()));
        }
    }
}
