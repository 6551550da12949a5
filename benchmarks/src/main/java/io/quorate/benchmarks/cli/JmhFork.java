package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.DeployedMembers;
import io.quorate.benchmarks.load.LatencyProfiler;
import io.quorate.benchmarks.noise.NoiseProfiler;
import io.quorate.benchmarks.process.SshHosts;
import io.quorate.benchmarks.profile.ProfileFiles;
import io.quorate.results.ResultsException;
import io.quorate.results.run.InterruptedRun;
import io.quorate.results.run.RunFolder;
import io.quorate.results.run.RunPlan;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormat;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Starts forks of this build by a JMH that runs in this JVM. */
final class JmhFork implements ForkStarter {
    /** Every recorded fork has these, for its latencies, its achieved rate and its noise. */
    static final List<Class<?>> PROFILERS = List.of(LatencyProfiler.class, NoiseProfiler.class);

    private static final String VERSIONS = "/io/quorate/benchmarks/versions.properties";

    private final Options typed;
    private final BiFunction<Options, Path, Options> completion;

    /** Starts forks with Quorate's JVM flags alone. */
    JmhFork() {
        this(new OptionsBuilder().build(), (fork, folder) -> fork);
    }

    /**
     * Starts forks with the typed JVM, flags and threads.
     *
     * @param completion adds to each fork's options what depends on the run's folder
     */
    JmhFork(final Options typed, final BiFunction<Options, Path, Options> completion) {
        this.typed = typed;
        this.completion = completion;
    }

    /** Starts forks with further JVM flags, which members that are processes get too. */
    static JmhFork withFlags(final List<String> flags) {
        final String[] all = Stream.concat(flags.stream(),
                Stream.of("-D" + DeployedMembers.JVM_FLAGS + "=" + String.join(" ", flags)))
                .toArray(String[]::new);
        return flags.isEmpty() ? new JmhFork() : new JmhFork(
                new OptionsBuilder().jvmArgsAppend(flags.toArray(String[]::new)).build(),
                (fork, folder) -> new OptionsBuilder().parent(fork).jvmArgsAppend(all).build());
    }

    @Override
    public RunFolder newFolder(final MeasurementPlan plan, final MeasurementPlan.Side side) {
        return newFolder(side.name(), plan.commandLine(), BenchmarkCase.params(side.cases()));
    }

    /** Creates the folder of a run whose benchmarks have these parameters. */
    RunFolder newFolder(final String name, final List<String> commandLine,
            final List<? extends Map<String, String>> params) {
        final ForkJvmProbe jvm = ForkJvmProbe.of(typed);
        jvm.check();
        final SortedMap<String, String> settings = BenchmarkCatalogue.common(params);
        if (typed.getThreads().hasValue()) {
            settings.put("threads", typed.getThreads().get().toString());
        }
        return RunRecorder.newFolder(
                new RunPlan(name, commandLine, settings, seed(params), jvm.flags()),
                VERSIONS, jvm.facts()).addHosts(SshHosts.givenFacts());
    }

    @Override
    public void requireResumable(final InterruptedRun run) {
        SshHostLauncher.requireSameHosts(run, SshHosts.givenFacts());
    }

    /** The seed of the benchmarks that have one; 0 if there is none, or if there are several. */
    private static long seed(final List<? extends Map<String, String>> all) {
        final List<String> seeds = all.stream()
                .flatMap(params -> Stream.ofNullable(params.get("seed")))
                .distinct().toList();
        return seeds.size() == 1 && seeds.get(0).matches("-?\\d{1,18}")
                ? Long.parseLong(seeds.get(0)) : 0;
    }

    /** Adds the server, the program that {@code -jvm} names, and that JDK's version. */
    @Override
    public List<Path> code() {
        final List<Path> code = new ArrayList<>(ForkStarter.super.code());
        CodeChecksum.serverOf(Path.of(System.getProperty("quorate.home", ""))).forEach(code::add);
        if (typed.getJvm().hasValue()) {
            final Path java = Path.of(typed.getJvm().get());
            code.addAll(List.of(java, java.resolveSibling("../release")));
        }
        return code;
    }

    @Override
    public List<Path> codeOf(final BenchmarkCase of) {
        final String server = of.params().getOrDefault("server", "");
        return server.isEmpty() ? List.of() : List.of(Path.of(server, "lib"));
    }

    @Override
    public void warmUp(final BenchmarkCase of, final OutputFormat output) {
        final int forks = of.options().getWarmupForkCount().orElse(0);
        if (forks > 0) {
            run(JmhLauncher.withFlags(of.ofOneFork(), List.of(ProfileFiles.WARM_UP_FLAG))
                    .forks(forks).build(), List.of(output));
        }
    }

    @Override
    public Collection<RunResult> run(final BenchmarkCase of, final List<String> flags,
            final Path result, final OutputFormat output) {
        final Options fork = completion.apply(of.ofOneFork(), result.getParent().getParent());
        final ChainedOptionsBuilder all = JmhLauncher.withFlags(fork, flags)
                .resultFormat(ResultFormatType.JSON).result(result.toString());
        missingProfilers(fork).forEach(all::addProfiler);
        try (PrintStream log = new PrintStream(new FileOutputStream(
                result.getParent().resolveSibling(RunFolder.LOG).toFile(), true), true,
                StandardCharsets.UTF_8)) {
            return run(all.build(), List.of(output,
                    OutputFormatFactory.createFormatInstance(log, VerboseMode.NORMAL)));
        } catch (final FileNotFoundException e) {
            throw new ResultsException("cannot write " + e.getMessage(), e);
        }
    }

    private static Collection<RunResult> run(final Options options,
            final List<OutputFormat> outputs) {
        final BenchmarkFailureCounter tally = new BenchmarkFailureCounter(outputs);
        try {
            final Collection<RunResult> results = new Runner(options, tally.format()).run();
            if (tally.failed() > 0) {
                throw tally.failure();
            }
            return results;
        } catch (final RunnerException e) {
            if (tally.failed() > 0) {                    // with -foe
                throw tally.failure();
            }
            throw MachineLock.explained(e);
        }
    }

    /** The standard profilers that {@code options} does not name yet. */
    static List<String> missingProfilers(final Options options) {
        return PROFILERS.stream().map(Class::getName)
                .filter(name -> options.getProfilers().stream()
                        .noneMatch(typed -> typed.getKlass().equals(name)))
                .toList();
    }

    /**
     * Counts the benchmarks that failed. JMH prints the error of a failed iteration, but still
     * shows the earlier iterations as a result.
     */
    static final class BenchmarkFailureCounter {
        private final List<OutputFormat> targets;
        private final JmhFailureLog log = new JmhFailureLog();
        private int open;

        /** Counts failures and passes all output on to each of the targets. */
        BenchmarkFailureCounter(final List<OutputFormat> targets) {
            this.targets = targets;
        }

        /** The format to hand to JMH. */
        OutputFormat format() {
            return (OutputFormat) Proxy.newProxyInstance(OutputFormat.class.getClassLoader(),
                    new Class<?>[] {OutputFormat.class}, this::pass);
        }

        private Object pass(final Object proxy, final Method method, final Object[] arguments)
                throws Throwable {
            if (method.getName().equals("startBenchmark")) {
                open++;
            } else if (method.getName().equals("endBenchmark")
                    && arguments[0] instanceof BenchmarkResult result && isWhole(result)) {
                open--;
            } else if (method.getName().equals("println") && arguments[0] instanceof String text) {
                text.lines().forEach(log::add);
            } else if (method.getName().equals("endRun")) {
                return null;
            }
            try {
                for (final OutputFormat target : targets) {
                    method.invoke(target, arguments);
                }
                return null;
            } catch (final InvocationTargetException e) {
                throw e.getCause();
            }
        }

        private static boolean isWhole(final BenchmarkResult result) {
            final BenchmarkParams params = result.getParams();
            return result.getIterationResults().size()
                    >= Math.max(1, params.getForks()) * params.getMeasurement().getCount();
        }

        /** How many benchmarks have failed, once JMH has ended. */
        int failed() {
            return open;
        }

        /** Describes the first failure. */
        ForkStarter.Failure failure() {
            return log.failure();
        }
    }
}
