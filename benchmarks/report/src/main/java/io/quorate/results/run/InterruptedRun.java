package io.quorate.results.run;

import io.quorate.results.Json;
import io.quorate.results.ResultsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds and resumes a run that was interrupted: forks that ended are kept, and what the one under
 * way left is set aside (see {@link PendingFork}).
 */
public final class InterruptedRun {
    private final Path run;

    private InterruptedRun(final Path run) {
        this.run = run;
    }

    /**
     * Finds the newest interrupted run with this name and command line, of a build of that commit.
     *
     * @param results the directory {@code results}
     */
    public static Optional<InterruptedRun> newest(final Path results, final String name,
            final List<String> commandLine, final Git git) {
        return named(results, name).filter(run -> !run.isFinished()).filter(run -> {
            final RunInfo info = RunInfo.read(run.run);
            return commandLine.equals(info.commandLine()) && info.git().equals(git);
        }).findFirst();
    }

    /** Returns all runs of that name, also the finished ones, from the newest to the oldest. */
    public static Stream<InterruptedRun> named(final Path results, final String name) {
        return all(results).filter(each -> RunInfo.read(each.run).name().equals(name));
    }

    /** Returns the runs of all names, in the same order. */
    public static Stream<InterruptedRun> all(final Path results) {
        try {
            return ForkOutputMerger.children(results.resolve("runs")).reversed().stream()
                    .filter(folder -> Files.exists(folder.resolve(RunInfo.FILE)))
                    .map(InterruptedRun::new);
        } catch (final IOException e) {
            throw Json.unreadable(results.resolve("runs"), e);
        }
    }

    public boolean isFinished() {
        return !Files.exists(run.resolve(RunFolder.INCOMPLETE));
    }

    /** The run's folder. */
    public Path path() {
        return run;
    }

    /** The settings with which it began. */
    public Map<String, String> settings() {
        return RunInfo.read(run).settings();
    }

    /**
     * Reopens the run's folder, after setting aside what the interrupted fork has left. Host noise
     * is recorded only from now on.
     *
     * @throws ResultsException if a file cannot be moved
     */
    public RunFolder resume() {
        PendingFork.setAside(run);
        return RunFolder.reopened(run, RunInfo.read(run));
    }
}
