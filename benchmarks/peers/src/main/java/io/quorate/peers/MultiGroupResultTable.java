package io.quorate.peers;

import io.quorate.results.TextTable;
import io.quorate.results.run.PeerSeries;
import io.quorate.results.run.Series;
import io.quorate.results.stats.FigureFormat;
import java.util.ArrayList;
import java.util.List;

/** Shows systems with several Raft groups: a row for each number of groups and system. */
record MultiGroupResultTable(PeerComparisonPlan plan, PeerResults results) {
    TextTable table() {
        final TextTable table = new TextTable().right("groups").left("peer");
        plan.windows().forEach(window -> table.right("commits/s, window " + window));
        plan.windows().forEach(window -> table.right("CPU s/M, window " + window));
        table.right("idle CPU/node").right("payload");
        for (final int payload : plan.payloads()) {
            for (final String groups : MultiGroupPeer.COUNTS) {
                plan.kinds().forEach(kind -> table.row(row(kind, groups, payload)));
            }
        }
        return table;
    }

    private List<Object> row(final PeerKind kind, final String groups, final int payload) {
        final List<Series> byWindow = plan.windows().stream()
                .flatMap(window -> results.series().layouts(kind.label(), payload, window).stream())
                .filter(each -> PeerSeries.layout(each).equals(groups)).toList();
        if (byWindow.isEmpty()) {
            return List.of(groups, kind, results.gap(kind));
        }
        final List<Object> cells = new ArrayList<>(List.of(groups, kind));
        byWindow.forEach(each -> cells.add(FigureFormat.of(each.figure(0.5).orElseThrow())));
        byWindow.forEach(each ->
                cells.add(FigureFormat.ratio(results.cost(CostProfiler.CPU, each))));
        cells.add(FigureFormat.percent(results.cost(CostProfiler.IDLE, byWindow.get(0))));
        cells.add(payload);
        return cells;
    }
}
