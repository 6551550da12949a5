package io.quorate.benchmarks.cli;

import static java.util.Objects.requireNonNullElse;

import io.quorate.benchmarks.LoadParams;
import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.input.MemberSettings;
import io.quorate.results.compare.RunNotes;
import io.quorate.results.network.Network;
import io.quorate.results.page.HtmlReport;
import io.quorate.results.page.IntervalAnswer;
import io.quorate.results.page.Plot;
import io.quorate.results.page.RunPlotBuilder;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.Spellings;
import io.quorate.results.stats.Quantiles.Quantile;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Verb;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate experiment}: elections, failovers and commits by heartbeat, as one picture. */
@Command(name = "experiment",
        header = "Measures and plots the costs and benefits of heartbeats and leader checks.",
        synopsisHeading = "%nUsage: ",
        description = """

        For each combination of heartbeat and leader check interval, measures elections, failovers
        and commits per second. The members share one JVM, and the leader crashes both while it is
        idle and under load, unless you add --processes.

        Without checks, the election timeout is 5 to 10 heartbeats. With checks, a follower
        suspects the leader after 3 failed checks, each of which times out after one interval. On
        a network, both timeouts grow by two round trips, and the default intervals grow with the
        round trip.

        The forks of all cells are interleaved. The result is a table, a plot with confidence
        intervals and a report, in a folder under results/runs/.
        """,
        footer = """

        Examples:
          quorate experiment --short
          quorate experiment --processes --network three-regions
          quorate experiment --heartbeats 10,50,200 --checks 0,20 -p storage=mapped""")
final class ExperimentCommand extends Verb {
    private static final String RESUME = "--resume";
    /** The default intervals are multiplied by the round trip divided by this. */
    private static final double ROUND_TRIP_MS_PER_SCALE = 35;
    private static final int SCALE_MAX = 10;
    private static final int INTERVAL_MS_MAX = 1000;
    private static final int WARM_UP_SECONDS = 20;       // of processes
    private static final int CALM_MS_MIN = 4000;
    private static final String OF_THE_GRID =
            "heartbeat|election-timeout|detector|check\\..*|" + Spellings.SETTINGS;

    @Option(names = "--short", description = "Runs a small grid with few trials, in 10 to 15"
            + " minutes: heartbeats 5,15,40, checks 0,10, 3 forks of 5 trials, storage=mapped.")
    private boolean isShort;

    @Option(names = "--processes", description = "Runs each member as a process on a test host,"
            + " pauses the leader while it is idle, and counts needless elections too. That takes"
            + " about an hour with a smaller grid: heartbeats 5,15,50 without checks, and checks"
            + " 5,15,50 with the middle heartbeat; 5 forks of 5 trials, or 2 forks with --short."
            + " The options below replace these values.")
    private boolean isOnProcesses;

    @Option(names = "--heartbeats", paramLabel = "MS", split = ",",
            description = "Heartbeat intervals; default: 5,10,25,50,100.")
    private List<Integer> heartbeatsMs;

    @Option(names = "--checks", paramLabel = "MS", split = ",",
            description = "Leader check intervals, or 0 for no checks; default: 0,10,50.")
    private List<Integer> checksMs;

    @Option(names = {"--forks", "-f"}, paramLabel = "N",
            description = "The number of forks (JVMs) for each cell; default: 5. More forks give"
            + " narrower confidence intervals.")
    private Integer forks;

    @Option(names = "--trials", paramLabel = "N",
            description = "Leader crashes in each fork; default: 15.")
    private Integer trials;

    @Option(names = "-p", paramLabel = "KEY=VALUE",
            description = "Sets another parameter, such as nodes, storage, rate (default: 1000) or"
            + " window (default: 64).")
    private List<String> params = List.of();

    @Mixin
    private NetworkOptions networkOptions = new NetworkOptions();

    @Option(names = RESUME, description = "Resumes the interrupted run with the same arguments.")
    private boolean isResumed;

    @Override
    public Integer call() {
        final PlanResolver resolver = new PlanResolver(new HostsOptions(), typed());
        final List<BenchmarkCase> cases = cases(resolver);
        final OptionalInt moved = resolver.moveIfNeeded(false, out());
        if (moved.isPresent()) {
            return moved.getAsInt();
        }
        final List<String> notes = resolver.notes();
        notes.forEach(note -> out().println("note: " + note));
        final MeasurementPlan plan = MeasurementPlan.of(
                typed().stream().filter(word -> !word.equals(RESUME)).toList(),
                new MeasurementPlan.Side(RunPlotBuilder.EXPERIMENT, cases, new JmhFork()))
                .withNotes(notes);
        final Network network = network();
        if (!network.isNone()) {
            out().println("The network is " + network.describe() + ".");
        }
        out().println(plan.turns().size() + " interleaved forks, about " + plan.seconds() + " s.");
        out().flush();
        final Path folder = PlanRunner.record(plan, isResumed).get(0);
        final HtmlReport report = HtmlReport.of(List.of(folder));
        report.write(report.place());
        final Optional<IntervalAnswer> answer = IntervalAnswer.of(RecordedRun.open(folder));
        for (final Plot plot : report.plots()) {
            out().println("\nMedians, with 95 % confidence intervals across forks:\n"
                    + answer.map(whole -> whole.table().toString()).orElseGet(plot::table));
            answer.ifPresent(whole -> whole.sentences().forEach(out()::println));
            out().println("picture " + plot.writeSvg(folder));
        }
        RunNotes.of(RecordedRun.open(folder)).forEach(note -> out().println("note: " + note));
        out().println("report  " + report.place());
        out().flush();
        return ExitCode.OK;
    }

    /** Returns what is to run, and notes what has no effect in it. */
    List<BenchmarkCase> cases(final PlanResolver resolver) {
        final Map<String, List<String>> typed = BenchmarkCatalogue.parse(params);
        typed.putAll(asValues(network().params()));
        final List<BenchmarkCase> planned = JmhStage.cases(stages());
        GivenParameters.requireTaken(planned.stream().map(BenchmarkCase::benchmark).toList(),
                typed);
        ParameterEffects.replaced(params).forEach(resolver::note);
        final List<BenchmarkCase> cases = resolver.accept(planned, GivenParameters.of(typed));
        final List<BenchmarkCase> checked = cases.stream().filter(each -> MemberSettings
                .hasChecks(each.settings().getOrDefault(MemberSettings.DETECTOR, ""))).toList();
        ParameterEffects.notes(checked, Map.of(MemberSettings.CHECK_INTERVAL, List.of())).stream()
                .filter(note -> !resolver.notes().contains(note))
                .forEach(note -> resolver.note("--checks: " + note));
        return cases;
    }

    private Network network() {
        final Map<String, String> typed = new HashMap<>();
        BenchmarkCatalogue.parse(params)
                .forEach((key, values) -> typed.put(key, String.join(",", values)));
        return networkOptions.network(typed.get(Network.KEY), typed.get(Network.ROUND_TRIP));
    }

    private static Map<String, List<String>> asValues(final Map<String, String> single) {
        return single.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, each -> List.of(each.getValue())));
    }

    /** Returns a stage for each benchmark in each cell. */
    List<JmhStage> stages() {
        final int rounds = requireNonNullElse(forks, !isShort ? 5 : isOnProcesses ? 2 : 3);
        MeasurementPlan.requireValidForks(rounds);
        final Map<String, List<String>> typed = BenchmarkCatalogue.parse(params);
        if (isShort && !isOnProcesses) {
            typed.putIfAbsent("storage", List.of("mapped"));     // its forks start sooner
        }
        final Network network = network();
        typed.keySet().removeAll(Set.of(Network.KEY, Network.ROUND_TRIP));
        typed.putAll(asValues(network.params()));
        final String given = typed.getOrDefault("nodes", List.of("3")).get(0);
        final int nodes = given.matches("\\d") ? Integer.parseInt(given) : 0;    // refused later
        final int scale = (int) Math.max(1, Math.min(SCALE_MAX,
                Math.round(network.longestRoundTripMs(nodes) / ROUND_TRIP_MS_PER_SCALE)));
        if (isOnProcesses) {
            return stagesOfProcesses(rounds, scale, typed, network.allowanceMs(nodes));
        }
        final List<Integer> heartbeats = requireNonNullElse(heartbeatsMs,
                isShort ? scaled(scale, 5, 15, 40) : scaled(scale, 5, 10, 25, 50, 100));
        final List<Integer> checks = requireNonNullElse(checksMs,
                isShort ? scaled(scale, 0, 10) : scaled(scale, 0, 10, 50));
        final int crashes = requireNonNullElse(trials, isShort ? 5 : 15);
        check(heartbeats, checks, crashes, typed);
        return new IntervalPlan(heartbeats.stream().flatMap(heartbeat -> checks.stream()
                .map(check -> new IntervalPlan.Cell(heartbeat, check))).distinct().toList(), rounds,
                crashes, LoadParams.WARMUP_SECONDS, isShort ? 1 : 3, 1, typed,
                network.allowanceMs(nodes)).stages();
    }

    /** Commits over a long network leave the compilers little to do, so they warm up briefly. */
    private List<JmhStage> stagesOfProcesses(final int rounds, final int scale,
            final Map<String, List<String>> typed, final int allowanceMs) {
        final List<Integer> heartbeats = requireNonNullElse(heartbeatsMs, scaled(scale, 5, 15, 50))
                .stream().distinct().sorted().toList();
        final List<Integer> checks = requireNonNullElse(checksMs, scaled(scale, 5, 15, 50));
        final int pauses = requireNonNullElse(trials, 5);
        check(heartbeats, checks, pauses, typed);
        typed.putIfAbsent("fault", List.of(Fault.PAUSE.label()));
        typed.putIfAbsent("calmMs", List.of(Integer.toString(Math.max(CALM_MS_MIN,
                IntervalPlan.calmMsFor(heartbeats.getLast(), allowanceMs)))));
        final int middle = heartbeats.get((heartbeats.size() - 1) / 2);
        return new IntervalPlan(Stream.concat(
                heartbeats.stream().map(ms -> new IntervalPlan.Cell(ms, 0)),
                checks.stream().map(ms -> new IntervalPlan.Cell(middle, ms))).distinct().toList(),
                rounds, pauses, scale > 1 ? 4 : WARM_UP_SECONDS, 4, 1, typed, allowanceMs)
                .stagesOfProcesses();
    }

    private static void check(final List<Integer> heartbeats, final List<Integer> checks,
            final int crashes, final Map<String, List<String>> typed) {
        if (heartbeats.stream().anyMatch(ms -> ms < 1 || ms > INTERVAL_MS_MAX)
                || checks.stream().anyMatch(ms -> ms < 0 || ms > INTERVAL_MS_MAX)) {
            throw new BadInputException("--heartbeats must be 1 to 1000, and --checks 0 to 1000");
        }
        if (crashes < Quantile.needed(0.5)) {
            throw new BadInputException("--trials must be " + Quantile.needed(0.5) + " or more,"
                    + " so that each fork has a median");
        }
        typed.forEach((key, values) -> {
            if (Spellings.name(key).matches(OF_THE_GRID) || values.size() > 1) {
                throw new BadInputException("-p " + key + " is not allowed: the grid is set by"
                        + " --heartbeats and --checks, which also set the timeouts and the"
                        + " detector, and any other parameter takes only one value");
            }
        });
    }

    private static List<Integer> scaled(final int scale, final int... millis) {
        return IntStream.of(millis).mapToObj(each -> scale * each).toList();
    }
}
