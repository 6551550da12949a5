package io.quorate.results.page;

import io.quorate.results.TextTable;
import io.quorate.results.election.ElectionTimes;
import io.quorate.results.election.LeaderChecks;
import io.quorate.results.election.SweepCell;
import io.quorate.results.stats.FigureFormat;
import io.quorate.results.stats.Quantiles.Quantile;
import java.util.ArrayList;
import java.util.List;

/** Formats the cells of a sweep as a table, with the sentences that explain it. */
public final class SweepTable {
    private SweepTable() {
    }

    /** Returns the table; it has columns for leader checks only if a cell has them. */
    public static String of(final Sweep sweep) {
        final List<SweepCell> front =
                sweep.groups().stream().flatMap(group -> group.front().stream()).toList();
        final boolean hasChecks = sweep.cells().stream().anyMatch(cell -> cell.checks().isOn());
        final TextTable table = new TextTable().left("").right("nodes").right("heartbeat ms")
                .right("timeout ms");
        if (hasChecks) {
            table.right("check ms").right("check timeout ms").right("retries");
        }
        table.right("commands/s").right("n").right("p50 ms").right("p99 ms").right("max ms")
                .right("virtual p50").right("needless/h, at most").left("");
        sweep.cells().forEach(cell -> table.row(row(cell, hasChecks, front.contains(cell))));
        return table + "\nTimes are from the leader's crash until another member hears from the new"
                + " leader. Brackets hold 95 % intervals." + agreement(sweep.cells())
                + (front.isEmpty() && !table.isEmpty()
                        ? "\nNo cell is marked Pareto: that requires a p99, which needs "
                                + Quantile.needed(0.99) + " elections per cell." : "")
                + (front.isEmpty() ? "" : "\nPareto marks a cell that no other beats in both p99"
                        + " and needless elections.");
    }

    /** Says how many cells of this machine have the virtual median within their interval. */
    private static String agreement(final List<SweepCell> cells) {
        final List<SweepCell> real = cells.stream()
                .filter(cell -> cell.kind().equals("real") && cell.times().p50().isBounded()
                        && !Double.isNaN(cell.simP50Ms().estimate())).toList();
        final long agreeing = real.stream()
                .filter(cell -> cell.times().p50().low() <= cell.simP50Ms().estimate()
                        && cell.simP50Ms().estimate() <= cell.times().p50().high()).count();
        return real.isEmpty() ? "" : "\nIn " + agreeing + " of " + real.size() + " cells, the"
                + " median in virtual time is within the interval of the measured median.";
    }

    private static List<Object> row(final SweepCell cell, final boolean hasChecks,
            final boolean isOnFront) {
        final List<Object> row = new ArrayList<>(List.of(cell.kind(), cell.nodes(),
                cell.heartbeatMs(), cell.timeoutMinMs() + ".." + cell.timeoutMaxMs()));
        final LeaderChecks checks = cell.checks();
        if (checks.isOn()) {
            row.addAll(List.of(checks.intervalMs(), checks.timeoutMs(), checks.retries()));
        } else if (hasChecks) {
            row.addAll(List.of("none", "-", "-"));
        }
        final ElectionTimes times = cell.times();
        row.addAll(List.of(cell.rate() == 0 ? "idle" : cell.rate(), times.n(),
                FigureFormat.of(times.p50()), FigureFormat.of(times.p99()),
                FigureFormat.of(times.max()), FigureFormat.of(cell.simP50Ms()),
                FigureFormat.of(cell.falsePerHour()),
                isOnFront ? "Pareto" : cell.disagrees() ? "unlike virtual time" : ""));
        return row;
    }
}
