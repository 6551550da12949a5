package io.quorate.benchmarks.profile;

import io.quorate.benchmarks.input.JmhParamsConverter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import one.profiler.AsyncProfiler;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;

/**
 * Samples the measured iterations of a fork, and writes a flame graph at the end of the last one.
 * JMH's own profiler of that kind puts all parameters into a directory's name, which gets too long
 * for some of our benchmarks.
 */
public final class FlameProfiler implements InternalProfiler {
    private final AsyncProfiler profiler;
    private final String event;
    private final Path directory;
    private int iterations;

    /**
     * Made by JMH in each fork.
     *
     * @param options what {@link AsyncProfilerSetup#options} says
     * @throws IOException if the directory can't be made
     */
    public FlameProfiler(final String options) throws IOException {
        final String[] words = options.split(";", 3);
        profiler = AsyncProfiler.getInstance(words[0]);
        event = words[1];
        directory = Files.createDirectories(Path.of(words[2]));
    }

    @Override
    public String getDescription() {
        return "A flame graph of the measured iterations, by async-profiler";
    }

    @Override
    public void beforeIteration(final BenchmarkParams benchmark, final IterationParams iteration) {
        if (ProfileFiles.isMeasured(iteration)) {
            execute((iterations == 0 ? "start" : "resume") + ",event=" + event);
        }
    }

    @Override
    public Collection<? extends Result<?>> afterIteration(final BenchmarkParams benchmark,
            final IterationParams iteration, final IterationResult result) {
        if (ProfileFiles.isMeasured(iteration)) {
            execute("stop");
            iterations++;
            if (iterations == iteration.getCount()) {
                execute("dump,flamegraph,title=" + title(benchmark) + ",file="
                        + ProfileFiles.next(directory, benchmark, "html"));
            }
        }
        return List.of();
    }

    private void execute(final String command) {
        try {
            profiler.execute(command);
        } catch (final IOException e) {
            throw new IllegalStateException("async-profiler cannot " + command, e);
        }
    }

    /** The title, without commas, which separate async-profiler's options. */
    private static String title(final BenchmarkParams benchmark) {
        return JmhParamsConverter.name(ProfileFiles.shortName(benchmark),
                JmhParamsConverter.of(benchmark))
                .replace(',', '.');
    }
}
