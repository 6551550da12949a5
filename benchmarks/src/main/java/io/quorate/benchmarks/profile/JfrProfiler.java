package io.quorate.benchmarks.profile;

import io.quorate.results.run.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.Collection;
import java.util.List;
import jdk.jfr.Configuration;
import jdk.jfr.Recording;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;

/**
 * Records the measured iterations of a fork with Java Flight Recorder, by {@code -prof jfr}: one
 * file a fork, in {@code jfr/} of the run's folder, or in the working directory outside of a
 * recorded run. JMH's own profiler of this name puts all parameters into the name of a directory,
 * which gets too long for a file system with as many as our benchmarks have.
 */
public final class JfrProfiler implements InternalProfiler {
    private final Path directory;
    private Recording recording;
    private int iterations;

    /**
     * Made by JMH in each fork.
     *
     * @param options empty, or {@code dir=} and where the files go
     * @throws IOException if the directory can't be made
     */
    public JfrProfiler(final String options) throws IOException {
        final String run = System.getProperty(RunFolder.PROPERTY);
        directory = Files.createDirectories(
                options.startsWith("dir=") ? Path.of(options.substring("dir=".length()))
                        : run == null ? Path.of("").toAbsolutePath() : in(Path.of(run)));
    }

    /** Where the recordings of a run are. */
    public static Path in(final Path run) {
        return run.resolve("jfr");
    }

    @Override
    public String getDescription() {
        return "A recording of the measured iterations by Java Flight Recorder, for each fork";
    }

    @Override
    public void beforeIteration(final BenchmarkParams benchmark, final IterationParams iteration) {
        if (ProfileFiles.isMeasured(iteration) && recording == null) {
            try {
                recording = new Recording(Configuration.getConfiguration("profile"));
            } catch (final IOException | ParseException e) {
                throw new IllegalStateException("this JVM has no JFR settings named profile", e);
            }
            recording.start();
        }
    }

    @Override
    public Collection<? extends Result<?>> afterIteration(final BenchmarkParams benchmark,
            final IterationParams iteration, final IterationResult result) {
        if (ProfileFiles.isMeasured(iteration)) {
            iterations++;
            if (iterations == iteration.getCount()) {
                write(ProfileFiles.next(directory, benchmark, "jfr"));
            }
        }
        return List.of();
    }

    private void write(final Path file) {
        try (Recording ended = recording) {
            ended.stop();
            ended.dump(file);
        } catch (final IOException e) {
            throw new IllegalStateException("cannot write the flight recording " + file, e);
        }
    }
}
