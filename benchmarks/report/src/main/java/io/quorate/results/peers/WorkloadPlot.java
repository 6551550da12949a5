package io.quorate.results.peers;

import io.quorate.results.peers.WorkloadTables.Operation;
import io.quorate.results.peers.WorkloadTables.Workload;
import io.quorate.results.view.Plot;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Draws the latency of each system in {@code quorate peers ycsb} against the offered load. */
public final class WorkloadPlot {
    private WorkloadPlot() {
    }

    /** Returns the plot of one workload. A rate that a system has missed has no point. */
    public static Plot of(final WorkloadTables tables, final Workload workload) {
        final ComparedSystems systems = tables.systems();
        final List<Plot.Panel> panels = new ArrayList<>();
        for (final Operation operation : workload.operations()) {
            for (final double q : WorkloadTables.QUANTILES) {
                final Map<String, List<Plot.Point>> curves = new LinkedHashMap<>();
                systems.peers().forEach(peer -> curves.put(ComparedSystems.title(peer),
                        tables.latencies(peer, workload, operation, q).entrySet().stream()
                                .map(at -> new Plot.Point(at.getKey(), at.getValue(), false))
                                .toList()));
                panels.add(new Plot.Panel(operation.title(q), "ms", curves));
            }
        }
        return new Plot("ycsb-" + workload.name().toLowerCase(Locale.ROOT),
                "YCSB-like workload " + workload.title() + ": latency against offered load",
                "Lower is better. A point is missing where a system could not keep up with the"
                        + " rate. Error bars are 95 % intervals. " + tables.guarantees() + " "
                        + ComparedSystems.describe(systems.setting("durability"))
                        + systems.run().syncWarning().map(note -> " But " + note + ".").orElse(""),
                Plot.Axis.ofNumbers("offered operations/s", true), panels);
    }
}
