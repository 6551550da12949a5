package io.quorate.peers;

import io.quorate.results.TextTable;
import io.quorate.results.run.PeerSeries.Figure;
import io.quorate.results.run.PeerSeries;
import io.quorate.results.run.Series;
import io.quorate.results.stats.FigureFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Shows the failover times, with a row for each timing and system. */
record FailoverTable(PeerComparisonPlan plan, PeerResults results) {
    private static final double NANOS_PER_MILLI = 1e6;

    /** Returns the table; it is empty if no failovers were asked for. */
    TextTable table() {
        final TextTable table = new TextTable().left("failover").left("setting")
                .right("heartbeat ms").right("timeout ms").right("n").right("min ms")
                .right("p50 ms").right("p50 interval").right("max ms").right("x quorate")
                .right("x interval");
        if (plan.trials() > 0) {
            for (final ElectionTimingPreset setting : ElectionTimingPreset.values()) {
                plan.kinds().forEach(kind -> table.row(row(kind, setting)));
            }
        }
        return table;
    }

    private List<Object> row(final PeerKind kind, final ElectionTimingPreset setting) {
        final ElectionTiming timing = setting.timing(kind);
        final List<Object> cells = new ArrayList<>(List.of(kind.label(), setting.label(),
                timing.heartbeatMs(), timing.electionTimeoutMs()));
        final PeerSeries series = results.series();
        final Optional<Figure> median = series.medianFailover(kind.label(), setting.label());
        series.failovers(kind.label(), setting.label()).map(Series::observations)
                .ifPresentOrElse(times -> {
                    cells.add(times.n());
                    cells.add(millis(times.quantile(0.5 / times.n())));
                    cells.addAll(FigureCells.of(median, NANOS_PER_MILLI));
                    cells.add(millis(times.max()));
                    cells.addAll(FigureCells.ratio(median,
                            series.medianFailover(kind.measure().label(), setting.label())));
                }, () -> cells.add(results.gap(kind)));
        return cells;
    }

    private static String millis(final double ns) {
        return FigureFormat.ratio(ns / NANOS_PER_MILLI);
    }
}
