package io.quorate.results;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Resumes a run that was interrupted: forks that ended are kept, and what the one under way left is
 * moved to {@code broken/}. Only for runs that start JMH once for each fork, as comparisons do:
 * then each of JMH's files is a fork that ended.
 */
public final class InterruptedRun {
    private static final String BROKEN = "broken";

    private final Path run;

    private InterruptedRun(final Path run) {
        this.run = run;
    }

    /**
     * Finds the newest interrupted run with this {@code name} and {@code commandLine}, at the
     * commit of the running build.
     *
     * @param results the directory {@code results}
     */
    public static Optional<InterruptedRun> newest(
            final Path results, final String name, final List<String> commandLine) {
        return newest(results, name, commandLine, Git.ofThisBuild());
    }

    /** Finds the newest interrupted run of a build of that commit. */
    public static Optional<InterruptedRun> newest(final Path results, final String name,
            final List<String> commandLine, final Git git) {
        final Path runs = results.resolve("runs");
        if (!Files.isDirectory(runs)) {
            return Optional.empty();
        }
        try (Stream<Path> folders = Files.list(runs)) {
            return folders
                    .filter(folder -> Files.exists(folder.resolve(RunFolder.INCOMPLETE)))
                    .filter(folder -> isOf(folder, name, commandLine, git))
                    .max(Path::compareTo)
                    .map(InterruptedRun::new);
        } catch (final IOException e) {
            throw new ResultsException("cannot list " + runs + ": " + Json.reason(e), e);
        }
    }

    private static boolean isOf(final Path folder, final String name,
            final List<String> commandLine, final Git git) {
        if (!Files.exists(folder.resolve(RunInfo.FILE))) {
            return false;                    // interrupted as it began
        }
        final RunInfo info = RunInfo.read(folder);
        return info.name().equals(name) && commandLine.equals(info.commandLine())
                && info.git().equals(git);
    }

    /** The run's folder. */
    public Path path() {
        return run;
    }

    /** The settings with which it began. */
    public Map<String, String> settings() {
        return RunInfo.read(run).settings();
    }

    /** Returns the number of forks that finished. */
    public int forks() {
        try {
            int forks = 0;
            for (final Path file : jmhFiles()) {
                forks += JmhJson.isWhole(file) ? 1 : 0;
            }
            return forks;
        } catch (final IOException e) {
            throw new ResultsException("cannot look into " + run + ": " + Json.reason(e), e);
        }
    }

    /**
     * Reopens the run's folder, after setting aside what the interrupted fork has left. Host noise
     * is recorded only from now on.
     *
     * @throws ResultsException if a file cannot be moved
     */
    public RunFolder resume() {
        final int ended = forks();
        try {
            for (final Path file : jmhFiles()) {
                if (!JmhJson.isWhole(file)) {
                    Files.delete(file);      // JMH makes it first; a full disk takes half of it
                }
            }
            final List<Path> parts = ForkOutputMerger.children(run.resolve(RunPart.PARTS));
            setAside(run, parts.subList(Math.min(ended, parts.size()), parts.size()));
            return RunFolder.reopened(run, RunInfo.read(run));
        } catch (final IOException e) {
            throw new ResultsException("cannot go on with " + run + ": " + Json.reason(e), e);
        }
    }

    /**
     * Resumes a run that keeps its own record of finished forks.
     *
     * @param from when the last finished fork ended
     */
    public RunFolder resume(final Instant from) {
        setAside(run, from);
        return RunFolder.reopened(run, RunInfo.read(run));
    }

    /** Moves the records of JVMs that started at or after {@code from} to {@code broken/}. */
    public static void setAside(final Path run, final Instant from) {
        try {
            setAside(run, ForkOutputMerger.children(run.resolve(RunPart.PARTS)).stream()
                    .filter(part -> RunPart.startedMillis(part) >= from.toEpochMilli()).toList());
        } catch (final IOException e) {
            throw new ResultsException("cannot set aside what is broken in " + run + ": "
                    + Json.reason(e), e);
        }
    }

    private static void setAside(final Path run, final List<Path> parts) throws IOException {
        for (final Path part : parts) {
            Files.move(part, Files.createDirectories(run.resolve(BROKEN))
                    .resolve(part.getFileName()));
        }
    }

    private List<Path> jmhFiles() throws IOException {
        return ForkOutputMerger.children(run.resolve("jmh"));
    }
}
