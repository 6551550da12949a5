package io.quorate.benchmarks.cli;

import io.quorate.detector.ElectionSettings.Kind;
import io.quorate.results.TextTable;
import io.quorate.results.compare.RunNotes;
import io.quorate.results.election.ElectionTimes;
import io.quorate.results.election.HostPauseLog;
import io.quorate.results.election.SpuriousElectionEstimate;
import io.quorate.results.network.Network;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunInfo;
import io.quorate.results.stats.FigureFormat;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.Durations;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Verb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate tune}: the heartbeat and election timeout for this host, in one sentence. */
@Command(name = "tune",
        header = "Recommends a heartbeat and election timeout for this host and your network.",
        synopsisHeading = "%nUsage: ",
        description = """

        A short election timeout replaces a crashed leader quickly, but it also causes a needless
        election whenever a healthy leader's host pauses for longer than the timeout. tune samples
        this host's pauses, and recommends the shortest timeout that is likely to cause no more
        of these elections a day than --needless allows. Run it on each member's host.

        The sample is kept between runs and can be extended; its last 30 days count. With less
        than an hour of samples, the answer is provisional, and its shortest timeout is kept
        between 150 ms and 1 s plus any round trip, unless packet loss needs more.

        With --network or --round-trip, the timeouts also allow for round trips, jitter and loss.

        In the output, "at most" is the 95 %% upper bound from the sample alone. If no pause was
        long enough to cause an election, the bound is 3 elections in the time sampled, so only a
        longer sample lowers it. Because pauses come in bursts, it counts bursts, each weighted by
        its elections. "Likely" assumes that pauses twice as long are four times as rare, even
        beyond the longest pause seen. Brackets show 95 %% confidence intervals.
        """,
        footer = """

        Examples:
          quorate tune
          quorate tune --network three-regions
          quorate tune --network three-regions --round-trip 120ms
          quorate tune --sample 1h --background
          quorate tune --needless 1
          quorate tune --busy --measured 40""")
final class TuneCommand extends Verb {
    static final String QUIET = "pauses.hlog";
    private static final String BUSY = "pauses-busy.hlog";
    private static final int[] TIMEOUTS_MS = {10, 15, 20, 30, 40, 50, 60, 80, 100, 120, 150, 200,
        250, 300, 400, 500, 600, 800, 1000, 1500, 2000, 3000, 4000, 6000, 8000, 10_000};
    /** A short sample may be of a calm or of a busy spell: the Raft paper's timeout, and etcd's. */
    private static final int PROVISIONAL_MIN_MS = 150;
    private static final int PROVISIONAL_MAX_MS = 1000;
    private static final double SETTLED_HOURS = 0.999;     // an hour, but for rounded minutes
    private static final int AROUND = 3;               // choices shown on either side
    private static final int HOURS_PER_DAY = 24;
    private static final double NONE_SEEN = 3;
    private static final double UNUSABLE_PER_HOUR = 3600;
    private static final int LOADED_RATE = 1000;       // commands a second, which can be lost too
    /** The options that a follow-up command does not repeat. */
    private static final List<String> OF_ONE_CALL =
            List.of("--sample", "--background", "--measured");

    @Option(names = "--sample", paramLabel = "TIME", defaultValue = "1m",
            description = "The minimum length of the sample; default: ${DEFAULT-VALUE}. A shorter"
            + " sample is extended first.")
    private String length;

    @Option(names = "--background",
            description = "Takes the sample in a background process, and returns at once.")
    private boolean isBackground;

    @Option(names = "--pauses", paramLabel = "DIR",
            description = "Where the sample is kept; default: results/runs/pauses.")
    private Path folder = folder();

    @Option(names = "--busy",
            description = "Samples while three members on this host commit at full speed. This"
            + " sample is kept separately from the normal one.")
    private boolean isBusy;

    @Option(names = "--needless", paramLabel = "N", defaultValue = "6",
            description = "The acceptable number of needless elections a day; default:"
            + " ${DEFAULT-VALUE}.")
    private double needlessPerDay;

    @Option(names = "--nodes", paramLabel = "N", defaultValue = "3",
            description = "The number of members; default: ${DEFAULT-VALUE}.")
    private int nodes;

    @Option(names = "--elections", paramLabel = "N", defaultValue = "2000",
            description = "Simulated elections for each candidate timeout; default:"
            + " ${DEFAULT-VALUE}.")
    private int elections;

    @Option(names = "--measured", paramLabel = "N", defaultValue = "0",
            description = "Also measures N real elections with the recommended settings on this"
            + " machine.")
    private int measured;

    @Mixin
    private NetworkOptions networkOptions = new NetworkOptions();

    @Mixin
    private ElectionOption election = new ElectionOption();

    private Network network;

    /** Where samples are kept. */
    static Path folder() {
        return Path.of(System.getProperty("quorate.home", ""), "results", "runs", "pauses");
    }

    @Override
    public Integer call() throws IOException {
        network = networkOptions.network();
        checkOptions();
        final HostPauseStore kept = new HostPauseStore(
                Files.createDirectories(folder).resolve(isBusy ? BUSY : QUIET), isBusy, out());
        final Duration wanted = Durations.parse(length);
        if (isBackground) {
            kept.fillInBackground(length, sameOptions("--pauses").toList());
            out().println("To see its progress, run: " + followUp());
            out().flush();
            return ExitCode.OK;
        }
        kept.fill(wanted);
        final HostPauseLog pauses = kept.read();
        if (pauses.hours() == 0) {
            throw new BadInputException("there is no sample of this host's pauses in " + folder
                    + " yet; set --sample to a time above 0");
        }
        final int chosen = withinProvisionalBounds(choose(pauses), pauses);
        final TunedTimeouts answer = point(TIMEOUTS_MS[chosen]);
        if (!network.isNone()) {
            out().println("The network is " + network.describe() + ".");
        }
        printAnswer(answer, printChoices(chosen, pauses), pauses);
        if (measured > 0) {
            measure(answer);
        }
        out().flush();
        return ExitCode.OK;
    }

    private void checkOptions() {
        if (!(needlessPerDay > 0) || elections < 1 || measured < 0 || nodes < 3 || nodes > 15) {
            throw new BadInputException("--needless and --elections must be above 0, --measured"
                    + " must be 0 or more, and --nodes must be 3 to 15");
        }
        if (measured > 0 && isBackground) {
            IgnoredOptions.note(spec, "with --background; run it again without --background when"
                    + " the sample is complete", "--measured");
        } else if (measured > 0) {
            cases(point(TIMEOUTS_MS[TIMEOUTS_MS.length - 1]));       // throws if they cannot run
        }
        network.unusedPlaces(nodes).ifPresent(this::note);
    }

    private void note(final String sentence) {
        out().println("note: " + sentence);
    }

    private List<BenchmarkCase> cases(final TunedTimeouts answer) {
        final Plan plan = answer.plan(measured);
        return new PlanResolver(new HostsOptions(), typed()).resolve(
                plan.cases(new OptionsBuilder().build(), Map.of(), _ -> true), plan.given());
    }

    private void measure(final TunedTimeouts answer) {
        out().flush();
        try (PlanRunner runner = PlanRunner.open(MeasurementPlan.of(typed(),
                new MeasurementPlan.Side("tune", cases(answer), new JmhFork())), false)) {
            runner.measure(ProgressLine.of(runner.forksLeft()));
            final RecordedRun run = RecordedRun.open(runner.finish().getFirst());
            RunNotes.of(run).forEach(this::note);
            run.series().stream().filter(each -> each.metric().name().equals("election"))
                    .map(ElectionTimes::of).forEach(real -> out().println("Measured on this"
                            + " machine, in " + real.n() + " elections of an idle cluster: "
                            + describe(real) + "."));
        }
    }

    /** Names the median and p99; the longest time stands in if there are too few for a p99. */
    private static String describe(final ElectionTimes times) {
        return (Double.isNaN(times.p50().estimate()) ? ""
                : FigureFormat.of(times.p50()) + " ms at the median, ")
                + (Double.isNaN(times.p99().estimate())
                        ? FigureFormat.of(times.max()) + " ms at worst"
                        : FigureFormat.of(times.p99()) + " ms at p99");
    }

    /** The bounds are for pauses, so the round trip comes on top, and losses may ask for more. */
    private int withinProvisionalBounds(final int choice, final HostPauseLog pauses) {
        if (pauses.hours() >= SETTLED_HOURS) {
            return choice;
        }
        final int roundTripMs = (int) network.longestRoundTripMs(nodes);
        final int least = shortest(ms -> ms >= PROVISIONAL_MIN_MS + roundTripMs
                && HOURS_PER_DAY * byLoss(ms) <= needlessPerDay);
        final int most = shortest(ms -> ms > PROVISIONAL_MAX_MS + roundTripMs) - 1;
        return Math.max(least, Math.min(most, choice));
    }

    private TunedTimeouts point(final int timeoutMs) {
        return new TunedTimeouts(nodes, timeoutMs, network, election.kind());
    }

    private SpuriousElectionEstimate needless(final int timeoutMs, final HostPauseLog pauses) {
        return SpuriousElectionEstimate.of(pauses, point(timeoutMs).tolerance())
                .plus(byLoss(timeoutMs));
    }

    /** Returns the needless elections in an hour by losses, idle or under load if that is worse. */
    private double byLoss(final int timeoutMs) {
        return Math.max(point(timeoutMs).deposedByLossPerHour(0),
                point(timeoutMs).deposedByLossPerHour(LOADED_RATE));
    }

    /** Returns the index of the shortest timeout whose needless elections are within the limit. */
    private int choose(final HostPauseLog pauses) {
        return shortest(timeoutMs -> meetsLimit(timeoutMs, pauses));
    }

    private boolean meetsLimit(final int timeoutMs, final HostPauseLog pauses) {
        final SpuriousElectionEstimate needless = needless(timeoutMs, pauses);
        return HOURS_PER_DAY * Math.min(needless.likely(), needless.atMost()) <= needlessPerDay;
    }

    /**
     * Returns the index of the shortest timeout that clears the round trip and is good enough. If
     * there is none, returns the index of the longest.
     */
    private int shortest(final IntPredicate isGoodEnough) {
        return IntStream.range(0, TIMEOUTS_MS.length)
                .filter(i -> point(TIMEOUTS_MS[i]).clearsRoundTrip()
                        && isGoodEnough.test(TIMEOUTS_MS[i]))
                .findFirst().orElse(TIMEOUTS_MS.length - 1);
    }

    private ElectionTimes printChoices(final int chosen, final HostPauseLog pauses) {
        final boolean hasLoss = network.links(nodes).stream().anyMatch(link -> link.loss() > 0);
        final TextTable table = new TextTable().right("heartbeat ms").right("timeout ms")
                .right("replaced p50 ms").right("p99 ms").right("needless: in the sample")
                .right("likely a day").right("at most a day");
        (hasLoss ? table.right("of those by loss") : table).left("");
        // Where losses depose a leader every few seconds, no election can be timed.
        final int first = Math.min(chosen, Math.max(chosen - AROUND,
                shortest(ms -> point(ms).deposedByLossPerHour(0) <= UNUSABLE_PER_HOUR)));
        ElectionTimes answer = null;
        for (int i = first; i <= Math.min(TIMEOUTS_MS.length - 1, chosen + AROUND); i++) {
            final TunedTimeouts point = point(TIMEOUTS_MS[i]);
            out().println("simulating " + elections + " elections with a timeout of "
                    + point.timeoutMinMs() + " ms");
            out().flush();
            final ElectionTimes times = point.simulate(elections);
            final SpuriousElectionEstimate needless = needless(TIMEOUTS_MS[i], pauses);
            final List<Object> row = new ArrayList<>(List.of(point.heartbeatMs(),
                    point.timeoutMinMs() + ".." + point.timeoutMaxMs(),
                    FigureFormat.of(times.p50()), FigureFormat.of(times.p99()),
                    FigureFormat.of(needless.seen()), perDay(needless.likely()),
                    perDay(needless.atMost())));
            if (hasLoss) {
                final double byLoss = byLoss(TIMEOUTS_MS[i]);
                row.add(HOURS_PER_DAY * byLoss < 0.01 ? "< 0.01" : perDay(byLoss));
            }
            row.add(i != chosen ? "" : "<- this one"
                    + (meetsLimit(TIMEOUTS_MS[i], pauses) ? "" : ", above the limit"));
            table.row(row);
            answer = i == chosen ? times : answer;
        }
        out().println();
        out().println(table);
        out().println("Needless elections: \"in the sample\" counts the sampled pauses that would"
                + " have caused one,\n\"likely\" extrapolates from the shorter pauses, and \"at"
                + " most\" is the 95 % upper bound from the sample alone.\n");
        return answer;
    }

    private void printAnswer(final TunedTimeouts answer, final ElectionTimes times,
            final HostPauseLog pauses) {
        final SpuriousElectionEstimate needless = needless(answer.timeoutMinMs(), pauses);
        out().println("Heartbeat " + answer.heartbeatMs() + " ms, timeout " + answer.timeoutMinMs()
                + " to " + answer.timeoutMaxMs() + " ms: a crashed leader is replaced in "
                + describe(times) + "; from " + time(pauses.hours()) + " of this host's pauses ("
                + pauses.days() + ")" + (network.isNone() ? "" : " and the network")
                + ", at most " + perDay(needless.atMost())
                + " needless elections a day (95 % bound), and likely "
                + perDay(needless.likely()) + ".");
        out().println(pauses.count() == 0 ? "No sampled pause lasted a millisecond or more."
                : "The longest sampled pause was " + FigureFormat.of(pauses.longestMs()) + " ms.");
        out().println("Put this in each member's configuration file:");
        out().println("  heartbeat = " + answer.heartbeatMs() + "ms");
        out().println("  election-timeout = " + answer.timeoutMinMs() + "ms.."
                + answer.timeoutMaxMs() + "ms");
        if (answer.election() != Kind.RANKED) {
            out().println("  election = " + answer.election().label());
        }
        final int aloneMs = TIMEOUTS_MS[choose(pauses)];
        final boolean isMissed = !meetsLimit(aloneMs, pauses);
        if (isMissed) {
            printMiss(aloneMs);
        }
        if (pauses.hours() < SETTLED_HOURS) {
            out().println("This is provisional, because less than an hour was sampled."
                    + (aloneMs == answer.timeoutMinMs() ? ""
                            : " The sample alone suggests a timeout of " + aloneMs + " ms for at"
                                    + " most " + FigureFormat.ratio(needlessPerDay) + " needless"
                                    + " elections a day. Such a short sample can mislead,"
                                    + " especially if the host was busy with other work, so tune"
                                    + " stays near the usual timeouts for now. If the host was"
                                    + " unusually busy, start a new sample with --pauses DIR.")
                    + " For a reliable answer, run: "
                    + followUp("--sample", "1h", "--background"));
        } else if (!isMissed && HOURS_PER_DAY * needless.atMost() > needlessPerDay) {
            printProof(hoursToProve(needlessPerDay, HOURS_PER_DAY * byLoss(answer.timeoutMinMs())));
        }
    }

    private void printMiss(final int longestMs) {
        final double byLoss = byLoss(longestMs);
        out().println("No timeout of up to " + longestMs + " ms meets the limit of "
                + FigureFormat.ratio(needlessPerDay) + " needless elections a day"
                + (HOURS_PER_DAY * byLoss > needlessPerDay
                        ? ": losses alone cause " + perDay(byLoss) + ", and a longer sample cannot"
                                + " lower that. Use a network with less packet loss"
                        : ". Use a host with shorter pauses") + ", or raise --needless.");
    }

    private void printProof(final double hours) {
        final String limit = FigureFormat.ratio(needlessPerDay);
        if (hours > HostPauseStore.OLDEST.toHours()) {
            out().println("No sample can prove at most " + limit + " needless elections a day for"
                    + " this timeout, because only a sample's last "
                    + HostPauseStore.OLDEST.toDays() + " days count.");
        } else {
            out().println("A sample of " + time(hours) + " without a pause that causes an election"
                    + " would prove at most " + limit + " needless elections a day: "
                    + followUp("--sample", (int) hours + "h", "--background"));
        }
    }

    /**
     * Returns the whole hours without a long pause that bring the bound down to a daily limit. A
     * sample lowers only the part of the bound that is not by losses; infinite if none is left.
     */
    static double hoursToProve(final double limitPerDay, final double byLossPerDay) {
        return Math.ceil(HOURS_PER_DAY * NONE_SEEN / Math.max(0, limitPerDay - byLossPerDay));
    }

    /** Returns the command that asks the same question again, with {@code more} options. */
    private String followUp(final String... more) {
        return RunInfo.shellCommand(Stream.of(Stream.of("tune"), Stream.of(more), sameOptions())
                .flatMap(words -> words).toList());
    }

    /** Returns the typed options that decide the answer, except {@code omitted}. */
    private Stream<String> sameOptions(final String... omitted) {
        return spec.commandLine().getParseResult().matchedOptions().stream()
                .filter(option -> !OF_ONE_CALL.contains(option.longestName())
                        && !List.of(omitted).contains(option.longestName()))
                .map(option -> option.longestName() + (option.typeInfo().isBoolean() ? ""
                        : "=" + option.originalStringValues().get(0)));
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
