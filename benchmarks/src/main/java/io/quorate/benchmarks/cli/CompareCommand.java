package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.input.TomlFiles;
import io.quorate.benchmarks.process.SshHosts;
import io.quorate.results.ResultsException;
import io.quorate.results.compare.Comparison;
import io.quorate.results.compare.ComparisonCsv;
import io.quorate.results.compare.ComparisonRow.ComparisonVerdict;
import io.quorate.results.compare.ComparisonSummary;
import io.quorate.results.compare.ComparisonTable;
import io.quorate.results.run.RunInfo;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.Durations;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Verb;
import java.io.File;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.BenchmarkListEntry;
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
          configurations   presets, TOML files, members' .properties files, lists such as
                           heartbeat=10ms,nodes=5, or JVM flags such as jvm=-XX:+UseZGC
          builds           checkouts, commits of this repository, or benchmark jars
          recorded runs    folders of earlier runs, or JSON files of JMH, which are only read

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
          quorate compare -p storage=chronicle,mapped --benchmark commits
          quorate compare mine.properties tuned.properties
          quorate compare heartbeat=10ms heartbeat=25ms --ab-forks 4 --md
          quorate compare jvm= 'jvm=-XX:+UseZGC -Xmx1g'
          quorate compare raft-default raft-fast --resume
          quorate compare main HEAD --benchmark ReadBenchmark
          quorate compare main HEAD --benchmark CommitThroughput -p window=1,1024 -i 3 -r 1s
          quorate compare security=off security=required --benchmark DeployedCommits --hosts a,b,c
          quorate compare main HEAD --headline 'failover p50,throughput'
          quorate compare main HEAD --within 10%%
          quorate compare results/runs/A results/runs/latest --fail-on slower""")
final class CompareCommand extends Verb {
    private static final String RESUME = "--resume";
    private static final String BUDGET = "17m";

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
            description = "The configuration for all builds; default: each benchmark's own.")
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

    @Option(names = "--budget", paramLabel = "TIME",
            description = "The time limit; default: " + BUDGET + ", or none with -f. A round of"
            + " forks that would exceed it is not started, but the first two rounds always run.")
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

    @Option(names = "--within", paramLabel = "PERCENT",
            description = "Exits with code 1 unless each headline's interval shows that B is at"
            + " most that much worse.")
    private String within;

    @Parameters(arity = "0..*", paramLabel = "A B",
            description = "The sides to compare: configurations, builds or recorded runs.")
    private List<String> sides = List.of();

    private List<ComparedBuild> builds = List.of();

    @Override
    public Integer call() {
        final Comparison.Options options = options();    // throws before anything is measured
        if (within != null && !within.matches("\\d{1,2}(\\.\\d+)?%?")) {
            throw new BadInputException("--within must be a percentage such as 10%, not " + within);
        }
        sides = sides();
        final boolean hasHosts = hosts.count() > 0;
        if (budget == null && !spec.commandLine().getParseResult().hasMatchedOption("-f")) {
            budget = BUDGET;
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
            noteIgnoredFormats();
            IgnoredOptions.noteAllBut(spec, "with recorded runs, which are only read", "A B",
                    "--effect", "--headline", "--allow-different", "--fail-on", "--within", "--all",
                    "--json", "--csv", "--md");
            return compare(sides.stream().map(Path::of).toList(), options);
        }
        if (hasHosts && !stages.hasBenchmark() && sides.stream().noneMatch(MemberFile::isOne)) {
            throw new BadInputException("--hosts needs a benchmark whose members are processes; add"
                    + " --benchmark DeployedCommits, for example");
        }
        final PlanResolver resolver = new PlanResolver(hosts, typed());
        final MeasurementPlan plan = plan(resolver);
        final OptionalInt elsewhere = resolver.moveIfNeeded(!builds.isEmpty(), words());
        if (elsewhere.isPresent()) {
            return elsewhere.getAsInt();
        }
        noteIgnoredFormats();
        if (builds.isEmpty()) {
            IgnoredOptions.note(spec, "with configurations, because it applies only to builds",
                    "--config");
        }
        plan.notes().forEach(note -> NarrowText.note(spec.commandLine().getErr(), note));
        spec.commandLine().getErr().flush();
        return compareMeasured(run(plan), options);
    }

    private List<String> sides() {
        if (sides.size() == 1) {
            throw new BadInputException("there is nothing to compare " + sides.getFirst()
                    + " with; name a second side");
        }
        return sides.isEmpty() ? stages.takeSides() : sides;
    }

    private void noteIgnoredFormats() {
        if (isJson) {
            IgnoredOptions.note(spec, "with --json", "--csv", "--md", "--all");
        } else if (isCsv) {
            IgnoredOptions.note(spec, "with --csv", "--md", "--all");
        } else if (isMarkdown) {
            IgnoredOptions.note(spec, "with --md", "--all");
        }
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
            fails |= isNotShownWithin(comparison);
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
        if (found.size() < sides.size()) {
            sides.stream()
                    .filter(side -> !ParameterPreset.isOne(side) && !new File(side).exists())
                    .findFirst().ifPresent(side -> ComparedBuild.refusalOfGit().ifPresent(said -> {
                        throw new BadInputException(side + " is not a preset or a file, and git"
                                + " cannot tell whether it is a commit; git says: " + said);
                    }));
        }
        return found.size() == sides.size() ? found : List.of();
    }

    private static boolean isRun(final String word) {
        final File file = new File(word);                // Windows refuses jvm=-XX:... as a Path
        return file.isDirectory() || word.endsWith(".json") && !word.contains("=")
                || file.isFile() && !TomlFiles.isToml(word) && !MemberFile.isOne(word);
    }

    /** Checks the input, and builds what is compared. */
    MeasurementPlan plan(final PlanResolver resolver) {
        if (forks < 2) {
            throw new BadInputException("compare needs 2 or more forks, because a single one cannot"
                    + " show how much results vary between JVMs");
        }
        final Duration limit = budget == null ? MeasurementPlan.UNLIMITED : Durations.parse(budget);
        sides = sides();
        final List<ParameterPreset> presets = named();
        final List<List<BenchmarkCase>> cases = resolver.resolve(stages.cases(presets,
                sides.stream().anyMatch(MemberFile::isOne), forks, seed, resolver::note));
        builds.forEach(build -> prepare(build, cases.getFirst()));
        requireFair(presets, cases);
        final List<MeasurementPlan.Side> planned = new ArrayList<>();
        for (final ParameterPreset side : presets) {
            planned.add(new MeasurementPlan.Side(side.name(), cases.get(planned.size()),
                    builds.isEmpty() ? JmhFork.withFlags(side.jvmFlags())
                            : builds.get(planned.size())));
            side.notes().forEach(resolver::note);
        }
        return new MeasurementPlan(typedAtFirst(), planned, seed, limit, resolver.notes());
    }

    private void prepare(final ComparedBuild build, final List<BenchmarkCase> cases) {
        if (!SshHosts.isOnClient()) {                    // or the first JVM has built it
            words().println("building " + build.name());
            words().flush();
            build.prepare();
        }
        build.requireSameBenchmarks(cases);
    }

    /** Refuses now what would mislead, or what {@link Comparison} would refuse after all forks. */
    private void requireFair(final List<ParameterPreset> presets,
            final List<List<BenchmarkCase>> cases) {
        final long kinds = cases.stream().map(side -> side.stream()
                .map(each -> each.params().getOrDefault("durability", ""))
                .collect(Collectors.toSet())).distinct().count();
        if (kinds > 1 && !isDifferentAllowed) {
            throw new BadInputException("the sides differ in durability; such runs are compared"
                    + " only with --allow-different");
        }
        final Set<String> differing = new TreeSet<>();
        presets.forEach(side -> differing.addAll(side.params().keySet()));
        differing.removeIf(key ->
                presets.stream().map(side -> side.params().get(key)).distinct().count() == 1);
        final Map<String, List<String>> values = new TreeMap<>();
        presets.forEach(side -> side.params().forEach((key, given) -> values.merge(key, given,
                (some, more) -> Stream.concat(some.stream(), more.stream()).toList())));
        final List<BenchmarkListEntry> benchmarks =
                cases.get(0).stream().map(BenchmarkCase::benchmark).toList();
        values.keySet().retainAll(differing);
        if (cases.get(0).stream().anyMatch(each -> each.declaration().members().takeSettings())) {
            values.entrySet().stream().filter(param -> param.getKey().matches("durability|storage"))
                    .forEach(param ->
                            GivenParameters.requireTaken(benchmarks, param.getKey(),
                            param.getValue()));
        }
        if (values.entrySet().stream().allMatch(param -> benchmarks.stream().allMatch(each ->
                GivenParameters.whyLeftOut(each, param.getKey(), param.getValue()).isPresent()))) {
            values.forEach((key, all) -> GivenParameters.requireTaken(benchmarks, key, all));
        }
    }

    /** Where messages go. JSON and CSV stand alone on the standard output. */
    private PrintWriter words() {
        return isJson || isCsv ? new PrintWriter(System.err, true, StandardCharsets.UTF_8) : out();
    }

    private List<Path> run(final MeasurementPlan plan) {
        final PrintWriter words = words();
        try (PlanRunner runner = PlanRunner.open(plan, isResumed)) {
            words.println("Interleaved, " + forks + " forks each, about " + plan.seconds()
                    + " s" + (budget == null ? "." : ", at most about " + budget + "."));
            words.flush();
            runner.measure(new ProgressLine(isJson || isCsv ? System.err : System.out,
                    !isJson && !isCsv && ProgressLine.isOnTerminal(), runner.forksLeft()));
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
                    : presetOfBuilds().named(builds.get(i).name());
            preset.single();
            String name = preset.name();
            for (int number = 2; !names.add(name); number++) {
                name = preset.name() + "." + number;
            }
            named.add(preset.named(name));
        }
        return named;
    }

    private ParameterPreset presetOfBuilds() {
        final ParameterPreset preset = config == null ? new ParameterPreset("", new TreeMap<>())
                : ParameterPreset.of(config);
        if (!preset.jvmFlags().isEmpty()) {
            throw new BadInputException("--config takes no JVM flags; set JDK_JAVA_OPTIONS");
        }
        return preset;
    }

    private Comparison.Options options() {
        final Comparison.Options options =
                Comparison.Options.DEFAULT.withEffect(effectPercent / 100).about(headlines);
        return isDifferentAllowed ? options.allowingDifferent() : options;
    }

    private boolean isNotShownWithin(final Comparison comparison) {
        if (within == null) {
            return false;
        }
        final String percent = within.replace("%", "");
        final List<String> open = Stream.concat(comparison.missing().stream(), comparison
                .notShownWithin(Double.parseDouble(percent) / 100).stream()
                .map(row -> (row.benchmark() + " " + row.metric().name() + " "
                        + io.quorate.results.run.Parameters.text(row.key())).strip())).toList();
        final boolean isShown =
                open.isEmpty() && comparison.rows().stream().anyMatch(comparison::isHeadline);
        NarrowText.print(words(), "", isShown ? "Shown: B is at most " + percent + " % worse."
                : "Not shown that B is at most " + percent + " % worse: " + (open.isEmpty()
                        ? "no headline could be compared." : String.join("; ", open)
                                + ". If an interval is only too wide, use more forks."));
        return !isShown;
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
