package io.quorate.benchmarks.process;

import io.quorate.JvmFlags;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs one program as a process, again after each end. The process ends with this JVM at the
 * latest, also if that is killed. One thread calls all methods.
 */
public class ChildProcess {
    private static final long END_SECONDS = 30;
    private static final int TOLD_LINES = 5;

    private final String name;
    private final Path log;
    private final ProcessBuilder builder;
    private Process process;                             // these three are null before a start
    private OrphanGuard guard;
    private ProcessThrottle throttle;
    private boolean isWanted;

    /**
     * A program that does not run yet.
     *
     * @param name for errors
     * @param log  the file for all that it prints
     */
    public ChildProcess(final String name, final List<String> command, final Path log) {
        this.name = name;
        this.log = log;
        builder = new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    }

    /**
     * Builds the command that runs {@code main} with this JVM's class path, Quorate's flags and
     * then {@code flags}.
     */
    public static List<String> java(final List<String> flags, final Class<?> main,
            final List<String> arguments) {
        return Stream.of(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()),
                JvmFlags.list(), flags,
                List.of("-cp", System.getProperty("java.class.path"), main.getName()), arguments)
                .flatMap(List::stream).toList();
    }

    /** Waits a limited time for a process to exit, ignoring interrupts; returns whether it did. */
    static boolean awaitExit(final Process process) {
        return !process.onExit().completeOnTimeout(process, END_SECONDS, TimeUnit.SECONDS).join()
                .isAlive();
    }

    /** Returns the modifiable environment variables for the next start of the process. */
    final Map<String, String> environment() {
        return builder.environment();
    }

    /** Removes leftovers of an ended process that would disturb the next one. */
    protected void clean() {
        // most programs cope with what they left
    }

    /** Starts the process, once the previous one has ended. */
    public final void start() {
        awaitEnd();
        OrphanGuard.unlessJvmEnds(name, this::launch);
        isWanted = true;
    }

    private void launch() {
        try {
            process = builder.start();
            guard = OrphanGuard.killing(process);
            throttle = new ProcessThrottle(guard);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot start " + name + " as a process", e);
        }
    }

    /** Kills the process with signal 9, without waiting: freeing its memory takes time. */
    public final void kill() {
        end(Process::destroyForcibly);
    }

    /** Asks the process to shut down with SIGTERM, without waiting. */
    public final void stop() {
        end(Process::destroy);
    }

    private void end(final Consumer<Process> signal) {
        isWanted = false;
        if (process != null) {
            signal.accept(process);
            throttle.close();                            // only now: it would go on before its end
        }
    }

    /**
     * Waits until a process that was killed or stopped has ended, and cleans up. Idempotent.
     *
     * @throws IllegalStateException if it does not end
     */
    public final void awaitEnd() {
        if (process == null) {
            return;
        }
        if (!awaitExit(process)) {
            throw new IllegalStateException(name + " does not end; its process id is " + pid());
        }
        guard.close();
        clean();
    }

    /** Returns the throttle that pauses or slows the process; empty while it does not run. */
    final Optional<ProcessThrottle> throttle() {
        return isWanted && process.isAlive() ? Optional.of(throttle) : Optional.empty();
    }

    /** Whether the process runs, and was neither paused nor told to end. */
    public boolean runs() {
        return isWanted && !throttle.isPaused() && process.isAlive();
    }

    /**
     * Throws if the process has ended by itself, or could not be slowed down.
     *
     * @throws IllegalStateException with the last lines that it printed
     */
    public final void checkFailure() {
        if (isWanted && !process.isAlive()) {
            throw new IllegalStateException(name + " ended by itself with exit code "
                    + process.exitValue() + ": " + lastLines(log));
        }
        if (isWanted) {
            throttle.requireWorks();
        }
    }

    /** The last lines of a log without stack frames, in one line for an error. */
    public static String lastLines(final Path log) {
        try {
            final List<String> lines = Files.readAllLines(log).stream()
                    .filter(line -> !line.startsWith("\tat ")).toList();
            return String.join(" | ",
                    lines.subList(Math.max(0, lines.size() - TOLD_LINES), lines.size()));
        } catch (final IOException e) {
            return "its log cannot be read: " + e;
        }
    }

    /** Returns the file that holds the process's output. */
    public final Path log() {
        return log;
    }

    /** Returns the handle of the most recently started process. */
    public final ProcessHandle handle() {
        return process.toHandle();
    }

    /** Returns the id of the most recently started process. */
    public final long pid() {
        return process.pid();
    }
}
