package io.quorate.benchmarks.deployed;

import io.quorate.benchmarks.load.ClosedLoop;
import io.quorate.benchmarks.process.MemberProcess;
import io.quorate.benchmarks.process.ProcessCluster;
import io.quorate.benchmarks.process.ProcessClusterPlan;
import io.quorate.benchmarks.remote.PutTarget;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts the system calls and wake-ups of a commit in a deployed cluster of three members, whose
 * client sends one command at a time.
 */
public final class CommitSyscallMeter {
    private static final int SIZE = 3;
    /** The lengths of commands that are counted, in bytes. */
    static final List<Integer> PAYLOADS = List.of(32, 1 << 10);
    private static final int WARM_UP = 20_000;
    private static final int ROUNDS = 10;
    private static final int TRACED_ROUNDS = 4;          // of each member; half for later lengths
    private static final int ROUND = 1_000;

    private final ProcessCluster cluster;
    private final SortedMap<String, Long> counts = new TreeMap<>();

    private CommitSyscallMeter(final ProcessCluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Starts a cluster, counts system calls and wake-ups per thousand commits, and stops the
     * cluster. Each count is the lowest of several rounds, as other work of the processes or the
     * host only adds to it. System calls are omitted if strace is missing or may not trace.
     */
    public static SortedMap<String, Long> count() {
        try (ProcessCluster cluster = new ProcessCluster(ProcessClusterPlan.ofExamples(SIZE))) {
            final CommitSyscallMeter counter = new CommitSyscallMeter(cluster);
            final MemberProcess leader = cluster.awaitLeader();
            for (final int payload : PAYLOADS) {
                try (PutTarget target = new PutTarget(cluster.remote(), 1, payload)) {
                    counter.count(leader, target, payload);
                }
            }
            return counter.counts;
        }
    }

    private void count(final MemberProcess leader, final PutTarget target, final int payload) {
        final ClosedLoop loop = new ClosedLoop(target, 1, payload);
        final boolean isFirst = counts.isEmpty();
        final int tracedRounds = isFirst ? TRACED_ROUNDS : TRACED_ROUNDS / 2;
        loop.complete(isFirst ? WARM_UP : ROUND);
        for (int round = 0; round < ROUNDS; round++) {
            final long[] before = waits();
            loop.complete(ROUND);
            final long[] after = waits();
            for (int i = 0; i < SIZE; i++) {
                keepLeast(name(payload, cluster.members().get(i), leader, "waits"),
                        after[i] - before[i]);
            }
        }
        for (int i = 0; i < tracedRounds * SIZE; i++) {
            final MemberProcess member = cluster.members().get(i % SIZE);
            final long calls = ProcessSyscallCounter.calls(member.pid(),
                    () -> loop.complete(ROUND));
            if (calls >= 0) {
                keepLeast(name(payload, member, leader, "system_calls"), calls);
            }
        }
        loop.drain();
        target.verify();
    }

    private long[] waits() {
        return cluster.members().stream()
                .mapToLong(member -> ProcessSyscallCounter.waits(member.pid())).toArray();
    }

    private static String name(final int payload, final MemberProcess member,
            final MemberProcess leader, final String what) {
        return "commits_1000.bytes_" + payload + (member == leader ? ".leader." : ".follower.")
                + what;
    }

    private void keepLeast(final String name, final long count) {
        counts.merge(name, count, Math::min);
    }
}
