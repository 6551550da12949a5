package io.quorate.benchmarks.rig;

import io.quorate.node.Outcome;
import io.quorate.node.Submitter;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

/**
 * Hands commands to a rig's leader, on the thread that runs the rig or on another. If another
 * member is elected, what is unanswered is offered to that one.
 */
public final class LeaderTarget extends MemberTarget implements CommandTarget {
    private final ClusterRig rig;

    /** A target to the present leader, for so many commands at a time. */
    public LeaderTarget(final ClusterRig rig, final int window) {
        this(rig, window, null);
    }

    /** Creates a target for use on another thread. Call this on the thread that runs the rig. */
    static LeaderTarget ofAnotherThread(final ClusterRig rig, final int window) {
        return new LeaderTarget(rig, window, new YieldingIdleStrategy());
    }

    private LeaderTarget(final ClusterRig rig, final int window, final IdleStrategy idle) {
        super(rig, window, idle, rig.awaitLeader());
        this.rig = rig;
    }

    @Override
    Member wanted() {
        return rig.leader();
    }

    @Override
    Outcome submit(final Submitter to, final DirectBuffer command, final int offset,
            final int length) {
        return to.submit(command.getLong(offset), command, offset, length);
    }

    @Override
    public Member leader() {
        return member();
    }
}
