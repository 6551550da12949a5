package io.quorate.internal.messages;

import io.quorate.internal.frames.MessageType;
import io.quorate.wire.Message;

/**
 * Log entries from the leader; without entries, its heartbeat (§5.2, §5.3).
 * <pre>
 *  0                40               48               56               64               72
 *  +----------------+----------------+----------------+----------------+----------------+
 *  |     header     |      term      |   prevIndex    |    prevTerm    |  commitIndex   |
 *  +----------------+----------------+----------------+----------------+----------------+
 *  |     round      |   promiseNs    |  entry frames, as they lie in the log ...
 *  +----------------+----------------+ 88
 * </pre>
 * Entries travel on the bulk lane, heartbeats on the control lane, and either may overtake the
 * other. A heartbeat therefore names an entry that the peer is known to have as {@code prevIndex}.
 */
public final class AppendEntries extends Message {
    /** How many different values {@link #tagOf} has. */
    public static final int TAGS = 256;

    /** The length of the message without entries, in bytes. */
    public static final int LENGTH_FIXED = MessageType.fixedLength(MessageType.APPEND_ENTRIES);
    private static final int DEGRADED = 1;
    private static final int STARVED = 2;
    private static final int HEARD_ALL = 4;
    private static final int TROUBLE_SHIFT = 6;          // two flags
    private static final int TAG_SHIFT = 8;              // the flags' higher byte
    private static final int ROUND_TRIP = 10;            // a byte that the header leaves free
    private static final int FINE_UNITS = 128;           // each further step is COARSE_STEP units
    private static final int COARSE_STEP = 8;
    private static final int STEPS_MAX = 255;
    private static final long ROUND_TRIP_UNIT_NS = 1_000_000;
    private static final int PREV_INDEX = 48;
    private static final int PREV_TERM = 56;
    private static final int COMMIT_INDEX = 64;
    private static final int ROUND = 72;
    private static final int PROMISE_NS = 80;

    /** Creates a flyweight that wraps received frames. */
    public AppendEntries() {
        super(MessageType.APPEND_ENTRIES, LENGTH_FIXED);
    }

    /** Creates a message with a buffer of its own, to be filled and sent. */
    public static AppendEntries allocated() {
        return withOwnBuffer(new AppendEntries());
    }

    /** The index of the entry just before the first one sent. */
    public long prevIndex() {
        return getLong(PREV_INDEX);
    }

    /** The term of the entry at {@link #prevIndex}. */
    public long prevTerm() {
        return getLong(PREV_TERM);
    }

    /** The leader's commit index. */
    public long commitIndex() {
        return getLong(COMMIT_INDEX);
    }

    /** The leader's newest heartbeat round; a reply acknowledges all rounds up to it. */
    public long round() {
        return getLong(ROUND);
    }

    /**
     * How long the receiver promises to vote for no other candidate; 0 while lease reads are off.
     */
    public long promiseNs() {
        return getLong(PROMISE_NS);
    }

    /**
     * The leader's round trip to a quorum, in whole milliseconds. The followers space their
     * elections by it.
     */
    public long roundTripNs() {
        final int steps = Byte.toUnsignedInt(buffer().getByte(ROUND_TRIP));
        return (steps + Math.max(0, steps - FINE_UNITS) * (COARSE_STEP - 1L)) * ROUND_TRIP_UNIT_NS;
    }

    /** Sets {@link #roundTripNs()}. */
    public AppendEntries roundTripNs(final long ns) {
        final long units = ns / ROUND_TRIP_UNIT_NS;
        buffer().putByte(ROUND_TRIP, (byte) Math.min(STEPS_MAX, units <= FINE_UNITS ? units
                : FINE_UNITS + (units - FINE_UNITS + COARSE_STEP - 1) / COARSE_STEP));
        return this;
    }

    /** Whether the leader knows of a voter that is silent or behind. */
    public boolean isDegraded() {
        return flag(DEGRADED);
    }

    /** What is wrong with the member that has the {@link #troubledTag}. */
    public MemberProblem trouble() {
        return flag(STARVED) ? MemberProblem.STARVED
                : MemberProblem.of(flags() >>> TROUBLE_SHIFT & 3);
    }

    /** Returns the low byte of the id of the member that {@link #trouble} is about. */
    public int troubledTag() {
        return flags() >>> TAG_SHIFT;
    }

    /** Returns a member's tag: the lowest byte of its id, as a message has no room for more. */
    public static int tagOf(final int memberId) {
        return memberId & TAGS - 1;
    }

    /** Sets {@link #trouble} and {@link #troubledTag}. */
    public AppendEntries trouble(final int memberId, final MemberProblem trouble) {
        final boolean isStarved = trouble == MemberProblem.STARVED;
        putFlags(flags() & (1 << TROUBLE_SHIFT) - 1
                | (isStarved ? MemberProblem.BEHIND : trouble).code() << TROUBLE_SHIFT
                | tagOf(memberId) << TAG_SHIFT);
        putFlag(STARVED, isStarved);
        return this;
    }

    /** Sets {@link #isDegraded}. */
    public AppendEntries degraded(final boolean degraded) {
        putFlag(DEGRADED, degraded);
        return this;
    }

    /** Whether every member has lately answered this leader. */
    public boolean hasHeardAll() {
        return flag(HEARD_ALL);
    }

    /** Sets {@link #hasHeardAll}. */
    public AppendEntries heardAll(final boolean heardAll) {
        putFlag(HEARD_ALL, heardAll);
        return this;
    }

    /** Sets the term. */
    public AppendEntries term(final long term) {
        putTerm(term);
        return this;
    }

    /** Sets {@link #prevIndex} and {@link #prevTerm}. */
    public AppendEntries prev(final long index, final long term) {
        putLong(PREV_INDEX, index);
        putLong(PREV_TERM, term);
        return this;
    }

    /** Sets {@link #commitIndex}. */
    public AppendEntries commitIndex(final long commitIndex) {
        putLong(COMMIT_INDEX, commitIndex);
        return this;
    }

    /** Sets {@link #round}. */
    public AppendEntries round(final long round) {
        putLong(ROUND, round);
        return this;
    }

    /** Sets {@link #promiseNs}. */
    public AppendEntries promiseNs(final long promiseNs) {
        putLong(PROMISE_NS, promiseNs);
        return this;
    }
}
