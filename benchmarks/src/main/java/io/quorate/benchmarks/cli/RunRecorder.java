package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.process.TempDataDirectory;
import io.quorate.results.host.Environment;
import io.quorate.results.run.Git;
import io.quorate.results.run.InterruptedRun;
import io.quorate.results.run.RunFolder;
import io.quorate.results.run.RunInfo;
import io.quorate.results.run.RunPlan;
import io.quorate.server.cli.BadInputException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps a run's folder in {@code results/runs} while the run is under way. An interrupt ends the
 * forks; the folder stays marked as incomplete, or is deleted if nothing was measured.
 */
public final class RunRecorder implements AutoCloseable {
    private final RunFolder folder;
    private final Thread onInterrupt = new Thread(this::interrupted, "quorate-interrupted");
    private volatile boolean isInterrupted;

    /** Continues in an existing folder. */
    RunRecorder(final RunFolder folder) {
        this.folder = folder;
        Runtime.getRuntime().addShutdownHook(onInterrupt);
    }

    /**
     * Creates the folder of a new run of this build.
     *
     * @param versions the resource that says what this jar is made of
     * @param jvm      facts about the JVM of the forks; none if it is like this one
     */
    public static RunFolder newFolder(final RunPlan plan, final String versions,
            final Map<String, String> jvm) {
        final Environment here = Environment.capture(
                TempDataDirectory.parent(plan.settings().getOrDefault("dir", "")), read(versions));
        final Map<String, Map<String, String>> sections = new LinkedHashMap<>(here.sections());
        if (!jvm.isEmpty()) {
            sections.put("jvm", jvm);
        }
        return RunFolder.create(results(), plan, new Environment(sections));
    }

    /**
     * Finds the newest interrupted run with this name and command line, of a build of that commit.
     *
     * @throws BadInputException if there is none
     */
    static InterruptedRun interrupted(final String name, final List<String> commandLine,
            final Git git) {
        return InterruptedRun.newest(results(), name, commandLine, git)
                .orElseThrow(() -> new BadInputException("there is no interrupted run of "
                        + RunInfo.shellCommand(commandLine)
                        + " at this commit; run it without --resume"));
    }

    /** Returns whether this build has an interrupted run with this name and command line. */
    public static boolean wasInterrupted(final String name, final List<String> commandLine) {
        return InterruptedRun.newest(results(), name, commandLine, Git.ofThisBuild()).isPresent();
    }

    /** The directory of all results. */
    static Path results() {
        return Path.of(System.getProperty("quorate.home", ""), "results");
    }

    private static Map<String, String> read(final String versions) {
        final Properties properties = new Properties();
        try (InputStream in = RunRecorder.class.getResourceAsStream(versions)) {
            properties.load(in);
        } catch (final IOException e) {
            throw new IllegalStateException("cannot read " + versions + " from the jar", e);
        }
        final Map<String, String> read = new TreeMap<>();
        properties.forEach((library, version) -> read.put((String) library, (String) version));
        return read;
    }

    /** Never returns after an interrupt: the fork that it ended has not failed, and is the last. */
    void awaitExitIfInterrupted() {
        while (isInterrupted) {
            LockSupport.park();
        }
    }

    private void interrupted() {
        isInterrupted = true;
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroy);
        final String resumeHint = resumeHint(folder.commandLine());
        if (folder.isEmpty() && !isOneOfSeveral(folder.commandLine())) {
            folder.discardIfEmpty();
            System.err.println("\nquorate: interrupted before anything was measured");
        } else {
            System.err.println("\nquorate: interrupted; " + folder.path() + " stays INCOMPLETE"
                    + resumeHint);
        }
    }

    /** Whether the command writes several run folders, which can only be resumed together. */
    private static boolean isOneOfSeveral(final List<String> commandLine) {
        return !commandLine.isEmpty() && commandLine.get(0).equals("compare");
    }

    /** Returns a hint on how to resume the run, to append to a message; empty if there is none. */
    public static String resumeHint(final List<String> commandLine) {
        return switch (commandLine.isEmpty() ? "" : commandLine.get(0)) {
            case "compare", "peers", "quick", "run" ->
                "; resume it with: " + RunInfo.shellCommand(commandLine) + " --resume";
            default -> "";
        };
    }

    /** The run's folder. */
    public RunFolder folder() {
        return folder;
    }

    /** Stops handling interrupts; the folder stays as it is. */
    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(onInterrupt);
        } catch (final IllegalStateException e) {
            return;     // the interrupt is being handled
        }
    }
}
