package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.ForkRemark;
import io.quorate.benchmarks.ForkSeed;
import io.quorate.benchmarks.input.Declaration;
import io.quorate.benchmarks.input.Members;
import io.quorate.benchmarks.profile.AsyncProfilerSetup;
import io.quorate.benchmarks.profile.FlameProfiler;
import io.quorate.benchmarks.profile.JfrProfiler;
import io.quorate.benchmarks.profile.ProfileFiles;
import io.quorate.results.compare.RunNotes;
import io.quorate.results.page.HtmlReport;
import io.quorate.results.run.RunFolder;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Verb;
import io.quorate.server.client.RemoteCluster;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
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

/** {@code quorate run}: JMH's command line, recorded in a folder of its own. */
@Command(name = "run",
        header = "Runs benchmarks through JMH, and records the run in results/runs/.",
        synopsisHeading = "%nUsage: ",
        customSynopsis = "quorate run [OPTION...] [REGEX] [JMH options]",
        footer = """

        You can use all of JMH's options (quorate -h lists them) except -rf and -rff, because
        JMH's JSON is always saved in the run's folder. The most useful ones are:
          -p KEY=V1,V2    values of a parameter, or of any setting of a member's file; with
                          several -p, all combinations run, and the report has their curves
          -f N            forks: separate JVMs, each with its own cluster, run interleaved
          -wi N, -i N     warm-up and measured iterations (trials, in single-shot benchmarks)
          -prof NAME      a profiler: gc, jfr, stack, phases (for failovers) or latency

        Examples:
          quorate run FailoverTime -p heartbeat=10ms,50ms -p check.interval=5ms,20ms,100ms
          quorate run FailoverTime --config raft-fast
          quorate run FailoverTime -prof phases
          quorate run CommitThroughput -p window=1024 --flame
          quorate run CommitThroughput --config curve-nodes
          quorate run DeployedCommits -p links=hosts,loopback,loopback-64k
          quorate run DeployedCommits --hosts alpha,beta,gamma
          quorate run --cluster examples/cluster-1.properties Commits -p window=64""")
final class RunCommand extends Verb {
    private static final String FLAMES = "flames";

    @Option(names = "--name", paramLabel = "NAME", defaultValue = "run",
            description = "A name for the run, used in its folder's name: letters, digits, dots and"
            + " dashes.")
    private String name;

    @Option(names = "--config", paramLabel = "PRESET",
            description = "Takes parameters from a preset, a TOML file or a member's .properties"
            + " file; -p overrides them.")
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

    @Option(names = "--verbose", description = "Shows JMH's own output, which the run's jmh.log"
            + " has too, and then all figures: tails, phases, noise and goals.")
    private boolean isVerbose;

    @Parameters(arity = "0..*", paramLabel = "REGEX",
            description = "The benchmarks to run; default: all.")
    private List<String> arguments = new ArrayList<>();

    @Override
    public Integer call() throws IOException {
        final CommandLineOptions options = JmhLauncher.parse(arguments.toArray(String[]::new));
        if (JmhLauncher.isQuestion(options)) {
            IgnoredOptions.noteAllBut(spec, "when JMH only prints a list or its help", "REGEX");
            return JmhLauncher.run(arguments.toArray(String[]::new));
        }
        final PlanResolver resolver = new PlanResolver(hosts, typed());
        final List<BenchmarkCase> cases = cases(resolver);
        final OptionalInt elsewhere = resolver.moveIfNeeded(false, out());
        if (elsewhere.isPresent()) {
            return elsewhere.getAsInt();
        }
        resolver.notes().forEach(note -> NarrowText.note(out(), note));
        final ForkStarter starter = new JmhFork(options, (fork, folder) ->
                isFlame ? withFlames(fork, folder.resolve(FLAMES)) : fork);
        final MeasurementPlan plan = MeasurementPlan.of(commandLine(),
                new MeasurementPlan.Side(name, cases, starter)).withNotes(resolver.notes());
        try (PlanRunner runner = PlanRunner.open(plan, isResumed)) {
            runner.measure(showsJmh(options) ? format(options)
                    : ProgressLine.of(runner.forksLeft()).brief());
            print(runner.finish().get(0), plan.notes());
        }
        return ExitCode.OK;
    }

    /** Returns what is to run; throws if that cannot be. */
    List<BenchmarkCase> cases(final PlanResolver resolver) {
        final CommandLineOptions options = JmhLauncher.parse(arguments.toArray(String[]::new));
        final List<BenchmarkListEntry> chosen = chosen(options);
        if (cluster != null && RemoteCluster.of(cluster).shards() > 1) {
            resolver.note("the cluster has shards, and only shard 0 is measured");
        }
        check(options, chosen);
        final Map<String, List<String>> params = JmhLauncher.params(arguments);
        GivenParameters.requireTaken(chosen, params);
        if (cluster != null) {
            params.put("cluster", List.of(cluster.toString()));
        }
        final GivenParameters given = GivenParameters.of(params).over(preset(resolver));
        final List<BenchmarkCase> cases = resolver.resolve(BenchmarkCase.of(chosen, options, given),
                given);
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

    /** With hosts and no pattern, these are all benchmarks that can use the hosts. */
    private List<BenchmarkListEntry> chosen(final Options options) {
        if (hosts.count() > 0 && cluster != null) {
            throw new BadInputException("--hosts starts new members, and --cluster uses members"
                    + " that are already running; give only one of them");
        }
        final boolean isForHosts = hosts.count() > 0 && options.getIncludes().isEmpty();
        return BenchmarkCatalogue.matching(options.getIncludes(), options.getExcludes()).stream()
                .filter(each -> isRemote(each) == (cluster != null) && (!isForHosts
                        || Declaration.of(each.getUsername()).whyNotOnHosts().isEmpty()))
                .toList();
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
                    "-foe false has no effect: a recorded run ends at the first fork that fails");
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

    private void print(final Path folder, final List<String> said) throws IOException {
        final RunSummary summary = new RunSummary(folder);
        if (isVerbose) {
            summary.print(out());
        } else {
            final ResultTable table = new ResultTable(summary);
            out().print(table);
            NarrowText.print(out(), "", table.legend());
            summary.links().lines().forEach(links -> NarrowText.print(out(), "", links));
        }
        final Path log = folder.resolve(RunFolder.LOG);
        new String(Files.exists(log) ? Files.readAllBytes(log) : new byte[0],
                StandardCharsets.UTF_8)
                .lines().flatMap(line -> ForkRemark.in(line).stream()).distinct()
                .forEach(remark -> NarrowText.print(out(), "also: ", remark));
        RunNotes.of(summary.run()).stream().filter(note -> isVerbose || !said.contains(note))
                .forEach(note -> NarrowText.note(out(), note));
        AsyncProfilerSetup.in(folder.resolve(FLAMES))
                .forEach(flame -> out().println("flame graph " + flame));
        ProfileFiles.in(JfrProfiler.in(folder), "jfr")
                .forEach(file -> out().println("flight recording " + file));
        out().println("recorded in " + NarrowText.shortened(folder));
        if (!summary.series().isEmpty()) {
            final HtmlReport report = HtmlReport.of(List.of(folder));
            report.write(report.place());
            out().println("report " + NarrowText.shortened(report.place()));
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

    private void check(final CommandLineOptions typed, final List<BenchmarkListEntry> chosen) {
        if (!name.matches("[A-Za-z0-9.-]+")) {
            throw new BadInputException("--name " + name
                    + " is not a valid folder name: use letters, digits, dots and dashes");
        }
        if (typed.getResult().hasValue() || typed.getResultFormat().hasValue()) {
            throw new BadInputException("-rf and -rff cannot be used, because JMH's JSON is saved"
                    + " in the run's folder; leave them out, or run \"quorate REGEX -rf ...\""
                    + " without \"run\"");
        }
        if (typed.getForkCount().orElse(1) == 0) {
            throw new BadInputException("-f 0 cannot be recorded, because only forks write"
                    + " latencies, trials and noise; use -f 1, or run \"quorate REGEX -f 0\""
                    + " without \"run\"");
        }
        if (chosen.isEmpty()) {
            throw none(typed.getIncludes());
        }
    }

    /** The error for a pattern that selects no benchmark. */
    private BadInputException none(final List<String> includes) {
        final Set<BenchmarkListEntry> named = BenchmarkCatalogue.matching(includes, List.of());
        if (cluster != null) {
            return new BadInputException(String.join(" or ", includes) + " matches no benchmark"
                    + " that supports --cluster; choose RemoteCommits, RemoteLatency or"
                    + " RemoteReads, or measure failovers with \"quorate scenario leader-lost"
                    + " --cluster FILE --repeat 30\"");
        }
        if (!named.isEmpty() && named.stream().allMatch(RunCommand::isRemote)) {
            return new BadInputException(String.join(" or ", includes) + " needs a cluster that is"
                    + " already running; name one with --cluster FILE");
        }
        return JmhLauncher.noBenchmark(includes, null);
    }

    private List<String> commandLine() {
        final List<String> words = new ArrayList<>(List.of("run", "--name", name));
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
