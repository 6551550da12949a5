package io.quorate.server.status;

import io.quorate.node.MemberStatus.Loading;
import io.quorate.node.NodeCounter;
import io.quorate.node.NodeCounters;
import java.util.List;
import java.util.Optional;

/** Says how far a member is with the snapshots that it receives or restores. */
public final class SnapshotProgressText {
    private static final long MIB = 1 << 20;
    private static final long SHOWN_BYTES_MIN = 16 * MIB;    // smaller ones take only a moment
    private static final int STEP_PERCENT = 10;

    private SnapshotProgressText() {
    }

    /**
     * Returns the snapshot progress as a clause to print after the member's role. It changes in
     * steps of a tenth, and is empty if there is nothing to report.
     *
     * @param groups the counters of its only group, or of each shard
     */
    public static String of(final List<NodeCounters> groups) {
        return of(sum(groups, NodeCounter.SNAPSHOT_LOADING_BYTES),
                sum(groups, NodeCounter.SNAPSHOT_RECEIVED_BYTES),
                sum(groups, NodeCounter.SNAPSHOT_RESTORED_BYTES));
    }

    static String of(final long length, final long received, final long restored) {
        return length < SHOWN_BYTES_MIN ? ""
                : "; " + words(length, received, restored, STEP_PERCENT);
    }

    /**
     * Describes a member's progress in loading the snapshots of its shards; empty if it loads none.
     */
    static Optional<String> words(final List<Loading> shards) {
        final long length = shards.stream().mapToLong(Loading::bytes).sum();
        return length == 0 ? Optional.empty() : Optional.of(words(length,
                shards.stream().mapToLong(Loading::receivedBytes).sum(),
                shards.stream().mapToLong(Loading::restoredBytes).sum(), 1));
    }

    private static String words(final long length, final long received, final long restored,
            final int stepPercent) {
        final boolean isReceiving = received < length || restored == 0;
        final long percent = Math.min(100, 100 * (isReceiving ? received : restored) / length);
        return (isReceiving ? "receiving" : "restoring") + " a snapshot: "
                + percent / stepPercent * stepPercent + " % of "
                + (length < MIB ? length + " bytes" : length / MIB + " MiB");
    }

    private static long sum(final List<NodeCounters> groups, final NodeCounter counter) {
        return groups.stream().mapToLong(counters -> counters.get(counter)).sum();
    }
}
