package io.quorate.benchmarks.cli;

import io.quorate.results.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The README's figures: Quorate beside Aeron Cluster, with a process for each node. They are read
 * from the tables that recorded runs of {@code quorate peers} printed. Each row is of one run.
 */
final class ReadmeTables {
    private static final List<String> PEERS = List.of("quorate-deployed", "aeron-cluster-deployed");
    private static final List<String> DURABILITIES = List.of("page-cache", "fsync");
    private static final Map<String, String> SIZES = Map.of("32", "32 B", "1024", "1 KiB");

    private ReadmeTables() {
    }

    /** Formats the table, taking each row from the first of {@code runs} that has it. */
    static String of(final List<RunSummary> runs) {
        final TextTable table = new TextTable().left("").right("Quorate").right("Aeron Cluster");
        for (final Row row : rows()) {
            runs.stream().filter(run -> run.setting("durability").equals(row.durability))
                    .flatMap(run -> cells(row, run).stream()).findFirst().ifPresent(table::row);
        }
        return table.markdown();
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
        return row.figures(TextTable.read(run.peers())).map(figures -> Stream.concat(
                Stream.of("[" + row.title + "](" + PublishCommand.RECORDED + run.name() + ")"),
                figures.stream()).toList());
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
                    .map(line -> line.getOrDefault(figureColumn, ""))
                    .filter(cell -> cell.matches("\\d.*")).limit(1)).toList();
            return figures.size() == PEERS.size() ? Optional.of(figures) : Optional.empty();
        }
    }
}
