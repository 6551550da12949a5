package io.quorate.peers;

import io.quorate.results.FigureFormat;
import io.quorate.results.Quantiles;
import io.quorate.results.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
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
                .right("p50 ms").right("max ms").right("x quorate");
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
        final OptionalDouble p50 = sample.at(0.5).value();
        final double[] measure = failoversNs(kind.measure(), setting);
        cells.addAll(List.of(sample.n(), FigureFormat.of(sample.min() / 1e6),
                p50.isEmpty() ? NONE : FigureFormat.of(p50.getAsDouble() / 1e6),
                FigureFormat.of(sample.max() / 1e6),
                p50.isEmpty() || measure.length == 0 ? NONE
                        : FigureFormat.ratio(p50.getAsDouble() / Quantiles.of(measure)
                                .exact(0.5))));
        return cells;
    }

    /**
     * Returns a system's median failover time in nanoseconds, together with each fork's mean time.
     * Empty if there are too few failovers.
     */
    Optional<MedianOverForks> figure(final PeerKind kind, final ElectionTimingPreset setting) {
        final double[] ns = failoversNs(kind, setting);
        final OptionalDouble median =
                ns.length == 0 ? OptionalDouble.empty() : Quantiles.of(ns).at(0.5).value();
        return median.isEmpty() ? Optional.empty()
                : Optional.of(new MedianOverForks(median.getAsDouble(), results.get(kind).stream()
                        .map(fork -> fork.failoversNs(setting)).filter(fork -> !fork.isEmpty())
                        .map(fork -> fork.stream().mapToLong(Long::longValue).average()
                                .orElseThrow()).toList()));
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
