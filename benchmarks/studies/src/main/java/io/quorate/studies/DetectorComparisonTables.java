package io.quorate.studies;

import io.quorate.benchmarks.detect.DisturbanceKind;
import io.quorate.results.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** The two tables of all detectors under all disturbances: detection times and false suspicions. */
public final class DetectorComparisonTables {
    private final List<DetectorTradeOff> cells = new ArrayList<>();

    /** Of nothing yet. */
    public DetectorComparisonTables() {
    }

    /** Adds a cell. Cells must be ordered by detector, then by network condition. */
    public void add(final DetectorTradeOff cell) {
        cells.add(cell);
    }

    /**
     * The table of milliseconds from a leader's death to its suspicion: median and 99th percentile.
     */
    public TextTable detection() {
        return table("detected, ms: p50 / p99", cell -> String.format(Locale.ROOT, "%.0f / %.0f",
                cell.detectMs(0.5), cell.detectMs(0.99)));
    }

    /** Returns the table of false suspicions of a live leader per hour. */
    public TextTable falseSuspicions() {
        return table("false suspicions / h",
                cell -> String.format(Locale.ROOT, "%.2f", cell.falsePerHour()));
    }

    private TextTable table(final String title, final Function<DetectorTradeOff, String> figure) {
        final TextTable table = new TextTable().left(title);
        for (final DisturbanceKind weather : DisturbanceKind.values()) {
            table.right(weather.label());
        }
        for (int from = 0; from < cells.size(); from += DisturbanceKind.values().length) {
            final List<String> row = new ArrayList<>();
            row.add(cells.get(from).contender().label());
            cells.subList(from, from + DisturbanceKind.values().length)
                    .forEach(cell -> row.add(figure.apply(cell)));
            table.row(row);
        }
        return table;
    }

    /** The page for the repository, naming the command that generated it. */
    public String page(final String command) {
        return String.format(Locale.ROOT, """
                # Detectors: how soon right, how often wrong

                A failure detector is quick or patient, and pays for the one with the other. Both
                are measured here in the same weather, in virtual time: the detectors are those
                that run in production, the leader's heartbeats (every 50 ms) are the same for all.

                Made by `%s`.

                ## From a leader's death to suspicion

                %s
                ## Suspicions of a leader that lives

                %s
                ## How to read it

                - `calm`: a path of 0.1 ms. `jitter`: 1 ms and, at random, 10 ms more. `loss`: of
                  each frame on its own. `pauses`: the leader stands still, in every other spell of
                  10 s, for 5 to 200 ms or for 50 ms to 2 s. `steps-10x`: a path of 12 ms that is
                  ten times longer in every other spell of 10 s.
                - `election-timeout-MIN..MAX` is Raft's; `leader-check-INTERVAL-TIMEOUT-xRETRIES`
                  is Elasticsearch's, its defaults last; `phi-THRESHOLD+PAUSE`; `rtt-LOSSES`.
                - A suspicion is counted when it begins. It starts a pre-vote and deposes nobody:
                  the others refuse while they hear the leader.
                - Where a leader was suspected already when it died, it counts as detected at once.
                - Checks come and go on the same path as heartbeats, but a lost check costs its
                  whole timeout, and one that can't be answered in time always fails.
                """, command, detection().markdown(), falseSuspicions().markdown());
    }
}
