package io.quorate.internal.node.apply;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.internal.abilities.BuiltInServices;
import io.quorate.internal.frames.EntryType;
import io.quorate.internal.frames.SessionEntry;
import io.quorate.internal.frames.UpgradeEntry;
import io.quorate.internal.node.parts.ExecutionRecord;
import io.quorate.internal.node.replies.OutgoingReply;
import io.quorate.internal.node.replies.ReplyBuffer;
import io.quorate.internal.node.requests.RequestPipeline;
import io.quorate.internal.node.standin.Loan;
import io.quorate.internal.node.time.TimeAndTimerDispatcher;
import io.quorate.internal.raft.ExecutionComparison;
import io.quorate.internal.raft.FormatUpgrade;
import io.quorate.internal.raft.Raft;
import io.quorate.internal.sessions.SessionAction;
import io.quorate.internal.sessions.SessionTable;
import io.quorate.node.ApplyException;
import io.quorate.node.IngressConfig;
import io.quorate.node.Outcome;
import io.quorate.port.LogStorage;
import io.quorate.port.SenderListener;
import io.quorate.port.StateMachine;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Executes one entry at a time, and fills in its {@link #reply}. Each command of a session reaches
 * the state machine once, however often its client has sent it; a repetition gets the reply of the
 * first execution (thesis §6.3).
 *
 * <p><b>No request stops a member.</b> A query that throws, or whose answer is too long, fails for
 * its caller only. A command whose answer is too long is executed and answered with
 * {@code ANSWER_TOO_LONG}. The reply buffer grows during the call, because members with different
 * {@code max-reply} would otherwise execute different parts of a command. Only a state machine that
 * throws from {@code apply} stops its member. The cluster can then skip that entry: operators hold
 * it on each member ({@code hold-entries}), and commit a decision to skip it. An offline tool could
 * write a decision that a running leader contradicts.
 */
final class EntryExecutor {
    private static final DirectBuffer NOT_KEPT = new UnsafeBuffer(("its reply was lost, and no copy"
            + " was kept because session.replies was full; raise session.replies")
            .getBytes(StandardCharsets.UTF_8));

    /** The reply to the entry that was executed last. */
    final OutgoingReply reply = new OutgoingReply();
    final EntriesAwaitingSkip held;
    final ExecutionChecksum checksum;
    /** Commands that the state machine has executed since the start. */
    long executed;

    private final Loan loan;
    private final StateMachine stateMachine;
    private final SenderListener senders;                // null if the state machine is none
    private final SessionTable table;
    private final TimeAndTimerDispatcher time;
    private final boolean isTimed;
    private final boolean hasNoLocks;
    private final IngressConfig limits;
    private final FormatUpgrade upgrade;
    private final ExecutionRecord record;
    private final ReplyBuffer buffer;
    private final int maxReplyLength;
    private boolean refusesLocks;
    private long frameTerm;
    private boolean isFrameOfSession;

    EntryExecutor(final LogStorage log, final StateMachine stateMachine,
            final RequestPipeline parts, final IngressConfig limits, final Raft raft,
            final ExecutionRecord record) {
        this.stateMachine = stateMachine;
        table = parts.sessions;
        time = parts.time;
        loan = parts.loan;
        this.limits = limits;
        upgrade = raft.upgrade();
        checksum = new ExecutionChecksum(raft, stateMachine);
        hasNoLocks = parts.hasNoLocks;
        this.record = record;
        senders = stateMachine.ability(SenderListener.class);
        isTimed = time.isNeeded();
        held = new EntriesAwaitingSkip(log, table, upgrade, limits.held());
        maxReplyLength = limits.maxReplyLength();
        upgrade.announceMaxReply(maxReplyLength);
        buffer = new ReplyBuffer(maxReplyLength, limits.replyCapacity());
    }

    /**
     * Sets the maximum length of the state machine's replies after that entry. The limit comes from
     * the log, so it is the same on all members.
     */
    void limitReplies(final long index) {
        refusesLocks = hasNoLocks && upgrade.isInEffectAt(ExecutionComparison.FIRST_VERSION, index);
        buffer.limit(table.maxReply() >= 0 ? table.maxReply()
                : limits.maxCommandReply(upgrade.isInEffectAt(UpgradeEntry.FIRST_VERSION, index)));
    }

    /** Notes what an error says about the entries that follow. */
    void onFrame(final long term, final int type) {
        frameTerm = term;
        isFrameOfSession = type == EntryType.SESSION_COMMAND;
    }

    /** Executes an entry that has a frame of its own. */
    void execute(final long index, final int type, final DirectBuffer payload, final int at,
            final int length) {
        if (SessionEntry.isOne(type)) {
            executeCommand(onSessionEntry(index, type, payload, at, length), index, payload,
                    at + SessionEntry.HEAD_LENGTH, length - SessionEntry.HEAD_LENGTH);
        } else if (type == EntryType.COMMAND) {
            executeCommand(null, index, payload, at, length);
        } else {
            reply.set(Outcome.COMMITTED, index, buffer, 0);
            if (type == EntryType.DATE) {
                time.onDate(index, payload, at, length);
            } else if (type == EntryType.SKIP) {
                held.onDecision(index, payload, at, length);
            } else if (type == EntryType.NO_OP && length == UpgradeEntry.LENGTH_MAX) {
                table.limitReplies(UpgradeEntry.maxReply(payload, at));
            }
            held.skipIfHeld(index, time);
        }
        if (type == EntryType.SESSION_OPEN || type == EntryType.NO_OP) {     // the upgrade is one
            limitReplies(index);
        }
        if (isTimed && SessionEntry.hasStamp(type)) {
            advanceTime(index, length);
        }
    }

    private SessionAction onSessionEntry(final long index, final int type,
            final DirectBuffer payload, final int at, final int length) {
        if (!SessionEntry.isWhole(type, length)) {
            throw new IllegalStateException("entry " + index + " of type " + type + " has only "
                    + length + " bytes: no leader of this version wrote it");
        }
        if (type == EntryType.SESSION_OPEN) {
            table.limitReplies(SessionEntry.maxReply(payload, at, length));
            table.limitKeptBytes(SessionEntry.keptBytes(payload, at, length));
        }
        final SessionAction action = table.onEntry(index, type, payload, at);
        if (action == SessionAction.OPENED) {
            table.own(SessionEntry.owner(payload, at, length));
        }
        return action;
    }

    /**
     * Executes a command, unless the table of sessions has decided otherwise.
     *
     * @param action null without a session; the reply is then not kept
     */
    void executeCommand(final SessionAction action, final long index, final DirectBuffer frames,
            final int command, final int length) {
        if (action != null && action != SessionAction.EXECUTE) {
            answerForSession(action, index);
            return;
        }
        final int replied = feed(index, action != null, frames, command, length);
        answer(index, action != null ? table.keepReply(index, buffer, replied)
                : replied > maxReplyLength ? SessionTable.TOO_LONG : replied);
    }

    private void answerForSession(final SessionAction action, final long index) {
        switch (action) {
            case REPEAT -> answer(table.repeatedIndex(), table.repeat(buffer));
            case OPENED -> {
                buffer.putLong(0, table.timeoutMs(), LITTLE_ENDIAN);
                buffer.putInt(Long.BYTES, table.window(), LITTLE_ENDIAN);
                answer(table.idOpenedAt(index), SessionEntry.OPENED_LENGTH);
            }
            case DONE, EXECUTE -> answer(index, 0);
            case EXPIRED -> reply.set(Outcome.SESSION_EXPIRED);
            case OUT_OF_SEQUENCE -> reply.set(Outcome.OUT_OF_SEQUENCE);
            case FULL -> reply.set(Outcome.SESSIONS_FULL);
        }
        held.skipIfHeld(index, time);
    }

    /**
     * Fills in the reply; a negative {@code length} is a marker such as
     * {@link SessionTable#SKIPPED}.
     */
    private void answer(final long index, final int length) {
        if (length >= 0) {
            buffer.onWritten(length);
            reply.set(Outcome.COMMITTED, index, buffer, length);
        } else if (length == SessionTable.SKIPPED) {
            reply.set(Outcome.UNSUPPORTED);
        } else {
            reply.set(Outcome.ANSWER_TOO_LONG, index, NOT_KEPT,
                    length == SessionTable.NOT_KEPT ? NOT_KEPT.capacity() : 0);
        }
    }

    /** Hands a command to the state machine; returns the length of its reply. */
    private int feed(final long index, final boolean isOfSession, final DirectBuffer frames,
            final int command, final int length) {
        if (held.skipIfHeld(index, time)) {
            return SessionTable.SKIPPED;
        }
        if (isTimed) {
            advanceTime(index, length);
        }
        final int replied;
        try {
            if (refusesLocks && BuiltInServices.isForLocks(frames, command, length)) {
                throw new IllegalStateException(BuiltInServices.NO_LOCKS);
            }
            if (senders != null) {
                senders.onSender(isOfSession ? table.owner() : SenderListener.MEMBER);
            }
            replied = call(index, frames, command, length);
        } catch (final InternalError e) {                // a page of a mapped file cannot be read
            throw e;
        } catch (final Throwable reason) {
            throw failure(index, length, reason);
        }
        if (replied < 0) {
            throw failure(index, length, new IllegalStateException("it returned " + replied
                    + " as the length of its reply"));
        }
        executed++;
        checksum.onCommand(index, buffer, replied);
        buffer.onWritten(replied);
        return replied;
    }

    private int call(final long index, final DirectBuffer frames, final int command,
            final int length) {
        buffer.erase();
        loan.beginCommand();
        try {
            return stateMachine.apply(index, frames, command, length, buffer);
        } finally {
            loan.endCommand();
        }
    }

    /** Tells the state machine the time of an entry, and lets timers expire. */
    private void advanceTime(final long index, final int length) {
        try {
            time.advance(index, record);
        } catch (final InternalError | ApplyException e) {   // an unreadable page; or a timer
            throw e;
        } catch (final Throwable reason) {
            throw failure(index, length, reason);
        }
    }

    private ApplyException failure(final long index, final int length, final Throwable reason) {
        return new ApplyException(index, frameTerm, isFrameOfSession, length, reason);
    }
}
