package io.quorate.internal.node.member;

import io.quorate.internal.node.requests.ReadBarriers;
import io.quorate.node.ReadLevel;
import java.util.concurrent.CompletableFuture;

/**
 * Finds out when a member has caught up, after its start or a leader's snapshot. It asks the
 * leader, because a follower's own commit index may be far behind. The cluster goes on meanwhile,
 * so it asks again until that takes little time, or no longer gets quicker.
 */
final class CatchUpWatch {
    private final ReadBarriers barriers;
    private final long shortNs;
    private CompletableFuture<Long> round;               // null between rounds
    private long beganNs;
    private long previousNs = Long.MAX_VALUE;            // what the last round took
    private volatile boolean hasCaughtUp;

    CatchUpWatch(final ReadBarriers barriers, final long shortNs) {
        this.barriers = barriers;
        this.shortNs = shortNs;
    }

    /** Call it in each cycle, after the barriers were polled. */
    void onCycle(final boolean isRestoring, final long nowNs) {
        if (isRestoring) {
            hasCaughtUp = false;
            previousNs = Long.MAX_VALUE;
        } else if (round != null && round.isDone()) {
            if (!round.isCompletedExceptionally()) {
                hasCaughtUp = nowNs - beganNs < shortNs || nowNs - beganNs >= previousNs;
                previousNs = nowNs - beganNs;
            }
            round = null;
        }
        if (round == null && !hasCaughtUp && !isRestoring) {
            round = barriers.post(ReadLevel.LINEARIZABLE);
            beganNs = nowNs;
        }
    }

    /** Any thread. */
    boolean hasCaughtUp() {
        return hasCaughtUp;
    }
}
