package io.quorate.node.status;

import io.quorate.port.Liveness;
import io.quorate.raft.Raft;
import io.quorate.raft.Role;
import io.quorate.raft.TransferOutcome;
import java.util.concurrent.TimeUnit;

/** Tells why a member has lost its leader, from what it sees at that moment. */
final class LeaderLossReasons implements LeadershipChangeLogger.Reasons {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final String TRANSFERRED = "it transferred leadership";
    private static final String SUPERSEDED = "a newer term began";

    private final Raft raft;
    private final Liveness links;

    LeaderLossReasons(final Raft raft, final Liveness links) {
        this.raft = raft;
        this.links = links;
    }

    @Override
    public String explain(final Role role, final int leaderId, final Role newRole,
            final boolean isNewerTerm) {
        if (role == Role.LEADER) {
            return raft.transferOutcome() == TransferOutcome.UNDER_WAY ? TRANSFERRED
                    : isNewerTerm ? SUPERSEDED
                    : raft.storedDamage().isLogDamaged() ? "its log was found damaged"
                    : raft.stall().term() == raft.term() ? "no majority received its entries"
                    : "it had no contact with a majority";
        }
        final long heardNs = raft.status().leaderHeardNs();
        final long endedNs = links.endedNs();
        if (endedNs != 0 && endedNs - heardNs > -SECOND_NS && !links.isWatching(leaderId)) {
            return "its process ended";
        }
        if (newRole == Role.PRE_CANDIDATE) {
            return LazyLogSink.join("it was silent for ",
                    TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - heardNs), " ms");
        }
        // only a leader's request makes a follower a candidate without a pre-vote
        return newRole == Role.FOLLOWER ? SUPERSEDED : TRANSFERRED;
    }
}
