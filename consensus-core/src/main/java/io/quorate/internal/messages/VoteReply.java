package io.quorate.internal.messages;

import io.quorate.internal.frames.MessageType;
import io.quorate.wire.Message;

/**
 * A voter's reply to a request for a vote or pre-vote, in the voter's own term (§5.2).
 * <pre>
 *  0                40               48               56               64               72
 *  +----------------+----------------+----------------+----------------+----------------+
 *  |     header     |      term      | electionNumber |  remainingNs   |    identity    |
 *  +----------------+----------------+----------------+----------------+----------------+
 * </pre>
 * A voter that refuses because it has a leader says for how long, so that the candidate can ask
 * again at the right time. Otherwise a voter with an empty log puts a digest of the members that it
 * lists into that field. The digest is below 0, so builds that do not know it ignore it.
 */
public final class VoteReply extends Message {
    static final int LENGTH_FIXED = MessageType.fixedLength(MessageType.VOTE_REPLY);
    private static final int PRE_VOTE = 1;
    private static final int GRANTED = 2;
    private static final int HAS_LOG = 4;
    private static final int LOG_VOLATILE = 8;
    private static final int MAY_LACK_ENTRIES = 16;
    private static final int END_IN_DOUBT = 32;
    private static final int REFUSAL_SHIFT = 8;          // the flags' higher byte
    private static final int ELECTION_NUMBER = 48;
    private static final int REMAINING_NS = 56;
    private static final int IDENTITY = 64;

    /** Creates a flyweight that wraps received frames. */
    public VoteReply() {
        super(MessageType.VOTE_REPLY, LENGTH_FIXED);
    }

    /** Creates a message with a buffer of its own, to be filled and sent. */
    public static VoteReply allocated() {
        return withOwnBuffer(new VoteReply());
    }

    /** Whether this is the reply to a pre-vote. */
    public boolean isPreVote() {
        return flag(PRE_VOTE);
    }

    /** Whether the vote is granted. */
    public boolean isGranted() {
        return flag(GRANTED);
    }

    /** Whether the voter has log entries or a snapshot. */
    public boolean hasLog() {
        return flag(HAS_LOG);
    }

    /** Whether none of the voter's log entries is durable yet. */
    public boolean isLogVolatile() {
        return flag(LOG_VOLATILE);
    }

    /** Whether the voter may have lost entries that it had acknowledged. */
    public boolean mayLackEntries() {
        return flag(MAY_LACK_ENTRIES);
    }

    /** Whether the voter cannot prove that its log still has its last entries. */
    public boolean isEndInDoubt() {
        return flag(END_IN_DOUBT);
    }

    /** Why the vote was refused. */
    public VoteRefusal refusal() {
        return VoteRefusal.of(flags() >>> REFUSAL_SHIFT);
    }

    /** The number of the candidate's election, from its request. */
    public long electionNumber() {
        return getLong(ELECTION_NUMBER);
    }

    /**
     * Returns for how many more nanoseconds the voter refuses all candidates; 0 if that is not why
     * it refused.
     */
    public long remainingNs() {
        return Math.max(0, getLong(REMAINING_NS));
    }

    /** A hash of the members that a voter with an empty log lists; 0 if it sent none. */
    public long listDigest() {
        return Math.min(0, getLong(REMAINING_NS));
    }

    /** The identity of the voter's storage. */
    public long identity() {
        return getLong(IDENTITY);
    }

    /** Sets {@link #isPreVote}. */
    public VoteReply preVote(final boolean preVote) {
        putFlag(PRE_VOTE, preVote);
        return this;
    }

    /** Sets {@link #isGranted}. */
    public VoteReply granted(final boolean granted) {
        putFlag(GRANTED, granted);
        return this;
    }

    /** Sets {@link #hasLog}. */
    public VoteReply hasLog(final boolean hasLog) {
        putFlag(HAS_LOG, hasLog);
        return this;
    }

    /** Sets {@link #isLogVolatile}. */
    public VoteReply logVolatile(final boolean isVolatile) {
        putFlag(LOG_VOLATILE, isVolatile);
        return this;
    }

    /** Sets {@link #mayLackEntries()}. */
    public VoteReply mayLackEntries(final boolean mayLack) {
        putFlag(MAY_LACK_ENTRIES, mayLack);
        return this;
    }

    /** Sets {@link #isEndInDoubt}. */
    public VoteReply endInDoubt(final boolean isInDoubt) {
        putFlag(END_IN_DOUBT, isInDoubt);
        return this;
    }

    /** Sets {@link #refusal}. */
    public VoteReply refusal(final VoteRefusal refusal) {
        putFlags(flags() & (1 << REFUSAL_SHIFT) - 1 | refusal.code() << REFUSAL_SHIFT);
        return this;
    }

    /** Sets the term. */
    public VoteReply term(final long term) {
        putTerm(term);
        return this;
    }

    /** Sets {@link #electionNumber}. */
    public VoteReply electionNumber(final long number) {
        putLong(ELECTION_NUMBER, number);
        return this;
    }

    /** Sets {@link #remainingNs}. */
    public VoteReply remainingNs(final long remainingNs) {
        putLong(REMAINING_NS, remainingNs);
        return this;
    }

    /**
     * Sets {@link #listDigest}, a negative number that shares its field with {@link #remainingNs}.
     */
    public VoteReply listDigest(final long digest) {
        putLong(REMAINING_NS, digest);
        return this;
    }

    /** Sets {@link #identity}. */
    public VoteReply identity(final long identity) {
        putLong(IDENTITY, identity);
        return this;
    }
}
