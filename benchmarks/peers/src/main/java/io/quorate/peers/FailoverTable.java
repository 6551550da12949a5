package io.quorate.peers;

import io.quorate.results.FigureFormat;
import io.quorate.results.Interval;
import io.quorate.results.Quantiles;
import io.quorate.results.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The table of the failover times that all forks measured, at each setting. */
final class FailoverTable {
    private static final String NONE = "-";
    private static final String ERROR = "ERROR";

    private final Map<PeerKind, List<ForkResult>> results;

    FailoverTable(final Map<PeerKind, List<ForkResult>> results) {
        this.results = results;
    }

    /** The table, with a row for each setting and system. */
    TextTable table() {
        final TextTable table = new TextTable().left("failover").left("setting")
                .right("heartbeat ms").right("timeout ms").right("n").right("min ms")
                .right("p50 ms").right("p50 interval").right("max ms").right("x quorate");
        for (final ElectionTimingPreset setting : ElectionTimingPreset.values()) {
            results.keySet().forEach(kind -> table.row(row(kind, setting)));
        }
        return table;
    }

    private List<Object> row(final PeerKind kind, final ElectionTimingPreset setting) {
        final ElectionTiming timing = setting.timing(kind);
        final List<Object> cells = new ArrayList<>(List.of(kind.label(), setting.label(),
                timing.heartbeatMs(), timing.electionTimeoutMs()));
        final double[] ns = failoversNs(kind, setting);
        if (ns.length == 0) {
            cells.add(results.get(kind).isEmpty() ? NONE : ERROR);
            return cells;
        }
        final Quantiles sample = Quantiles.of(ns);
        final Optional<Interval> p50 = figure(kind, setting).map(ForkFigures::interval);
        cells.addAll(List.of(sample.n(), millis(sample.min()),
                p50.map(each -> millis(each.estimate())).orElse(NONE),
                p50.map(each -> each.range(FailoverTable::millis)).orElse(NONE),
                millis(sample.max()),
                p50.flatMap(each -> figure(kind.measure(), setting)
                        .map(ours -> FigureFormat.ratio(each.estimate() / ours.mean())))
                        .orElse(NONE)));
        return cells;
    }

    private static String millis(final double ns) {
        return FigureFormat.of(ns / 1e6);
    }

    /**
     * Returns the median failover time of each of a system's forks, in nanoseconds. Empty if there
     * are too few failovers.
     */
    Optional<ForkFigures> figure(final PeerKind kind, final ElectionTimingPreset setting) {
        final double[] ns = failoversNs(kind, setting);
        return ns.length == 0 || !Quantiles.of(ns).at(0.5).isSupported() ? Optional.empty()
                : Optional.of(new ForkFigures(results.get(kind).stream()
                        .map(fork -> fork.failoversNs(setting)).filter(fork -> !fork.isEmpty())
                        .map(FailoverTable::median).toList()));
    }

    /** The middle one of a fork's few times; of an even number, the mean of the middle two. */
    private static double median(final List<Long> ns) {
        final List<Long> sorted = ns.stream().sorted().toList();
        return (sorted.get((ns.size() - 1) / 2) + sorted.get(ns.size() / 2)) / 2.0;
    }

    /** The failover times of all forks; none if any fork had an error. */
    private double[] failoversNs(final PeerKind kind, final ElectionTimingPreset setting) {
        final List<ForkResult> forks = results.getOrDefault(kind, List.of());
        return forks.stream().anyMatch(fork -> !fork.failoverError(setting).isEmpty())
                ? new double[0]
                : forks.stream().flatMap(fork -> fork.failoversNs(setting).stream())
                        .mapToDouble(Long::doubleValue).toArray();
    }

    /** Returns the distinct errors that explain a system's missing failover times. */
    List<String> errors(final PeerKind kind) {
        return Stream.of(ElectionTimingPreset.values())
                .flatMap(setting -> results.get(kind).stream()
                        .map(fork -> fork.failoverError(setting)).filter(error -> !error.isEmpty())
                        .map(error -> "ERROR in failovers, " + setting.label() + ": " + error))
                .distinct().toList();
    }
}
