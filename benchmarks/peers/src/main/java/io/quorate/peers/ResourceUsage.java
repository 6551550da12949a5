package io.quorate.peers;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import io.quorate.peers.adapter.PeerCluster;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * What this JVM, and a peer's processes besides it, have spent so far.
 *
 * @param clockNs        the reading of {@code System.nanoTime}, or the time between two
 * @param cpuNs          processor time of all threads, the client's included, in nanoseconds
 * @param compilerNs     time of the JIT compilers
 * @param allocatedBytes by all threads that live
 * @param hostNs         processor time of everything on this machine, and what its hypervisor took;
 *                       0 if the system does not count it
 */
record ResourceUsage(long clockNs, long cpuNs, long compilerNs, long allocatedBytes, long hostNs) {
    private static final Path COUNTED = Path.of("/proc/stat");
    private static final long TICK_NS = 10_000_000;
    private static final List<Integer> BUSY = List.of(1, 2, 3, 6, 7, 8);     // not idle, not iowait

    static ResourceUsage of(final PeerCluster peer) {
        return new ResourceUsage(System.nanoTime(), ownCpuNs() + peer.outsideCpuNs(),
                compilerNsOf(peer), allocated(), host());
    }

    /** Returns the processor time of this JVM alone. */
    static long ownCpuNs() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
    }

    /** Returns the time of the JIT compilers of this JVM and of a peer's processes. */
    static long compilerNsOf(final PeerCluster peer) {
        return peer.outsideCompilerNs() + TimeUnit.MILLISECONDS.toNanos(
                ManagementFactory.getCompilationMXBean().getTotalCompilationTime());
    }

    private static long allocated() {
        final ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        long sum = 0;
        for (final long bytes : threads.getThreadAllocatedBytes(threads.getAllThreadIds())) {
            sum += Math.max(0, bytes);      // -1 for a thread that has just ended
        }
        return sum;
    }

    ResourceUsage since(final ResourceUsage earlier) {
        return new ResourceUsage(clockNs - earlier.clockNs, cpuNs - earlier.cpuNs,
                compilerNs - earlier.compilerNs, allocatedBytes - earlier.allocatedBytes,
                hostNs - earlier.hostNs);
    }

    /** The share of the host's processor time that other processes used meanwhile. */
    double othersShare() {
        return Math.max(0, (double) (hostNs - cpuNs) / clockNs / processors());
    }

    /** Counts the machine's processors; the JVM may have been told another number. */
    private static long processors() {
        try (Stream<String> lines = Files.lines(COUNTED)) {
            return Math.max(1, lines.filter(line -> line.matches("cpu\\d.*")).count());
        } catch (final IOException e) {
            return 1;                                    // not Linux, so nothing is counted
        }
    }

    private static long host() {
        try (BufferedReader file = Files.newBufferedReader(COUNTED)) {
            final String[] ticks = file.readLine().split(" +", -1);
            return BUSY.stream().mapToLong(column -> Long.parseLong(ticks[column])).sum() * TICK_NS;
        } catch (final IOException e) {
            return 0;                                    // not Linux
        }
    }
}
