package io.quorate.internal.raft;

import io.quorate.port.VoteStore;

/** A vote store in memory, whose disk writes when the test allows it. */
final class TestVotes implements VoteStore {
    private final long identity;
    /** How often term and vote were stored. */
    int writes;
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
    private long lossTerm;
    boolean isRepairing;
    boolean isEndInDoubt;
    Members members;
    private int markedVersion;
    private int durableVersion;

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
        markedVersion = durableVersion;
        isDiskStalled = false;
        incarnation++;
    }

    /** Does what {@code recover} does to the hard state. */
    void acceptLoss() {
        lossTerm = (term / 1_000 + 3 + 1_000 * (identity % 7)) * 1_000;
        store(lossTerm, NOBODY, promiseNs);
    }

    @Override
    public boolean isRepairing() {
        return isRepairing;
    }

    @Override
    public void endRepair() {
        isRepairing = false;
        isEndInDoubt = false;
    }

    @Override
    public boolean isEndInDoubt() {
        return isEndInDoubt;
    }

    @Override
    public void storeMembers(final Members committed) {
        members = committed;
    }

    @Override
    public long lossTerm() {
        return lossTerm;
    }

    private void keep() {
        if (!isDiskStalled) {
            durableVersion = markedVersion;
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
        writes++;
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
    public boolean markUpgraded(final int version) {
        markedVersion = Math.max(markedVersion, version);
        keep();
        return durableVersion >= version;
    }

    @Override
    public int markedVersion() {
        return durableVersion;
    }

    @Override
    public boolean isDurable() {
        return durableTerm == term && durableVotedFor == votedFor && durablePromiseNs == promiseNs
                && durableLogHolder == logHolder && durableVersion == markedVersion;
    }

    @Override
    public int repairedHistory() {
        return 0;
    }

    @Override
    public Members members() {
        return members;
    }

    @Override
    public void close() {
        // no resources
    }
}
