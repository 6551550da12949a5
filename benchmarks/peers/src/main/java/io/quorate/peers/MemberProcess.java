package io.quorate.peers;

import io.quorate.JvmFlags;
import io.quorate.benchmarks.rig.OrphanGuard;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A node that is a JVM of its own. The process ends with this JVM at the latest.
 */
public abstract class MemberProcess implements PeerNode {
    private static final long END_SECONDS = 30;
    private static final int SHOWN_LINES = 5;

    private final List<String> command = new ArrayList<>();
    private final Path log;
    private final Thread onExit = new Thread(this::kill, "end-member");
    private Process process;                             // null before the first start
    private OrphanGuard guard = OrphanGuard.NONE;
    private boolean isWanted;

    /**
     * A node that does not run yet.
     *
     * @param flags     of its JVM, besides those that Quorate's build has for every JVM
     * @param main      the class to run, of this JVM's class path
     * @param arguments of that class
     * @param log       the file for what the process prints
     */
    protected MemberProcess(final List<String> flags, final Class<?> main,
            final List<String> arguments, final Path log) {
        this.log = log;
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JvmFlags.list());
        command.addAll(flags);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(arguments);
        Runtime.getRuntime().addShutdownHook(onExit);
    }

    /** Removes what a killed process has left, if that would disturb the next one. */
    protected abstract void clean() throws IOException;

    /** Starts the process, once the one before it has ended. */
    @Override
    public final void start() {
        awaitEnd();
        try {
            clean();
            process = new ProcessBuilder(command).redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())).start();
            guard = OrphanGuard.killing(process);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot start a process that writes to " + log, e);
        }
        isWanted = true;
    }

    /** Kills the process with signal 9, and does not wait for its end. */
    @Override
    public final void kill() {
        isWanted = false;
        if (process != null) {
            process.destroyForcibly();
        }
    }

    private void awaitEnd() {
        try {
            if (process != null && !process.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
                throw new IllegalStateException("process " + process.pid() + " does not end");
            }
            guard.close();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Whether the process was started, and not killed since.
     *
     * @throws IllegalStateException if the process has ended by itself; the message has the last
     *                               lines that it printed
     */
    @Override
    public final boolean isAlive() {
        if (isWanted && !process.isAlive()) {
            throw new IllegalStateException("a node ended by itself with exit code "
                    + process.exitValue() + ": " + lastLines());
        }
        return isWanted;
    }

    private String lastLines() {
        try {
            final List<String> lines = Files.readAllLines(log);
            return String.join(" | ",
                    lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size()));
        } catch (final IOException e) {
            return "its output cannot be read: " + e;
        }
    }

    /** Processor time of the newest process, in nanoseconds. */
    final long cpuNs() {
        return ProcessTimes.cpuNs(process.toHandle());
    }

    /** Processor time of the newest process's JIT compiler, in nanoseconds. */
    final long compilerNs() {
        return ProcessTimes.compilerNs(process.toHandle());
    }

    /** Kills the process, waits for its end, and removes what it has left. */
    final void close() {
        kill();
        awaitEnd();
        try {
            clean();
            Runtime.getRuntime().removeShutdownHook(onExit);
        } catch (final IOException | IllegalStateException e) {
            return;      // the directory goes anyway; or this JVM is ending, and the hook has run
        }
    }
}
