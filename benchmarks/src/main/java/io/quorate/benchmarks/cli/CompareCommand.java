package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.input.TomlFiles;
import io.quorate.benchmarks.process.SshHosts;
import io.quorate.benchmarks.process.TestHosts;
import io.quorate.results.Links;
import io.quorate.results.ResultsException;
import io.quorate.results.compare.Comparison;
import io.quorate.results.compare.ComparisonCsv;
import io.quorate.results.compare.ComparisonRow.ComparisonVerdict;
import io.quorate.results.compare.ComparisonSummary;
import io.quorate.results.compare.ComparisonTable;
import io.quorate.results.run.RunInfo;
import io.quorate.server.BadInputException;
import io.quorate.server.Durations;
import io.quorate.server.ExitCode;
import io.quorate.server.Verb;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate compare}: configurations or recorded runs, with a verdict on each figure. */
@Command(name = "compare",
        header = "Compares configurations, builds or recorded runs, and says which is faster.",
        synopsisHeading = "%nUsage: ",
        description = """

        Compares each side with the first. The sides must all be of one kind:
          configurations   presets, TOML files, or lists such as heartbeatMs=10,nodes=5
          builds           checkouts, commits of this repository, or benchmark jars
          recorded runs    folders of earlier runs, which are only read

        Configurations and builds are measured first, with their forks interleaved in a seeded
        ABBA order. All builds use the configuration from --config.

        The output ends with a sentence for each headline (a main result, such as the median
        failover time). It gives the ratio with its confidence interval, and says whether B is
        faster, slower or the same, or how many more forks are needed to decide.
        """,
        footer = """

        Runs that differ in durability, links, driver threading or machine are refused, because
        the result would mislead: a log in memory is not a faster version of a log on disk.
        Configurations that you name may differ in links and threading. Runs made at different
        times are also compared by their floors (what the machine achieves without any protocol).

        Examples:
          quorate compare raft-default raft-fast
          quorate compare heartbeatMs=10 heartbeatMs=25 --ab-forks 4 --md
          quorate compare raft-default raft-fast --resume
          quorate compare main HEAD --benchmark ReadBenchmark
          quorate compare main HEAD --benchmark CommitThroughput -p window=1,1024 -i 3 -r 1s
          quorate compare security=off security=required --benchmark DeployedCommits --hosts a,b,c
          quorate compare main HEAD --headline 'failover p50,throughput'
          quorate compare results/runs/A results/runs/latest --fail-on slower""")
final class CompareCommand extends Verb {
    private static final String RESUME = "--resume";

    /** What makes the exit code 1. */
    enum FailOn {
        /** B is worse in at least one row. */
        slower,
        /** At least one row is different. */
        different,
        /** At least one row is not settled. */
        inconclusive
    }

    @Option(names = "--effect", paramLabel = "PERCENT", defaultValue = "5",
            description = "The smallest difference that matters, in percent; default: 5.")
    private double effectPercent;

    @Option(names = "--headline", paramLabel = "ROW", split = ",",
            description = "Selects the headlines by words from their rows, such as 'failover p99';"
            + " default: the medians. Fewer headlines need fewer forks for a verdict.")
    private List<String> headlines = List.of();

    @Option(names = "--config", paramLabel = "PRESET",
            description = "The configuration for all builds; default: raft-default, or each"
            + " benchmark's own defaults with --benchmark.")
    private String config;

    @Mixin
    private CompareForkOptions stages = new CompareForkOptions();

    @Mixin
    private HostsOptions hosts = new HostsOptions();

    @Option(names = "--all", description = "Also prints tail percentiles, phases, noise and notes.")
    private boolean isAll;

    @Option(names = "--json", description = "Prints all rows as one line of JSON; times are in ns.")
    private boolean isJson;

    @Option(names = "--allow-different",
            description = "Compares runs even if they differ in durability, links or machine, and"
            + " notes the differences.")
    private boolean isDifferentAllowed;

    @Option(names = {"--ab-forks", "-f"}, paramLabel = "N", defaultValue = "8",
            description = "The number of forks for each side; default: ${DEFAULT-VALUE}.")
    private int forks;

    @Option(names = "--budget", paramLabel = "TIME", defaultValue = "17m",
            description = "The time limit; default: ${DEFAULT-VALUE}. A round of forks that would"
            + " exceed it is not started, but the first two rounds always run.")
    private String budget;

    @Option(names = "--seed", paramLabel = "N", defaultValue = "42",
            description = "The seed for the order of the forks and their random choices; default:"
            + " ${DEFAULT-VALUE}.")
    private long seed;

    @Option(names = RESUME,
            description = "Resumes the latest interrupted comparison with the same arguments."
            + " Completed forks are not run again.")
    private boolean isResumed;

    @Option(names = "--md", description = "Prints Markdown.")
    private boolean isMarkdown;

    @Option(names = "--csv", description = "Prints CSV; times are in ns.")
    private boolean isCsv;

    @Option(names = "--fail-on", paramLabel = "WHAT",
            description = "Exits with code 1 if no headline can be compared, or if any headline has"
            + " the given verdict: ${COMPLETION-CANDIDATES}.")
    private FailOn failOn;

    @Parameters(arity = "2..*", paramLabel = "A B",
            description = "The sides to compare: configurations (presets, TOML files or key=value"
            + " lists), builds, or folders of recorded runs.")
    private List<String> sides;

    private final List<String> notes = new ArrayList<>();
    private List<ComparedBuild> builds = List.of();

    @Override
    public Integer call() {
        final Comparison.Options options = options();    // throws before anything is measured
        final boolean hasHosts = hosts.count() > 0;
        if (isJson) {
            IgnoredOptions.note(spec, "with --json", "--csv", "--md", "--all");
        } else if (isCsv) {
            IgnoredOptions.note(spec, "with --csv", "--md", "--all");
        } else if (isMarkdown) {
            IgnoredOptions.note(spec, "with --md", "--all");
        }
        builds = builds();
        final long folders = builds.isEmpty()
                ? sides.stream().filter(CompareCommand::isRun).count() : 0;
        if (isResumed && folders != 0) {
            throw new BadInputException("there is nothing to resume, because recorded runs are only"
                    + " read; leave out --resume");
        }
        if (folders != 0 && folders != sides.size()) {
            throw new BadInputException("cannot compare recorded runs with configurations: "
                    + String.join(" ", sides) + "; name only one kind");
        }
        if (folders != 0) {
            IgnoredOptions.noteAllBut(spec, "with recorded runs, which are only read", "A B",
                    "--effect", "--headline", "--allow-different", "--fail-on", "--all", "--json",
                    "--csv", "--md");
            return compare(sides.stream().map(Path::of).toList(), options);
        }
        if (hasHosts && !stages.hasBenchmark()) {
            throw new BadInputException("--hosts needs a benchmark whose members are processes; add"
                    + " --benchmark DeployedCommits, for example");
        }
        final MeasurementPlan plan = prepare();
        final OptionalInt bySsh =
                SshHostLauncher.runIfNeeded(hosts, plan.cases(), typed(), words());
        if (bySsh.isPresent()) {
            return bySsh.getAsInt();
        }
        // Other builds run by their own jars, and each of those moves to the hosts by itself.
        final OptionalInt onHosts = builds.isEmpty()
                ? TestHostLauncher.runIfNeeded(BenchmarkCase.params(plan.cases()), typed())
                : OptionalInt.empty();
        return onHosts.isPresent() ? onHosts.getAsInt() : compareMeasured(run(plan), options);
    }

    /** Only the runs show which rows exist and where the logs were, so a refusal can come late. */
    private int compareMeasured(final List<Path> runs, final Comparison.Options options) {
        try {
            return compare(runs, options);
        } catch (final ResultsException refusal) {
            throw new ResultsException(refusal.getMessage() + "\nTo compare what was just measured"
                    + " with other options, add them to: " + RunInfo.shellCommand(Stream.concat(
                            Stream.of("compare"), runs.stream().map(Path::toString)).toList()),
                    refusal);
        }
    }

    private int compare(final List<Path> runs, final Comparison.Options options) {
        boolean fails = false;
        for (final Path other : runs.subList(1, runs.size())) {
            final Comparison comparison = Comparison.of(runs.get(0), other, options);
            out().print(text(comparison));
            if (isCsv && !isJson) {
                final PrintWriter err = spec.commandLine().getErr();
                comparison.caveats().forEach(note -> err.println("note: " + note));
                ComparisonSummary.sentences(comparison).lines().forEach(err::println);
            }
            fails |= fails(comparison);
        }
        out().flush();
        return fails ? ExitCode.FAILED : ExitCode.OK;
    }

    private String text(final Comparison comparison) {
        if (isJson) {
            return ComparisonSummary.json(comparison);
        }
        if (isCsv) {
            return ComparisonCsv.render(comparison);
        }
        return (isMarkdown ? ComparisonTable.markdown(comparison)
                : isAll ? ComparisonTable.render(comparison)
                : ComparisonTable.headlines(comparison) + "--all prints the details.\n")
                + "\n" + ComparisonSummary.sentences(comparison);
    }

    /** The build of each side, if the sides are builds. */
    private List<ComparedBuild> builds() {
        if (sides.stream().anyMatch(side -> side.contains("="))) {
            return List.of();
        }
        final List<ComparedBuild> found = sides.stream().map(ComparedBuild::of)
                .flatMap(Optional::stream).toList();
        return found.size() == sides.size() ? found : List.of();
    }

    private static boolean isRun(final String word) {
        final Path path = Path.of(word);
        return Files.isDirectory(path)
                || Files.isRegularFile(path) && !TomlFiles.isToml(word);
    }

    /** Checks the input, builds what is compared, and settles the links. */
    private MeasurementPlan prepare() {
        if (forks < 2) {
            throw new BadInputException("--ab-forks must be 2 or more, because a single fork cannot"
                    + " show how much results vary between JVMs");
        }
        final ComparisonRoundPlan round = stages.stages(sides);
        final MeasurementPlan asTyped =
                withLinksOfRelay(plan(round, named(), SshHostLauncher.defaults(hosts)), round);
        final List<String> ofHosts = SshHostLauncher.review(asTyped.cases(), hosts.count());
        BenchmarkCatalogue.check(FailoverDelay.fitted(asTyped.cases(), typed(), note -> {}));
        requireEqualDurability(asTyped);
        ParameterEffects.replaced(stages.params()).forEach(this::note);
        Stream.concat(sides.stream(), Stream.ofNullable(config)).forEach(side ->
                ParameterEffects.replaced(List.of(side.split(",", -1))).forEach(this::note));
        if (builds.isEmpty()) {
            IgnoredOptions.note(spec, "with configurations, because it applies only to builds",
                    "--config");
            round.replacedDifferences(named()).forEach(key -> note("the sides differ in " + key
                    + ", but -p sets the same value for all of them"));
        }
        builds.forEach(this::prepare);
        ofHosts.forEach(this::note);
        SshHostLauncher.notesOn(SshHosts.givenFacts()).forEach(this::note);
        final MeasurementPlan plan = withPossibleDelay(defaultLinks(asTyped, round)
                .map(links -> plan(round, named(), Map.of(Links.KEY, List.of(links.label()))))
                .orElse(asTyped));
        round.notes(named()).forEach(this::note);
        builds.forEach(build -> noteLimits(build, plan.cases()));
        return plan.withNotes(notes);
    }

    /** If one side has a relay, all that name no links run on loopback, so that they are alike. */
    private MeasurementPlan withLinksOfRelay(final MeasurementPlan plan,
            final ComparisonRoundPlan round) {
        if (hosts.count() > 0 || !PlannedNetwork.needsLoopback(plan.cases())) {
            return plan;
        }
        final MeasurementPlan onLoopback =
                plan(round, named(), Map.of(Links.KEY, List.of(Links.LOOPBACK.label())));
        if (!PlannedNetwork.needsLoopback(onLoopback.cases())) {     // or it is refused next
            note(PlannedNetwork.SELECTS_LOOPBACK);
        }
        return onLoopback;
    }

    private void prepare(final ComparedBuild build) {
        if (!SshHosts.isOnClient()) {                    // or the first JVM has built it
            words().println("building " + build.name());
            words().flush();
            build.prepare();
        }
        if (hosts.count() > 0 && !build.takesHosts()) {
            throw new BadInputException(build.name() + " is too old to support --hosts, and can"
                    + " only run on this machine; leave out --hosts");
        }
    }

    /** Refuses now what {@link Comparison} would refuse after all forks have run. */
    private void requireEqualDurability(final MeasurementPlan plan) {
        final long kinds = plan.sides().stream().map(side -> side.cases().stream()
                .map(each -> each.params().getOrDefault("durability", ""))
                .collect(Collectors.toSet())).distinct().count();
        if (kinds > 1 && !isDifferentAllowed) {
            throw new BadInputException("the sides differ in durability; such runs are compared"
                    + " only with --allow-different");
        }
    }

    /** If the failovers of one side cannot have their round trip, those of no side have one. */
    private MeasurementPlan withPossibleDelay(final MeasurementPlan plan) {
        final Optional<String> obstacle = builds.stream().filter(build -> !build.delaysFailovers())
                .map(build -> build.name() + " cannot delay them").findFirst()
                .filter(why -> plan.cases().stream().anyMatch(FailoverDelay::isDelayedFailover))
                .or(() -> FailoverDelay.obstacle(plan.cases(), typed()));
        obstacle.map(FailoverDelay::note).ifPresent(this::note);
        return obstacle.isEmpty() ? plan : new MeasurementPlan(plan.commandLine(),
                plan.sides().stream().map(side -> new MeasurementPlan.Side(side.name(),
                        FailoverDelay.without(side.cases()), side.starter())).toList(),
                plan.seed(), plan.budget());
    }

    private MeasurementPlan plan(final ComparisonRoundPlan round,
            final List<ParameterPreset> given, final Map<String, List<String>> defaults) {
        final List<ParameterPreset> presets =
                given.stream().map(side -> withDefaults(side, defaults)).toList();
        final List<MeasurementPlan.Side> planned = new ArrayList<>();
        for (final ParameterPreset side : presets) {
            planned.add(new MeasurementPlan.Side(side.name(),
                    JmhStage.cases(round.of(side, presets, forks, seed)),
                    builds.isEmpty() ? new JmhFork() : builds.get(planned.size())));
        }
        return new MeasurementPlan(typedAtFirst(), planned, seed, Durations.parse(budget));
    }

    private void noteLimits(final ComparedBuild build, final List<BenchmarkCase> cases) {
        if (build.lackingParams(cases).contains(Links.KEY) && TestHostLauncher.needHosts(cases
                .stream().map(each -> BenchmarkCatalogue.defaults(each.benchmark())).toList())) {
            note("the benchmarks of " + build.name()
                    + " do not notice if a member exits during a fork");
        }
        if (!build.profilers().equals(JmhFork.PROFILERS)) {
            note(build.name() + " may not record noise or a missed rate");
        }
        if (!build.seedsItsForks()) {
            noteFormerMethods(build, cases);
        }
    }

    private void noteFormerMethods(final ComparedBuild build, final List<BenchmarkCase> cases) {
        if (cases.stream()
                .anyMatch(each -> "0".equals(each.params().get(ParameterEffects.CHECK_INTERVAL)))) {
            throw new BadInputException(build.name() + " does not support checkIntervalMs=0;"
                    + " compare once with checks, and once without that parameter");
        }
        if (cases.stream()
                .anyMatch(each -> !each.isOfTrials() && each.params().containsKey("rate"))) {
            note(build.name() + " counts a latency above 1 % of an iteration as a missed rate");
        }
        if (cases.stream().anyMatch(BenchmarkCase::isOfTrials)) {
            note("the forks of " + build.name() + " all use the same random numbers, so the"
                    + " confidence intervals of its trials are too narrow");
        }
    }

    /** Says something that limits the answer, and keeps it for the record. */
    private void note(final String sentence) {
        notes.add(sentence);
        say(sentence);
    }

    private void say(final String sentence) {
        if (!TestHostLauncher.isSecondJvm()) {           // or it was said before the move there
            spec.commandLine().getErr().println("note: " + sentence);
            spec.commandLine().getErr().flush();
        }
    }

    /** Returns the links that replace the benchmarks' own default, if that cannot be had. */
    private Optional<Links> defaultLinks(final MeasurementPlan run,
            final ComparisonRoundPlan plan) {
        final List<String> asked = Stream.concat(Stream.of(plan.typed()),
                named().stream().map(ParameterPreset::params))
                .flatMap(params -> params.getOrDefault(Links.KEY, List.of()).stream()).toList();
        final Optional<ComparedBuild> old = builds.stream().filter(build -> !build.hasLinks())
                .findFirst();
        if (old.isEmpty()) {
            final boolean fallsBack = TestHostLauncher.needHosts(BenchmarkCase.params(run.cases()))
                    && TestHosts.orLoopback(asked.contains(Links.HOSTS.label()),
                            words()) != Links.HOSTS;
            return fallsBack ? Optional.of(Links.LOOPBACK) : Optional.empty();
        }
        final String why = old.get().name() + " can only measure on "
                + Links.LOOPBACK_64K.description();
        if (!asked.stream().allMatch(Links.LOOPBACK_64K.label()::equals)) {
            throw new BadInputException(why + "; leave out the parameter links");
        }
        note(why + ", so all builds use that");
        return Optional.of(Links.LOOPBACK_64K);
    }

    private static ParameterPreset withDefaults(final ParameterPreset side,
            final Map<String, List<String>> defaults) {
        final SortedMap<String, List<String>> params = new TreeMap<>(defaults);
        params.putAll(side.params());
        return new ParameterPreset(side.name(), params);
    }

    /** Where messages go. JSON and CSV stand alone on the standard output. */
    private PrintWriter words() {
        return isJson || isCsv ? new PrintWriter(System.err, true, StandardCharsets.UTF_8) : out();
    }

    private List<Path> run(final MeasurementPlan plan) {
        final PrintWriter words = words();
        try (PlanRunner runner = PlanRunner.open(plan, isResumed)) {
            words.println("Interleaved, " + forks + " forks each, about " + plan.seconds()
                    + " s, at most about " + budget + ".");
            words.flush();
            runner.measure(new ProgressLine(isJson || isCsv ? System.err : System.out,
                    !isJson && !isCsv && QuickCommand.isTerminal(), runner.forksLeft()));
            if (runner.forksLeft() > 0) {
                words.println("--budget " + budget + " left no time for " + runner.forksLeft()
                        + " of " + plan.turns().size() + " forks");
            }
            final List<Path> runs = runner.finish();
            runs.forEach(run -> words.println("recorded in " + run));
            return runs;
        }
    }

    /** Returns the command line without {@code --resume}, to look up the interrupted comparison. */
    private List<String> typedAtFirst() {
        return typed().stream().filter(word -> !word.equals(RESUME)).toList();
    }

    /** The parameters of each side under a unique name, which also names the side's folder. */
    private List<ParameterPreset> named() {
        final List<ParameterPreset> named = new ArrayList<>();
        final Set<String> names = new HashSet<>();
        for (int i = 0; i < sides.size(); i++) {
            final ParameterPreset preset = builds.isEmpty() ? ParameterPreset.of(sides.get(i))
                    : new ParameterPreset(builds.get(i).name(), paramsOfBuilds());
            preset.single();
            String name = preset.name();
            for (int number = 2; !names.add(name); number++) {
                name = preset.name() + "." + number;
            }
            named.add(new ParameterPreset(name, preset.params()));
        }
        return named;
    }

    private SortedMap<String, List<String>> paramsOfBuilds() {
        return config == null && stages.hasBenchmark() ? new TreeMap<>()
                : ParameterPreset.of(config == null ? "raft-default" : config).params();
    }

    private Comparison.Options options() {
        final Comparison.Options options =
                Comparison.Options.DEFAULT.withEffect(effectPercent / 100).about(headlines);
        return isDifferentAllowed ? options.allowingDifferent() : options;
    }

    private boolean fails(final Comparison comparison) {
        if (failOn != null && comparison.rows().stream().noneMatch(comparison::isHeadline)) {
            spec.commandLine().getErr().println("--fail-on " + failOn
                    + " fails, because no headline could be compared");
            return true;
        }
        return failOn != null && switch (failOn) {
            case slower -> comparison.slower() > 0;
            case different -> comparison.count(ComparisonVerdict.DIFFERENT) > 0;
            case inconclusive -> !comparison.isSettled();
        };
    }
}
