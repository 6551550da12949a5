package io.quorate.results.run;

import io.quorate.results.HistogramFiles;
import io.quorate.results.Json;
import io.quorate.results.ResultsException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import org.HdrHistogram.Histogram;

/**
 * What one JVM contributes to a run, in a directory of its own so that forks never share a file:
 * {@code parts/<start time>-<pid>/} with {@code trials.csv}, {@code noise.csv}
 * and {@code hist/}.
 * {@link RunFolder#finish} gathers the parts.
 *
 * <p>For a benchmark started outside of a run, such as by plain JMH, a part drops everything.
 * Thread-safe. Every call writes through, so a killed JVM loses at most the line it was writing.
 */
public final class RunPart implements AutoCloseable {
    /** The system property that tells a JVM with several cases when the current one began. */
    public static final String STARTED = "quorate.started";

    static final String PARTS = "parts";
    static final String TRIALS = "trials.csv";
    static final String HIST = "hist";

    private final Optional<Path> directory;
    private TrialsCsvFile.Writer trials;

    private RunPart(final Optional<Path> directory) {
        this.directory = directory;
    }

    /** The part of this JVM in the run that {@link RunFolder#PROPERTY} names, if it names one. */
    public static RunPart ofThisJvm() {
        return new RunPart(Optional.ofNullable(System.getProperty(RunFolder.PROPERTY))
                .map(run -> of(Path.of(run), started(), ProcessHandle.current().pid())));
    }

    /** The part of the JVM with that start time and process id. */
    public static RunPart in(final Path run, final long startedMillis, final long pid) {
        return new RunPart(Optional.of(of(run, startedMillis, pid)));
    }

    private static Path of(final Path run, final long startedMillis, final long pid) {
        // names sort by time: forks are numbered in the order in which they ran
        return run.resolve(PARTS)
                .resolve(String.format(Locale.ROOT, "%013d-%d", startedMillis, pid));
    }

    /** Returns the start time of the JVM that wrote {@code part}. */
    static long startedMillis(final Path part) {
        final String name = part.getFileName().toString();
        return Long.parseLong(name.substring(0, name.indexOf('-')));
    }

    private static long started() {
        return Long.getLong(STARTED, ManagementFactory.getRuntimeMXBean().getStartTime());
    }

    /** Whether this part has a directory to write to; otherwise records are discarded. */
    public boolean isRecording() {
        return directory.isPresent();
    }

    /** Appends one trial. Its fork number is given later, when the parts are gathered. */
    public synchronized void record(final Trial trial) {
        if (directory.isEmpty()) {
            return;
        }
        if (trials == null) {
            trials = TrialsCsvFile.append(made(directory.get()).resolve(TRIALS));
        }
        trials.write(trial);
    }

    /**
     * Appends one trial's timeline. Only the timelines of selected trials are kept when the run
     * ends.
     */
    public synchronized void record(final Timeline timeline) {
        directory.ifPresent(part -> timeline.append(made(part).resolve(Timeline.PART)));
    }

    /** Appends what disturbed one iteration. */
    public synchronized void record(final IterationNoise noise) {
        directory.ifPresent(part -> IterationNoise
                .append(made(part).resolve(IterationNoise.FILE), noise));
    }

    /**
     * Appends the histogram of one interval, such as a JMH iteration, to {@code hist/<name>.hlog}.
     *
     * @param name     names what is measured and its settings, such as {@code commit_window=1024};
     *                 letters, digits and {@code . - _ =}
     * @param tag      sets series of one log apart, such as {@code intended}; empty for none.
     * @param interval values in nanoseconds, with start and end time stamps set.
     */
    public synchronized void record(final String name, final String tag, final Histogram interval) {
        if (!name.matches("[A-Za-z0-9._=-]+")) {
            throw new IllegalArgumentException("invalid histogram name: '" + name + "'");
        }
        directory.ifPresent(part -> HistogramFiles.append(
                made(part.resolve(HIST)).resolve(HistogramFiles.fileName(name)), tag, interval));
    }

    private static Path made(final Path directory) {
        try {
            return Files.createDirectories(directory);
        } catch (final IOException e) {
            throw new ResultsException("cannot create " + directory + ": " + Json.reason(e), e);
        }
    }

    @Override
    public synchronized void close() {
        if (trials != null) {
            trials.close();
            trials = null;
        }
    }
}
