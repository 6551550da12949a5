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
