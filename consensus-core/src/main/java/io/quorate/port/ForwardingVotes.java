package io.quorate.port;

/** Passes every call on to another vote store. Extend it to change some of the calls. */
public abstract class ForwardingVotes implements VoteStore {
    /** The vote store that gets the calls. */
    protected final VoteStore votes;

    /** Passes calls on to {@code votes}. */
    protected ForwardingVotes(final VoteStore votes) {
        this.votes = votes;
    }

    @Override
    public long identity() {
        return votes.identity();
    }

    @Override
    public int incarnation() {
        return votes.incarnation();
    }

    @Override
    public long term() {
        return votes.term();
    }

    @Override
    public int votedFor() {
        return votes.votedFor();
    }

    @Override
    public long promiseNs() {
        return votes.promiseNs();
    }

    @Override
    public void store(final long term, final int votedFor, final long promiseNs) {
        votes.store(term, votedFor, promiseNs);
    }

    @Override
    public int logHolder() {
        return votes.logHolder();
    }

    @Override
    public void storeLogHolder(final int memberId) {
        votes.storeLogHolder(memberId);
    }

    @Override
    public boolean markUpgraded(final int version) {
        return votes.markUpgraded(version);
    }

    @Override
    public int markedVersion() {
        return votes.markedVersion();
    }

    @Override
    public long lossTerm() {
        return votes.lossTerm();
    }

    @Override
    public boolean isRepairing() {
        return votes.isRepairing();
    }

    @Override
    public int repairedHistory() {
        return votes.repairedHistory();
    }

    @Override
    public boolean isEndInDoubt() {
        return votes.isEndInDoubt();
    }

    @Override
    public void endRepair() {
        votes.endRepair();
    }

    @Override
    public void storeMembers(final Members members) {
        votes.storeMembers(members);
    }

    @Override
    public Members members() {
        return votes.members();
    }

    @Override
    public boolean isDurable() {
        return votes.isDurable();
    }

    @Override
    public void close() {
        votes.close();
    }
}
