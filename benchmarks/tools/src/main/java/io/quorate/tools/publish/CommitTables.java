package io.quorate.tools.publish;

import io.quorate.results.TextTable;
import io.quorate.results.peers.ComparedSystems;
import io.quorate.results.run.PeerSeries;
import io.quorate.results.run.PeerSeries.Figure;
import io.quorate.results.run.PeerSeries.Statistic;
import io.quorate.results.run.Series;
import io.quorate.results.stats.FigureFormat;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Shows the closed loops of a run of {@code quorate peers}, each system in its fastest layout. */
record CommitTables(ComparedSystems systems) {
    /** The name of such runs. */
    public static final String RUN = "peers";

    private static final double NANOS_PER_MICRO = 1e3;
    private static final double NANOS_PER_MILLI = 1e6;

    /** Returns the values that the run has for {@code payload} or {@code window}. */
    public List<Integer> values(final String parameter) {
        return systems.run().series().stream()
                .filter(series -> series.benchmark().equals(PeerSeries.COMMITS))
                .map(series -> Integer.valueOf(series.params().get(parameter))).distinct().sorted()
                .toList();
    }

    /** Returns the latencies with one command outstanding, and otherwise the throughputs. */
    public TextTable table(final int payload, final int window) {
        final Statistic main = window == 1 ? Statistic.P50 : Statistic.THROUGHPUT;
        final TextTable table = new TextTable().left("system")
                .right(window == 1 ? "p50, µs" : "commits/s").right("relative to Quorate")
                .right("p99, ms").right("other work, %");
        final PeerSeries all = new PeerSeries(systems.run().series());
        for (final String peer : systems.peers().stream()
                .sorted(Comparator.comparing(id -> !id.equals(ComparedSystems.OURS))).toList()) {
            final Optional<Figure> figure = all.figure(peer, payload, window, main);
            final List<String> row = new ArrayList<>(List.of(ComparedSystems.title(peer)
                    + figure.map(each -> PeerSeries.layout(each.series()))
                            .filter(layout -> !layout.equals(PeerSeries.ONLY_LAYOUT))
                            .map(layout -> ", `" + layout + "`").orElse("")));
            row.add(shown(figure, window == 1 ? NANOS_PER_MICRO : 1));
            row.add(ComparedSystems.relative(figure,
                    all.figure(ComparedSystems.OURS, payload, window, main)));
            row.add(shown(all.figure(peer, payload, window, Statistic.P99), NANOS_PER_MILLI));
            row.add(figure.flatMap(any -> all.fastest(peer, payload, window))
                    .map(this::otherWork).orElse("-"));
            table.row(row);
        }
        return table;
    }

    /** Returns the mean share of the processors that neither the nodes nor the client took. */
    private String otherWork(final Series throughput) {
        return systems.scores(PeerSeries.OTHERS, throughput.params()).average().stream()
                .mapToObj(share -> Long.toString(Math.round(100 * share))).findAny().orElse("-");
    }

    private static String shown(final Optional<Figure> figure, final double unit) {
        return figure.map(each -> FigureFormat.of(each.interval().dividedBy(unit))).orElse("-");
    }
}
