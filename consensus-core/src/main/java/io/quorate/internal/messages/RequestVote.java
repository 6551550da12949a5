package io.quorate.internal.messages;

import io.quorate.internal.frames.MessageType;
import io.quorate.wire.Message;

/**
 * A candidate's request for a vote or, before it raises its term, for a pre-vote (§5.2, thesis
 * §9.6). A pre-vote names the term of the planned election, one above the candidate's own.
 * <pre>
 *  0                40               48               56               64               72
 *  +----------------+----------------+----------------+----------------+----------------+
 *  |     header     |      term      |   lastIndex    |    lastTerm    | electionNumber |
 *  +----------------+----------------+----------------+----------------+----------------+
 *  |    identity    |
 *  +----------------+ 80
 * </pre>
 */
public final class RequestVote extends Message {
    static final int LENGTH_FIXED = MessageType.fixedLength(MessageType.REQUEST_VOTE);
    private static final int PRE_VOTE = 1;
    private static final int TRANSFER = 2;
    private static final int INQUIRY = 4;
    private static final int ASKED_ALL = 8;
    private static final int ORDERED = 16;
    private static final int FOR_REPAIR = 32;
    private static final int OF_TWO_VOTERS = 64;
    private static final int LAST_INDEX = 48;
    private static final int LAST_TERM = 56;
    private static final int ELECTION_NUMBER = 64;
    private static final int IDENTITY = 72;

    /** Creates a flyweight that wraps received frames. */
    public RequestVote() {
        super(MessageType.REQUEST_VOTE, LENGTH_FIXED);
    }

    /** Creates a message with a buffer of its own, to be filled and sent. */
    public static RequestVote allocated() {
        return withOwnBuffer(new RequestVote());
    }

    /**
     * Whether this is a pre-vote: the voter stores nothing and may grant it to several candidates.
     */
    public boolean isPreVote() {
        return flag(PRE_VOTE);
    }

    /**
     * Whether the election is part of a leadership transfer, so voters ignore their lease promises
     * (thesis §3.10).
     */
    public boolean isTransfer() {
        return flag(TRANSFER);
    }

    /**
     * Whether this is an inquiry, not a request for a vote: a member with an empty log asks whether
     * the receiver has log entries. {@link VoteReply#hasLog} is the answer.
     */
    public boolean isInquiry() {
        return flag(INQUIRY);
    }

    /**
     * Returns whether the candidate, whose log is empty, may found the cluster. All other members
     * have reported empty logs, or an operator has allowed silent ones.
     */
    public boolean hasAskedAll() {
        return flag(ASKED_ALL);
    }

    /** Whether an operator has ordered this candidate, whose log is empty, to found a cluster. */
    public boolean isOrdered() {
        return flag(ORDERED);
    }

    /** Whether this inquiry asks if the sender, whose data is damaged, can be restored. */
    public boolean isForRepair() {
        return flag(FOR_REPAIR);
    }

    /** Whether the candidate is one of only two voters, and so has every committed entry. */
    public boolean isOfTwoVoters() {
        return flag(OF_TWO_VOTERS);
    }

    /** The index of the candidate's last entry (§5.4.1). */
    public long lastIndex() {
        return getLong(LAST_INDEX);
    }

    /** The term of the candidate's last entry (§5.4.1). */
    public long lastTerm() {
        return getLong(LAST_TERM);
    }

    /** The number of the candidate's election, which the reply repeats. */
    public long electionNumber() {
        return getLong(ELECTION_NUMBER);
    }

    /** The identity of the candidate's storage. */
    public long identity() {
        return getLong(IDENTITY);
    }

    /** Sets {@link #isPreVote}. */
    public RequestVote preVote(final boolean preVote) {
        putFlag(PRE_VOTE, preVote);
        return this;
    }

    /** Sets {@link #isTransfer}. */
    public RequestVote transfer(final boolean transfer) {
        putFlag(TRANSFER, transfer);
        return this;
    }

    /** Sets {@link #isInquiry}. */
    public RequestVote inquiry(final boolean inquiry) {
        putFlag(INQUIRY, inquiry);
        return this;
    }

    /** Sets {@link #hasAskedAll}. */
    public RequestVote askedAll(final boolean askedAll) {
        putFlag(ASKED_ALL, askedAll);
        return this;
    }

    /** Sets {@link #isOrdered}. */
    public RequestVote ordered(final boolean ordered) {
        putFlag(ORDERED, ordered);
        return this;
    }

    /** Sets {@link #isForRepair}. */
    public RequestVote forRepair(final boolean forRepair) {
        putFlag(FOR_REPAIR, forRepair);
        return this;
    }

    /** Sets {@link #isOfTwoVoters}. */
    public RequestVote ofTwoVoters(final boolean ofTwoVoters) {
        putFlag(OF_TWO_VOTERS, ofTwoVoters);
        return this;
    }

    /** Sets the term. */
    public RequestVote term(final long term) {
        putTerm(term);
        return this;
    }

    /** Sets {@link #lastIndex} and {@link #lastTerm}. */
    public RequestVote last(final long index, final long term) {
        putLong(LAST_INDEX, index);
        putLong(LAST_TERM, term);
        return this;
    }

    /** Sets {@link #electionNumber}. */
    public RequestVote electionNumber(final long number) {
        putLong(ELECTION_NUMBER, number);
        return this;
    }

    /** Sets {@link #identity}. */
    public RequestVote identity(final long identity) {
        putLong(IDENTITY, identity);
        return this;
    }
}
