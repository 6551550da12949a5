package io.quorate.benchmarks.deployed;

import io.quorate.benchmarks.load.ClosedLoop;
import io.quorate.benchmarks.process.MemberProcess;
import io.quorate.benchmarks.process.ProcessCluster;
import io.quorate.benchmarks.process.ProcessClusterPlan;
import io.quorate.benchmarks.remote.PutLoadTarget;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Counts what a thousand commits cost the members of a deployed cluster of three, for each length
 * of commands. Each count is the lowest of several rounds, as other work of the processes or the
 * host only adds to it.
 */
public final class DeployedCostMeter {
    private static final int SIZE = 3;
    private static final List<Integer> PAYLOADS = List.of(32, 1 << 10);
    private static final int WARM_UP = 20_000;
    private static final int ROUND = 1_000;
    private static final int ROUNDS = 10;
    private static final int TRACED_ROUNDS = 4;          // of each member; half for later lengths
    private static final int DISK_WINDOW = 1024;
    /** Bytes of commands in a round on disk: the log goes round more than once. */
    private static final int DISK_ROUND_BYTES = 8 << 20;
    private static final int DISK_ROUNDS = 3;
    private static final int BYTES_BESIDE_VALUE = 40;    // a put's head and key, about

    private final SortedMap<String, Long> counts = new TreeMap<>();
    private List<MemberProcess> members;
    private MemberProcess leader;
    private int payload;

    private DeployedCostMeter() {
    }

    /**
     * Counts system calls and wake-ups while a client sends one command at a time. System calls are
     * omitted if strace is missing or may not trace.
     */
    public static SortedMap<String, Long> systemCalls() {
        final DeployedCostMeter meter = new DeployedCostMeter();
        return meter.run(ProcessClusterPlan.ofExamples(SIZE), 1, meter::countCalls);
    }

    /**
     * Counts the bytes that the leader writes with {@code fsync} under a window of 1,024 commands.
     * It uses short segments, so that files are soon reused, as in a long-running member. Returns
     * no counts if the kernel keeps none, or if the directory is in memory.
     */
    public static SortedMap<String, Long> writtenBytes() {
        final DeployedCostMeter meter = new DeployedCostMeter();
        return meter.run(ProcessClusterPlan.ofExamples(SIZE)
                .set("durability", "fsync").set("storage", "mapped").set("segment", "1MiB")
                .set("snapshot.bytes", "2MiB").set("snapshot.keep", "2000"),
                DISK_WINDOW, meter::countBytes);
    }

    private SortedMap<String, Long> run(final ProcessClusterPlan plan, final int window,
            final Consumer<ClosedLoop> count) {
        try (ProcessCluster cluster = new ProcessCluster(plan)) {
            members = cluster.members();
            leader = cluster.awaitLeader();
            for (final int length : PAYLOADS) {
                payload = length;
                try (PutLoadTarget target = new PutLoadTarget(cluster.remote(), window, payload)) {
                    final ClosedLoop loop = new ClosedLoop(target, window, payload);
                    count.accept(loop);
                    loop.drain();
                    target.verify();
                }
            }
            return counts;
        }
    }

    private void countCalls(final ClosedLoop loop) {
        final boolean isFirst = counts.isEmpty();
        loop.complete(isFirst ? WARM_UP : ROUND);
        for (int round = 0; round < ROUNDS; round++) {
            final long[] before = waits();
            loop.complete(ROUND);
            final long[] after = waits();
            for (int i = 0; i < SIZE; i++) {
                keepLeast(members.get(i), "waits", after[i] - before[i]);
            }
        }
        for (int i = 0; i < SIZE * (isFirst ? TRACED_ROUNDS : TRACED_ROUNDS / 2); i++) {
            final MemberProcess member = members.get(i % SIZE);
            final long calls = SyscallTracer.calls(member.pid(), () -> loop.complete(ROUND));
            if (calls >= 0) {
                keepLeast(member, "system_calls", calls);
            }
        }
    }

    private long[] waits() {
        return members.stream().mapToLong(member -> ProcFiles.waits(member.pid())).toArray();
    }

    private void countBytes(final ClosedLoop loop) {
        final int commands = DISK_ROUND_BYTES / (payload + BYTES_BESIDE_VALUE);
        for (int round = 0; round < DISK_ROUNDS; round++) {
            final long before = ProcFiles.writtenBytes(leader.pid());
            loop.complete(commands);
            keepLeast(leader, "written_bytes",
                    (ProcFiles.writtenBytes(leader.pid()) - before) * 1000 / commands);
        }
        counts.values().removeIf(bytes -> bytes <= 0);
    }

    private void keepLeast(final MemberProcess member, final String what, final long count) {
        counts.merge("commits_1000.bytes_" + payload
                + (member == leader ? ".leader." : ".follower.") + what, count, Math::min);
    }
}
