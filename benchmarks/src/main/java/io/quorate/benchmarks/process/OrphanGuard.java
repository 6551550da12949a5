package io.quorate.benchmarks.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * Ends a process or removes a directory when this JVM ends, in whatever way. A shutdown hook does
 * that for the newest guard first, so that processes end before their directory goes. If the JVM is
 * killed, a shell does it: it waits at a pipe, which the kernel then closes, and takes no processor
 * time before. The same shell sends signals, which is much cheaper than a program for each.
 */
public final class OrphanGuard implements AutoCloseable, Signaller {
    private static final String UNTIL_THE_PIPE_ENDS = "trap '' INT TERM HUP PIPE;"
            + " while read -r signal; do"
            + " kill -\"$signal\" \"$1\" && echo sent || echo failed; done; ";
    private static final Deque<OrphanGuard> OPEN = new ConcurrentLinkedDeque<>();
    private static boolean isJvmEnding;                  // guarded by the class

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(OrphanGuard::cleanUpAll, "clean up"));
    }

    private final String subject;
    private final Runnable cleanUp;
    private final Process shell;                         // null on a host without one

    private OrphanGuard(final String subject, final Runnable cleanUp, final String shellCleanUp) {
        this.subject = subject;
        this.cleanUp = cleanUp;
        shell = shell(UNTIL_THE_PIPE_ENDS + shellCleanUp, subject);
        OPEN.push(this);
    }

    private static Process shell(final String script, final String argument) {
        try {
            return new ProcessBuilder("sh", "-c", script, "quorate-orphan-guard", argument)
                    .redirectError(ProcessBuilder.Redirect.DISCARD).start();
        } catch (final IOException noShell) {
            return null;
        }
    }

    /** Starts a guard that kills {@code child}. Close it once the child has ended. */
    public static OrphanGuard killing(final Process child) {
        return new OrphanGuard(Long.toString(child.pid()),
                () -> ChildProcess.awaitExit(child.destroyForcibly()), "kill -9 \"$1\"");
    }

    /**
     * Starts a guard that asks {@code child} to end, so that it can clean up after itself. If this
     * JVM is killed, its children are asked too, because JMH leaves its fork behind.
     */
    public static OrphanGuard stopping(final Process child) {
        return new OrphanGuard(Long.toString(child.pid()), () -> {
            child.destroy();
            ChildProcess.awaitExit(child);
        }, "kill \"$1\" $(cat /proc/\"$1\"/task/*/children)");
    }

    /** Runs a guarded process with this JVM's input and output, and returns its exit code. */
    public static int run(final ProcessBuilder builder) throws IOException {
        final Process process = builder.inheritIO().start();
        final OrphanGuard guard = stopping(process);
        final int exitCode = process.onExit().join().exitValue();
        guard.close();
        return exitCode;
    }

    /** Starts a guard that removes {@code directory} shortly after this JVM has ended. */
    static OrphanGuard removing(final Path directory) {
        return new OrphanGuard(directory.toAbsolutePath().toString(),
                () -> DirectoryTree.remove(directory), "sleep 2; rm -rf -- \"$1\"");
    }

    /**
     * Makes this JVM exit within a few seconds of its parent. A fork whose JMH was killed would
     * otherwise go on, and disturb the next one.
     */
    public static void exitWithParent() {
        var _ = ProcessHandle.current().parent()
                .map(parent -> parent.onExit().thenRun(() -> Runtime.getRuntime().exit(1)));
    }

    /** Runs {@code start}, which starts a process, or throws if this JVM is shutting down. */
    static synchronized void unlessJvmEnds(final String name, final Runnable start) {
        if (isJvmEnding) {
            throw new IllegalStateException("cannot start " + name + " because this JVM is shutting"
                    + " down");
        }
        start.run();
    }

    private static synchronized void cleanUpAll() {
        isJvmEnding = true;
        for (final OrphanGuard guard : OPEN) {
            guard.cleanUp.run();
            guard.close();
        }
    }

    @Override
    public synchronized boolean signal(final String signal) {
        if (shell == null) {
            throw new IllegalStateException("this host has no program sh, which is needed to pause"
                    + " or slow down process " + subject);
        }
        try {
            shell.outputWriter(StandardCharsets.US_ASCII).append(signal).append('\n').flush();
            return "sent".equals(shell.inputReader(StandardCharsets.US_ASCII).readLine());
        } catch (final IOException shellHasEnded) {
            return false;
        }
    }

    @Override
    public void release() {
        close();
    }

    /** Stops the guard without running its clean-up. Idempotent. */
    @Override
    public void close() {
        OPEN.remove(this);
        if (shell != null) {
            shell.toHandle().destroyForcibly();          // Process.destroy would close the pipe too
            shell.onExit().join();
        }
    }

    /** The guarded process id or directory. */
    @Override
    public String toString() {
        return subject;
    }
}
