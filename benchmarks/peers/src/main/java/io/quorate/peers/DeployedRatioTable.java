package io.quorate.peers;

import io.quorate.results.TextTable;
import io.quorate.results.run.PeerSeries.Statistic;
import io.quorate.results.run.PeerSeries;
import io.quorate.results.run.Series;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Shows each variant of deployed Quorate relative to Aeron Cluster's fastest layout, by cell. */
record DeployedRatioTable(PeerComparisonPlan plan, PeerResults results) {
    private static final String AERON = PeerKind.AERON_CLUSTER_DEPLOYED.label();

    /** Returns the table; it is empty unless both systems were measured. */
    TextTable table() {
        final TextTable table = new TextTable().left("relative to Aeron Cluster").right("payload")
                .right("window").right("commits/s ratio").right("95 % interval").right("p50 ratio")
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
            cells.add("unequal load: " + Math.round(results.cost(CostProfiler.OUTSTANDING, ours))
                    + " and " + Math.round(results.cost(CostProfiler.OUTSTANDING, theirs))
                    + " outstanding");
        }
        return cells;
    }
}
