package io.quorate.benchmarks.doctor;

import io.quorate.benchmarks.load.ClosedLoop;
import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.MemberLoadTarget;
import io.quorate.benchmarks.rig.RigConfig;
import io.quorate.internal.threads.ThreadJoiner;
import java.nio.file.Path;
import java.util.Map;

/**
 * Runs three members in this process that commit all they can, until it is closed. A commit needs
 * most of their threads, so the longest commit shows a pause of any of them: a hypervisor may stop
 * one processor for a tenth of a second while the others run on.
 */
final class BusyCluster implements AutoCloseable {
    private static final int WINDOW = 1024;
    private static final int WARM_UP = 1 << 20;
    private static final int TIMEOUT_MS = 500;

    private final ClusterRig rig;
    private final Thread client = new Thread(this::work, "quorate-doctor-client");
    private volatile boolean isOver;
    private long longestNs;                  // this and the next: to be read once it has ended
    private RuntimeException failure;

    /** Three nodes with their logs in that directory. */
    BusyCluster(final Path directory) {
        rig = ClusterRig.launch(RigConfig.of(Map.of("storage", "mapped",
                "threading", "thread-per-node", "window", Integer.toString(WINDOW),
                "heartbeat", "50ms", "election-timeout", TIMEOUT_MS + "ms.." + 2 * TIMEOUT_MS
                        + "ms",
                "dir", directory.toString())));
        client.setDaemon(true);
    }

    /** Waits until the cluster has a leader, and starts the load. */
    void start() {
        rig.awaitLeader();
        client.start();
    }

    private void work() {
        try {
            while (!isOver) {
                keepBusy();
            }
        } catch (final RuntimeException e) {
            failure = e;
        }
    }

    private void keepBusy() {
        try (MemberLoadTarget target = MemberLoadTarget.commands(rig, WINDOW)) {
            final ClosedLoop loop = new ClosedLoop(target, WINDOW, rig.config().payload());
            while (!isOver) {
                loop.complete(WINDOW);
                if (loop.offered() < WARM_UP) {
                    loop.beginInterval();    // time for the compiler is no pause
                }
            }
            loop.drain();
            longestNs = Math.max(longestNs, loop.latencyNs().getMaxValue());
        }
    }

    /** How long the longest commit took, in nanoseconds; known once this is closed. */
    long longestCommitNs() {
        return longestNs;
    }

    @Override
    public void close() {
        isOver = true;
        ThreadJoiner.awaitEnd(client);
        rig.close();
        if (failure != null) {
            throw failure;
        }
    }
}
