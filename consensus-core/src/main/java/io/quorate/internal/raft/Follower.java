package io.quorate.internal.raft;

import io.quorate.internal.messages.AppendEntries;
import io.quorate.internal.messages.AppendReply;
import io.quorate.port.Outbound;
import java.util.function.BooleanSupplier;
import java.util.function.IntToLongFunction;

/**
 * Accepts entries from the leader of this term (§5.3), and reports to it how far the logs agree and
 * how much of that is durable. One report covers all messages of a cycle.
 */
final class Follower {
    private static final long NONE = -1;

    final MajorityProbe majority;
    private final RaftState state;
    private final AppendReply reply;
    private final VoterWallClocks clocks;
    private final ReceivedEntries received = new ReceivedEntries();
    private long agreedIndex;        // up to here the log is the leader's
    private long agreedTerm = NONE;
    private long leaderCommit;       // the leader's commit index
    private long round;              // the newest received
    private long reportedRound;
    private long clockRound;         // the last whose reply could tell the wall clock
    private long reportedMatch;
    private boolean isReplyDue;      // though there is no progress to report
    private long rejectedPrev = NONE;
    private long hintTerm;
    private BooleanSupplier isRestoring = () -> false;
    private IntToLongFunction piecesFrom = member -> 0;
    private long pieces;             // from the leader, as of its last round
    private boolean isReceiving;     // data that is not stored yet, since the last report
    private boolean wasRestoring;    // as last reported

    Follower(final RaftState state, final VoterWallClocks clocks) {
        this.clocks = clocks;
        this.state = state;
        majority = new MajorityProbe(state);
        reply = state.fromSelf(AppendReply.allocated());
    }

    /**
     * Starts following a leader. In a new term, no entry is known to match its log: after an
     * accepted loss even committed ones may not. Within the same term the match index is kept, as
     * the leader will not resend acknowledged entries.
     */
    void begin() {
        if (agreedTerm != state.term()) {
            agreedTerm = state.term();
            agreedIndex = state.hasCommittedInTerm() ? state.commitIndex() : 0;
            leaderCommit = agreedIndex;
        }
        majority.begin();
        round = 0;
        reportedRound = 0;
        clockRound = 0;
        reportedMatch = 0;
        wasRestoring = false;
        isReplyDue = false;
        rejectedPrev = NONE;
    }

    /**
     * Appends the entries of a message if they fit this log; else queues a rejection with a hint.
     */
    void onAppendEntries(final AppendEntries message) {
        final long prevIndex = message.prevIndex();
        if (!received.check(message.buffer(), message.fixedLength(), message.bodyLength(),
                prevIndex,
                message.prevTerm(), message.term())) {
            state.receivedDamage.record(ReceivedDamage.Kind.ENTRIES, message.from(),
                    received.lastIndex() + 1);
            return;
        }
        round = Math.max(round, message.round());
        LastResort.dropEntryAfter(state, agreedIndex);
        state.requireSameHistory(prevIndex, message.prevTerm());
        if (prevIndex > state.commitIndex()
                && !state.log.holds(prevIndex, message.prevTerm())) {
            reject(prevIndex, message.prevTerm());
            return;
        }
        if (!appendMissing()) {
            onHeldUp();
            return;                              // no room: the leader sends them again
        }
        isReplyDue |= received.lastIndex() <= agreedIndex;
        agreedIndex = Math.max(agreedIndex, received.lastIndex());
        onLeaderCommit(message.commitIndex());
    }

    /**
     * Queues a rejection. Of several in one cycle the lowest is sent: only its hint is sure to move
     * the leader's probe back.
     */
    private void reject(final long prevIndex, final long prevTerm) {
        if (rejectedPrev == NONE || prevIndex <= rejectedPrev) {
            rejectedPrev = prevIndex;
            hintTerm = prevTerm;
        }
    }

    /** Records that the leader's data arrives, and waits for this member's disk. */
    void onHeldUp() {
        isReceiving = true;
    }

    /** Sets what counts the pieces of unfinished messages from a member. */
    void watchPieces(final IntToLongFunction counter) {
        piecesFrom = counter;
    }

    /**
     * Commits up to the leader's commit index, as far as the logs are known to agree. A heartbeat
     * can overtake entries, so its commit index may name entries that have not arrived yet.
     */
    void onLeaderCommit(final long index) {
        leaderCommit = Math.max(leaderCommit, index);
        state.commitTo(Math.min(leaderCommit, agreedIndex));
    }

    /**
     * Appends the received entries that are not in the log yet. Existing entries are removed only
     * from the first one that differs (§5.3); a shorter or older message removes nothing.
     */
    private boolean appendMissing() {
        final RaftLog log = state.log;
        while (!received.isEmpty() && received.firstIndex() <= log.lastIndex()) {
            final long index = received.firstIndex();
            final long term = received.firstTerm();
            if (index > state.commitIndex() && log.termAt(index) != term) {
                Invariants.require(index > agreedIndex, "an agreed entry differs (§5.3)", state);
                state.onDropped(index, log.lastIndex());
                log.truncateFrom(index);
                state.damage.onTruncated(index);
                break;
            }
            received.skipFirst();
            if (index <= state.commitIndex()) {
                state.requireSameHistory(
                        Math.min(received.firstIndex() - 1, state.commitIndex()), term);
            }
        }
        if (received.isEmpty()) {
            return true;
        }
        if (!log.storage.hasRoom(received.length())) {
            return false;
        }
        log.append(received);
        return true;
    }

    /** Sets the supplier that tells whether the state machine has a snapshot to restore. */
    void watchRestore(final BooleanSupplier restoring) {
        isRestoring = restoring;
    }

    private long matchIndex() {
        return Math.min(agreedIndex, state.durableIndex());
    }

    int emit(final Outbound outbound) {
        final long match = matchIndex();
        final boolean isDue = isReplyDue || round > reportedRound || match > reportedMatch
                || rejectedPrev != NONE || wasRestoring && !isRestoring.getAsBoolean();
        if (!isDue || state.leaderId() == 0) {
            return 0;
        }
        if (round > reportedRound) {
            final long before = pieces;
            pieces = piecesFrom.applyAsLong(state.leaderId());
            isReceiving |= pieces != before;
        }
        reply.term(state.term()).match(match, agreedIndex).round(round)
                .identity(state.identity()).receiving(isReceiving)
                .unfit(state.fitness() != Fitness.FIT || state.isStalled || majority.isMissing()
                        || state.repair.isUnderWay() || state.comparison.isSilenced())
                .restoring(isRestoring.getAsBoolean()).heldEntry(state.heldEntry)
                .accepted().stateLimit(state.stateLimits.own())
                .appliedIndex(state.isStalled ? 0 : state.appliedIndex);   // it can serve nothing
        if (rejectedPrev != NONE) {
            final long hint = state.log.newestAtMost(rejectedPrev, hintTerm);
            reply.rejected(rejectedPrev, hint, state.log.termAt(hint));
        } else if (round > clockRound) {
            clocks.addTo(reply);
        }
        if (!outbound.send(state.leaderId(), reply)) {
            return 0;
        }
        reportedRound = round;
        clockRound = rejectedPrev == NONE ? round : clockRound;
        reportedMatch = match;
        wasRestoring = reply.isRestoring();
        isReplyDue = false;
        isReceiving = false;
        rejectedPrev = NONE;
        return 1;
    }

    /**
     * Handles a snapshot whose last entry this log already has, by committing up to {@code index}.
     */
    void onSnapshotAgreed(final long index, final long newRound) {
        round = Math.max(round, newRound);
        agreedIndex = Math.max(agreedIndex, index);
        isReplyDue = true;
        state.commitTo(index);                    // only up to there, as later entries may differ
    }
}
