package io.quorate.benchmarks.process;

import io.quorate.internal.os.JitThreadDetector;
import io.quorate.server.cli.BadInputException;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * What the threads of another process have taken of the processors. A JVM without load compiles for
 * some minutes what its timers run, so its compiler threads are told apart.
 *
 * @param otherNs    of all threads but the compiler's, in nanoseconds
 * @param compilerNs of the JIT compiler's threads
 */
public record ProcessCpuTime(long otherNs, long compilerNs) implements Serializable {
    public static final ProcessCpuTime NONE = new ProcessCpuTime(0, 0);

    /** Reads the processor time that a process's live threads have used since it started. */
    public static ProcessCpuTime of(final ProcessHandle process) {
        final long pid = process.pid();
        return RemoteProcessHandle.onHostOf(process, () -> of(pid));
    }

    /** Reads the same of a process on this machine. Only Linux tells the compiler's part. */
    public static ProcessCpuTime of(final long pid) {
        if (!ProcFiles.IS_LINUX) {
            return new ProcessCpuTime(ProcessHandle.of(pid).map(ProcessCpuTime::cpuNs).orElse(0L),
                    0);
        }
        return ProcFiles.threads(pid).stream().map(ProcessCpuTime::ofThread)
                .reduce(NONE, ProcessCpuTime::plus);
    }

    /**
     * The processor time that a process has used since its start; 0 if the system does not report
     * it.
     */
    public static long cpuNs(final ProcessHandle process) {
        return process.info().totalCpuDuration().map(Duration::toNanos).orElse(0L);
    }

    /**
     * Returns the processor time of a process's JIT compiler; 0 if it has none or it is unknown.
     */
    public static long compilerNsOf(final ProcessHandle process) {
        final long pid = process.pid();
        return RemoteProcessHandle.onHostOf(process, () -> compilerNsOf(pid));
    }

    private static long compilerNsOf(final long pid) {
        try {
            return of(pid).compilerNs();
        } catch (final BadInputException hasEnded) {
            return 0;
        }
    }

    /** Measures for that long, and returns the processor time of the busiest member. */
    public static ProcessCpuTime ofBusiest(final ProcessCluster cluster, final long forNs) {
        final List<MemberProcess> members = cluster.members();
        final List<ProcessCpuTime> before =
                members.stream().map(each -> of(each.handle())).toList();
        LockSupport.parkNanos(forNs);
        return IntStream.range(0, members.size())
                .mapToObj(i -> of(members.get(i).handle()).minus(before.get(i)))
                .max(Comparator.comparingLong(ProcessCpuTime::allNs)).orElse(NONE);
    }

    private static ProcessCpuTime ofThread(final Path thread) {
        try {
            final long ns = JitThreadDetector.cpuNs(thread);
            return JitThreadDetector.isCompiler(thread) ? new ProcessCpuTime(0, ns)
                    : new ProcessCpuTime(ns, 0);
        } catch (final IOException hasEnded) {
            return NONE;
        }
    }

    private ProcessCpuTime plus(final ProcessCpuTime more) {
        return new ProcessCpuTime(otherNs + more.otherNs, compilerNs + more.compilerNs);
    }

    ProcessCpuTime minus(final ProcessCpuTime before) {
        return new ProcessCpuTime(otherNs - before.otherNs, compilerNs - before.compilerNs);
    }

    public long allNs() {
        return otherNs + compilerNs;
    }
}
