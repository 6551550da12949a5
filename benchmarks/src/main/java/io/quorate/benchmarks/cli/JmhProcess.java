package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.process.OrphanGuard;
import io.quorate.results.run.JmhJson;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.openjdk.jmh.runner.format.OutputFormat;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.TimeValue;

/** Runs one fork by a JMH that is a process of its own, such as that of another build. */
public final class JmhProcess {
    private static final Pattern ITERATION = Pattern.compile("(# Warmup )?Iteration +\\d+:.*");

    private final JmhFailureLog log = new JmhFailureLog();

    private JmhProcess() {
    }

    /**
     * Returns JMH's arguments for one fork of a case.
     *
     * @param flags for the fork's JVM; two or more, as JMH splits a single one at its spaces
     */
    public static List<String> arguments(final BenchmarkCase of, final List<String> flags,
            final Path result) {
        final Options options = of.options();
        final List<String> words = new ArrayList<>(List.of(
                "^" + Pattern.quote(of.benchmark().getUsername()) + "$", "-f", "1", "-foe", "true",
                "-wi", options.getWarmupIterations().get().toString(),
                "-i", options.getMeasurementIterations().get().toString(),
                "-w", millis(options.getWarmupTime().get()),
                "-r", millis(options.getMeasurementTime().get()),
                "-rf", "json", "-rff", result.toAbsolutePath().toString()));
        if (options.getOperationsPerInvocation().hasValue()) {
            words.addAll(List.of("-opi", options.getOperationsPerInvocation().get().toString()));
        }
        flags.forEach(flag -> words.addAll(List.of("-jvmArgsPrepend", flag)));
        of.paramsOfJmh().forEach((key, value) -> {
            if (!value.isEmpty()) {                      // JMH cannot be given an empty value
                words.addAll(List.of("-p", key + "=" + value));
            }
        });
        return words;
    }

    /** Returns whether a line of JMH's output tells the result of an iteration. */
    static boolean isIteration(final String line) {
        return ITERATION.matcher(line).matches();
    }

    private static String millis(final TimeValue time) {
        return time.convertTo(TimeUnit.MILLISECONDS) + "ms";
    }

    /**
     * Runs a JMH that was given {@link #arguments}, and reports its iterations.
     *
     * @throws ForkStarter.Failure if it has failed or left no result
     */
    public static void run(final ProcessBuilder jmh, final Path result,
            final OutputFormat output) {
        final JmhProcess watch = new JmhProcess();
        final int exitCode;
        try {
            exitCode = watch.await(jmh.redirectErrorStream(true).start(), output);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot run JMH: " + e.getMessage(), e);
        }
        if (exitCode != 0 || !JmhJson.isWhole(result)) {
            throw watch.log.failure(exitCode);
        }
    }

    private int await(final Process process, final OutputFormat output) throws IOException {
        final OrphanGuard guard = OrphanGuard.stopping(process);
        process.getOutputStream().close();
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                log.add(line);
                if (output instanceof ProgressLine progress && isIteration(line)) {
                    progress.tick();
                }
            }
            return process.onExit().join().exitValue();
        } finally {
            process.destroy();
            guard.close();
        }
    }
}
