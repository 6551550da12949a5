package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.ForkRemark;
import io.quorate.benchmarks.ForkSeed;
import io.quorate.benchmarks.input.Declaration;
import io.quorate.benchmarks.input.Members;
import io.quorate.benchmarks.profile.AsyncProfilerSetup;
import io.quorate.benchmarks.profile.FlameProfiler;
import io.quorate.benchmarks.profile.JfrProfiler;
import io.quorate.benchmarks.profile.ProfileFiles;
import io.quorate.results.compare.Floors;
import io.quorate.results.compare.NetworkSetup;
import io.quorate.results.compare.RunNotes;
import io.quorate.results.page.HtmlReport;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunFolder;
import io.quorate.results.view.Figures;
import io.quorate.results.view.PivotTables;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Verb;
import io.quorate.server.client.RemoteCluster;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.format.OutputFormat;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.VerboseMode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate run}: a plan, from a file or from the command line, recorded in a folder. */
@Command(name = "run",
        header = "Measures a plan or benchmarks, and records the run in results/runs/.",
        synopsisHeading = "%nUsage: ",
        customSynopsis = "quorate run [PLAN] [WHAT...] [KEY=V1,V2...] [OPTION...] [JMH options]",
        description = """

        PLAN is a TOML file, or intervals or raft-paper. WHAT is election, failover, commits, or a
        pattern of the benchmarks that "quorate list" shows. All combinations of the values run, and
        their forks are interleaved. If you run a plan again, only what is missing is measured.

        A KEY is any setting of a member's file, a parameter of a benchmark, or one of these:
          members            jvm, processes or simulated
          forks, trials      JVMs for each cell, and elections or failovers in each
          warm-up, time      how long a fork warms up and measures a rate
          x, lines, metrics  the axis, the curves and the figures to show
        """,
        footer = """

        JMH's options work too (quorate -h lists them), such as -p KEY=V1,V2, -f, -i and -prof with
        gc, jfr, stack, phases or latency. JMH's JSON is always saved in the run's folder.

        Examples:
          quorate run paper.toml --dry-run
          quorate run failover heartbeat=10ms,50ms check.interval=off,5ms,20ms
          quorate run election members=simulated nodes=3,9 'election-timeout=5..10 heartbeats'
          quorate run FailoverTime --config raft-fast -prof phases
          quorate run CommitThroughput window=1024 --flame
          quorate run DeployedCommits --hosts alpha,beta,gamma
          quorate run --cluster examples/cluster-1.properties Commits window=64""")
final class RunCommand extends Verb {
    private static final String FLAMES = "flames";

    @Option(names = "--name", paramLabel = "NAME",
            description = "A name for the run, used in its folder's name: letters, digits, dots and"
            + " dashes. Default: the plan's.")
    private String name;

    @Option(names = "--config", paramLabel = "PRESET",
            description = "Takes parameters from a preset, a TOML file or a member's .properties"
            + " file; the plan and typed values override them.")
    private String config;

    @Option(names = "--cluster", paramLabel = "FILE", description = "Benchmarks the running cluster"
            + " that FILE describes. Only RemoteCommits, RemoteLatency and RemoteReads support"
            + " this, because the other benchmarks start their own clusters.")
    private Path cluster;

    @Mixin
    private HostsOptions hosts = new HostsOptions();

    @Option(names = "--flame", description = "Also profiles each benchmark, and writes a flame"
            + " graph to the run's folder.")
    private boolean isFlame;

    @Option(names = "--resume", description = "Resumes the interrupted run with the same arguments."
            + " Completed forks are not run again.")
    private boolean isResumed;

    @Option(names = "--dry-run", description = "Lists the cells, those that are impossible, and the"
            + " time. Measures nothing.")
    private boolean isDryRun;

    @Option(names = "--fresh", description = "Measures all cells of a plan anew.")
    private boolean isFresh;

    @Option(names = "--verbose", description = "Shows JMH's own output, which the run's jmh.log"
            + " has too, and then all figures: tails, phases and noise.")
    private boolean isVerbose;

    @Parameters(arity = "0..*", paramLabel = "WORD", hidden = true)
    private List<String> arguments = new ArrayList<>();

    private CommandLineOptions options;                  // without the words of the plan

    @Override
    public Integer call() throws IOException {
        if (JmhLauncher.isQuestion(JmhLauncher.parse(arguments.toArray(String[]::new)))) {
            IgnoredOptions.noteAllBut(spec, "when JMH only prints a list or its help", "WORD");
            return JmhLauncher.run(arguments.toArray(String[]::new));
        }
        final Plan plan = plan();
        final PlanResolver resolver = new PlanResolver(hosts, typed());
        final List<BenchmarkCase> cases = cases(plan, resolver);
        final OptionalInt elsewhere =
                isDryRun ? OptionalInt.empty() : resolver.moveIfNeeded(false, out());
        if (elsewhere.isPresent()) {
            return elsewhere.getAsInt();
        }
        // Virtual time is the same in any JVM, and a new one would take longer than the elections.
        final boolean isVirtual = !isFlame && !showsJmh(options)
                && !ParameterEffects.concernsTheJvm(options) && cases.stream()
                        .allMatch(each -> each.declaration().members() == Members.SIMULATED);
        try (SharedJvm shared = new SharedJvm(List.of())) {
            return run(plan, resolver, cases, isVirtual ? shared : new JmhFork(options,
                    (fork, folder) -> isFlame ? withFlames(fork, folder.resolve(FLAMES)) : fork));
        }
    }

    private int run(final Plan plan, final PlanResolver resolver, final List<BenchmarkCase> cases,
            final ForkStarter starter) throws IOException {
        final MeasurementPlan.Side side =
                new MeasurementPlan.Side(plan.name(), CellTable.titled(cases), starter,
                        plan.view());
        final PlanHistory earlier = PlanHistory.of(side, plan.text().isEmpty() || isFresh);
        final CellTable cells = new CellTable(cases, resolver.impossible(), earlier.wanted());
        out().print(isDryRun ? cells.all() : "");
        resolver.notes().forEach(note -> NarrowText.note(out(), note));
        cells.impossible().forEach(resolver::note);
        cells.impossible().forEach(note -> NarrowText.note(out(), note));
        if (isDryRun || !plan.text().isEmpty()) {
            NarrowText.print(out(), "", cells.sum());
        }
        return isDryRun ? ExitCode.OK : measure(plan,
                MeasurementPlan.of(commandLine(), side).withNotes(resolver.notes()), earlier);
    }

    /** A cell that fails ends the run, unless it is one of a plan's file. */
    private int measure(final Plan plan, final MeasurementPlan forks,
            final PlanHistory earlier) throws IOException {
        final List<BenchmarkCase> failed = new ArrayList<>();
        try (PlanRunner runner = plan.text().isEmpty() ? PlanRunner.open(forks, isResumed)
                : PlanRunner.open(forks, plan.text(), earlier)) {
            final OutputFormat output = showsJmh(options) ? format(options)
                    : ProgressLine.of(runner.forksLeft()).brief();
            if (plan.text().isEmpty()) {
                runner.measure(output);
            } else {
                runner.measure(output, (each, _) -> failed.add(each));
            }
            print(RecordedRun.openSoFar((failed.isEmpty() ? runner.finish() : runner.folders())
                    .getFirst()), forks.notes());
        }
        if (!failed.isEmpty()) {
            throw new IllegalStateException("no figure, or too few forks, for "
                    + failed.stream().map(BenchmarkCase::title).collect(Collectors.joining("; "))
                    + ". Run the plan again to repeat what has failed, or change those cells");
        }
        return ExitCode.OK;
    }

    /** Sorts the words that JMH takes for patterns into a plan's file, settings and benchmarks. */
    Plan plan() {
        final List<String> words = JmhLauncher.parse(arguments.toArray(String[]::new))
                .getIncludes();
        final List<String> rest = new ArrayList<>(arguments);
        words.stream().map(rest::lastIndexOf).sorted(Comparator.reverseOrder()).distinct()
                .filter(at -> at >= 0).toList().forEach(at -> rest.remove((int) at));
        options = JmhLauncher.parse(rest.toArray(String[]::new));
        final List<String> pairs = new ArrayList<>();
        JmhLauncher.params(rest)
                .forEach((key, values) -> pairs.add(key + "=" + String.join(",", values)));
        words.stream().filter(word -> word.matches("[\\w.-]+=.*")).forEach(pairs::add);
        final List<String> files = words.stream().filter(Plan::isOne).toList();
        final List<String> patterns = words.stream()
                .filter(word -> !files.contains(word) && !pairs.contains(word)).toList();
        patterns.stream().filter(word -> word.contains(".") && new File(word).isFile())
                .forEach(word -> {
                    throw new BadInputException(word
                            + " is a file, but a plan's name ends in .toml;"
                            + " rename it, or give a member's file as --config");
                });
        final Map<String, List<String>> typed = GivenParameters.parse(pairs);
        if (!patterns.isEmpty()) {
            typed.merge(Plan.MEASURE, patterns,
                    (some, more) -> Stream.concat(some.stream(), more.stream()).toList());
        }
        if (cluster != null) {
            typed.put("cluster", List.of(cluster.toString()));
        }
        if (files.size() > 1) {
            throw new BadInputException(String.join(" and ", files) + " are both plans; run one at"
                    + " a time, or give one as --config");
        }
        if (files.isEmpty()) {
            IgnoredOptions.note(spec, "without a plan's file", "--fresh");
        }
        final Plan plan = files.isEmpty() ? Plan.of("run", typed)
                : Plan.read(files.getFirst(), typed);
        if (!files.isEmpty() && !plan.cells().stream().allMatch(c -> c.containsKey(Plan.MEASURE))) {
            throw new BadInputException(files.getFirst() + " does not say what to measure; add a"
                    + " line such as measure = [\"failover\", \"commits\"]");
        }
        return name == null ? plan : new Plan(name, plan.text(), plan.cells(), plan.view());
    }

    /** Returns what is to run; throws if that cannot be. */
    List<BenchmarkCase> cases(final Plan plan, final PlanResolver resolver) {
        check(plan);
        if (cluster != null && RemoteCluster.of(cluster).shards() > 1) {
            resolver.note("the cluster has shards, and only shard 0 is measured");
        }
        // With hosts and no pattern, all benchmarks run that can use the hosts.
        final boolean isForHosts =
                hosts.count() > 0 && !plan.cells().getFirst().containsKey(Plan.MEASURE);
        final Map<String, List<String>> preset = preset(resolver);
        final List<BenchmarkCase> cases = resolver.resolve(plan.cases(options, preset,
                each -> isRemote(each) == (cluster != null) && (!isForHosts
                        || Declaration.of(each.getUsername()).whyNotOnHosts().isEmpty())),
                GivenParameters.merged(preset, plan.given()));
        plan.idleWords(cases).forEach(resolver::note);
        ParameterEffects.notesOnOptions(cases, options).forEach(resolver::note);
        noteIdle(options, resolver::note);
        if (isFlame) {
            flameGraphs();                               // throws before anything is recorded
            if (ParameterEffects.hasMemberProcesses(cases)) {
                resolver.note(ParameterEffects.ONLY_THE_CLIENT);
            }
        }
        return cases;
    }

    private static boolean isRemote(final BenchmarkListEntry benchmark) {
        return Declaration.of(benchmark.getUsername()).members() == Members.RUNNING;
    }

    private Map<String, List<String>> preset(final PlanResolver resolver) {
        if (config == null) {
            return Map.of();
        }
        final ParameterPreset preset = ParameterPreset.of(config);
        if (!preset.jvmFlags().isEmpty()) {
            throw new BadInputException("--config takes no JVM flags; use -jvmArgsAppend");
        }
        preset.notes().forEach(resolver::note);
        return preset.params();
    }

    private void noteIdle(final Options typed, final Consumer<String> notes) {
        if (!typed.shouldFailOnError().orElse(true)) {
            notes.accept(
                    "-foe false has no effect: only a plan's file goes on after a failed fork");
        }
        if (arguments.stream().anyMatch(word -> word.contains("-D" + ForkSeed.PROPERTY + "="))) {
            notes.accept("-D" + ForkSeed.PROPERTY
                    + " can give all forks the same random numbers, and then"
                    + " confidence intervals are too narrow; use it to repeat one fork, with -f 1");
        }
        if (typed.getBenchModes().size() > 1 || typed.getBenchModes().contains(Mode.All)) {
            notes.accept("each -bm mode runs in its own JVM with the same random numbers, so the"
                    + " confidence"
                    + " intervals of trials and latencies are too narrow; give only one mode");
        }
        if (typed.getWarmupMode().hasValue() && typed.getWarmupMode().get().isBulk()) {
            notes.accept(
                    "-wm warms up no other benchmark, because each fork runs only one; name the"
                            + " benchmarks to warm up with -wmb");
        }
    }

    /** The findings of profilers are only in JMH's output. */
    private boolean showsJmh(final Options typed) {
        return isVerbose || typed.verbosity().hasValue() || typed.getOutput().hasValue()
                || !typed.getProfilers().isEmpty();
    }

    private void print(final RecordedRun run, final List<String> said) throws IOException {
        final Path folder = run.folder();
        final HtmlReport report = new HtmlReport(List.of(run));
        if (!report.pivot().isEmpty()) {
            out().print(isVerbose ? HtmlReport.allFigures(run) : "");
            out().print(new PivotTables(report.pivot()).render(PivotTables.Format.TEXT));
        }
        Floors.sentences(run.series()).forEach(line -> NarrowText.print(out(), "", line));
        NetworkSetup.statedLinks(run)
                .forEach(links -> NarrowText.print(out(), "", links.legend().strip()));
        final Path log = folder.resolve(RunFolder.LOG);
        new String(Files.exists(log) ? Files.readAllBytes(log) : new byte[0],
                StandardCharsets.UTF_8)
                .lines().flatMap(line -> ForkRemark.in(line).stream()).distinct()
                .forEach(remark -> NarrowText.print(out(), "also: ", remark));
        RunNotes.of(run).stream().filter(note -> isVerbose || !said.contains(note))
                .forEach(note -> NarrowText.note(out(), note));
        AsyncProfilerSetup.in(folder.resolve(FLAMES))
                .forEach(flame -> out().println("flame graph " + flame));
        ProfileFiles.in(JfrProfiler.in(folder), "jfr")
                .forEach(file -> out().println("flight recording " + file));
        if (!run.isFinished()) {
            Figures.writeCsv(run);
        }
        out().println("recorded in " + NarrowText.shortened(folder));
        if (!report.pivot().isEmpty()) {
            out().println("It has " + Figures.FILE + ", report.html"
                    + (report.write(report.place()).isEmpty() ? "." : " and report.svg."));
        }
        out().flush();
    }

    private static Options withFlames(final Options typed, final Path flames) {
        return new OptionsBuilder().parent(typed).addProfiler(FlameProfiler.class,
                flameGraphs().options(flames)).build();
    }

    private static AsyncProfilerSetup flameGraphs() {
        return AsyncProfilerSetup.ofThisHost()
                .orElseThrow(() -> new BadInputException("--flame does not"
                        + " work on this host: async-profiler has no library for this platform, or"
                        + " is not permitted to sample; \"quorate doctor\" shows what works"));
    }

    private void check(final Plan plan) {
        if (!plan.name().matches("[A-Za-z0-9.-]+")) {
            throw new BadInputException("--name " + plan.name()
                    + " is not a valid folder name: use letters, digits, dots and dashes");
        }
        if (hosts.count() > 0 && cluster != null) {
            throw new BadInputException("--hosts starts new members, and --cluster uses members"
                    + " that are already running; give only one of them");
        }
        if (options.getResult().hasValue() || options.getResultFormat().hasValue()) {
            throw new BadInputException("-rf and -rff cannot be used, because JMH's JSON is saved"
                    + " in the run's folder; leave them out, or run \"quorate REGEX -rf ...\""
                    + " without \"run\"");
        }
        if (options.getForkCount().orElse(1) == 0) {
            throw new BadInputException("-f 0 cannot be recorded, because only forks write"
                    + " latencies, trials and noise; use -f 1, or run \"quorate REGEX -f 0\""
                    + " without \"run\"");
        }
    }

    private List<String> commandLine() {
        final List<String> words = new ArrayList<>(List.of("run"));
        if (name != null) {
            words.addAll(List.of("--name", name));
        }
        if (config != null) {
            words.addAll(List.of("--config", config));
        }
        if (cluster != null) {
            words.addAll(List.of("--cluster", cluster.toString()));
        }
        words.addAll(hosts.arguments());
        if (isFlame) {
            words.add("--flame");
        }
        words.addAll(arguments);
        return words;
    }

    private static OutputFormat format(final CommandLineOptions typed) throws IOException {
        final PrintStream out = typed.getOutput().hasValue()
                ? new PrintStream(typed.getOutput().get(), StandardCharsets.UTF_8)
                : System.out;
        return OutputFormatFactory.createFormatInstance(out,
                typed.verbosity().orElse(VerboseMode.NORMAL));
    }
}
