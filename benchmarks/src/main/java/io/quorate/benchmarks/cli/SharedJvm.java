package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.input.Members;
import io.quorate.benchmarks.process.ChildProcess;
import io.quorate.benchmarks.process.OrphanGuard;
import io.quorate.results.AtomicFileWriter;
import io.quorate.results.run.RunFolder;
import io.quorate.results.run.RunPart;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormat;

/**
 * Runs all cases of a plan in one further JVM, one after the other, so that the JIT compiler does
 * its work only once. Each case still gets a new cluster, and is recorded like a fork.
 */
public final class SharedJvm implements ForkStarter, AutoCloseable {
    private static final String END = "# The case has ended.";
    private static final String SEPARATOR = "\0";

    private final List<BenchmarkCase> warmUp;
    private Process jvm;                                 // null until the first case
    private OrphanGuard guard;

    /** The JVM first runs the cases of {@code warmUp}, of which nothing is recorded. */
    SharedJvm(final List<BenchmarkCase> warmUp) {
        this.warmUp = warmUp;
    }

    @Override
    public RunFolder newFolder(final MeasurementPlan plan, final MeasurementPlan.Side side) {
        return new JmhFork().newFolder(plan, side);
    }

    @Override
    public Collection<RunResult> run(final BenchmarkCase of, final List<String> flags,
            final Path result, final OutputFormat output) {
        try {
            if (jvm == null) {
                jvm = new ProcessBuilder(ChildProcess.java(
                        Stream.concat(JmhLauncher.flags().stream(), flags.stream()).toList(),
                        SharedJvm.class, List.of())).redirectErrorStream(true).start();
                guard = OrphanGuard.stopping(jvm);
                for (final BenchmarkCase each : warmUp) {
                    run(each, List.of(), List.of(), result, () -> {});
                }
            }
            run(of, flags, of.declaration().members() == Members.SIMULATED ? List.of()
                    : JmhFork.missingProfilers(of.options()), result,
                    output instanceof ProgressLine progress ? progress::tick : () -> {});
            return List.of();
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot run JMH: " + e.getMessage(), e);
        }
    }

    private void run(final BenchmarkCase of, final List<String> properties,
            final List<String> profilers, final Path result, final Runnable onIteration)
            throws IOException {
        final List<String> words = new ArrayList<>(properties);
        words.addAll(JmhProcess.arguments(of, List.of(), result));
        words.set(words.indexOf("-f") + 1, "0");
        profilers.forEach(profiler -> words.addAll(List.of("-prof", profiler)));
        jvm.outputWriter(StandardCharsets.UTF_8).append(String.join(SEPARATOR, words)).append('\n')
                .flush();
        final JmhFailureLog failure = new JmhFailureLog();
        final BufferedReader lines = jvm.inputReader(StandardCharsets.UTF_8);
        for (String line = lines.readLine(); !END.equals(line); line = lines.readLine()) {
            if (line == null) {
                final int exitCode = jvm.onExit().join().exitValue();
                close();                                 // the next case gets a new JVM
                throw failure.failure(exitCode);
            }
            failure.add(line);
            AtomicFileWriter.append(result.getParent().resolveSibling(RunFolder.LOG), line + "\n");
            if (JmhProcess.isIteration(line)) {
                onIteration.run();
            }
        }
    }

    @Override
    public void close() {
        if (jvm != null) {
            jvm.destroy();
            jvm.onExit().join();
            guard.close();
            jvm = null;
        }
    }

    /** Runs JMH for each line of the input, which has system properties and JMH's arguments. */
    public static void main(final String[] none) throws IOException {
        final BufferedReader input =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            final Map<Boolean, List<String>> words = Stream.of(line.split(SEPARATOR, -1))
                    .collect(Collectors.partitioningBy(word -> word.startsWith("-D")));
            System.clearProperty(RunFolder.PROPERTY);
            System.setProperty(RunPart.STARTED, Long.toString(System.currentTimeMillis()));
            words.get(true).stream().map(word -> word.substring(2).split("=", 2))
                    .forEach(pair -> System.setProperty(pair[0], pair[1]));
            try {
                new Runner(JmhLauncher.parse(words.get(false).toArray(String[]::new))).run();
            } catch (final RunnerException e) {
                System.out.println(e.getMessage());
                System.exit(1);
            }
            System.out.println(END);
        }
        System.exit(0);
    }
}
