package io.quorate.benchmarks.profile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.runner.IterationType;

/** Names the files that profilers write: the benchmark's short name and a number for each fork. */
public final class ProfileFiles {
    /** The flag of a warm-up fork, of which no profile is written. */
    public static final String WARM_UP_FLAG = "-Dquorate.warm-up=true";

    private ProfileFiles() {
    }

    /** Returns whether to profile this iteration: it is measured, and not in a warm-up fork. */
    static boolean isMeasured(final IterationParams iteration) {
        return iteration.getType() == IterationType.MEASUREMENT
                && !Boolean.getBoolean("quorate.warm-up");
    }

    /** Shortens a benchmark's full name, for example to {@code FailoverTime.failover}. */
    static String shortName(final BenchmarkParams benchmark) {
        final String full = benchmark.getBenchmark();
        return full.substring(full.lastIndexOf('.', full.lastIndexOf('.') - 1) + 1)
                .replace("Benchmark.", ".");
    }

    /** Returns the path of the next profile file, with the lowest number that no fork has used. */
    static Path next(final Path directory, final BenchmarkParams benchmark, final String ending) {
        for (int number = 1;; number++) {
            final Path file = directory.resolve(
                    String.format(Locale.ROOT, "%s-%02d.%s", shortName(benchmark), number, ending));
            if (!Files.exists(file)) {
                return file;
            }
        }
    }

    /** All files below a directory with that ending, in the order of their names. */
    public static List<Path> in(final Path directory, final String ending) {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> tree = Files.walk(directory)) {
            return tree.filter(file -> file.toString().endsWith("." + ending)).sorted().toList();
        } catch (final IOException e) {
            throw new IllegalStateException("cannot list " + directory, e);
        }
    }
}
