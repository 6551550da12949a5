package io.quorate.results.election;

import io.quorate.results.stats.FigureFormat;
import io.quorate.results.stats.Interval;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * What was measured of one point of a grid: a row of {@code cells.csv}. Times are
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
 * @param checks         how followers check their leader
 * @param times          of the elections
 * @param simP50Ms       the median in virtual time, beside a real one
 * @param falseElections needless elections while a healthy cluster was watched
 * @param watchedHours   for how long it was watched
 * @param mostPerHour    the most needless elections in an hour that this allows (95 %), with regard
 *                       to bursts; NaN in cells of earlier versions
 */
public record SweepCell(String mode, int nodes, int heartbeatMs, int timeoutMinMs,
        int timeoutMaxMs, LeaderChecks checks, ElectionTimes times, Interval simP50Ms,
        double falseElections, double watchedHours, double mostPerHour) {
    private static final double AGREES = 0.25;
    private static final String RATE = ";rate=";
    /** Earlier versions wrote at least so many columns of the header. */
    public static final int COLUMNS_MIN = 12;
    public static final String HEADER = "mode,nodes,heartbeat_ms,timeout_min_ms,timeout_max_ms,n,"
            + "p50_ms,p99_ms,max_ms,sim_p50_ms,false_elections,watched_hours,most_per_hour,"
            + "p50_low_ms,p50_high_ms,p99_low_ms,p99_high_ms,sim_p50_low_ms,sim_p50_high_ms,"
            + "forks,check_interval_ms,check_timeout_ms,check_retries";

    /** A cell as the first version had it: without checks, intervals or regard to bursts. */
    public SweepCell(final String mode, final int nodes, final int heartbeatMs,
            final int timeoutMinMs, final int timeoutMaxMs, final long n, final double p50Ms,
            final double p99Ms, final double maxMs, final double simP50Ms,
            final double falseElections, final double watchedHours) {
        this(mode, nodes, heartbeatMs, timeoutMinMs, timeoutMaxMs, LeaderChecks.NONE,
                new ElectionTimes(n, 0, Interval.unbounded(p50Ms), Interval.unbounded(p99Ms),
                        maxMs),
                Interval.unbounded(simP50Ms), falseElections, watchedHours, Double.NaN);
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
        return firstColumns() + "," + checks;
    }

    /** States the cell's settings, its median election and its needless elections. */
    public String sentence() {
        return "With " + nodes + " members, " + rate() + " commands/s, a heartbeat of "
                + heartbeatMs + " ms" + (checks.isOn() ? ", " + checks : "")
                + " and timeouts of " + timeoutMinMs + " to " + timeoutMaxMs + " ms, the median"
                + " election takes " + FigureFormat.of(times.p50()) + " ms"
                + (kind().equals("sim") ? " in virtual time" : "")
                + (watchedHours > 0 ? ", with at most " + FigureFormat.of(falsePerHour())
                        + " needless elections an hour." : ".");
    }

    private String firstColumns() {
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

    /** Returns the p99 by which cells are ranked; NaN if there were too few elections. */
    public double p99Ms() {
        return times.p99().estimate();
    }

    /** Whether the real median differs from the simulated one by more than a quarter. */
    public boolean disagrees() {
        return Math.abs(times.p50().estimate() / simP50Ms.estimate() - 1) > AGREES;
    }

    public String line() {
        final List<String> cells = new ArrayList<>(List.of(firstColumns(), "" + times.n()));
        DoubleStream.of(times.p50().estimate(), times.p99().estimate(), times.max(),
                simP50Ms.estimate(), falseElections, watchedHours, mostPerHour)
                .forEach(value -> cells.add(text(value)));
        for (final Interval figure : List.of(times.p50(), times.p99(), simP50Ms)) {
            cells.add(figure.isBounded() ? text(figure.low()) + "," + text(figure.high()) : ",");
        }
        IntStream.of(times.forks(), checks.intervalMs(), checks.timeoutMs(), checks.retries())
                .forEach(value -> cells.add(value == 0 ? "" : "" + value));
        return String.join(",", cells);
    }

    private static String text(final double value) {
        return Double.isNaN(value) ? "" : String.format(Locale.ROOT, "%.7g", value);
    }

    /** Parses a line; throws {@link IllegalArgumentException} if it is not a cell. */
    public static SweepCell parse(final String line) {
        final String[] c = line.split(",", -1);
        if (c.length != HEADER.split(",", -1).length) {
            throw new IllegalArgumentException(c.length + " cells in '" + line + "'");
        }
        return new SweepCell(c[0], Integer.parseInt(c[1]), Integer.parseInt(c[2]),
                Integer.parseInt(c[3]), Integer.parseInt(c[4]),
                new LeaderChecks(count(c[20]), count(c[21]), count(c[22])),
                new ElectionTimes(Long.parseLong(c[5]), count(c[19]), figure(c[6], c[13], c[14]),
                        figure(c[7], c[15], c[16]), number(c[8])),
                figure(c[9], c[17], c[18]), number(c[10]), number(c[11]), number(c[12]));
    }

    private static Interval figure(final String estimate, final String low, final String high) {
        return low.isEmpty() ? Interval.unbounded(number(estimate))
                : new Interval(number(estimate), number(low), number(high));
    }

    private static int count(final String cell) {
        return cell.isEmpty() ? 0 : Integer.parseInt(cell);
    }

    private static double number(final String cell) {
        return cell.isEmpty() ? Double.NaN : Double.parseDouble(cell);
    }
}
