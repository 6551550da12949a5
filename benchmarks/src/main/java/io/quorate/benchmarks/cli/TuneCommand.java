package io.quorate.benchmarks.cli;

import io.quorate.results.FigureFormat;
import io.quorate.results.HostPauseLog;
import io.quorate.results.SpuriousElectionEstimate;
import io.quorate.results.SweepCell;
import io.quorate.results.TextTable;
import io.quorate.server.BadInputException;
import io.quorate.server.Durations;
import io.quorate.server.ExitCode;
import io.quorate.server.Verb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate tune}: the heartbeat and election timeout for this host, in one sentence. */
@Command(name = "tune",
        header = "Names the heartbeat and election timeout for this host, and what they cost.",
        synopsisHeading = "%nUsage: ",
        description = """

        Short timeouts replace a crashed leader soon, and depose a healthy one whenever its host
        stands still for longer. So this samples the host's pauses, and takes the shortest
        timeouts that are likely to cause no more needless elections a day than --needless says.
        The sample is kept and grows; its last 30 days count. Below an hour of samples the answer is
        provisional, and its timeout begins between 150 ms and 1 s. Ask on each host of a member.
        With KEY=V1,V2 it measures a grid instead, and takes the options of quorate sweep.

        "At most" is the 95 %% bound by the sample alone: where no pause was long enough it is 3 in
        the time sampled, and only a longer sample lowers it. Pauses come in bursts, so it counts
        bursts, each weighted by its elections. "Likely" takes pauses of twice the length to be four
        times as rare, also beyond the longest that was seen.
        """,
        footer = """

        Examples:
          quorate tune
          quorate tune --sample 1h --background
          quorate tune --needless 1
          quorate tune heartbeat=5,10,25 timeout=50,100,300 --sim
          quorate tune --busy --measured 40""")
final class TuneCommand extends Verb {
    /** The sample of the host as it is. */
    static final String QUIET = "pauses.hlog";
    private static final String BUSY = "pauses-busy.hlog";
    private static final int[] TIMEOUTS_MS = {10, 15, 20, 30, 40, 50, 60, 80, 100, 120, 150, 200,
        250, 300, 400, 500, 600, 800, 1000, 1500, 2000, 3000, 4000, 6000, 8000, 10_000};
    /** A short sample may be of a calm or of a busy spell: the Raft paper's timeout, and etcd's. */
    private static final int PROVISIONAL_MIN_MS = 150;
    private static final int PROVISIONAL_MAX_MS = 1000;
    private static final double SETTLED_HOURS = 0.999;     // an hour, but for rounded minutes
    private static final int HEARTBEATS = 10;          // within the shortest timeout
    private static final int AROUND = 3;               // choices shown on either side
    private static final int HOURS_PER_DAY = 24;
    private static final double NONE_SEEN = 3;

    @Option(names = "--sample", paramLabel = "TIME", defaultValue = "1m",
            description = "How long the sample must be at least; what is missing is sampled first."
            + " ${DEFAULT-VALUE} unless told.")
    private String length;

    @Option(names = "--background",
            description = "Takes that sample in a process of its own, and returns at once.")
    private boolean isBackground;

    @Option(names = "--pauses", paramLabel = "DIR",
            description = "Where the sample is kept; results/runs/pauses unless told.")
    private Path folder = folder();

    @Option(names = "--busy",
            description = "Samples beside three members that commit all they can; this sample is"
            + " kept apart from the other.")
    private boolean isBusy;

    @Option(names = "--needless", paramLabel = "N", defaultValue = "6",
            description = "How many needless elections a day are all right, ${DEFAULT-VALUE}"
            + " unless told.")
    private double needlessPerDay;

    @Option(names = "--nodes", paramLabel = "N", defaultValue = "3",
            description = "Members, ${DEFAULT-VALUE} unless told.")
    private int nodes;

    @Option(names = "--elections", paramLabel = "N", defaultValue = "2000",
            description = "Elections in virtual time for each choice, ${DEFAULT-VALUE} unless"
            + " told.")
    private int elections;

    @Option(names = "--measured", paramLabel = "N", defaultValue = "0",
            description = "Also measures N elections of the answer on this machine.")
    private int measured;

    /** Where samples are kept. */
    static Path folder() {
        return Path.of(System.getProperty("quorate.home", ""), "results", "runs", "pauses");
    }

    @Override
    public Integer call() throws IOException {
        if (!(needlessPerDay > 0) || elections < 1 || measured < 0 || nodes < 3 || nodes > 15) {
            throw new BadInputException("--needless and --elections must be above 0, --measured"
                    + " not below it, and --nodes 3 to 15");
        }
        final HostPauseStore kept = new HostPauseStore(
                Files.createDirectories(folder).resolve(isBusy ? BUSY : QUIET), isBusy, out());
        final Duration wanted = Durations.parse(length);
        if (isBackground) {
            kept.fillInBackground(length, List.of("--needless", "" + needlessPerDay, "--nodes",
                    "" + nodes, "--elections", "" + elections));
            return ExitCode.OK;
        }
        kept.fill(wanted);
        final HostPauseLog pauses = kept.read();
        final int chosen = withinProvisionalBounds(choose(pauses), pauses);
        final GridMeasurement virtual = new GridMeasurement(true, elections, 42, pauses,
                List.of("tune"));
        final SweepCell answer = printChoices(chosen, pauses, virtual);
        printAnswer(answer, pauses);
        if (measured > 0) {
            final SweepCell real = new GridMeasurement(false, measured, 42, pauses, List.of("tune",
                    "--measured", "" + measured)).measure(point(TIMEOUTS_MS[chosen]));
            out().println("Measured on this machine: " + FigureFormat.of(real.p50Ms())
                    + " ms at the median of " + real.n() + ", " + FigureFormat.of(real.maxMs())
                    + " ms at worst.");
        }
        out().flush();
        return ExitCode.OK;
    }

    private static int withinProvisionalBounds(final int choice, final HostPauseLog pauses) {
        return pauses.hours() >= SETTLED_HOURS ? choice
                : Arrays.binarySearch(TIMEOUTS_MS, Math.max(PROVISIONAL_MIN_MS,
                        Math.min(PROVISIONAL_MAX_MS, TIMEOUTS_MS[choice])));
    }

    private SweepGrid.Point point(final int timeoutMs) {
        return new SweepGrid.Point(nodes, Math.max(1, timeoutMs / HEARTBEATS), timeoutMs,
                2 * timeoutMs, 0);
    }

    private SpuriousElectionEstimate needless(final int timeoutMs, final HostPauseLog pauses) {
        return SpuriousElectionEstimate.of(pauses, point(timeoutMs).tolerance());
    }

    /**
     * Returns the index of the shortest timeout whose expected needless elections a day are within
     * the limit. If there is none, returns the index of the longest.
     */
    private int choose(final HostPauseLog pauses) {
        for (int i = 0; i < TIMEOUTS_MS.length; i++) {
            final SpuriousElectionEstimate needless = needless(TIMEOUTS_MS[i], pauses);
            if (HOURS_PER_DAY * Math.min(needless.likely(), needless.atMost()) <= needlessPerDay) {
                return i;
            }
        }
        return TIMEOUTS_MS.length - 1;
    }

    private SweepCell printChoices(final int chosen, final HostPauseLog pauses,
            final GridMeasurement virtual) {
        final TextTable table = new TextTable().right("heartbeat ms").right("timeout ms")
                .right("replaced p50 ms").right("p99 ms").right("needless: in the sample")
                .right("likely a day").right("at most a day").left("");
        SweepCell answer = null;
        for (int i = Math.max(0, chosen - AROUND); i <= Math.min(TIMEOUTS_MS.length - 1,
                chosen + AROUND); i++) {
            final SweepCell cell = virtual.measure(point(TIMEOUTS_MS[i]));
            final SpuriousElectionEstimate needless = needless(TIMEOUTS_MS[i], pauses);
            table.row(cell.heartbeatMs(), cell.timeoutMinMs() + ".." + cell.timeoutMaxMs(),
                    ms(cell.p50Ms()), ms(cell.p99Ms()),
                    FigureFormat.of(needless.seen()), perDay(needless.likely()),
                    perDay(needless.atMost()), i == chosen ? "<- this one" : "");
            answer = i == chosen ? cell : answer;
        }
        out().println();
        out().println(table);
        return answer;
    }

    private void printAnswer(final SweepCell answer, final HostPauseLog pauses) {
        final SpuriousElectionEstimate needless = needless(answer.timeoutMinMs(), pauses);
        out().println("Heartbeat " + answer.heartbeatMs() + " ms, timeout " + answer.timeoutMinMs()
                + " to " + answer.timeoutMaxMs() + " ms: a crashed leader is replaced in "
                + ms(answer.p50Ms()) + " ms at the median, " + ms(answer.p99Ms())
                + " ms at p99; from " + time(pauses.hours()) + " of this host's pauses ("
                + pauses.days() + "), at most " + perDay(needless.atMost())
                + " needless elections a day (95 % bound), and likely "
                + perDay(needless.likely()) + ".");
        out().println("In a member's file: heartbeat = " + answer.heartbeatMs()
                + "ms, election-timeout = " + answer.timeoutMinMs() + "ms.." + answer.timeoutMaxMs()
                + "ms");
        if (pauses.hours() < SETTLED_HOURS) {
            final int aloneMs = TIMEOUTS_MS[choose(pauses)];
            out().println("This is provisional: less than an hour was sampled"
                    + (aloneMs == answer.timeoutMinMs() ? ""
                            : ", which alone would say " + aloneMs + " ms")
                    + ". Settle it with: ./quorate tune --sample 1h --background"
                    + (isBusy ? " --busy" : ""));
        } else if (HOURS_PER_DAY * needless.atMost() > needlessPerDay) {
            final int hours = (int) Math.ceil(HOURS_PER_DAY * NONE_SEEN / needlessPerDay);
            out().println("A sample of " + time(hours) + " with no pause that long would prove at"
                    + " most " + FigureFormat.ratio(needlessPerDay)
                    + " a day: ./quorate tune --sample "
                    + hours + "h --background" + (isBusy ? " --busy" : ""));
        }
    }

    private static String ms(final double value) {
        return value < 1000 ? FigureFormat.of(value) : Long.toString(Math.round(value));
    }

    private static String perDay(final double perHour) {
        final double perDay = HOURS_PER_DAY * perHour;
        return perDay >= 10 ? Long.toString((long) Math.ceil(perDay)) : FigureFormat.ratio(perDay);
    }

    /**
     * Formats a duration in the largest unit that fits twice: {@code 10 minutes}, {@code 3 days}.
     */
    static String time(final double hours) {
        final double seconds = 3600 * hours;
        return seconds < 120 ? FigureFormat.ratio(seconds).replaceFirst("\\.0+$", "") + " seconds"
                : hours < 2 ? Math.round(60 * hours) + " minutes"
                : hours < 48 ? Math.round(hours) + " hours"
                : Math.round(hours / 24) + " days";
    }
}
