package io.quorate.internal.messages;

import io.quorate.internal.frames.MessageType;
import io.quorate.wire.Message;

/**
 * A follower's report on how far its log agrees with the leader's (§5.3).
 * <pre>
 *  0                40               48               56               64               72
 *  +----------------+----------------+----------------+----------------+----------------+
 *  |     header     |      term      |   matchIndex   |  agreedIndex   |     round      |
 *  +----------------+----------------+----------------+----------------+----------------+
 *  |  rejectedPrev  |   hintIndex    |    hintTerm    |    identity    |
 *  +----------------+----------------+----------------+----------------+ 104
 * </pre>
 * Entries up to {@code matchIndex} are also durable, and only they count for commits.
 * {@code agreedIndex} can be higher while the disk is writing. A rejection names the
 * {@code prevIndex} that the follower lacks, and as a hint its newest entry that may match: at most
 * that index, at most that entry's term. An acceptance may have a reading of the follower's wall
 * clock in place of {@code hintIndex}, and its applied index in place of {@code rejectedPrev}.
 */
public final class AppendReply extends Message {
    static final int LENGTH_FIXED = MessageType.fixedLength(MessageType.APPEND_REPLY);
    private static final int REJECTED = 1;
    private static final int UNFIT = 2;
    private static final int RESTORING = 0x100;
    private static final int HAS_WALL_CLOCK = 0x200;
    private static final int RECEIVING = 0x400;
    private static final int HELD_SHIFT = 11;
    private static final int HELD_MASK = 7 << HELD_SHIFT;
    private static final int MATCH_INDEX = 48;
    private static final int AGREED_INDEX = 56;
    private static final int ROUND = 64;
    private static final int REJECTED_PREV = 72;
    private static final int AFTER_APPLIED = REJECTED_PREV;
    private static final int HINT_INDEX = 80;
    private static final int WALL_CLOCK_MS = HINT_INDEX;
    private static final int HINT_TERM = 88;
    private static final int STATE_LIMIT = HINT_TERM;
    private static final int IDENTITY = 96;

    /** Creates a flyweight that wraps received frames. */
    public AppendReply() {
        super(MessageType.APPEND_REPLY, LENGTH_FIXED);
    }

    /** Creates a message with a buffer of its own, to be filled and sent. */
    public static AppendReply allocated() {
        return withOwnBuffer(new AppendReply());
    }

    /** Whether the follower lacks the entry that the leader's message named as its predecessor. */
    public boolean isRejected() {
        return flag(REJECTED);
    }

    /** Whether the follower is not healthy enough to lead, or reaches no majority. */
    public boolean isUnfit() {
        return flag(UNFIT);
    }

    /** Whether the follower's state machine has a snapshot to restore. */
    public boolean isRestoring() {
        return flag(RESTORING);
    }

    /**
     * Whether data of the leader arrives that is not stored yet, as a long message is under way or
     * the follower's disk is busy.
     */
    public boolean isReceiving() {
        return flag(RECEIVING);
    }

    /** The last entry known, in this term, to agree with the leader's log and to be durable. */
    public long matchIndex() {
        return getLong(MATCH_INDEX);
    }

    /** The last entry known, in this term, to agree with the leader's log. */
    public long agreedIndex() {
        return getLong(AGREED_INDEX);
    }

    /** The newest heartbeat round of this term's leader that the follower has received. */
    public long round() {
        return getLong(ROUND);
    }

    /** In a rejection: the {@code prevIndex} that the follower lacks. */
    public long rejectedPrev() {
        return getLong(REJECTED_PREV);
    }

    /** In a rejection: the follower's newest entry that may match. */
    public long hintIndex() {
        return getLong(HINT_INDEX);
    }

    /** In a rejection: the term of the entry at {@link #hintIndex}. */
    public long hintTerm() {
        return getLong(HINT_TERM);
    }

    /** Whether this reply accepts the entries and carries {@link #wallClockMs}. */
    public boolean hasWallClock() {
        return flag(HAS_WALL_CLOCK);
    }

    /** The follower's wall clock as it sent this, in milliseconds since the epoch. */
    public long wallClockMs() {
        return getLong(WALL_CLOCK_MS);
    }

    /** In an acceptance: how many bytes the follower's state may have; 0 if it has no limit. */
    public long stateLimit() {
        return getLong(STATE_LIMIT);
    }

    /** Sets {@link #stateLimit}; call it after {@link #accepted}. */
    public AppendReply stateLimit(final long bytes) {
        putLong(STATE_LIMIT, bytes);
        return this;
    }

    /** In an acceptance: the last entry that the follower has applied; -1 if it does not say. */
    public long appliedIndex() {
        return getLong(AFTER_APPLIED) - 1;
    }

    /** Sets {@link #appliedIndex}; call it after {@link #accepted}. */
    public AppendReply appliedIndex(final long index) {
        putLong(AFTER_APPLIED, index + 1);
        return this;
    }

    /** In an acceptance: what the follower knows of the entry after {@link #appliedIndex}. */
    public HeldEntryState heldEntry() {
        return HeldEntryState.of((flags() & HELD_MASK) >>> HELD_SHIFT);
    }

    /** Sets {@link #heldEntry}. */
    public AppendReply heldEntry(final HeldEntryState state) {
        putFlags(flags() & ~HELD_MASK | state.code() << HELD_SHIFT);
        return this;
    }

    /** The identity of the follower's storage. */
    public long identity() {
        return getLong(IDENTITY);
    }

    /** Sets the term. */
    public AppendReply term(final long term) {
        putTerm(term);
        return this;
    }

    /** Sets {@link #matchIndex} and {@link #agreedIndex}. */
    public AppendReply match(final long matchIndex, final long agreedIndex) {
        putLong(MATCH_INDEX, matchIndex);
        putLong(AGREED_INDEX, agreedIndex);
        return this;
    }

    /** Sets {@link #round}. */
    public AppendReply round(final long round) {
        putLong(ROUND, round);
        return this;
    }

    /** Sets {@link #isUnfit}. */
    public AppendReply unfit(final boolean unfit) {
        putFlag(UNFIT, unfit);
        return this;
    }

    /** Sets {@link #isRestoring}. */
    public AppendReply restoring(final boolean restoring) {
        putFlag(RESTORING, restoring);
        return this;
    }

    /** Sets {@link #isReceiving}. */
    public AppendReply receiving(final boolean receiving) {
        putFlag(RECEIVING, receiving);
        return this;
    }

    /** Marks this reply as accepting the leader's entries. */
    public AppendReply accepted() {
        return rejection(false, 0, 0, 0);
    }

    /** Adds {@link #wallClockMs} to an acceptance. */
    public AppendReply wallClock(final long epochMs) {
        putFlag(HAS_WALL_CLOCK, true);
        putLong(WALL_CLOCK_MS, epochMs);
        return this;
    }

    /** Makes this a rejection of entries after {@code prevIndex}. */
    public AppendReply rejected(final long prevIndex, final long hintIndex, final long hintTerm) {
        return rejection(true, prevIndex, hintIndex, hintTerm);
    }

    /** Sets {@link #identity}. */
    public AppendReply identity(final long identity) {
        putLong(IDENTITY, identity);
        return this;
    }

    private AppendReply rejection(final boolean rejected, final long prevIndex,
            final long hintIndex, final long hintTerm) {
        putFlag(REJECTED, rejected);
        putFlag(HAS_WALL_CLOCK, false);
        putLong(REJECTED_PREV, prevIndex);
        putLong(HINT_INDEX, hintIndex);
        putLong(HINT_TERM, hintTerm);
        return this;
    }
}
