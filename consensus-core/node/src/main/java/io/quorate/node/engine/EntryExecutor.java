package io.quorate.node.engine;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.node.ApplyException;
import io.quorate.node.IngressConfig;
import io.quorate.node.Outcome;
import io.quorate.port.LogStorage;
import io.quorate.port.SenderListener;
import io.quorate.port.StateMachine;
import io.quorate.session.SessionAction;
import io.quorate.session.SessionTable;
import io.quorate.wire.EntryFrame;
import io.quorate.wire.EntryType;
import io.quorate.wire.SessionEntry;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongPredicate;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongHashSet;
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
    /** Commands that the state machine has executed since the start. */
    long executed;

    private final LogStorage log;
    private final StateMachine stateMachine;
    private final SenderListener senders;                // null if the state machine is none
    private final SessionTable table;
    private final TimeAndTimerDispatcher time;
    private final boolean isTimed;
    private final IngressConfig limits;
    private final LongPredicate isUpgradedAt;
    private final ReplyBuffer buffer;
    private final int maxReplyLength;

    EntryExecutor(final LogStorage log, final StateMachine stateMachine, final SessionTable table,
            final TimeAndTimerDispatcher time, final IngressConfig limits,
            final LongPredicate isUpgradedAt) {
        this.log = log;
        this.stateMachine = stateMachine;
        this.table = table;
        this.time = time;
        this.limits = limits;
        this.isUpgradedAt = isUpgradedAt;
        senders = stateMachine.ability(SenderListener.class);
        isTimed = time.isNeeded();
        held = new EntriesAwaitingSkip(log, table, limits.held());
        maxReplyLength = limits.maxReplyLength();
        buffer = new ReplyBuffer(maxReplyLength, limits.replyCapacity());
    }

    /**
     * Sets the maximum length of the state machine's replies after that entry. The limit comes from
     * the log, so it is the same on all members.
     */
    void limitReplies(final long index) {
        buffer.limit(table.maxReply() >= 0 ? table.maxReply()
                : limits.maxCommandReply(isUpgradedAt.test(index)));
    }

    /** Executes an entry that has a frame of its own. */
    void execute(final long index, final int type, final DirectBuffer payload, final int at,
            final int length) {
        if (SessionEntry.isOne(type)) {
            executeInSession(onSessionEntry(index, type, payload, at, length), index, payload,
                    at + SessionEntry.HEAD_LENGTH, length - SessionEntry.HEAD_LENGTH);
        } else if (type == EntryType.COMMAND) {
            executeWithoutSession(index, payload, at, length);
        } else {
            reply.set(Outcome.COMMITTED, index, buffer, 0);
            if (type == EntryType.DATE) {
                time.onDate(index, payload, at, length);
            } else if (type == EntryType.SKIP) {
                held.onDecision(index, payload, at);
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

    /** Does what the table of sessions has decided for an entry. */
    void executeInSession(final SessionAction action, final long index, final DirectBuffer frames,
            final int command, final int length) {
        switch (action) {
            case EXECUTE -> answer(index,
                    table.keepReply(index, buffer, feed(index, true, frames, command, length)));
            case REPEAT -> answer(table.repeatedIndex(), table.repeat(buffer));
            case OPENED -> {
                buffer.putLong(0, table.timeoutMs(), LITTLE_ENDIAN);
                buffer.putInt(Long.BYTES, table.window(), LITTLE_ENDIAN);
                answer(table.idOpenedAt(index), SessionEntry.OPENED_LENGTH);
            }
            case DONE -> answer(index, 0);
            case EXPIRED -> reply.set(Outcome.SESSION_EXPIRED);
            case OUT_OF_SEQUENCE -> reply.set(Outcome.OUT_OF_SEQUENCE);
            case FULL -> reply.set(Outcome.SESSIONS_FULL);
        }
        held.skipIfHeld(index, time);
    }

    /** Executes a command without a session. Its reply is not kept. */
    void executeWithoutSession(final long index, final DirectBuffer frames, final int command,
            final int length) {
        final int replied = feed(index, false, frames, command, length);
        answer(index, replied > maxReplyLength ? SessionTable.TOO_LONG : replied);
    }

    /**
     * Fills in the reply; a negative {@code length} is a marker such as
     * {@link SessionTable#SKIPPED}.
     */
    private void answer(final long index, final int length) {
        if (length >= 0) {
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
            if (senders != null) {
                senders.onSender(isOfSession ? table.owner() : SenderListener.MEMBER);
            }
            replied = stateMachine.apply(index, frames, command, length, buffer);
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
        return replied;
    }

    /** Tells the state machine the time of an entry, and lets timers expire. */
    private void advanceTime(final long index, final int length) {
        try {
            time.advance(index);
        } catch (final InternalError | ApplyException e) {   // an unreadable page; or a timer
            throw e;
        } catch (final Throwable reason) {
            throw failure(index, length, reason);
        }
    }

    private ApplyException failure(final long index, final int length, final Throwable reason) {
        final UnsafeBuffer frame = new UnsafeBuffer(0, 0);
        log.read(index, index, 1, frame);
        return new ApplyException(index, EntryFrame.term(frame, 0),
                EntryFrame.type(frame, 0) == EntryType.SESSION_COMMAND, length, reason);
    }

    /**
     * Entries that this member must not execute until the cluster has agreed to skip them. That
     * decision is a later entry of the log, so a held entry waits until its decision is committed.
     * It has the index of the held entry, and one more byte if the timers that expire with that
     * entry are skipped too.
     * <pre>
     *   applied ──► │ held entry │ ... │ SKIP, names it │ ... commitIndex
     * </pre>
     * Skipped entries are remembered with the sessions, and so in snapshots. A member that has
     * executed an entry which the others skip notices that, and stops.
     */
    static final class EntriesAwaitingSkip {
        private static final int RUN_BYTES = 64 << 10;

        private final LogStorage log;
        private final SessionTable table;
        private final long[] held;
        private final LongHashSet decided = new LongHashSet();       // and not yet skipped here
        private final LongHashSet withTimers = new LongHashSet();    // decided with their timers
        private final UnsafeBuffer run = new UnsafeBuffer(0, 0);
        private long seenIndex;                      // decisions up to this entry are known

        EntriesAwaitingSkip(final LogStorage log, final SessionTable table, final List<Long> held) {
            this.log = log;
            this.table = table;
            this.held = held.stream().mapToLong(Long::longValue).sorted().toArray();
        }

        /**
         * Returns the last index that may be applied before an entry that still waits for the
         * decision to skip it. Returns {@link Long#MAX_VALUE} if no entry waits.
         */
        long limit(final long appliedIndex, final long commitIndex) {
            for (final long index : held) {
                if (index > appliedIndex && index <= commitIndex
                        && !isDecided(index, commitIndex)) {
                    return index - 1;
                }
            }
            return Long.MAX_VALUE;
        }

        private boolean isDecided(final long index, final long commitIndex) {
            if (!decided.contains(index)) {
                seenIndex = Math.max(seenIndex, index);
                while (seenIndex < commitIndex) {
                    final long last = log.read(seenIndex + 1, commitIndex, RUN_BYTES, run);
                    for (int at = 0; at < run.capacity(); at += EntryFrame.frameLengthAt(run, at)) {
                        if (EntryFrame.type(run, at) == EntryType.SKIP) {
                            final long skipped = skipped(run, at + EntryFrame.HEADER_LENGTH);
                            decided.add(skipped);
                            if (EntryFrame.payloadLength(run, at) > Long.BYTES) {
                                withTimers.add(skipped);
                            }
                        }
                    }
                    seenIndex = last;
                }
            }
            return decided.contains(index);
        }

        private static long skipped(final DirectBuffer payload, final int at) {
            return payload.getLong(at, LITTLE_ENDIAN);
        }

        /**
         * Skips an entry if the cluster has agreed to, even one that would not reach the state
         * machine. Drops the timers due at it too if the decision includes them.
         */
        boolean skipIfHeld(final long index, final TimeAndTimerDispatcher time) {
            if (held.length == 0 || Arrays.binarySearch(held, index) < 0
                    || !decided.remove(index)) {
                return false;
            }
            table.skipped(index);
            if (withTimers.contains(index)) {
                time.skipTimers(index);
            }
            return true;
        }

        /** Handles the decision to skip an entry: throws if this member has executed that entry. */
        void onDecision(final long index, final DirectBuffer payload, final int at) {
            final long skipped = skipped(payload, at);
            if (!table.hasSkipped(skipped)) {
                throw new IllegalStateException("this member has executed entry " + skipped
                        + ", which"
                        + " the cluster agreed to skip (entry " + index + "): start it with"
                        + " hold-entries = " + skipped + "; if it stops here again, its snapshot"
                        + " includes that entry too, so replace its directory as you would a lost"
                        + " disk");
            }
        }
    }
}
