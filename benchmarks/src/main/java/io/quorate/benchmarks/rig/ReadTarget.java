package io.quorate.benchmarks.rig;

import io.quorate.node.Outcome;
import io.quorate.node.ReadLevel;
import io.quorate.node.Submitter;
import org.agrona.DirectBuffer;

/**
 * Reads at one of a rig's members, for a closed loop. A read that is refused, as while there is no
 * leader, is asked again.
 */
public final class ReadTarget extends MemberTarget {
    private final ClusterRig rig;
    private final ReadLevel level;
    private final At at;

    /** A member to read at, by what it is to the others. */
    public enum At {
        LEADER,
        FOLLOWER,
        OBSERVER
    }

    /** A target to a member of that kind, for so many reads at a time. */
    public ReadTarget(final ClusterRig rig, final ReadLevel level, final At at, final int window) {
        super(rig, window, null, member(rig, rig.awaitLeader(), at));
        this.rig = rig;
        this.level = level;
        this.at = at;
    }

    private static Member member(final ClusterRig rig, final Member leader, final At at) {
        return at == At.LEADER ? leader : rig.members().stream()
                .filter(other -> other != leader
                        && other.id() > rig.config().nodes() == (at == At.OBSERVER)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("nodes=1 has no follower, and"
                        + " observers=0 no observer: raise them, or set member=leader"));
    }

    @Override
    Member wanted() {
        final Member leader = rig.leader();
        return leader == null ? null : member(rig, leader, at);
    }

    @Override
    Outcome submit(final Submitter to, final DirectBuffer query, final int offset,
            final int length) {
        return to.read(level, query.getLong(offset), query, offset, length);
    }
}
