package io.quorate.internal.operator;

import io.quorate.raft.MemberRole;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.MembershipChange.Wanted;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;

/**
 * A change of members that was sent. It decides whether a repetition still means the same, because
 * one that is made from newer members could undo what another operator has done since.
 *
 * @param before the members that it was made from
 * @param wanted the members that it asks for
 */
record ChangeAttempt(MembershipChange before, MembershipChange wanted) {
    /** Whether these are the wanted members. */
    boolean isCarriedOut(final MembershipChange present) {
        return Set.copyOf(present.members()).equals(Set.copyOf(wanted.members()));
    }

    /** Whether it adds a voter that is new or a learner, so that an abort leaves a learner. */
    boolean addsVoter() {
        return subjects().stream().anyMatch(this::passesThroughLearner);
    }

    /**
     * Throws if somebody else has changed one of its members. A removal may still be repeated then,
     * as it means the member in any role.
     *
     * @param isAborted whether the leader has added the learners, and then given up
     */
    void requireUndisturbed(final MembershipChange present, final boolean isAborted) {
        for (final int id : subjects()) {
            final boolean mayBeAsBefore = !(isAborted && passesThroughLearner(id));
            if (find(wanted, id) != null && !hasAdvanced(id, present)
                    && !(mayBeAsBefore && isAlike(find(before, id), find(present, id)))) {
                throw new CancellationException("the change of member " + id + " is not repeated,"
                        + " because somebody has removed, moved or changed that member since; see"
                        + " \"members\"");
            }
        }
    }

    /**
     * Whether it may have taken effect and been undone: the log has a newer configuration, in which
     * one of its members shows no trace of it.
     */
    boolean mayBeUndone(final MembershipChange present) {
        return present.configurationIndex() != before.configurationIndex()
                && subjects().stream().anyMatch(id -> !hasAdvanced(id, present));
    }

    /** The ids of the members that it changes. */
    private List<Integer> subjects() {
        return Stream.concat(before.members().stream(), wanted.members().stream())
                .filter(one -> !before.members().contains(one) || !wanted.members().contains(one))
                .map(Wanted::id).distinct().toList();
    }

    /** Whether the member is as wanted, or is the learner that is to become the wanted voter. */
    private boolean hasAdvanced(final int id, final MembershipChange present) {
        final Wanted now = find(present, id);
        final Wanted goal = find(wanted, id);
        if (passesThroughLearner(id) && now != null && now.role() == MemberRole.LEARNER) {
            return now.address().equals(goal.address());
        }
        final boolean isOfPriority = goal != null && isAlike(find(before, id), goal);
        return isOfPriority ? goal.equals(now) : isAlike(goal, now);
    }

    private boolean passesThroughLearner(final int id) {
        final Wanted old = find(before, id);
        final Wanted goal = find(wanted, id);
        return goal != null && goal.role() == MemberRole.VOTER
                && (old == null || old.role() == MemberRole.LEARNER);
    }

    /** Ignores priorities, which the leaders of shards change by themselves. Null is no member. */
    private static boolean isAlike(final Wanted one, final Wanted other) {
        return one == null || other == null ? one == null && other == null
                : one.role() == other.role() && one.address().equals(other.address());
    }

    private static Wanted find(final MembershipChange members, final int id) {
        return members.members().stream().filter(member -> member.id() == id).findAny()
                .orElse(null);
    }
}
