package io.quorate.results.peers;

import io.quorate.results.TextTable;
import io.quorate.results.run.Measure;
import io.quorate.results.run.Parameters;
import io.quorate.results.run.PeerSeries;
import io.quorate.results.run.PeerSeries.Figure;
import io.quorate.results.run.Quantity;
import io.quorate.results.run.Series;
import io.quorate.results.run.Trial;
import io.quorate.results.stats.FigureFormat;
import io.quorate.results.stats.Quantiles.Quantile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Shows a run of {@code quorate peers failover}: a row for each system and a column for each fault,
 * with the needless elections that the same timeouts cost.
 */
public record FailoverTable(ComparedSystems systems) {
    /** The name of such runs. */
    public static final String RUN = "failover";
    /** The run's setting that lists its faults. */
    public static final String FAULTS = "faults";
    /** Followed by a system's name: the run's setting that lists its timeouts. */
    public static final String TIMEOUTS = "timeouts.";
    /** JMH's secondary metric that counts the terms that began under load, without a fault. */
    public static final String NEEDLESS = "elections.needless";
    /** JMH's secondary metric for the length of that load, in seconds. */
    public static final String LOADED = "elections.seconds";
    /** The value of the parameter {@code setting} in the forks that count needless elections. */
    public static final String UNDER_LOAD = "under-load";

    private static final double NANOS_PER_MILLI = 1e6;

    /**
     * Returns how long a trial waits for a new leader while the old one still runs. A trial that
     * has waited in vain is recorded with the time at which it gave up.
     */
    public static Duration trialLimit(final int electionTimeoutMs) {
        return Duration.ofMillis(Math.max(10_000, 20L * electionTimeoutMs));
    }

    /** Returns a fault's heading. */
    private static String heading(final String fault) {
        return switch (fault) {
            case "kill9" -> "kill -9";
            case "pause" -> "paused";
            case "partition" -> "cut off";
            case "one-way-out" -> "cannot receive";
            case "one-way" -> "cannot send";
            default -> fault;
        };
    }

    /** Returns the median time of each cell with its interval, and the needless elections. */
    public TextTable medians() {
        final TextTable table = byFault().right("needless elections");
        for (final String peer : systems.peers()) {
            final List<String> row = row(peer, this::medianMs);
            row.add(needless(peer));
            table.row(row);
        }
        return table;
    }

    /** Returns the longest time of each cell. */
    public TextTable longest() {
        final TextTable table = byFault();
        systems.peers().forEach(peer -> table.row(row(peer, times ->
                times.observations().max() >= limitNs(times) ? never(times)
                : FigureFormat.ratio(times.observations().max() / NANOS_PER_MILLI))));
        return table;
    }

    /** Returns each timeout of each system, by the name that the system gives it. */
    public TextTable timeouts() {
        final TextTable table = new TextTable().left("system").left("setting").right("value");
        for (final String peer : systems.peers()) {
            for (final String timeout : systems.listed(TIMEOUTS + peer)) {
                final String[] parts = timeout.split("=", 2);
                table.row(ComparedSystems.title(peer), parts[0], parts[1]);
            }
        }
        return table;
    }

    /** Returns a sentence for each cell in which some trials found no new leader. */
    public List<String> notes() {
        final List<String> notes = new ArrayList<>();
        for (final String peer : systems.peers()) {
            for (final String fault : faults()) {
                times(peer, fault).filter(times -> givenUp(times) > 0).ifPresent(times ->
                        notes.add(ComparedSystems.title(peer) + ", " + heading(fault) + ": "
                        + givenUp(times) + " of " + times.observations().n()
                        + " trials had no failover within " + limitSeconds(times)
                        + " s, and are counted as taking that long."));
            }
        }
        return notes;
    }

    /** Returns the faults of the run. */
    private List<String> faults() {
        return systems.listed(FAULTS);
    }

    /** Returns the fewest trials of any cell. */
    public long trials() {
        return systems.peers().stream()
                .flatMap(peer -> faults().stream().flatMap(fault -> times(peer, fault).stream()))
                .mapToLong(times -> times.observations().n()).min().orElse(0);
    }

    /** Returns a cell's median in nanoseconds; empty if it is only known to be long. */
    public Optional<Figure> median(final String peer, final String fault) {
        return times(peer, fault).filter(this::hasMedians).flatMap(times -> Figure.of(times, 0.5));
    }

    /** A fork's median is unknown if it is the time at which a trial gave up. */
    private boolean hasMedians(final Series times) {
        return Arrays.stream(times.byFork(0.5)).allMatch(ns -> ns < limitNs(times) / 2.0)
                || givenUp(times) == 0;
    }

    private String medianMs(final Series times) {
        if (!hasMedians(times)) {
            return "none in " + givenUp(times) + " of " + times.observations().n();
        }
        return times.figure(0.5).map(ns -> FigureFormat.of(ns.dividedBy(NANOS_PER_MILLI)))
                .orElse("needs " + Quantile.needed(0.5) + " trials");
    }

    private String needless(final String peer) {
        if (systems.hasFailed(Map.of(ComparedSystems.PEER, peer, "setting", UNDER_LOAD))) {
            return ComparedSystems.ERROR;
        }
        final Map<String, String> forks = Map.of(ComparedSystems.PEER, peer);
        final long seconds = Math.round(systems.scores(LOADED, forks).sum());
        return seconds == 0 ? "-"
                : Math.round(systems.scores(NEEDLESS, forks).sum()) + " in " + seconds + " s";
    }

    private TextTable byFault() {
        final TextTable table = new TextTable().left("system");
        faults().forEach(fault -> table.right(heading(fault)));
        return table;
    }

    private List<String> row(final String peer, final Function<Series, String> cell) {
        final List<String> row = new ArrayList<>(List.of(ComparedSystems.title(peer)));
        faults().forEach(fault -> row.add(times(peer, fault).map(cell)
                .orElse(systems.hasFailed(cell(peer, fault)) ? ComparedSystems.ERROR : "-")));
        return row;
    }

    private Optional<Series> times(final String peer, final String fault) {
        return systems.series(PeerSeries.FAILOVER, cell(peer, fault))
                .filter(times -> !systems.hasFailed(cell(peer, fault)));
    }

    private static Map<String, String> cell(final String peer, final String fault) {
        return Map.of(ComparedSystems.PEER, peer, "fault", fault);
    }

    private long givenUp(final Series times) {
        return systems.run().trials().stream()
                .filter(trial -> trial.params().equals(times.params())).filter(Trial::isMeasured)
                .filter(trial -> trial.get(Measure.FAILOVER_NS).orElse(0) >= limitNs(times))
                .count();
    }

    private static String never(final Series times) {
        return "over " + limitSeconds(times) + " s";
    }

    private static long limitSeconds(final Series times) {
        return Duration.ofNanos(limitNs(times)).toSeconds();
    }

    private static long limitNs(final Series times) {
        return trialLimit((int) Quantity.millis(times.params().get(Parameters.TIMEOUT))).toNanos();
    }
}
