package io.quorate.internal.shard;

import io.quorate.node.MembershipView;
import io.quorate.node.RaftNode;
import io.quorate.raft.Configuration;
import io.quorate.raft.Configuration.Member;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.Role;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/**
 * Keeps the leaders of shards spread over the voters of today: shard <i>s</i> prefers the
 * <i>s</i>-th voter, counted round. When the voters of a shard have changed, its leader moves the
 * higher priority to that voter, by an ordinary change of members. Raft then transfers leadership.
 *
 * <p>It waits until the members have stayed the same for the hold time, as an operator often makes
 * several changes in a row. It leaves alone priorities that this rule cannot have written.
 */
public final class ShardLeaderBalancer {
    /** The priority of the preferred voter. */
    static final int PREFERRED = Configuration.DEFAULT_PRIORITY + 1;

    private final RaftNode node;
    private final int shard;
    private final long holdNs;
    private MembershipView seen;
    private boolean isSpread;
    private long dueNs;
    private Future<?> asked = CompletableFuture.completedFuture(null);

    public ShardLeaderBalancer(final RaftNode node, final int shard, final long holdNs) {
        this.node = node;
        this.shard = shard;
        this.holdNs = holdNs;
    }

    /** Returns the voter that should lead a shard; {@code voters} are ids in ascending order. */
    static int preferred(final List<Integer> voters, final int shard) {
        return voters.get(shard % voters.size());
    }

    /** Requests a change of priorities if one is due, and repeats a request that was refused. */
    public void onTime(final long nowNs) {
        if (node.role() != Role.LEADER || !asked.isDone()) {
            return;
        }
        final MembershipView view = node.membership();
        if (seen == null || view.index() != seen.index()
                || !view.configuration().equals(seen.configuration())) {
            seen = view;
            isSpread = false;
            dueNs = nowNs + holdNs;
        } else if (!isSpread && nowNs - dueNs >= 0) {
            final MembershipChange change = changeOf(view, shard);
            isSpread = change == null;
            dueNs = nowNs + holdNs;
            asked = isSpread ? asked : node.change(change);
        }
    }

    /**
     * Returns the change that gives the shard's preferred voter the higher priority; null if there
     * is nothing to change.
     */
    static MembershipChange changeOf(final MembershipView view, final int shard) {
        final List<Member> members = view.configuration().members();
        final List<Member> raised = members.stream()
                .filter(member -> member.priority() != Configuration.DEFAULT_PRIORITY).toList();
        final boolean isOfOperator = raised.size() > 1
                || raised.stream().anyMatch(member -> member.priority() != PREFERRED);
        if (isOfOperator || view.configuration().isJoint()) {
            return null;
        }
        final int preferred = preferred(
                members.stream().filter(Member::isVoter).map(Member::id).toList(), shard);
        if (raised.isEmpty()) {
            return view.change().priority(preferred, PREFERRED);
        }
        final int before = raised.get(0).id();
        return before == preferred ? null : view.change()
                .priority(before, Configuration.DEFAULT_PRIORITY).priority(preferred, PREFERRED);
    }
}
