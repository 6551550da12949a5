package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.CommitThroughputBenchmark;
import io.quorate.benchmarks.FloorBenchmark;
import io.quorate.benchmarks.ForkSeed;
import io.quorate.benchmarks.deployed.DeployedFailoverBenchmark;
import io.quorate.benchmarks.process.SshHosts;
import io.quorate.benchmarks.profile.AsyncProfilerSetup;
import io.quorate.benchmarks.profile.FlameProfiler;
import io.quorate.benchmarks.profile.JfrProfiler;
import io.quorate.benchmarks.profile.ProfileFiles;
import io.quorate.server.BadInputException;
import io.quorate.server.ExitCode;
import io.quorate.server.RemoteCluster;
import io.quorate.server.Verb;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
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

/** {@code quorate run}: JMH's command line, recorded in a folder of its own. */
@Command(name = "run",
        header = "Runs benchmarks through JMH, and records the run in results/runs/.",
        synopsisHeading = "%nUsage: ",
        customSynopsis = "quorate run [OPTION...] [REGEX] [JMH options]",
        footer = """

        You can use all of JMH's options (quorate -h lists them) except -rf and -rff, because
        JMH's JSON is always saved in the run's folder. The most useful ones are:
          -p KEY=V1,V2    values of a parameter; with several parameters, all combinations run
          -f N            forks: separate JVMs, each with its own cluster, run interleaved
          -wi N, -i N     warm-up and measured iterations (trials, in single-shot benchmarks)
          -prof NAME      a profiler: gc, jfr, stack, phases (for failovers) or latency

        Examples:
          quorate run Election -p heartbeatMs=10,50 -f 8
          quorate run FailoverTime --config raft-fast
          quorate run FailoverTime -prof phases
          quorate run CommitThroughput -p window=1024 --flame
          quorate run CommitThroughput --config curve-nodes
          quorate run DeployedCommits -p links=hosts,loopback,loopback-64k
          quorate run DeployedCommits --hosts alpha,beta,gamma
          quorate run 'Floor|CommitThroughput'     without -p or --config, uses the preset bars,
                                                   which has the parameters that the goals need
          quorate run --cluster examples/cluster-1.properties Commits -p window=64""")
final class RunCommand extends Verb {
    private static final Set<String> BARRED = Set.of(FloorBenchmark.class.getName(),
            CommitThroughputBenchmark.class.getName());
    private static final String FLAMES = "flames";
    private static final String TIMEOUT_MIN = "electionTimeoutMinMs";
    private static final String TIMEOUT_MAX = "electionTimeoutMaxMs";
    private static final int HEARTBEATS_IN_A_TIMEOUT = 3;
    private static final String REMOTE = "io\\.quorate\\.benchmarks\\.remote\\.";

    @Option(names = "--name", paramLabel = "NAME", defaultValue = "run",
            description = "A name for the run, used in its folder's name: letters, digits, dots and"
            + " dashes.")
    private String name;

    @Option(names = "--config", paramLabel = "PRESET",
            description = "Takes parameters from a preset or a TOML file; -p overrides them.")
    private String config;

    @Option(names = "--cluster", paramLabel = "FILE", description = "Benchmarks the running cluster"
            + " that FILE describes. Only RemoteCommits, RemoteLatency and RemoteReads support"
            + " this, because the other benchmarks start their own clusters.")
    private Path cluster;

    @Mixin
    private HostsOptions hosts = new HostsOptions();

    @Option(names = "--idle-cost", description = "Ends each fork of DeployedFailover by measuring"
            + " the processor time of idle members, which takes two minutes.")
    private boolean hasIdleCost;

    @Option(names = "--flame", description = "Also profiles each benchmark, and writes a flame"
            + " graph to the run's folder.")
    private boolean isFlame;

    @Option(names = "--resume", description = "Resumes the interrupted run with the same arguments."
            + " Completed forks are not run again.")
    private boolean isResumed;

    @Parameters(arity = "0..*", paramLabel = "REGEX",
            description = "The benchmarks to run; default: all.")
    private List<String> arguments = new ArrayList<>();

    private final List<String> notes = new ArrayList<>();

    @Override
    public Integer call() throws IOException {
        final List<String> all = new ArrayList<>(arguments);
        all.addAll(selectedForHosts());
        if (cluster == null) {
            all.addAll(List.of("-e", "^" + REMOTE));
        } else {
            if (RemoteCluster.of(cluster).shards() > 1) {        // throws before any recording
                note("the cluster has shards, and only shard 0 is measured");
            }
            all.addAll(List.of("-e", "^(?!" + REMOTE + ")", "-p", "cluster=" + cluster));
        }
        final Map<String, List<String>> given =
                new TreeMap<>(config == null ? Map.of() : ParameterPreset.of(config).params());
        given.putAll(JmhLauncher.params(arguments));
        if (config == null && cluster == null && hosts.count() == 0 && isForBars(arguments)) {
            config = ParameterPreset.BARS;
        }
        if (config != null) {
            all.addAll(configured(ParameterPreset.of(config)));
            ParameterEffects.replaced(List.of(config.split(",", -1))).forEach(this::note);
        }
        addDefaultsOfHosts(all);
        selectDetector(all);
        final List<String> timeouts = timeoutsThatFit(all);
        if (!timeouts.isEmpty() && !TestHostLauncher.isSecondJvm()) {
            out().println("# The default timeouts are too short for these heartbeats; running with "
                    + String.join(" ", timeouts));
            out().flush();
        }
        all.addAll(timeouts);
        final String[] forJmh = PlannedNetwork.withLinks(all, this::note).toArray(String[]::new);
        final CommandLineOptions typed = JmhLauncher.parse(forJmh);
        if (JmhLauncher.isQuestion(typed)) {
            IgnoredOptions.note(spec, "when JMH only prints a list or its help", "--name",
                    "--idle-cost", "--flame", "--resume");
            return JmhLauncher.run(forJmh);
        }
        final Set<BenchmarkListEntry> chosen =
                BenchmarkCatalogue.matching(typed.getIncludes(), typed.getExcludes());
        check(typed, chosen);
        final List<BenchmarkCase> cases =
                FailoverDelay.fitted(BenchmarkCase.of(typed), typed(), this::note);
        final List<String> ofHosts = SshHostLauncher.review(cases, hosts.count());
        BenchmarkCatalogue.check(cases);
        ofHosts.forEach(this::note);
        SshHostLauncher.notesOn(SshHosts.givenFacts()).forEach(this::note);
        ParameterEffects.notes(cases, given).forEach(this::note);
        ParameterEffects.notesOnOptions(cases, typed).forEach(this::note);
        noteIdle(typed);
        if (isFlame && ParameterEffects.hasMemberProcesses(cases)) {
            note(ParameterEffects.ONLY_THE_CLIENT);
        }
        if (isFlame) {
            flameGraphs();                           // throws before anything is recorded
        }
        final OptionalInt bySsh = SshHostLauncher.runIfNeeded(hosts, cases, typed(), out());
        return bySsh.isPresent() ? bySsh.getAsInt() : recordOnLinks(List.of(forJmh), chosen);
    }

    private int recordOnLinks(final List<String> all, final Set<BenchmarkListEntry> chosen)
            throws IOException {
        final CommandLineOptions options = TestHostLauncher.parseWithFallback(all, out());
        final OptionalInt onHosts =
                TestHostLauncher.runIfNeeded(BenchmarkCatalogue.params(chosen, options), typed());
        return onHosts.isPresent() ? onHosts.getAsInt() : record(options);
    }

    /** With hosts and no pattern, returns the one for all benchmarks that can use them. */
    private List<String> selectedForHosts() {
        if (hosts.count() > 0 && cluster != null) {
            throw new BadInputException("--hosts starts new members, and --cluster uses members"
                    + " that are already running; give only one of them");
        }
        return hosts.count() > 0
                && JmhLauncher.parse(arguments.toArray(String[]::new)).getIncludes().isEmpty()
                        ? List.of(SshHostLauncher.ABLE) : List.of();
    }

    private void addDefaultsOfHosts(final List<String> all) {
        final List<String> given = paramNames(all);
        SshHostLauncher.defaults(hosts).forEach((key, values) -> {
            if (!given.contains(key)) {
                all.addAll(List.of("-p", key + "=" + values.get(0)));
            }
        });
    }

    private void selectDetector(final List<String> all) {
        final List<String> given = paramNames(all);
        final boolean hasDetector = BenchmarkCase.of(JmhLauncher.parse(all.toArray(String[]::new)))
                .stream().anyMatch(each -> each.params().containsKey(ParameterEffects.DETECTOR));
        ParameterEffects.impliedDetector(given).filter(detector -> hasDetector)
                .ifPresent(detector -> {
                    note(ParameterEffects.selection(given, detector));
                    all.addAll(List.of("-p", ParameterEffects.DETECTOR + "=" + detector));
                });
    }

    private void noteIdle(final Options typed) {
        if (!typed.shouldFailOnError().orElse(true)) {
            note("-foe false has no effect: a recorded run ends at the first fork that fails");
        }
        if (arguments.stream().anyMatch(word -> word.contains("-D" + ForkSeed.PROPERTY + "="))) {
            note("-D" + ForkSeed.PROPERTY + " can give all forks the same random numbers, and then"
                    + " confidence intervals are too narrow; use it to repeat one fork, with -f 1");
        }
        if (typed.getBenchModes().size() > 1 || typed.getBenchModes().contains(Mode.All)) {
            note("each -bm mode runs in its own JVM with the same random numbers, so the confidence"
                    + " intervals of trials and latencies are too narrow; give only one mode");
        }
        if (typed.getWarmupMode().hasValue() && typed.getWarmupMode().get().isBulk()) {
            note("-wm warms up no other benchmark, because each fork runs only one; name the"
                    + " benchmarks to warm up with -wmb");
        }
    }

    private void note(final String sentence) {
        notes.add(sentence);
        if (!TestHostLauncher.isSecondJvm()) {           // or it was said before the move there
            out().println("# Note: " + sentence);
            out().flush();
        }
    }

    private int record(final CommandLineOptions typed) throws IOException {
        final ForkStarter starter = new JmhFork(typed, (fork, folder) ->
                withIdleCost(isFlame ? withFlames(fork, folder.resolve(FLAMES)) : fork));
        final List<BenchmarkCase> cases =
                FailoverDelay.fitted(BenchmarkCase.of(typed), typed(), said -> {});
        final MeasurementPlan plan = MeasurementPlan.of(commandLine(),
                new MeasurementPlan.Side(name, cases, starter)).withNotes(notes);
        try (PlanRunner runner = PlanRunner.open(plan, isResumed)) {
            runner.measure(format(typed));
            final Path folder = runner.finish().get(0);
            new RunSummary(folder).print(out());
            AsyncProfilerSetup.in(folder.resolve(FLAMES))
                    .forEach(flame -> out().println("flame graph " + flame));
            ProfileFiles.in(JfrProfiler.in(folder), "jfr")
                    .forEach(file -> out().println("flight recording " + file));
            out().flush();
        }
        return ExitCode.OK;
    }

    private Options withIdleCost(final Options fork) {
        return !hasIdleCost ? fork : new OptionsBuilder().parent(fork)
                .jvmArgsPrepend(Stream.concat(fork.getJvmArgsPrepend().orElse(List.of()).stream(),
                        Stream.of("-D" + DeployedFailoverBenchmark.IDLE_COST + "=true"))
                        .toArray(String[]::new))
                .build();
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

    /**
     * Returns whether the arguments select the commit and floor benchmarks, and set no parameters.
     */
    static boolean isForBars(final List<String> arguments) {
        final CommandLineOptions typed = JmhLauncher.parse(arguments.toArray(String[]::new));
        return !typed.getIncludes().isEmpty() && paramNames(arguments).isEmpty()
                && BenchmarkCatalogue.matching(typed.getIncludes(), typed.getExcludes()).stream()
                        .map(BenchmarkListEntry::getUserClassQName).collect(Collectors.toSet())
                        .containsAll(BARRED);
    }

    /**
     * Converts a preset to {@code -p} options. Omits parameters that are on the command line, or
     * that no selected benchmark has.
     */
    private List<String> configured(final ParameterPreset preset) {
        final CommandLineOptions typed = JmhLauncher.parse(arguments.toArray(String[]::new));
        final Set<String> known = new TreeSet<>();
        BenchmarkCatalogue.matching(typed.getIncludes(), typed.getExcludes())
                .forEach(each -> known.addAll(BenchmarkCatalogue.defaults(each).keySet()));
        known.removeAll(paramNames(arguments));
        final List<String> words = new ArrayList<>();
        preset.params().forEach((key, values) -> {
            if (known.contains(key)) {
                words.addAll(List.of("-p", key + "=" + String.join(",", values)));
            }
        });
        return words;
    }

    /**
     * Returns {@code -p} options that lengthen the election timeouts if the default ones are too
     * short for a chosen heartbeat. Returns none if the user has set a timeout. All heartbeats get
     * the same timeouts, so that only the heartbeat varies.
     */
    static List<String> timeoutsThatFit(final List<String> words) {
        final CommandLineOptions typed = JmhLauncher.parse(words.toArray(String[]::new));
        final long heartbeatMs = typed.getParameter("heartbeatMs").orElse(List.of()).stream()
                .filter(value -> value.matches("\\d{1,8}")).mapToLong(Long::parseLong).max()
                .orElse(0);
        final boolean isTooShort = BenchmarkCatalogue.matching(typed.getIncludes(),
                typed.getExcludes())
                .stream().flatMap(each -> BenchmarkCatalogue.defaults(each)
                        .getOrDefault(TIMEOUT_MIN, List.of()).stream())
                .anyMatch(timeoutMs -> Long.parseLong(timeoutMs) <= heartbeatMs);
        if (!isTooShort || typed.getParameter(TIMEOUT_MIN).hasValue()
                || typed.getParameter(TIMEOUT_MAX).hasValue()) {
            return List.of();
        }
        final long timeoutMs = HEARTBEATS_IN_A_TIMEOUT * heartbeatMs;
        return List.of("-p", TIMEOUT_MIN + "=" + timeoutMs,
                "-p", TIMEOUT_MAX + "=" + 2 * timeoutMs);
    }

    private void check(final CommandLineOptions typed, final Set<BenchmarkListEntry> chosen) {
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
        if (hasIdleCost && chosen.stream().map(BenchmarkListEntry::getUserClassQName)
                .noneMatch(DeployedFailoverBenchmark.class.getName()::equals)) {
            throw new BadInputException("--idle-cost applies only to DeployedFailover, which is not"
                    + " among the selected benchmarks; leave it out");
        }
        BenchmarkCatalogue.requireKnown(chosen, paramNames(arguments));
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
        if (!named.isEmpty() && named.stream()
                .allMatch(each -> each.getUsername().matches(REMOTE + ".*"))) {
            return new BadInputException(String.join(" or ", includes) + " needs a cluster that is"
                    + " already running; name one with --cluster FILE");
        }
        return JmhLauncher.noBenchmark(includes, null);
    }

    /** The names of the parameters that were typed, as {@code -p NAME=VALUES}. */
    static List<String> paramNames(final List<String> arguments) {
        return List.copyOf(JmhLauncher.params(arguments).keySet());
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
        if (hasIdleCost) {
            words.add("--idle-cost");
        }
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
