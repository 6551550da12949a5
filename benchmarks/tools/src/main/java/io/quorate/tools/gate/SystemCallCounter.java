package io.quorate.tools.gate;

import io.quorate.benchmarks.process.ProcFiles;
import io.quorate.benchmarks.process.ProgramFinder;
import io.quorate.server.cli.BadInputException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Counts with strace the system calls by which another process sends, receives and waits. */
final class SystemCallCounter {
    private static final String NOT_TRACED = "TracerPid:\t0";
    /**
     * The system calls with which a member sends, receives and waits; {@code ?} marks those that
     * some architectures lack.
     */
    private static final String CALLS =
            "trace=%network,?epoll_wait,?epoll_pwait,?poll,?ppoll,sched_yield";
    private static final long STRACE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long STRACE_POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final Pattern RETURNED =
            Pattern.compile("(?<thread>\\d+) +(<\\.\\.\\. )?(?<name>\\w+).*\\) += .*");

    private SystemCallCounter() {
    }

    /**
     * Counts the process's calls while {@code work} runs. Returns -1, without running the work, if
     * strace is not available.
     */
    static long count(final long pid, final Runnable work) {
        if (ProgramFinder.find("strace").isEmpty()) {
            return -1;
        }
        try {
            final Path trace = Files.createTempFile("quorate", ".strace");
            try {
                final Process strace = new ProcessBuilder("strace", "-f", "-e", "raw=all",
                        "-e", CALLS, "-o", trace.toString(), "-p", Long.toString(pid))
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
                if (!isTraced(pid, strace)) {
                    return -1;
                }
                work.run();
                final boolean isWhole = strace.isAlive();
                strace.destroy();                        // it ends in order, and writes its trace
                strace.waitFor();
                final long calls = callsIn(Files.readAllLines(trace));
                if (!isWhole || calls == 0) {
                    throw new BadInputException("strace ended early or recorded no system call of"
                            + " process " + pid + "; check that " + trace.getParent() + " has free"
                            + " space, and run the gate again");
                }
                return calls;
            } finally {
                Files.delete(trace);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot count system calls with strace", e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for strace", e);
        }
    }

    /**
     * Counts the calls that have returned in a trace, whose lines begin with the id of a thread.
     * Yields, and the polls after them that find nothing, are left out, as their number depends on
     * timing. A poll that finds something counts, like the sleep that it saves.
     */
    static long callsIn(final List<String> trace) {
        final Set<String> yielders = new HashSet<>();
        long calls = 0;
        for (final String line : trace) {
            final Matcher call = RETURNED.matcher(line);
            if (!call.matches()) {
                continue;
            }
            if (call.group("name").equals("sched_yield")) {
                yielders.add(call.group("thread"));
            } else if (!yielders.remove(call.group("thread")) || !line.endsWith("= 0")) {
                calls++;
            }
        }
        return calls;
    }

    /** Waits until strace traces all threads; false if strace exited for lack of permission. */
    private static boolean isTraced(final long pid, final Process strace) {
        final long deadlineNs = System.nanoTime() + STRACE_TIMEOUT_NS;
        while (ProcFiles.threads(pid).stream().anyMatch(
                thread -> ProcFiles.lines(thread.resolve("status")).contains(NOT_TRACED))) {
            if (!strace.isAlive() || System.nanoTime() - deadlineNs > 0) {
                strace.destroy();
                return false;
            }
            LockSupport.parkNanos(STRACE_POLL_NS);
        }
        return true;
    }
}
