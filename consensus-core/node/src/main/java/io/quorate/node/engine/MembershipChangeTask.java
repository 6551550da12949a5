package io.quorate.node.engine;

import io.quorate.node.ChangeAnswer;
import io.quorate.node.addresses.AddressChangeGuard;
import io.quorate.node.addresses.PeerAddresses;
import io.quorate.raft.ChangeState;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.Raft;
import io.quorate.raft.Refusal;
import java.util.stream.Collectors;

/** A change of members. It completes when the change has ended or was refused. */
final class MembershipChangeTask extends AdminTask<ChangeAnswer> {
    private final Raft raft;
    private final PeerAddresses addresses;
    private final AddressChangeGuard guard;
    private final MembershipChange change;
    private long sinceTicks = -1;
    private boolean isBegun;
    private long code = Raft.NOT_LEADER;

    MembershipChangeTask(final Raft raft, final PeerAddresses addresses,
            final AddressChangeGuard guard, final MembershipChange change) {
        this.raft = raft;
        this.addresses = addresses;
        this.guard = guard;
        this.change = change;
    }

    @Override
    protected void poll() {
        if (!isBegun) {
            begin();
        }
        final ChangeState state = code < 0 ? ChangeState.NONE : raft.changeState();
        if (isBegun && !state.isUnderWay()) {
            complete(state == ChangeState.ABORTED
                    ? new ChangeAnswer(code, state, raft.leaderId(), remedy())
                    : new ChangeAnswer(code, state, raft.leaderId()));
        }
    }

    /** Starts the change, unless it moves a member that may still run at its old address. */
    private void begin() {
        sinceTicks = sinceTicks < 0 ? addresses.ticks() : sinceTicks;
        final String objection = guard.objection(change, addresses.ticks() - sinceTicks);
        if (objection.isEmpty()) {
            isBegun = true;
            code = raft.change(change);
        } else if (!objection.equals(AddressChangeGuard.UNDECIDED)) {
            complete(new ChangeAnswer(Refusal.STILL_AT_OLD_ADDRESS, ChangeState.NONE,
                    raft.leaderId(), objection));
        }
    }

    /**
     * Completes the task as the node has stopped: with an unknown outcome if the change had
     * begun, else as not done.
     */
    @Override
    protected void onStopped() {
        complete(new ChangeAnswer(code, isBegun ? ChangeState.LOST : ChangeState.NONE,
                raft.leaderId()));
    }

    /** Returns advice for the operator after members have failed to catch up during a change. */
    private String remedy() {
        final Configuration now = raft.configuration();
        for (final int id : raft.upgrade().shutOut()) {
            if (now.member(id).after() == MemberRole.LEARNER) {
                return raft.upgrade().name(id) + " runs an old build, and the cluster is upgraded;"
                        + " it stays listed as a learner, without a vote: start it with the new"
                        + " build and ask again, or remove it";
            }
        }
        final String learners = change.members().stream()
                .filter(wanted -> wanted.role() == MemberRole.VOTER
                        && now.member(wanted.id()) != null
                        && now.member(wanted.id()).after() == MemberRole.LEARNER)
                .map(wanted -> "member " + wanted.id() + (wanted.address().isEmpty() ? ""
                        : " at " + wanted.address()))
                .collect(Collectors.joining(", "));
        return learners.isEmpty() ? "a voter that stays did not hold the log in time; see that all"
                + " are up, and ask again"
                : learners + " did not answer or did not catch up, and stays listed as a learner,"
                        + " without a vote; start it with join = true and an empty directory, and"
                        + " ask again, or remove it";
    }
}
