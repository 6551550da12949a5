package io.quorate.internal.messages;

import io.quorate.internal.frames.MessageType;
import io.quorate.wire.Message;

/**
 * The checksums of what a member has executed in its newest intervals of the log.
 * <pre>
 *  0                40       48       56
 *  +----------------+--------+--------+----------+----------+----
 *  |     header     |  term  |identity| interval | interval | ...  24, in any order
 *  +----------------+--------+--------+----------+----------+----
 *
 *  +--------+--------+--------+--------+----------+
 *  | first  |  last  |  term  | shapes | checksum |  an interval; all 0 if unused
 *  +--------+--------+--------+--------+----------+
 * </pre>
 * {@code first} is the first command that the member has executed in the interval, so one that has
 * restored a snapshot within it has another interval than the others. {@code last} and {@code term}
 * are those of the no-op that ends it. {@code shapes} stands for the types of typed replies.
 */
public final class ExecutionReport extends Message {
    /** How many intervals a report holds. */
    public static final int INTERVALS = 24;

    private static final int DIVERGED = 1;
    private static final int SILENCED = 2;
    private static final int IDENTITY = 48;
    private static final int FIRST = 56;                 // offsets for the interval at position 0
    private static final int LAST = 64;
    private static final int LAST_TERM = 72;
    private static final int SHAPES = 80;
    private static final int CHECKSUM = 88;
    private static final int INTERVAL_LENGTH = 40;

    /** How two members have executed one interval. */
    public enum Match {
        SAME, DIFFERENT,
        /** One has left the interval out, or their replies have other types and other values. */
        UNKNOWN
    }

    /** Creates a flyweight that wraps received frames. */
    public ExecutionReport() {
        super(MessageType.EXECUTION_REPORT, MessageType.fixedLength(MessageType.EXECUTION_REPORT));
    }

    /** Creates a message with a buffer of its own, to be filled and sent. */
    public static ExecutionReport allocated() {
        return withOwnBuffer(new ExecutionReport());
    }

    /** Whether the sender knows that it differs from the majority. */
    public boolean isDiverged() {
        return flag(DIVERGED);
    }

    /** Whether it has stopped answering and leading for that reason. */
    public boolean isSilenced() {
        return flag(SILENCED);
    }

    /** Sets {@link #isDiverged} and {@link #isSilenced}. */
    public void markDiverged(final boolean isSilenced) {
        putFlags(DIVERGED | (isSilenced ? SILENCED : 0));
    }

    /** The identity of the sender's storage. */
    public long identity() {
        return getLong(IDENTITY);
    }

    /** Sets {@link #identity()}. */
    public void identity(final long identity) {
        putLong(IDENTITY, identity);
    }

    /** Returns the first command of the interval at that position; 0 if there is none. */
    public long first(final int position) {
        return get(position, FIRST);
    }

    /** Returns the entry that ends the interval at that position. */
    public long last(final int position) {
        return get(position, LAST);
    }

    /** Replaces the interval at that position. */
    public void put(final int position, final long first, final long last, final long lastTerm,
            final long shapes, final long checksum) {
        final int at = position * INTERVAL_LENGTH;
        putLong(at + FIRST, first);
        putLong(at + LAST, last);
        putLong(at + LAST_TERM, lastTerm);
        putLong(at + SHAPES, shapes);
        putLong(at + CHECKSUM, checksum);
    }

    /** Returns where this report has the interval of another's position; -1 if it lacks it. */
    public int find(final ExecutionReport other, final int position) {
        for (int at = 0; at < INTERVALS && other.first(position) != 0; at++) {
            if (first(at) == other.first(position) && last(at) == other.last(position)
                    && get(at, LAST_TERM) == other.get(position, LAST_TERM)) {
                return at;
            }
        }
        return -1;
    }

    /** Compares the interval at that position with the same one in another report. */
    public Match match(final int position, final ExecutionReport other) {
        final int at = other.find(this, position);
        if (at < 0) {
            return Match.UNKNOWN;
        } else if (get(position, CHECKSUM) == other.get(at, CHECKSUM)) {
            return Match.SAME;
        }
        return get(position, SHAPES) == other.get(at, SHAPES) ? Match.DIFFERENT : Match.UNKNOWN;
    }

    /** Whether the two reports differ in any interval. */
    public boolean differsFrom(final ExecutionReport other) {
        for (int position = 0; position < INTERVALS; position++) {
            if (match(position, other) == Match.DIFFERENT) {
                return true;
            }
        }
        return false;
    }

    private long get(final int position, final int field) {
        return getLong(position * INTERVAL_LENGTH + field);
    }
}
