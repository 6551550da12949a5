package io.quorate.raft;

import io.quorate.port.VoteStore;

/** A vote store in memory, whose disk writes when the test allows it. */
final class TestVotes implements VoteStore {
    private final long identity;
    private int incarnation = 1;
    private long term;
    private int votedFor;
    private long promiseNs;
    private int logHolder;
    private int durableLogHolder;
    private long durableTerm;
    private int durableVotedFor;
    private long durablePromiseNs;
    private boolean isDiskStalled;
    private boolean isMarked;
    private boolean isMarkDurable;

    TestVotes(final long identity) {
        this.identity = identity;
    }

    TestVotes in(final long newTerm, final int newVotedFor) {
        store(newTerm, newVotedFor, promiseNs);
        return this;
    }

    void stallDisk(final boolean isStalled) {
        isDiskStalled = isStalled;
        keep();
    }

    /** The machine crashes: what is not on disk is lost. */
    void crash() {
        term = durableTerm;
        votedFor = durableVotedFor;
        promiseNs = durablePromiseNs;
        logHolder = durableLogHolder;
        isMarked = isMarkDurable;
        isDiskStalled = false;
        incarnation++;
    }

    private void keep() {
        if (!isDiskStalled) {
            isMarkDurable = isMarked;
            durableTerm = term;
            durableVotedFor = votedFor;
            durablePromiseNs = promiseNs;
            durableLogHolder = logHolder;
        }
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
        return term;
    }

    @Override
    public int votedFor() {
        return votedFor;
    }

    @Override
    public long promiseNs() {
        return promiseNs;
    }

    @Override
    public void store(final long newTerm, final int newVotedFor, final long newPromiseNs) {
        term = newTerm;
        votedFor = newVotedFor;
        promiseNs = newPromiseNs;
        keep();
    }

    @Override
    public int logHolder() {
        return logHolder;
    }

    @Override
    public void storeLogHolder(final int memberId) {
        logHolder = memberId;
        keep();
    }

    @Override
    public boolean markUpgraded() {
        isMarked = true;
        keep();
        return isMarkDurable;
    }

    /** Whether an old build would refuse this disk. */
    boolean isMarkedUpgraded() {
        return isMarkDurable;
    }

    @Override
    public boolean isDurable() {
        return durableTerm == term && durableVotedFor == votedFor && durablePromiseNs == promiseNs
                && durableLogHolder == logHolder && isMarkDurable == isMarked;
    }

    @Override
    public void close() {
        // no resources
    }
}
