package io.quorate.server;

import io.quorate.node.NodeCounter;
import io.quorate.node.NodeCounters;
import java.util.List;

/** Says how far a member is with the snapshots that it receives or restores. */
final class SnapshotLoading {
    private static final long MIB = 1 << 20;
    private static final long SHOWN_BYTES_MIN = 16 * MIB;    // smaller ones take only a moment
    private static final int STEP_PERCENT = 10;

    private SnapshotLoading() {
    }

    /**
     * A clause to follow the member's role, which changes with each tenth; empty if there is
     * nothing to say.
     *
     * @param groups the counters of its only group, or of each shard
     */
    static String of(final List<NodeCounters> groups) {
        return of(sum(groups, NodeCounter.SNAPSHOT_LOADING_BYTES),
                sum(groups, NodeCounter.SNAPSHOT_RECEIVED_BYTES),
                sum(groups, NodeCounter.SNAPSHOT_RESTORED_BYTES));
    }

    static String of(final long length, final long received, final long restored) {
        if (length < SHOWN_BYTES_MIN) {
            return "";
        }
        final boolean isReceiving = received < length || restored == 0;
        final long percent = Math.min(100, 100 * (isReceiving ? received : restored) / length);
        return "; " + (isReceiving ? "receives" : "restores") + " a snapshot: "
                + percent / STEP_PERCENT * STEP_PERCENT + " % of " + length / MIB + " MiB";
    }

    private static long sum(final List<NodeCounters> groups, final NodeCounter counter) {
        return groups.stream().mapToLong(counters -> counters.get(counter)).sum();
    }
}
