package io.quorate.peers;

import io.quorate.results.Quantiles;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The commits that all forks measured. */
final class CommitResultsByPeer {
    /** Two peers have the same load if neither has fewer commands outstanding than this share. */
    private static final double EQUAL_LOAD = 0.75;

    private final ForkPlan plan;
    private final Map<PeerKind, List<ForkResult>> results;

    /**
     * What one line of a table shows.
     *
     * @param layout  of the peer, by its name
     * @param payload bytes of a command
     * @param window  commands outstanding
     */
    record Cell(PeerKind kind, String layout, int payload, int window) {
    }

    CommitResultsByPeer(final ForkPlan plan, final Map<PeerKind, List<ForkResult>> results) {
        this.plan = plan;
        this.results = results;
    }

    /** Returns a system's table cells for this payload and window, one for each thread layout. */
    List<Cell> cells(final PeerKind kind, final int payload, final int window) {
        return kind.layouts().stream().map(layout -> new Cell(kind, layout, payload, window))
                .toList();
    }

    /** Returns all table cells that have measurements. */
    Stream<Cell> cells() {
        return results.keySet().stream().flatMap(kind -> plan.payloads().stream()
                .flatMap(payload -> plan.windows().stream()
                        .flatMap(window -> cells(kind, payload, window).stream())))
                .filter(cell -> !of(cell).isEmpty());
    }

    /** Returns the table cell of the system's fastest thread layout, by mean throughput. */
    Cell fastest(final PeerKind kind, final int payload, final int window) {
        return cells(kind, payload, window).stream()
                .max(Comparator.comparingDouble(cell -> of(cell).isEmpty() ? 0
                        : figure(of(cell), CommitMeasurement::perSecond).mean()))
                .orElseThrow();
    }

    /** Returns each fork's measurement of a cell; none if the layout failed in any fork. */
    List<CommitMeasurement> of(final Cell cell) {
        final List<ForkResult> forks = results.getOrDefault(cell.kind(), List.of());
        return forks.stream().anyMatch(fork -> !fork.commitError(cell.layout()).isEmpty())
                ? List.of()
                : forks.stream().flatMap(fork -> fork.commits().stream())
                        .filter(each -> each.layout().equals(cell.layout())
                                && each.payload() == cell.payload()
                                && each.window() == cell.window())
                        .toList();
    }

    /** Returns one metric of a system in its fastest layout; empty if it was not measured. */
    Optional<ForkFigures> figure(final PeerKind kind, final int payload, final int window,
            final ToDoubleFunction<CommitMeasurement> figure) {
        final List<CommitMeasurement> forks = of(fastest(kind, payload, window));
        return forks.isEmpty() ? Optional.empty() : Optional.of(figure(forks, figure));
    }

    /** Returns one metric of each fork. */
    static ForkFigures figure(final List<CommitMeasurement> forks,
            final ToDoubleFunction<CommitMeasurement> figure) {
        return new ForkFigures(forks.stream().map(figure::applyAsDouble).toList());
    }

    /** Returns whether a system was measured at this payload and window. */
    boolean has(final PeerKind kind, final int payload, final int window) {
        return !of(fastest(kind, payload, window)).isEmpty();
    }

    /** Returns how many commands a measured system had outstanding on average. */
    double outstanding(final PeerKind kind, final int payload, final int window) {
        return median(of(fastest(kind, payload, window)), CommitMeasurement::outstanding);
    }

    /**
     * Returns whether two measured systems had about as many commands outstanding. Only then can
     * their latencies be compared: a client that refuses commands has a shorter queue.
     */
    boolean haveEqualLoad(final PeerKind one, final PeerKind other, final int payload,
            final int window) {
        final double ratio =
                outstanding(one, payload, window) / outstanding(other, payload, window);
        return Math.min(ratio, 1 / ratio) >= EQUAL_LOAD;
    }

    /** Returns the median of a metric over the forks; {@code forks} must not be empty. */
    static double median(final List<CommitMeasurement> forks,
            final ToDoubleFunction<CommitMeasurement> figure) {
        return Quantiles.of(forks.stream().mapToDouble(figure).toArray()).exact(0.5);
    }

    /** Returns the distinct errors that explain a system's missing results. */
    List<String> errors(final PeerKind kind) {
        return kind.layouts().stream()
                .flatMap(layout -> results.get(kind).stream().map(fork -> fork.commitError(layout))
                        .filter(error -> !error.isEmpty())
                        .map(error -> "ERROR in commits"
                                + (kind.hasLayouts() ? ", " + layout : "") + ": "
                                + error))
                .distinct().toList();
    }
}
