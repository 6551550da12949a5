package io.quorate.benchmarks.cli;

import io.quorate.results.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The README's figures: Quorate beside other systems, as users deploy them and in one process. They
 * are read from the tables that runs of {@code quorate peers} printed, so that they are the very
 * figures of docs/RESULTS.md.
 */
final class ReadmeTables {
    private static final String DURABILITY = "page-cache";      // at which all of them have figures
    /** Systems whose nodes are processes, each started as its documentation says. */
    static final List<String> DEPLOYED =
            List.of("quorate-deployed", "aeron-cluster-deployed", "etcd", "zookeeper");
    /** Systems whose nodes share a process with the client. */
    static final List<String> IN_ONE_PROCESS =
            List.of("quorate-in-process", "quorate", "aeron-cluster");
    private static final List<Row> ROWS = List.of(
            Row.ofCommits("commits/s, one at a time", "1", "commits/s"),
            Row.ofCommits("commits/s, 1,024 outstanding", "1024", "commits/s"),
            Row.ofCommits("commit, one at a time: p50, us", "1", "p50 us"),
            Row.ofCommits("commit, one at a time: p99, us", "1", "p99 us"),
            Row.ofFailovers("failover, heartbeat 50 ms, timeout 500 ms: p50, ms", "common"),
            Row.ofFailovers("failover, each at its lowest settings: p50, ms", "lowest"));

    private ReadmeTables() {
    }

    /** Both tables, each out of the first of these runs that has all of its figures. */
    static String of(final List<RunSummary> runs) {
        return "**Deployed:** each node is a process of its own.\n\n" + of(runs, DEPLOYED)
                + "\n**The limit of the core itself:** all nodes and the client share a process."
                + "\n\n"
                + of(runs, IN_ONE_PROCESS);
    }

    private static String of(final List<RunSummary> runs, final List<String> peers) {
        for (final RunSummary run : runs) {
            final List<Map<String, String>> printed = TextTable.read(run.peers());
            final Optional<TextTable> table = table(printed, peers);
            if (table.isPresent() && run.setting("durability").equals(DURABILITY)) {
                return table.get().markdown() + "\n[All tables of this run](docs/RESULTS.md#"
                        + run.name().toLowerCase(Locale.ROOT) + "): " + run.origin() + "\n";
            }
        }
        return "No recorded run has them all: `./quorate peers --only " + String.join(",", peers)
                + "` makes one, and `./quorate publish` records it.\n";
    }

    /**
     * The table of these systems in what such a run printed. A row of failovers is left out where
     * one of them has no figure; without one of the others there is no table.
     */
    static Optional<TextTable> table(final List<Map<String, String>> printed,
            final List<String> peers) {
        final TextTable table = new TextTable().left("");
        peers.forEach(table::right);
        for (final Row row : ROWS) {
            final List<String> cells = new ArrayList<>(List.of(row.title));
            peers.forEach(peer -> printed.stream().filter(line -> row.isOf(peer, line))
                    .map(line -> line.getOrDefault(row.column, ""))
                    .filter(cell -> cell.matches("\\d.*")).findFirst().ifPresent(cells::add));
            if (cells.size() > peers.size()) {
                table.row(cells);
            } else if (!row.isOptional()) {
                return Optional.empty();
            }
        }
        return Optional.of(table);
    }

    /** One row: which of the printed lines have its figures, and in which column. */
    private record Row(String title, Map<String, String> where, String named, String column) {
        static Row ofCommits(final String title, final String window, final String column) {
            return new Row(title, Map.of("payload", "32", "window", window), "peer", column);
        }

        static Row ofFailovers(final String title, final String setting) {
            return new Row(title, Map.of("setting", setting), "failover", "p50 ms");
        }

        boolean isOptional() {
            return named.equals("failover");
        }

        boolean isOf(final String peer, final Map<String, String> line) {
            return peer.equals(line.get(named)) && line.entrySet().containsAll(where.entrySet());
        }
    }
}
