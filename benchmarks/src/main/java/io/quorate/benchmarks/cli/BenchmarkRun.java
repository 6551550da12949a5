package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.load.LatencyProfiler;
import io.quorate.benchmarks.noise.NoiseProfiler;
import io.quorate.benchmarks.profile.ProfileFiles;
import io.quorate.results.InterruptedRun;
import io.quorate.results.JmhJson;
import io.quorate.results.ResultsException;
import io.quorate.results.RunFolder;
import io.quorate.results.RunPlan;
import io.quorate.server.BadInputException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.NoBenchmarksException;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormat;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/** Runs JMH and records the results in a folder of {@code results/runs}. */
public final class BenchmarkRun implements AutoCloseable {
    private static final String VERSIONS = "/io/quorate/benchmarks/versions.properties";

    private final RunRecorder recording;
    private final RunFolder folder;
    private final int ended;                     // forks of an earlier process
    private int failed;

    /**
     * Starts a run and creates its folder.
     *
     * @param name        short, for people; letters, digits, dots and dashes
     * @param commandLine what was typed
     * @param params      the parameters of each benchmark, with all their values
     */
    public BenchmarkRun(final String name, final List<String> commandLine,
            final List<SortedMap<String, List<String>>> params) {
        this(name, commandLine, params, new OptionsBuilder().build());
    }

    /**
     * Starts a run whose forks have the typed JVM, flags and threads.
     *
     * @throws BadInputException if that JVM refuses the flags
     */
    public BenchmarkRun(final String name, final List<String> commandLine,
            final List<SortedMap<String, List<String>>> params, final Options typed) {
        this(begin(name, commandLine, params, typed), 0);
    }

    /** Continues a run in its folder. */
    public BenchmarkRun(final RunFolder folder) {
        this(new RunRecorder(folder), 0);
    }

    private BenchmarkRun(final RunRecorder recording, final int ended) {
        this.recording = recording;
        this.ended = ended;
        folder = recording.folder();
    }

    /**
     * Continues the newest interrupted run of the same command line.
     *
     * @throws BadInputException if there is none
     */
    static BenchmarkRun resume(final String name, final List<String> commandLine) {
        final InterruptedRun run = RunRecorder.interrupted(name, commandLine);
        final int ended = run.forks();
        return new BenchmarkRun(new RunRecorder(run.resume()), ended);
    }

    private static RunRecorder begin(final String name, final List<String> commandLine,
            final List<SortedMap<String, List<String>>> params, final Options typed) {
        final ForkJvmProbe jvm = ForkJvmProbe.of(typed);
        jvm.check();
        final SortedMap<String, String> settings = BenchmarkCatalogue.common(params);
        if (typed.getThreads().hasValue()) {
            settings.put("threads", typed.getThreads().get().toString());
        }
        return RunRecorder.begin(
                new RunPlan(name, commandLine, settings, seed(params), jvm.flags()),
                settings.getOrDefault("dir", ""), VERSIONS, jvm.facts());
    }

    /** The seed of the benchmarks that have one; 0 if there is none, or if there are several. */
    private static long seed(final List<SortedMap<String, List<String>>> all) {
        final List<String> seeds = all.stream()
                .flatMap(params -> params.getOrDefault("seed", List.of()).stream())
                .distinct().toList();
        return seeds.size() == 1 && seeds.get(0).matches("-?\\d{1,18}")
                ? Long.parseLong(seeds.get(0)) : 0;
    }

    /** How many forks were completed before the interrupt; they are not run again. */
    int ended() {
        return ended;
    }

    /** The run's folder. */
    public Path path() {
        return folder.path();
    }

    /** The standard profilers, for latency and noise, that {@code options} does not name yet. */
    static List<String> missingProfilers(final Options options) {
        return Stream.of(LatencyProfiler.class, NoiseProfiler.class).map(Class::getName)
                .filter(name -> options.getProfilers().stream()
                        .noneMatch(typed -> typed.getKlass().equals(name)))
                .toList();
    }

    /**
     * Runs JMH once and stores its JSON result. A failed benchmark is counted and does not stop the
     * others. Does not call the format's {@code endRun}, as more runs may follow.
     */
    public Collection<RunResult> run(final Options options, final OutputFormat format) {
        final BenchmarkFailureCounter tally = new BenchmarkFailureCounter(format);
        final Path json = folder.nextJmhFile();
        try {
            warmUp(options, tally.format());
            final ChainedOptionsBuilder all = JmhLauncher.withFlags(options, folder.jvmArgs())
                    .warmupForks(0).resultFormat(ResultFormatType.JSON).result(json.toString());
            missingProfilers(options).forEach(all::addProfiler);
            final Collection<RunResult> results = new Runner(all.build(), tally.format()).run();
            failed += tally.failed();
            if (tally.failed() == 0 && !JmhJson.isWhole(json)) {
                throw new ResultsException(json + " is not whole: JMH could not write it, as on a"
                        + " full disk; make room there and run the same again (compare: with"
                        + " --resume); " + folder.path() + " stays INCOMPLETE");
            }
            return results;
        } catch (final NoBenchmarksException e) {
            throw JmhLauncher.noBenchmark(options.getIncludes(), e);
        } catch (final RunnerException e) {
            throw JmhLauncher.failed(e);
        }
    }

    /** Runs the warm-up forks of {@code -wf} without recording them. */
    private static void warmUp(final Options options, final OutputFormat format)
            throws RunnerException {
        final int forks = options.getWarmupForkCount().orElse(0);
        if (forks > 0) {
            new Runner(JmhLauncher.withFlags(options, List.of(ProfileFiles.WARM_UP_FLAG))
                    .warmupForks(0).forks(forks).build(),
                    format).run();
        }
    }

    /**
     * Throws if a benchmark has failed.
     *
     * @throws IllegalStateException if so; the folder stays marked as incomplete
     */
    void check() {
        if (failed > 0) {
            throw new IllegalStateException(failed + (failed == 1 ? " benchmark" : " benchmarks")
                    + " failed, see above; " + folder.path() + " stays INCOMPLETE"
                    + RunRecorder.resumeHint(folder.commandLine()));
        }
    }

    /**
     * Performs those steps of {@link #finish} that write to the disk. The folder stays marked as
     * incomplete.
     */
    void seal() {
        check();
        folder.seal();
    }

    /**
     * Completes the run and marks its folder as finished.
     *
     * @throws IllegalStateException if a benchmark failed; the folder stays marked as incomplete
     */
    public void finish() {
        check();
        folder.finish();
    }

    /** Closes the run; a folder without results is deleted. */
    @Override
    public void close() {
        closeAll(List.of(this));
    }

    /**
     * Closes several runs that can only be resumed together. Their folders are deleted only if none
     * has results.
     */
    static void closeAll(final List<BenchmarkRun> sessions) {
        final boolean isNothing = sessions.stream().allMatch(session -> session.folder.isEmpty());
        for (final BenchmarkRun session : sessions) {
            session.recording.close();
            if (isNothing) {
                session.folder.discardIfEmpty();
            }
        }
    }
}
