package io.quorate.node.apply;

import io.quorate.node.ApplyException;
import io.quorate.node.IngressConfig;
import io.quorate.node.Outcome;
import io.quorate.node.replies.PendingCommands;
import io.quorate.node.replies.ReplyBuffer;
import io.quorate.port.BatchListener;
import io.quorate.port.LogStorage;
import io.quorate.port.StateMachine;
import io.quorate.session.SessionTable;
import io.quorate.wire.CommandRun;
import io.quorate.wire.EntryFrame;
import io.quorate.wire.EntryType;
import io.quorate.wire.SessionEntry;
import java.util.function.LongPredicate;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads committed entries from log memory, applies them to the state machine, and passes the
 * replies on. Each cycle has a time budget, so that a slow state machine delays neither heartbeats
 * nor elections.
 */
public final class Applier {
    private static final int RUN_BYTES = 64 << 10;
    private static final int STRIDE_MIN = 8;            // entries between two readings of the clock
    private static final int STRIDE_MAX = 64;

    private final LogStorage log;
    private final StateMachine stateMachine;
    private final PendingCommands pending;
    private final NanoClock clock;
    private final long budgetNs;
    private final ReplyBuffer reply;
    private final IngressConfig limits;
    private final LongPredicate isUpgradedAt;
    private final int maxReplyLength;
    private final SessionTable table;
    private final EntriesAwaitingSkip held;
    private final SessionApplier sessions;
    private final TimeAndTimerDispatcher time;
    private final boolean isTimed;
    private final MembershipNotifier members;
    private final BatchListener batches;                 // null if the state machine has none
    private final UnsafeBuffer run = new UnsafeBuffer(0, 0);
    private int stride;                  // entries until the clock is read again
    private long nextLook;               // the clock is read after this entry
    private long lookedNs;
    private boolean isAwaited;           // a snapshot waits for the end of a frame
    private int nth;                     // entries of the current frame that are applied
    private int next;                    // offset of the next command in that frame
    private long limit = Long.MAX_VALUE; // the entry after it is held
    private long appliedIndex;
    private long appliedBytes;
    private long restoredIndex;
    private long executed;
    private long leaderTerm;             // of the last leader's first entry that is applied
    private boolean isAnnounced;         // the state machine knows time and members

    /** How long one cycle may apply entries, by that clock. */
    public record Budget(NanoClock clock, long ns) {
    }

    public Applier(final LogStorage log, final StateMachine stateMachine, final SessionTable table,
            final PendingCommands pending, final Budget budget,
            final IngressConfig limits, final TimeAndTimerDispatcher time,
            final LongPredicate isUpgradedAt) {
        this.limits = limits;
        this.isUpgradedAt = isUpgradedAt;
        this.log = log;
        this.time = time;
        isTimed = time.isNeeded();
        members = new MembershipNotifier(stateMachine);
        batches = stateMachine.ability(BatchListener.class);
        this.stateMachine = SenderAnnouncer.before(stateMachine);
        this.pending = pending;
        clock = budget.clock();
        budgetNs = budget.ns();
        maxReplyLength = limits.maxReplyLength();
        reply = new ReplyBuffer(maxReplyLength, limits.replyCapacity());
        this.table = table;
        held = new EntriesAwaitingSkip(log, table, limits.held());
        sessions = new SessionApplier(table,
                SenderAnnouncer.withOwners(this.stateMachine, table, this::feed), reply);
        appliedIndex = log.firstIndex() - 1;
        limitReplies();
    }

    /**
     * Continues applying after {@code index}, the last entry of a state that was just restored.
     *
     * @param configuration the last one in the log up to there, encoded; empty if there is none
     */
    public void skipTo(final long index, final DirectBuffer configuration) {
        members.onRestored(configuration);
        isAnnounced = false;
        nth = 0;
        appliedIndex = Math.max(appliedIndex, index);
        restoredIndex = index;
        limitReplies();
        pending.skippedTo(index);
    }

    /**
     * Sets the maximum length of the state machine's replies. The limit comes from the log, so it
     * is the same on all members.
     */
    private void limitReplies() {
        reply.limit(table.maxReply() >= 0 ? table.maxReply()
                : limits.maxCommandReply(isUpgradedAt.test(appliedIndex)));
    }

    /** Applies entries up to {@code commitIndex}, as far as the time budget allows. */
    public int apply(final long commitIndex) {
        if (!isAnnounced) {
            isAnnounced = true;
            time.onRestored();
            members.tell();
        }
        if (appliedIndex >= commitIndex) {
            return 0;
        }
        limit = held.limit(appliedIndex, commitIndex);
        final long last = Math.min(limit, commitIndex);
        if (appliedIndex == last) {
            return 0;
        }
        final long before = appliedIndex;
        isAwaited &= nth > 0;
        lookedNs = clock.nanoTime();
        final long deadlineNs = lookedNs + budgetNs;
        stride = stride == 1 ? 1 : STRIDE_MIN;           // the next entries may be slower
        nextLook = Math.min(appliedIndex + stride, limit);
        boolean isInTime = true;
        while (isInTime && appliedIndex < last) {
            log.read(appliedIndex + 1, last, RUN_BYTES, run);
            isInTime = applyRun(deadlineNs);
        }
        if (batches != null) {
            batches.onBatchEnd(appliedIndex);
        }
        return (int) Math.min(appliedIndex - before, Integer.MAX_VALUE);
    }

    private boolean applyRun(final long deadlineNs) {
        int at = 0;
        boolean isInTime = true;
        while (isInTime && at < run.capacity() && appliedIndex < limit) {
            at = applyNext(at);
            isInTime = !(isAwaited && nth == 0) && (!isTimeToLook() || look(deadlineNs));
        }
        return isInTime;
    }

    /**
     * Whether the last frame was applied to its end. A snapshot needs that, as a log begins with a
     * whole frame. If not, the next cycle stops applying at the end of the frame.
     */
    public boolean hasWholeFrames() {
        isAwaited = nth > 0;
        return !isAwaited;
    }

    private boolean isTimeToLook() {
        return appliedIndex >= nextLook;
    }

    /**
     * Reads the clock and returns whether time is left. A reading costs as much as two fast
     * entries, so the number of entries between readings doubles while they use little of the
     * budget. Otherwise the clock is read after each entry.
     */
    private boolean look(final long deadlineNs) {
        final long nowNs = clock.nanoTime();
        stride = nowNs - lookedNs < budgetNs / STRIDE_MAX ? Math.min(2 * stride, STRIDE_MAX) : 1;
        nextLook = Math.min(appliedIndex + stride, limit);
        lookedNs = nowNs;
        if (stride == 1) {
            pending.flush();                             // replies must not wait for slow entries
        }
        return nowNs - deadlineNs < 0;
    }

    /** Applies the next entry or commands; returns the offset of the frame that is to follow. */
    private int applyNext(final int at) {
        final int count = EntryFrame.count(run, at);
        return count == 1 ? applyFrame(at) : applyCommands(at, count);
    }

    private int applyFrame(final int at) {
        final long index = appliedIndex + 1;
        final long term = EntryFrame.term(run, at);
        final int type = EntryFrame.type(run, at);
        final int payload = at + EntryFrame.HEADER_LENGTH;
        final int length = EntryFrame.payloadLength(run, at);
        final int frameLength = EntryFrame.frameLength(length);
        appliedIndex = index;
        appliedBytes += frameLength;
        if (SessionEntry.isOne(type)) {
            final int replied = sessions.apply(index, type, run, payload, length);
            if (type == EntryType.SESSION_OPEN) {
                limitReplies();
            }
            skipIfHeld(index);
            advanceTime(index, length);
            pending.applied(index, term, sessions.outcome(), sessions.answerIndex(),
                    sessions.reply(), replied);
        } else {
            switch (type) {
                case EntryType.DATE -> applyDate(index, payload, length);
                case EntryType.NO_OP -> {
                    leaderTerm = term;
                    limitReplies();                      // it may be the upgrade
                }
                case EntryType.SKIP -> held.onDecision(index, run, payload);
                case EntryType.CONFIGURATION -> members.onConfiguration(run, payload, length);
                default -> {
                    // a command, executed below
                }
            }
            final int replied =
                    type == EntryType.COMMAND ? execute(index, payload, length) : 0;
            skipIfHeld(index);
            pending.applied(index, term, Outcome.COMMITTED, index, reply, replied);
        }
        return at + frameLength;
    }

    private void applyDate(final long index, final int payload, final int length) {
        time.onDate(index, run, payload);
        skipIfHeld(index);
        advanceTime(index, length);
    }

    /** Applies commands that share a frame, until it is time to read the clock. */
    private int applyCommands(final int at, final int count) {
        final long term = EntryFrame.term(run, at);
        final boolean isOfSession = EntryFrame.type(run, at) == EntryType.SESSION_COMMAND;
        final int payload = at + EntryFrame.HEADER_LENGTH;
        int place = nth > 0 ? at + next
                : isOfSession ? payload + SessionEntry.HEAD_LENGTH : payload;
        do {
            applyCommand(term, isOfSession, payload, place);
            place = CommandRun.next(run, place);
            nth++;
        } while (nth < count && !isTimeToLook());
        if (nth < count) {
            next = place - at;
            return at;
        }
        nth = 0;
        final int frameLength = EntryFrame.frameLengthAt(run, at);
        appliedBytes += frameLength;
        return at + frameLength;
    }

    private void applyCommand(final long term, final boolean isOfSession, final int payload,
            final int place) {
        final int command = CommandRun.commandOffset(place);
        final int length = CommandRun.commandLength(run, place);
        final long index = ++appliedIndex;
        if (isOfSession) {
            final int replied =
                    sessions.applyOneOf(nth == 0, index, run, payload, command, length);
            skipIfHeld(index);
            pending.applied(index, term, sessions.outcome(), sessions.answerIndex(),
                    sessions.reply(), replied);
        } else {
            pending.applied(index, term, Outcome.COMMITTED, index, reply,
                    execute(index, command, length));
        }
    }

    /** Executes a command without a session. Its reply is not kept. */
    private int execute(final long index, final int command, final int length) {
        final int replied = feed(index, run, command, length);
        return replied > maxReplyLength ? SessionTable.TOO_LONG : replied;
    }

    private int feed(final long index, final DirectBuffer frames, final int offset,
            final int commandLength) {
        if (index == held.next()) {
            skip(index);
            return SessionTable.SKIPPED;
        }
        advanceTime(index, commandLength);
        final int length;
        try {
            length = stateMachine.apply(index, frames, offset, commandLength, reply);
        } catch (final InternalError e) {                // a page of a mapped file cannot be read
            throw e;
        } catch (final Throwable reason) {
            throw failure(index, commandLength, reason);
        }
        if (length < 0) {
            throw failure(index, commandLength, new IllegalStateException("it returned " + length
                    + " as the length of its answer"));
        }
        executed++;
        return length;
    }

    /**
     * Marks a held entry as skipped even if it never reached the state machine, as with a repeated
     * command. The cluster's decision to skip holds for any kind of entry.
     */
    private void skipIfHeld(final long index) {
        if (index == held.next()) {
            skip(index);
        }
    }

    /** Skips an entry and, if the cluster has agreed on that too, the timers that it expires. */
    private void skip(final long index) {
        if (held.skip(index)) {
            time.skipTimers(index);
        }
    }

    /** Tells the state machine the time of an entry, and lets timers expire. */
    private void advanceTime(final long index, final int length) {
        if (!isTimed) {
            return;
        }
        try {
            time.advance(index);
        } catch (final InternalError | ApplyException e) {   // an unreadable page; or a timer
            throw e;
        } catch (final Throwable reason) {
            throw failure(index, length, reason);
        }
    }

    private ApplyException failure(final long index, final int length, final Throwable reason) {
        log.read(index, index, 1, run);
        return new ApplyException(index, EntryFrame.term(run, 0),
                EntryFrame.type(run, 0) == EntryType.SESSION_COMMAND, length, reason);
    }

    /** Whether there are committed entries that can be applied now. */
    public boolean isBehind(final long commitIndex) {
        return appliedIndex < commitIndex && held.limit(appliedIndex, commitIndex) > appliedIndex;
    }

    /** Bytes of all frames that were applied since the start. */
    public long appliedBytes() {
        return appliedBytes;
    }

    /** The last entry of the newest snapshot that was restored since the start; 0 if none was. */
    public long restoredIndex() {
        return restoredIndex;
    }

    /** The last entry that was applied. */
    public long appliedIndex() {
        return appliedIndex;
    }

    /** The term of the last leader whose first entry is applied; 0 if none is. */
    public long leaderTerm() {
        return leaderTerm;
    }

    /** The last configuration in the log that was applied, encoded; empty before the first. */
    public DirectBuffer configuration() {
        return members.configuration();
    }

    /** Commands that the state machine has executed since the start. */
    public long executed() {
        return executed;
    }
}
