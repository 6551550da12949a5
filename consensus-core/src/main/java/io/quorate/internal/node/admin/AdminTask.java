package io.quorate.internal.node.admin;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.frames.SessionEntry;
import io.quorate.internal.node.addresses.PeerAddresses;
import io.quorate.internal.node.apply.Applier;
import io.quorate.internal.node.apply.EntriesAwaitingSkip;
import io.quorate.internal.node.replies.OutgoingReply;
import io.quorate.internal.node.replies.PendingCommands;
import io.quorate.internal.raft.FormatUpgradeAttempt;
import io.quorate.internal.raft.Raft;
import io.quorate.node.ChangeAnswer;
import io.quorate.node.Outcome;
import io.quorate.port.LogStorage;
import io.quorate.raft.ChangeState;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.Refusal;
import io.quorate.raft.RefusalReason;
import io.quorate.raft.Role;
import io.quorate.raft.TransferOutcome;
import io.quorate.wire.EntryFrame;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Something that the node's thread does for an operator, in one duty cycle or in many.
 *
 * @param <T> its result
 */
abstract class AdminTask<T> {
    final CompletableFuture<T> result = new CompletableFuture<>();
    boolean isDone;                              // not the future's, which its user may cancel

    /** Begins or continues the task. Called in each cycle until it has completed or failed. */
    protected abstract void poll();

    /** Completes or fails the task, as the node has stopped. It may not have begun. */
    protected abstract void onStopped();

    /**
     * Called when the task arrives while another of its class is under way.
     *
     * @return whether to queue this task; if not, it must complete itself
     */
    protected boolean waitsFor(final AdminTask<?> underWay) {
        return true;
    }

    /** Ends the task with its result. */
    protected final void complete(final T value) {
        isDone = true;
        result.complete(value);
    }

    /** Ends the task with an {@link IllegalStateException} that says why it was not done. */
    protected final void fail(final String reason) {
        isDone = true;
        result.completeExceptionally(new IllegalStateException(reason));
    }

    /** A change of members. It completes when the change has ended or was refused. */
    static final class MembershipChangeTask extends AdminTask<ChangeAnswer> {
        private final Raft raft;
        private final PeerAddresses addresses;
        private final MembershipChange change;
        private long sinceTicks = -1;
        private boolean isBegun;
        private long code = Raft.NOT_LEADER;

        MembershipChangeTask(final Raft raft, final PeerAddresses addresses,
                final MembershipChange change) {
            this.raft = raft;
            this.addresses = addresses;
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
            final String objection = addresses.objection(change, addresses.ticks() - sinceTicks);
            if (objection.isEmpty()) {
                isBegun = true;
                code = raft.change(change);
            } else if (!objection.equals(PeerAddresses.UNDECIDED)) {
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

        /**
         * Returns advice for the operator after members have failed to catch up during a change.
         */
        private String remedy() {
            final Configuration now = raft.configuration();
            for (final int id : raft.upgrade().shutOut()) {
                if (now.member(id).after() == MemberRole.LEARNER) {
                    return raft.upgrade().name(id)
                            + " runs an old build, and the cluster is upgraded; it stays listed as"
                            + " a learner, without a vote: start it with the new build and try"
                            + " again, or remove it";
                }
            }
            final String learners = change.members().stream()
                    .filter(wanted -> wanted.role() == MemberRole.VOTER
                            && now.member(wanted.id()) != null
                            && now.member(wanted.id()).after() == MemberRole.LEARNER)
                    .map(wanted -> "member " + wanted.id() + (wanted.address().isEmpty() ? ""
                            : " at " + wanted.address()))
                    .collect(Collectors.joining(", "));
            return learners.isEmpty()
                    ? "a member that is to vote did not catch up in time; check that all voters and"
                            + " any observer that you promote are running, and try again"
                    : learners
                            + " did not answer or did not catch up, and stays listed as a learner,"
                            + " without a vote; once it runs, try again, or remove it";
        }
    }

    /** A transfer of leadership. One that comes while another is under way is refused. */
    static final class LeadershipTransferTask extends AdminTask<TransferOutcome> {
        private final Raft raft;
        private final int toId;
        RefusalReason refusal = RefusalReason.OTHER;     // if the task has failed
        private boolean isBegun;

        /** Creates a transfer to that member; 0 for the best one. */
        LeadershipTransferTask(final Raft raft, final int toId) {
            this.raft = raft;
            this.toId = toId;
        }

        @Override
        protected boolean waitsFor(final AdminTask<?> underWay) {
            refuse(Refusal.TRANSFER_IN_FLIGHT);
            return false;
        }

        @Override
        protected void poll() {
            if (!isBegun) {
                isBegun = true;
                final long attempt = raft.transfer(toId);
                if (attempt < 0) {
                    refuse(attempt);
                }
            } else if (raft.transferOutcome() != TransferOutcome.UNDER_WAY) {
                complete(raft.transferOutcome());
            }
        }

        private void refuse(final long code) {
            refusal = RefusalReason.ofCode(code);
            fail("leadership was not transferred: " + Refusal.name(code) + explanation());
        }

        private String whyNoSuccessor() {
            if (toId == raft.leaderId()) {
                return " is already the leader";
            }
            return raft.comparison().isSilenced(toId) ? " has diverged" : " is not a voter";
        }

        private String explanation() {
            return switch (refusal) {
                case NO_SUCCESSOR -> toId == 0
                        ? ": no other voter is healthy, reachable and has a priority above 0"
                        : ": member " + toId + whyNoSuccessor();
                case NOT_LEADER -> ": this member does not lead";
                case TRANSFER_IN_FLIGHT -> ": another transfer is under way";
                case CHANGE_IN_FLIGHT -> ": a change of members is under way";
                default -> "";
            };
        }

        @Override
        protected void onStopped() {
            fail("the node stopped during the transfer of leadership");
        }
    }

    /** One attempt to upgrade the cluster. It completes once the upgrade is committed. */
    static final class UpgradeTask extends AdminTask<Void> {
        /** What a client is told if the task has failed. */
        Outcome failure = Outcome.REFUSED;

        private final Raft raft;
        private FormatUpgradeAttempt attempt;

        UpgradeTask(final Raft raft) {
            this.raft = raft;
        }

        @Override
        protected void poll() {
            if (attempt == null) {
                attempt = new FormatUpgradeAttempt(raft);
            }
            switch (attempt.poll()) {
                case UNDER_WAY -> {
                    // messages and deadlines end it
                }
                case DONE -> complete(null);
                case REFUSED -> fail(attempt.refusal());
                case NOT_LEADER -> {
                    failure = Outcome.NOT_LEADER;
                    fail("this member is not the leader; ask "
                            + (raft.leaderId() == 0 ? "the next leader"
                                    : "member " + raft.leaderId()) + " to upgrade the cluster");
                }
                case IN_DOUBT -> failInDoubt("lost its leadership");
            }
        }

        @Override
        protected void onStopped() {
            if (attempt != null && attempt.hasBegun()) {
                failInDoubt("stopped");
            } else {
                fail("the node has stopped; ask the leader to upgrade the cluster");
            }
        }

        private void failInDoubt(final String event) {
            failure = Outcome.INDETERMINATE;
            fail("this member has " + event + " during the upgrade, which may still take effect; do"
                    + " not go back to an old build, and ask the leader to upgrade the cluster"
                    + " again");
        }
    }

    /**
     * Lets the cluster agree to skip an entry that stops every state machine, and completes once
     * the decision is committed. The decision takes no place among the commands that wait for their
     * replies, as the held entry may have filled them.
     */
    static final class SkipEntryTask extends AdminTask<OutgoingReply> {
        private static final String HOLD_THE_RIGHT_ENTRY = "; compare the index, and the shard if"
                + " there are shards, with the members' error message, and start all members with"
                + " that message's entry in hold-entries first";

        private final Raft raft;
        private final LogStorage log;
        private final PendingCommands pending;
        private final Applier applier;
        private final long index;
        private final boolean withTimers;
        private long decisionIndex;                  // 0 until it is appended
        private long term;

        /**
         * Creates a task that skips that entry and, if asked to, the timers that expire with it.
         */
        SkipEntryTask(final Raft raft, final LogStorage log, final PendingCommands pending,
                final Applier applier, final long index, final boolean withTimers) {
            this.raft = raft;
            this.log = log;
            this.pending = pending;
            this.applier = applier;
            this.index = index;
            this.withTimers = withTimers;
        }

        @Override
        protected boolean waitsFor(final AdminTask<?> underWay) {
            fail("another entry is being skipped; try again");
            return false;
        }

        @Override
        protected void poll() {
            if (decisionIndex == 0) {
                begin();
            } else if (raft.role() != Role.LEADER || raft.term() != term) {
                complete(OutgoingReply.of(Outcome.INDETERMINATE));
            } else if (raft.commitIndex() >= decisionIndex) {
                complete(OutgoingReply.of(Outcome.ANSWERED, decisionIndex,
                        "agreed by entry " + decisionIndex));
            }
        }

        private void begin() {
            if (raft.role() != Role.LEADER) {
                complete(OutgoingReply.of(Outcome.NOT_LEADER));
                return;
            }
            final EntriesAwaitingSkip held = applier.heldEntries(raft.commitIndex());
            final String refusal = refusal(held);
            if (refusal != null) {
                fail(refusal);
                return;
            }
            if (index > raft.commitIndex() || !raft.hasCommittedInTerm()) {
                // A new leader knows what is committed, and so the earlier decisions, only after
                // its own first commit (§5.4.2).
                complete(OutgoingReply.of(Outcome.BACK_PRESSURED));
                return;
            }
            final SkipEvidence evidence =
                    new SkipEvidence(index, raft.execution().statesOf(index));
            if (held.isDecided(index, withTimers)) {     // a leader that replays has not met it yet
                complete(OutgoingReply.of(Outcome.ANSWERED, 0, "agreed before"));
            } else if (evidence.reasonToWait() != null) {
                complete(OutgoingReply.of(Outcome.BACK_PRESSURED,
                        RefusalReason.BACK_PRESSURED.code(), evidence.reasonToWait()));
            } else if (evidence.refusal(withTimers) != null) {
                fail(evidence.refusal(withTimers));
            } else {
                propose(held);
            }
        }

        private void propose(final EntriesAwaitingSkip held) {
            final UnsafeBuffer payload =
                    new UnsafeBuffer(new byte[Long.BYTES + (withTimers ? 1 : 0)]);
            payload.putLong(0, index, LITTLE_ENDIAN);
            if (withTimers && held.isDecidedWithoutTimers(index)) {
                payload.putByte(Long.BYTES, EntriesAwaitingSkip.SECOND_DECISION);
            }
            decisionIndex = raft.propose(EntryType.SKIP, payload, 0, payload.capacity());
            term = raft.term();
            if (decisionIndex < 0) {
                complete(OutgoingReply.of(Outcome.BACK_PRESSURED));
            }
        }

        private String refusal(final EntriesAwaitingSkip held) {
            if (index < 1 || index > raft.lastIndex()) {
                return "entry " + index + " does not exist, as entries count from 1 to "
                        + raft.lastIndex() + "; use the index in the members' error message";
            }
            if (index <= pending.answeredIndex() || index < log.firstIndex()) {
                return "entry " + index + " has already been executed" + HOLD_THE_RIGHT_ENTRY;
            }
            if (!held.isHeld(index)) {
                return "entry " + index + " is not in the leader's hold-entries"
                        + HOLD_THE_RIGHT_ENTRY;
            }
            if (!withTimers && held.isHeldWithTimers(index)) {
                return "the leader's hold-entries has " + index + "+timers; add --timers, or"
                        + " remove +timers from hold-entries and restart the members";
            }
            // Unless a timer fails, other members have already let the timers expire.
            if (withTimers && !held.isHeldWithTimers(index) && held.isDecidedWithoutTimers(index)) {
                return "the cluster has already agreed to skip entry " + index + " without its"
                        + " timers; if a timer stops the members there, start all of them with "
                        + index + "+timers in hold-entries first";
            }
            final UnsafeBuffer entry = new UnsafeBuffer(0, 0);
            log.read(index, index, 1, entry);
            final int type = EntryFrame.type(entry, 0);
            final boolean isCommand =
                    type == EntryType.COMMAND || type == EntryType.SESSION_COMMAND;
            return isCommand || withTimers && SessionEntry.hasStamp(type) ? null
                    : "entry " + index + " is not a command" + (SessionEntry.hasStamp(type)
                            ? "; if a timer failed at it, add --timers"
                            : ", and no timer expires at it" + HOLD_THE_RIGHT_ENTRY);
        }

        @Override
        protected void onStopped() {
            complete(OutgoingReply.of(Outcome.INDETERMINATE));
        }
    }
}
