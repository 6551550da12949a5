package io.quorate.benchmarks.deployed;

import io.quorate.benchmarks.process.ProcessCpuTime;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Checks that each member's process has run during a measurement. Without one of them the figure
 * would be that of a smaller cluster. Only on Linux does it notice a process that was stopped.
 */
public final class RunningMembers {
    private static final boolean HAS_TIMES = Files.exists(Path.of("/proc/self/schedstat"));

    private final List<ProcessHandle> processes;
    private final List<ProcessCpuTime> before;

    /** Call it just before the measurement. */
    public RunningMembers(final List<ProcessHandle> processes) {
        this.processes = processes;
        before = processes.stream().map(RunningMembers::timeOf).toList();
    }

    private static ProcessCpuTime timeOf(final ProcessHandle process) {
        if (!process.isAlive()) {
            throw failure(process, "has ended");
        }
        return HAS_TIMES ? ProcessCpuTime.of(process) : ProcessCpuTime.NONE;
    }

    /** Throws {@link IllegalStateException} if a process has ended, or has not run since. */
    public void requireAllRan() {
        for (int i = 0; i < processes.size(); i++) {
            final ProcessCpuTime now = timeOf(processes.get(i));
            if (now.allNs() > 0 && now.equals(before.get(i))) {
                throw failure(processes.get(i), "has not run during a measurement");
            }
        }
    }

    private static IllegalStateException failure(final ProcessHandle process, final String what) {
        return new IllegalStateException("the member with pid " + process.pid() + " " + what
                + ", so the result would be for a smaller cluster; run it again");
    }
}
