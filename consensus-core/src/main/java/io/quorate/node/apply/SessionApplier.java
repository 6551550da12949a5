package io.quorate.node.apply;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.node.Outcome;
import io.quorate.session.SessionAction;
import io.quorate.session.SessionTable;
import io.quorate.wire.EntryType;
import io.quorate.wire.SessionEntry;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Applies the entries of sessions. Each command reaches the state machine once, however often its
 * client has sent it; a repetition gets the reply of the first execution (thesis §6.3).
 */
public final class SessionApplier {
    /** Bytes of the reply to opening a session: its timeout in milliseconds, its window. */
    public static final int OPENED_LENGTH = 12;

    /** Executes commands. */
    @FunctionalInterface
    interface Machine {
        /** Executes a command; returns the length of its reply. */
        int execute(long index, DirectBuffer buffer, int offset, int length);
    }

    private final SessionTable table;
    private final Machine machine;
    private final MutableDirectBuffer reply;
    private Outcome outcome;
    private long answerIndex;

    SessionApplier(final SessionTable table, final Machine machine,
            final MutableDirectBuffer reply) {
        this.table = table;
        this.machine = machine;
        this.reply = reply;
    }

    /**
     * Applies an entry. {@link #outcome} and {@link #answerIndex} tell its result.
     *
     * @return the length of the reply, or what the table keeps in its place
     */
    public int apply(final long index, final int type, final DirectBuffer payload, final int at,
            final int length) {
        if (!SessionEntry.isWhole(type, length)) {
            throw new IllegalStateException("entry " + index + " of type " + type + " has only "
                    + length + " bytes: no leader of this version wrote it");
        }
        if (type == EntryType.SESSION_OPEN) {
            table.limitReplies(SessionEntry.maxReply(payload, at, length));
            table.limitKeptBytes(SessionEntry.keptBytes(payload, at, length));
        }
        final SessionAction verdict = table.onEntry(index, type, payload, at);
        if (verdict == SessionAction.OPENED) {
            table.own(SessionEntry.owner(payload, at, length));
        }
        return conclude(verdict, index, payload, at + SessionEntry.HEAD_LENGTH,
                length - SessionEntry.HEAD_LENGTH);
    }

    /**
     * Applies one command out of a frame of several.
     *
     * @param isFirst whether it is the first of the frame; if not, the one before it was applied
     *                last
     */
    int applyOneOf(final boolean isFirst, final long index, final DirectBuffer payload,
            final int head, final int command, final int length) {
        return conclude(isFirst
                ? table.onEntry(index, EntryType.SESSION_COMMAND, payload, head)
                : table.onNextCommand(), index, payload, command, length);
    }

    private int conclude(final SessionAction action, final long index, final DirectBuffer payload,
            final int command, final int length) {
        outcome = outcome(action);
        answerIndex = action == SessionAction.REPEAT ? table.repeatedIndex()
                : outcome == Outcome.COMMITTED ? index : 0;
        return switch (action) {
            case EXECUTE -> execute(index, payload, command, length);
            case REPEAT -> table.repeat(reply);
            case OPENED -> opened();
            default -> 0;
        };
    }

    /** The outcome of the entry that was applied last. */
    private static Outcome outcome(final SessionAction action) {
        return switch (action) {
            case EXECUTE, REPEAT, OPENED, DONE -> Outcome.COMMITTED;
            case EXPIRED -> Outcome.SESSION_EXPIRED;
            case OUT_OF_SEQUENCE -> Outcome.OUT_OF_SEQUENCE;
            case FULL -> Outcome.SESSIONS_FULL;
        };
    }

    private int execute(final long index, final DirectBuffer payload, final int command,
            final int length) {
        return table.keepReply(index, reply, machine.execute(index, payload, command, length));
    }

    private int opened() {
        reply.putLong(0, table.timeoutMs(), LITTLE_ENDIAN);
        reply.putInt(Long.BYTES, table.window(), LITTLE_ENDIAN);
        return OPENED_LENGTH;
    }

    /** Returns the buffer that holds the reply, starting at offset 0. */
    DirectBuffer reply() {
        return reply;
    }

    /** What became of the entry that was applied last. */
    public Outcome outcome() {
        return outcome;
    }

    /** The index at which the entry took effect, now or earlier; 0 if it had no effect. */
    long answerIndex() {
        return answerIndex;
    }
}
