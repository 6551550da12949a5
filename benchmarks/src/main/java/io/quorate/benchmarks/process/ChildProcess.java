package io.quorate.benchmarks.process;

import io.quorate.JvmFlags;
import io.quorate.internal.threads.ThreadJoiner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs one program as a process on any {@link Host}, again after each end. The process ends with
 * this JVM at the latest, also if that is killed. One thread calls all methods.
 */
public class ChildProcess {
    private static final long END_SECONDS = 30;
    private static final int TOLD_LINES = 5;

    private final String name;
    private final Host host;
    private final Path log;
    private final ProcessBuilder builder;
    private Process process;                             // these three are null before a start
    private Signaller guard;
    private ProcessThrottle throttle;
    private boolean isWanted;

    /** A program of this machine that does not run yet. */
    public ChildProcess(final String name, final List<String> command, final Path log) {
        this(name, Host.LOOPBACK, command, log);
    }

    /**
     * A program that does not run yet.
     *
     * @param name for errors
     * @param log  the file on that host for all that it prints
     */
    public ChildProcess(final String name, final Host host, final List<String> command,
            final Path log) {
        this.name = name;
        this.host = host;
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
            process = host.start(builder);
            guard = process instanceof Signaller guarded ? guarded : OrphanGuard.killing(process);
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
            throw new IllegalStateException(name + " did not exit; its process id is " + pid());
        }
        guard.release();
        clean();
    }

    /** Returns the throttle that pauses or slows the process; empty while it does not run. */
    final Optional<ProcessThrottle> throttle() {
        return isWanted && process.isAlive() ? Optional.of(throttle) : Optional.empty();
    }

    /** Pauses the process with SIGSTOP, or resumes it. Does nothing while it does not run. */
    public final void pause(final boolean isStill) {
        throttle().ifPresent(running -> running.pause(isStill));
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
            throw new IllegalStateException(name + " exited unexpectedly with code "
                    + process.exitValue() + ": " + lastLines());
        }
        if (isWanted) {
            throttle.requireWorks();
        }
    }

    /** Returns the last lines that the process has printed, in one line for an error. */
    public final String lastLines() {
        final Path file = log;
        return host.call(() -> lastLines(file));
    }

    /** The last lines of a local log without stack frames, in one line for an error. */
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

    /** Returns the arguments that tune a JVM, for the record of a run. */
    public final List<String> jvmFlags() {
        return builder.command().stream().filter(word -> word.startsWith("-X")).toList();
    }

    /** Returns the host that the process runs on. */
    public final Host host() {
        return host;
    }

    /** Returns the anonymous resident memory of the process, in bytes. */
    public final long memoryBytes() {
        final long pid = pid();
        return host.call(() -> ProcFiles.memoryBytes(pid));
    }

    /** Returns the file on its host that holds the process's output. */
    public final Path log() {
        return log;
    }

    /** Returns the handle of the most recently started process. */
    public final ProcessHandle handle() {
        return process.toHandle();
    }

    /** Returns the id that the most recently started process has on its host. */
    public final long pid() {
        return process.pid();
    }

    /**
     * Pauses a process, or slows it down: a thread then stops and resumes it in turns. The process
     * is resumed when this is closed. One thread calls the methods.
     */
    static final class ProcessThrottle implements AutoCloseable {
        private static final int STILL_PER_GOING = 9;
        private static final long GOING_NS_MIN = TimeUnit.MILLISECONDS.toNanos(2);

        private final Signaller guard;
        private boolean isPaused;
        private boolean isResting;                           // in its turn, for it is slow
        private boolean isStopped;                           // what it was told last
        private Thread turns;                                // null while it is not slow
        private volatile long slownessNs;
        private volatile IllegalStateException failure;

        /** Takes the guard of a running process, which sends the signals. */
        ProcessThrottle(final Signaller guard) {
            this.guard = guard;
        }

        /** Returns how long a throttled process runs between pauses of {@code stillNs}. */
        static long goingNs(final long stillNs) {
            return Math.max(GOING_NS_MIN, stillNs / STILL_PER_GOING);
        }

        /** Pauses the process, or resumes it. */
        synchronized void pause(final boolean isStill) {
            isPaused = isStill;
            signal();
        }

        boolean isPaused() {
            return isPaused;
        }

        private synchronized void rest(final boolean isStill) {
            isResting = isStill;
            signal();
        }

        private void signal() {
            final boolean isWanted = isPaused || isResting;
            final String signal = isWanted ? "STOP" : "CONT";
            if (isWanted != isStopped && !guard.signal(signal)) {
                throw new IllegalStateException("process " + guard + " cannot be sent SIG"
                        + signal);
            }
            isStopped = isWanted;
        }

        /** Pauses the process repeatedly for {@code byNs} each time; 0 ends the throttling. */
        void slow(final long byNs) {
            slownessNs = byNs;
            if (byNs > 0 && turns == null) {
                turns = new Thread(this::takeTurns, "quorate-scenario-slow");
                turns.setDaemon(true);
                turns.start();
            } else if (byNs == 0 && turns != null) {
                endTurns();
                requireWorks();
                rest(false);
            }
        }

        private void takeTurns() {
            try {
                for (long byNs = slownessNs; byNs > 0; byNs = slownessNs) {
                    rest(true);
                    await(byNs);
                    rest(false);
                    await(goingNs(byNs));
                }
            } catch (final IllegalStateException e) {
                failure = e;
            }
        }

        private void await(final long spanNs) {
            final long endNs = System.nanoTime() + spanNs;
            for (long leftNs = spanNs; leftNs > 0 && slownessNs > 0;
                    leftNs = endNs - System.nanoTime()) {
                LockSupport.parkNanos(leftNs);
            }
        }

        /**
         * Throws if the process could not be slowed down.
         *
         * @throws IllegalStateException if a signal to stop or resume it has failed
         */
        void requireWorks() {
            if (failure != null) {
                throw failure;
            }
        }

        /** Resumes the process, if it still runs. Idempotent. */
        @Override
        public void close() {
            endTurns();
            if (isStopped) {
                guard.signal("CONT");
                isStopped = false;
            }
        }

        private void endTurns() {
            slownessNs = 0;
            if (turns != null) {
                LockSupport.unpark(turns);
                ThreadJoiner.awaitEnd(turns);
                turns = null;
            }
        }
    }
}
