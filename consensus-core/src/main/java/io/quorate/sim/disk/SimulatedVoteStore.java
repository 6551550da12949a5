package io.quorate.sim.disk;

import io.quorate.port.Durability;
import io.quorate.port.VoteStore;
import java.util.ArrayDeque;
import java.util.Deque;

/** The vote file (term and vote) as one process sees it, on a disk that lags behind. */
public final class SimulatedVoteStore implements VoteStore {
    /** What is stored at once. */
    public record HardState(long term, int votedFor, long promiseNs, int logHolder,
            boolean isUpgraded) {
        /** Of a member that has heard of no log, and of no upgrade. */
        public HardState(final long term, final int votedFor, final long promiseNs) {
            this(term, votedFor, promiseNs, NOBODY, false);
        }
    }

    private final SimulatedDisk disk;
    private final int incarnation;
    private final Deque<HardState> written = new ArrayDeque<>();
    private final GroupCommit line;
    private HardState live;
    private HardState image;
    private int syncing;

    SimulatedVoteStore(final SimulatedDisk disk, final HardState image, final int incarnation) {
        this.disk = disk;
        this.image = image;
        this.incarnation = incarnation;
        live = image;
        line = new GroupCommit(disk, this::onSynced);
    }

    @Override
    public long identity() {
        return disk.identity();
    }

    @Override
    public int incarnation() {
        return incarnation;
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
            disk.misused("term " + term + ", vote " + votedFor + " and promise " + promiseNs
                    + " were stored after " + live);
        }
        write(new HardState(term, votedFor, promiseNs, live.logHolder(), live.isUpgraded()));
    }

    private void write(final HardState next) {
        disk.node().crashPoints().onPerilousMoment();
        live = next;
        written.add(live);
        if (disk.durability() != Durability.FSYNC) {
            keep(1);
        } else if (line.begin()) {
            syncing = written.size();
        }
    }

    @Override
    public int logHolder() {
        return live.logHolder();
    }

    @Override
    public void storeLogHolder(final int memberId) {
        disk.touch();
        write(new HardState(live.term(), live.votedFor(), live.promiseNs(), memberId,
                live.isUpgraded()));
    }

    @Override
    public boolean markUpgraded() {
        disk.touch();
        if (!live.isUpgraded()) {
            write(new HardState(live.term(), live.votedFor(), live.promiseNs(), live.logHolder(),
                    true));
        }
        return image.isUpgraded();
    }

    @Override
    public boolean isDurable() {
        disk.touch();
        return written.isEmpty();
    }

    private void onSynced() {
        keep(syncing);
        syncing = 0;
        if (line.isNextDue() && line.begin()) {
            syncing = written.size();
        }
        disk.onVoteSynced(image);
    }

    private void keep(final int count) {
        for (int i = 0; i < count; i++) {
            image = written.remove();
        }
    }

    public void crash(final int survivors) {
        line.close();
        keep(survivors);
    }

    int unsynced() {
        return written.size();
    }

    /** The term and vote that would surely survive a crash. */
    public HardState image() {
        return image;
    }

    @Override
    public void close() {
        line.close();
        keep(written.size());
    }
}
