package io.quorate.benchmarks.deployed;

import io.quorate.benchmarks.process.ProcFiles;
import io.quorate.benchmarks.process.ProgramFinder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Counts the system calls of another process of this host, by strace. */
final class SyscallTracer {
    private static final String NOT_TRACED = "TracerPid:\t0";
    /**
     * The system calls with which a member sends, receives and waits; {@code ?} marks those that
     * some architectures lack.
     */
    private static final String CALLS =
            "trace=%network,?epoll_wait,?epoll_pwait,?poll,?ppoll,sched_yield";
    private static final int CALLS_COLUMN = 3;
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private SyscallTracer() {
    }

    /**
     * Counts the process's system calls that send, receive or wait while {@code work} runs. Polling
     * calls are left out, as their number depends on timing. Returns -1, without running the work,
     * if strace is not available.
     */
    static long calls(final long pid, final Runnable work) {
        if (ProgramFinder.find("strace").isEmpty()) {
            return -1;
        }
        try {
            final Path table = Files.createTempFile("quorate", ".strace");
            try {
                final Process strace = new ProcessBuilder("strace", "-f", "-c", "-e", CALLS,
                        "-o", table.toString(), "-p", Long.toString(pid))
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
                if (!isTraced(pid, strace)) {
                    return -1;
                }
                work.run();
                strace.destroy();                        // it ends in order, and writes its table
                strace.waitFor();
                final List<String> rows = Files.readAllLines(table);
                return callsOf("total", rows) - 2 * callsOf("sched_yield", rows);
            } finally {
                Files.delete(table);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot count system calls with strace", e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while strace counts", e);
        }
    }

    private static long callsOf(final String name, final List<String> rows) {
        return rows.stream().filter(row -> row.endsWith(name))
                .mapToLong(row -> Long.parseLong(row.strip().split(" +", -1)[CALLS_COLUMN])).sum();
    }

    /** Waits until strace traces all threads; false if strace exited for lack of permission. */
    private static boolean isTraced(final long pid, final Process strace) {
        final long deadlineNs = System.nanoTime() + PATIENCE_NS;
        while (ProcFiles.threads(pid).stream().anyMatch(
                thread -> ProcFiles.lines(thread.resolve("status")).contains(NOT_TRACED))) {
            if (!strace.isAlive() || System.nanoTime() - deadlineNs > 0) {
                strace.destroy();
                return false;
            }
            LockSupport.parkNanos(LOOK_NS);
        }
        return true;
    }
}
