package io.quorate.peers;

import io.quorate.results.FigureFormat;
import io.quorate.results.Quantiles;
import io.quorate.results.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** Shows systems with several Raft groups: a row for each number of groups and system. */
final class MultiGroupResultTable {
    private static final String NONE = "-";

    private final ForkPlan plan;
    private final Map<PeerKind, List<ForkResult>> results;
    private final CommitResultsByPeer figures;

    MultiGroupResultTable(final ForkPlan plan, final Map<PeerKind, List<ForkResult>> results,
            final CommitResultsByPeer figures) {
        this.plan = plan;
        this.results = results;
        this.figures = figures;
    }

    TextTable table() {
        final TextTable table = new TextTable().right("groups").left("peer");
        plan.windows().forEach(window -> table.right("commits/s, window " + window));
        plan.windows().forEach(window -> table.right("CPU s/M, window " + window));
        table.right("idle CPU/node");
        for (final String groups : MultiGroupPeer.COUNTS) {
            results.keySet().forEach(kind -> table.row(row(kind, groups)));
        }
        return table;
    }

    private List<Object> row(final PeerKind kind, final String groups) {
        final List<Object> cells = new ArrayList<>(List.of(groups, kind.label()));
        plan.windows().forEach(window ->
                cells.add(median(kind, groups, window, CommitMeasurement::perSecond)));
        plan.windows().forEach(window ->
                cells.add(median(kind, groups, window, commits -> commits.cpuNsPerOp() / 1e3)));
        final double[] idle = results.get(kind).stream()
                .flatMap(fork -> fork.idleShares(groups).stream())
                .mapToDouble(Double::doubleValue).toArray();
        cells.add(idle.length == 0 ? NONE
                : FigureFormat.of(100 * Quantiles.of(idle).exact(0.5)) + " %");
        return cells;
    }

    private String median(final PeerKind kind, final String groups, final int window,
            final ToDoubleFunction<CommitMeasurement> figure) {
        final List<CommitMeasurement> forks = figures.of(
                new CommitResultsByPeer.Cell(kind, groups, plan.payloads().get(0), window));
        return forks.isEmpty() ? NONE : FigureFormat.of(CommitResultsByPeer.median(forks, figure));
    }
}
