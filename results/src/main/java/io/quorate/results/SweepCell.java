package io.quorate.results;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * What was measured of one heartbeat and election timeout: a row of {@code cells.csv}. Times are
 * milliseconds, from the leader's crash until another member gets the new one's first message; NaN
 * is what was not measured.
 *
 * @param mode           {@code sim} in virtual time, {@code real} on this machine; then the
 *                       conditions as {@code name=value}, joined by semicolons. A cell that was
 *                       measured under others is another cell. Earlier versions kept none
 * @param nodes          members
 * @param heartbeatMs    the longest time between two messages of a leader
 * @param timeoutMinMs   the shortest election timeout
 * @param timeoutMaxMs   the longest election timeout
 * @param n              elections that the quantiles come from
 * @param p50Ms          their median
 * @param p99Ms          their 99th percentile; NaN where n does not support it
 * @param maxMs          the longest
 * @param simP50Ms       the median in virtual time, beside a real one
 * @param falseElections needless elections while a healthy cluster was watched
 * @param watchedHours   for how long it was watched
 * @param mostPerHour    the most needless elections in an hour that this allows (95 %), with regard
 *                       to bursts; NaN in cells of earlier versions
 */
public record SweepCell(String mode, int nodes, int heartbeatMs, int timeoutMinMs,
        int timeoutMaxMs, long n, double p50Ms, double p99Ms, double maxMs, double simP50Ms,
        double falseElections, double watchedHours, double mostPerHour) {
    private static final double AGREES = 0.25;
    private static final String RATE = ";rate=";
    /** The header of earlier versions, whose cells lack the last column. */
    static final String SHORTER_HEADER = "mode,nodes,heartbeat_ms,timeout_min_ms,timeout_max_ms,n,"
            + "p50_ms,p99_ms,max_ms,sim_p50_ms,false_elections,watched_hours";
    static final String HEADER = SHORTER_HEADER + ",most_per_hour";

    /** A cell whose needless elections are taken to be independent of each other. */
    public SweepCell(final String mode, final int nodes, final int heartbeatMs,
            final int timeoutMinMs, final int timeoutMaxMs, final long n, final double p50Ms,
            final double p99Ms, final double maxMs, final double simP50Ms,
            final double falseElections, final double watchedHours) {
        this(mode, nodes, heartbeatMs, timeoutMinMs, timeoutMaxMs, n, p50Ms, p99Ms, maxMs, simP50Ms,
                falseElections, watchedHours, Double.NaN);
    }

    /**
     * Builds a cell's mode text: simulated or real, the command rate, and {@code more} conditions.
     */
    public static String mode(final boolean isSimulated, final int rate, final String... more) {
        return (isSimulated ? "sim" : "real") + RATE + rate + ";" + String.join(";", more);
    }

    /** Returns the mode without its conditions: {@code sim} or {@code real}. */
    public String kind() {
        return mode.replaceFirst(";.*", "");
    }

    /** Returns the commands a second at which this cell was measured; 0 for an idle cluster. */
    public int rate() {
        final int at = mode.indexOf(RATE);
        return at < 0 ? 0 : Integer.parseInt(
                mode.substring(at + RATE.length()).replaceFirst(";.*", ""));
    }

    /** Returns the key that identifies this cell: its settings and conditions. */
    public String key() {
        return String.join(",", mode, "" + nodes, "" + heartbeatMs, "" + timeoutMinMs,
                "" + timeoutMaxMs);
    }

    /**
     * Returns the upper 95 % confidence limit of needless elections per hour. It is above 0 even if
     * none was observed.
     *
     * @see SpuriousElectionEstimate#atMost
     */
    public double falsePerHour() {
        return Double.isNaN(mostPerHour)
                ? SpuriousElectionEstimate.mostOf(falseElections) / watchedHours
                : mostPerHour;
    }

    /** Whether the real median differs from the simulated one by more than a quarter. */
    public boolean disagrees() {
        return Math.abs(p50Ms / simP50Ms - 1) > AGREES;
    }

    String line() {
        final List<String> cells = new ArrayList<>(List.of(key(), "" + n));
        for (final double value : new double[] {p50Ms, p99Ms, maxMs, simP50Ms, falseElections,
            watchedHours, mostPerHour}) {
            cells.add(Double.isNaN(value) ? "" : String.format(Locale.ROOT, "%.5g", value));
        }
        return String.join(",", cells);
    }

    /** Parses a line; throws {@link IllegalArgumentException} if it is not a cell. */
    static SweepCell parse(final String line) {
        final String[] c = line.split(",", -1);
        if (c.length != HEADER.split(",", -1).length) {
            throw new IllegalArgumentException(c.length + " cells in '" + line + "'");
        }
        return new SweepCell(c[0], Integer.parseInt(c[1]), Integer.parseInt(c[2]),
                Integer.parseInt(c[3]), Integer.parseInt(c[4]), Long.parseLong(c[5]), number(c[6]),
                number(c[7]), number(c[8]), number(c[9]), number(c[10]), number(c[11]),
                number(c[12]));
    }

    private static double number(final String cell) {
        return cell.isEmpty() ? Double.NaN : Double.parseDouble(cell);
    }
}
