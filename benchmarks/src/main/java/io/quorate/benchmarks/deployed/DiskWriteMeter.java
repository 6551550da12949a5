package io.quorate.benchmarks.deployed;

import io.quorate.benchmarks.load.ClosedLoop;
import io.quorate.benchmarks.process.ProcessCluster;
import io.quorate.benchmarks.process.ProcessClusterPlan;
import io.quorate.benchmarks.remote.PutTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts the bytes that a deployed member with {@code fsync} writes to its disk, while a client
 * keeps 1,024 commands outstanding. Files of the log are short, so that they are soon used again: a
 * new file is filled with zeros first, which a member that has run for a while no longer does.
 */
public final class DiskWriteMeter {
    private static final int SIZE = 3;
    private static final int WINDOW = 1024;
    /** Bytes of commands in a round: the log goes round more than once. */
    private static final int ROUND_BYTES = 8 << 20;
    private static final int ROUNDS = 3;
    private static final int BYTES_BESIDE_VALUE = 40;    // a put's head and key, about
    private static final String WRITTEN = "write_bytes:";

    private DiskWriteMeter() {
    }

    /**
     * Starts a cluster, counts the bytes that the leader writes per thousand commits of each
     * length, and stops the cluster. Each count is the lowest of several rounds. There are no
     * counts if the kernel keeps none, or if the directory is in memory.
     */
    public static SortedMap<String, Long> count() {
        final SortedMap<String, Long> counts = new TreeMap<>();
        try (ProcessCluster cluster = new ProcessCluster(ProcessClusterPlan.ofExamples(SIZE)
                .set("durability", "fsync").set("storage", "mapped").set("segment", "1MiB")
                .set("snapshot.bytes", "2MiB").set("snapshot.keep", "2000"))) {
            final long pid = cluster.awaitLeader().pid();
            for (final int payload : CommitSyscallMeter.PAYLOADS) {
                try (PutTarget target = new PutTarget(cluster.remote(), WINDOW, payload)) {
                    final long bytes = count(pid, target, payload);
                    if (bytes > 0) {
                        counts.put("commits_1000.bytes_" + payload + ".leader.written_bytes",
                                bytes);
                    }
                }
            }
        }
        return counts;
    }

    private static long count(final long pid, final PutTarget target, final int payload) {
        final ClosedLoop loop = new ClosedLoop(target, WINDOW, payload);
        final int commands = ROUND_BYTES / (payload + BYTES_BESIDE_VALUE);
        long least = Long.MAX_VALUE;
        for (int round = 0; round < ROUNDS; round++) {
            final long before = writtenBytes(pid);
            loop.complete(commands);
            least = Math.min(least, writtenBytes(pid) - before);
        }
        loop.drain();
        target.verify();
        return least * 1000 / commands;
    }

    /**
     * Returns the bytes that a process has written. The kernel counts a page whenever it becomes
     * dirty, and so again after each sync.
     */
    private static long writtenBytes(final long pid) {
        try {
            return Files.readAllLines(Path.of("/proc", Long.toString(pid), "io")).stream()
                    .filter(line -> line.startsWith(WRITTEN))
                    .mapToLong(line -> Long.parseLong(line.substring(WRITTEN.length()).strip()))
                    .sum();
        } catch (final IOException notCounted) {
            return 0;
        }
    }
}
