package io.quorate.internal.memory;

import io.quorate.internal.disk.TermAndVote;
import io.quorate.port.VoteStore;

/** Keeps a member's term and vote in memory, as long as the object lives. */
public final class MemoryVoteStore implements VoteStore {
    private final long identity;
    private final TermAndVote termAndVote = new TermAndVote();
    private int incarnation;
    private int logHolder;
    private int markedVersion;

    /**
     * Creates new storage.
     *
     * @param identity not 0
     */
    public MemoryVoteStore(final long identity) {
        if (identity == 0) {
            throw new IllegalArgumentException("an identity must not be 0");
        }
        this.identity = identity;
    }

    /**
     * Raises the incarnation number and returns this store. Call it whenever a node starts on this
     * store, also for the first time.
     */
    public MemoryVoteStore open() {
        incarnation++;
        return this;
    }

    @Override
    public long identity() {
        return identity;
    }

    @Override
    public int incarnation() {
        return incarnation;
    }

    @Override
    public long term() {
        return termAndVote.term();
    }

    @Override
    public int votedFor() {
        return termAndVote.votedFor();
    }

    @Override
    public long promiseNs() {
        return termAndVote.promiseNs();
    }

    @Override
    public void store(final long term, final int votedFor, final long promiseNs) {
        termAndVote.replace(term, votedFor, promiseNs);
    }

    @Override
    public int logHolder() {
        return logHolder;
    }

    @Override
    public void storeLogHolder(final int memberId) {
        logHolder = memberId;
    }

    @Override
    public boolean markUpgraded(final int version) {
        markedVersion = Math.max(markedVersion, version);
        return true;
    }

    @Override
    public int markedVersion() {
        return markedVersion;
    }

    @Override
    public long lossTerm() {
        return 0;
    }

    @Override
    public boolean isRepairing() {
        return false;
    }

    @Override
    public int repairedHistory() {
        return 0;
    }

    @Override
    public boolean isEndInDoubt() {
        return false;
    }

    @Override
    public void endRepair() {
        // no repair was begun
    }

    @Override
    public void storeMembers(final Members members) {
        // memory is never damaged in part
    }

    @Override
    public Members members() {
        return null;
    }

    @Override
    public boolean isDurable() {
        return true;
    }

    @Override
    public void close() {
        // stays readable for a node that is started again
    }
}
