package io.quorate.internal.sim.disk;

import io.quorate.port.VoteStore;
import io.quorate.sim.Event;

/** The vote file (term and vote) as one process sees it, on a disk that lags behind. */
public final class SimulatedVoteStore implements VoteStore {
    /** What is stored at once. */
    public record HardState(long term, int votedFor, long promiseNs, int logHolder,
            int version) {
    }

    final WriteCache<HardState> cache;
    private final SimulatedDisk disk;
    private final DiskContent content;
    private HardState live;

    SimulatedVoteStore(final SimulatedDisk disk) {
        this.disk = disk;
        content = disk.content();
        live = content.hardState;
        cache = new WriteCache<>(disk, kept -> content.hardState = kept, () -> disk.onSynced(
                Event.SYNC_VOTE, content.hardState.term(), content.hardState.votedFor()));
    }

    @Override
    public long identity() {
        return content.identity;
    }

    @Override
    public int incarnation() {
        return content.openings;
    }

    @Override
    public long term() {
        return live.term();
    }

    @Override
    public int votedFor() {
        return live.votedFor();
    }

    @Override
    public long promiseNs() {
        return live.promiseNs();
    }

    @Override
    public void store(final long term, final int votedFor, final long promiseNs) {
        disk.touch();
        final boolean isChanged = term == live.term() && live.votedFor() != NOBODY
                && live.votedFor() != votedFor;
        if (term < live.term() || isChanged || promiseNs < live.promiseNs()) {
            throw disk.misused("term " + term + ", vote " + votedFor + " and promise " + promiseNs
                    + " were stored after " + live);
        }
        write(new HardState(term, votedFor, promiseNs, live.logHolder(), live.version()));
    }

    private void write(final HardState next) {
        disk.host.onPerilousMoment();
        live = next;
        cache.add(live);
        cache.publish();
    }

    @Override
    public int logHolder() {
        return live.logHolder();
    }

    @Override
    public void storeLogHolder(final int memberId) {
        disk.touch();
        write(new HardState(live.term(), live.votedFor(), live.promiseNs(), memberId,
                live.version()));
    }

    @Override
    public boolean markUpgraded(final int version) {
        disk.touch();
        if (live.version() < version) {
            write(new HardState(live.term(), live.votedFor(), live.promiseNs(), live.logHolder(),
                    version));
        }
        return content.hardState.version() >= version;
    }

    @Override
    public int markedVersion() {
        return live.version();
    }

    @Override
    public long lossTerm() {
        return content.lossTerm;
    }

    @Override
    public boolean isRepairing() {
        return content.isRepairing();
    }

    @Override
    public int repairedHistory() {
        return content.repairedHistory;
    }

    @Override
    public void endRepair() {
        disk.touch();
        content.beforeRepair = null;
    }

    @Override
    public boolean isEndInDoubt() {
        return false;
    }

    @Override
    public void storeMembers(final Members members) {
        // a simulated repair asks the members of the settings
    }

    @Override
    public Members members() {
        return null;
    }

    @Override
    public boolean isDurable() {
        disk.touch();
        return cache.unsynced().isEmpty();
    }

    @Override
    public void close() {
        cache.close();
    }
}
