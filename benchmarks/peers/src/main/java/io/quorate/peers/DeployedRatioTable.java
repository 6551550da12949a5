package io.quorate.peers;

import io.quorate.results.FigureFormat;
import io.quorate.results.Interval;
import io.quorate.results.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Shows each variant of deployed Quorate relative to Aeron Cluster's fastest layout, by cell. */
final class DeployedRatioTable {
    private static final PeerKind AERON = PeerKind.AERON_CLUSTER_DEPLOYED;
    private static final List<ToDoubleFunction<CommitMeasurement>> FIGURES = List.of(
            CommitMeasurement::perSecond, CommitMeasurement::p50Ns, CommitMeasurement::p99Ns);

    private final ForkPlan plan;
    private final CommitResultsByPeer figures;
    private final TextTable table = new TextTable().left("relative to Aeron Cluster")
            .right("payload").right("window").right("commits/s ratio").right("95 % interval")
            .right("p50 ratio").right("p50 interval").right("p99 ratio").right("p99 interval")
            .left("note");

    private DeployedRatioTable(final ForkPlan plan, final CommitResultsByPeer figures) {
        this.plan = plan;
        this.figures = figures;
    }

    /** Returns the table; it is empty unless both systems were measured. */
    static TextTable of(final ForkPlan plan, final CommitResultsByPeer figures) {
        final DeployedRatioTable ratios = new DeployedRatioTable(plan, figures);
        PeerKind.QUORATE_VARIANTS.forEach(ratios::addRows);
        return ratios.table;
    }

    private void addRows(final PeerKind kind) {
        for (final int payload : plan.payloads()) {
            for (final int window : plan.windows()) {
                if (figures.has(kind, payload, window) && figures.has(AERON, payload, window)) {
                    table.row(row(kind, payload, window));
                }
            }
        }
    }

    private List<Object> row(final PeerKind kind, final int payload, final int window) {
        final List<Object> cells = new ArrayList<>(List.of(kind.label(), payload, window));
        for (final ToDoubleFunction<CommitMeasurement> figure : FIGURES) {
            final Interval ratio = figures.figure(kind, payload, window, figure).orElseThrow()
                    .over(figures.figure(AERON, payload, window, figure).orElseThrow()).interval();
            cells.add(FigureFormat.ratio(ratio.estimate()));
            cells.add(ratio.range(FigureFormat::ratio));
        }
        if (!figures.haveEqualLoad(kind, AERON, payload, window)) {
            cells.add("unequal load: " + Math.round(figures.outstanding(kind, payload, window))
                    + " and " + Math.round(figures.outstanding(AERON, payload, window))
                    + " outstanding");
        }
        return cells;
    }
}
