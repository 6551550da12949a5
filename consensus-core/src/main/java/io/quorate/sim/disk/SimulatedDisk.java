package io.quorate.sim.disk;

import io.quorate.port.Durability;
import io.quorate.port.Storage;
import io.quorate.port.StorageException;
import io.quorate.sim.Event;
import io.quorate.sim.Fault;
import io.quorate.sim.SimulatedDatabase;
import io.quorate.sim.checks.InvariantChecker;
import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.cluster.SimulationContext;
import io.quorate.sim.settings.SeededRandom;
import io.quorate.storage.memory.MemorySnapshot;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A node's disk, which outlives its processes: it syncs in its own time, stalls, fails, runs out
 * of room, and at a crash keeps what was synced and perhaps some of what was not.
 */
public final class SimulatedDisk {
    private final SimulationContext sim;
    private final SimulatedNode node;
    private final SeededRandom random;
    private long identity;
    private final EntryList image = new EntryList();
    private SimulatedVoteStore.HardState hardState = new SimulatedVoteStore.HardState(0, 0, 0);
    private SimulatedLog log;
    private SimulatedVoteStore votes;
    private SimulatedSnapshotStore snapshots;
    private MemorySnapshot snapshot;                     // the newest that the disk has
    private final DatabaseFile database;                 // of the state machine, if it has one
    private int openings;
    private Consumer<SimulatedDisk> change;              // before the next life begins; or null
    private long stalledUntilNs;
    private long fullUntilNs;
    private boolean isPoisoned;

    public SimulatedDisk(final SimulationContext sim, final SimulatedNode node,
            final SeededRandom random) {
        this.sim = sim;
        this.node = node;
        this.random = random;
        identity = random.seed() | 1;
        database = new DatabaseFile(node);
    }

    /** Opens the disk's content as the storage of a node that starts. */
    public Storage open() {
        isPoisoned = false;
        if (change != null) {
            change.accept(this);
            change = null;
            sim.checks.onOtherDisk(node);
        }
        log = new SimulatedLog(this, image);
        votes = new SimulatedVoteStore(this, hardState, ++openings);
        snapshots = new SimulatedSnapshotStore(this, snapshot);
        sim.note(Event.START, node, null, openings, hardState.term(), image.lastIndex(), 0);
        return new Storage(log, votes, snapshots);
    }

    /** Copies what would survive a crash, to be restored later. */
    public Consumer<SimulatedDisk> copy() {
        final EntryList entries = new EntryList();
        entries.copyFrom(image);
        final SimulatedVoteStore.HardState copiedWord = hardState();
        final MemorySnapshot copiedSnapshot = snapshots.image();
        final int copiedOpenings = openings;
        final long copiedIdentity = identity;
        final UnsafeBuffer copiedDatabase = database.image();
        return disk -> {
            disk.hold(copiedIdentity, entries, copiedWord, copiedSnapshot, copiedOpenings);
            disk.database.hold(copiedDatabase);
        };
    }

    /** Restores a copy when the node starts next. Until then checkers see the old content. */
    public void putBack(final Consumer<SimulatedDisk> copy) {
        change = copy;
    }

    /** Replaces the disk by an empty one when the node starts next. */
    public void replace(final long newIdentity) {
        change = disk -> {
            disk.hold(newIdentity, new EntryList(), new SimulatedVoteStore.HardState(0, 0, 0), null,
                    0);
            disk.database.hold(null);
        };
    }

    private void hold(final long newIdentity, final EntryList entries,
            final SimulatedVoteStore.HardState newWord, final MemorySnapshot newSnapshot,
            final int newOpenings) {
        identity = newIdentity;
        image.copyFrom(entries);
        hardState = newWord;
        snapshot = newSnapshot;
        openings = newOpenings;
    }

    /** Opens the storage of the stopped member for an operator's tool, and closes it afterwards. */
    public void whileStopped(final Consumer<Storage> work) {
        try (Storage storage = open()) {
            work.accept(storage);
        }
        hardState = votes.image();
        snapshot = snapshots.image();
    }

    /** Ends the process. A power loss also discards the page cache. */
    public void crash(final boolean isPowerLost) {
        final int lost = log.unsynced();
        final long lastIndex = log.lastIndex();
        final int kept = isPowerLost ? survivors(lost) : lost;
        log.crash(kept);
        final int hardStates = votes.unsynced();
        final int keptWords = isPowerLost ? survivors(hardStates) : hardStates;
        votes.crash(keptWords);
        hardState = votes.image();
        final int unnamed = snapshots.unsynced();
        final boolean isNamed = random.chance(0.5);
        snapshots.crash(isNamed);
        snapshot = snapshots.image();
        count(Fault.LOST_SNAPSHOT, isNamed ? 0 : unnamed);
        final long returned = Math.max(0, image.lastIndex() - lastIndex);
        count(Fault.LOST_ENTRIES, lost - kept);
        count(Fault.LOST_VOTE, hardStates - keptWords);
        count(Fault.RETURNED_ENTRIES, returned);
        sim.note(Event.CRASH, node, isPowerLost ? "loses power" : "is killed", lost - kept,
                returned, 0, 0);
    }

    /** Records that the process has closed its storage cleanly. */
    public void closed() {
        hardState = votes.image();
        snapshot = snapshots.image();
        sim.struck(Fault.STOP, node);
        sim.note(Event.CRASH, node, "ends cleanly", 0, 0, 0, 0);
        if (log.trueDurableIndex() < log.lastIndex() || votes.unsynced() > 0) {
            misused("it was closed and not all of it is durable");
        }
    }

    private void count(final Fault fault, final long times) {
        if (times > 0) {
            sim.struck(fault, node);
        }
    }

    private int survivors(final int written) {
        return random.chance(0.5) ? 0 : random.below(written + 1);
    }

    /** Counts a call to the disk, at which the process may crash or the disk may fail. */
    void touch() {
        node.crashPoints().onPortCall();
        if (isPoisoned) {
            throw new StorageException("the disk of node " + node.id() + " has failed");
        }
    }

    /** Fails the run because the node has broken the contract of a storage port. */
    void misused(final String how) {
        sim.checks.fail("node {} misused its storage: {}", node.id(), how);
    }

    void afterSync(final Runnable synced) {
        afterSync(random, synced);
    }

    /**
     * Runs {@code synced} after a sync. The sync's duration is drawn from the caller's generator
     * {@code itsOwn} instead of the disk's.
     */
    void afterSync(final SeededRandom itsOwn, final Runnable synced) {
        final long syncNs = sim.conditions.disk().syncNs();
        if (sim.exact != null) {
            sim.time.after(syncNs, synced);
            return;
        }
        final long readyNs = sim.time.nowNs() + syncNs / 2 + itsOwn.exponential(syncNs / 2);
        sim.time.at(readyNs, () -> whenNotStalled(synced));
    }

    private void whenNotStalled(final Runnable synced) {
        if (stalledUntilNs > sim.time.nowNs()) {
            sim.time.at(stalledUntilNs, () -> whenNotStalled(synced));
        } else {
            synced.run();
        }
    }

    public void stall(final long durationNs) {
        stalledUntilNs = sim.time.nowNs() + durationNs;
        sim.struck(Fault.DISK_STALL, node);
        sim.note(Event.STALL, node, durationNs / 1000, 0);
    }

    public void fill(final long durationNs) {
        fullUntilNs = sim.time.nowNs() + durationNs;
    }

    boolean hasRoom() {
        final boolean isFull = fullUntilNs > sim.time.nowNs();
        count(Fault.NO_ROOM, isFull ? 1 : 0);
        return !isFull;
    }

    /** Makes every operation fail until the next {@link #open}. */
    public void poison() {
        isPoisoned = true;
    }

    public boolean isPoisoned() {
        return isPoisoned;
    }

    /** Ends a stall and a full disk. */
    public void heal() {
        stalledUntilNs = 0;
        fullUntilNs = 0;
    }

    void onLogSynced(final long durableIndex) {
        sim.note(Event.SYNC_LOG, node, durableIndex, 0);
        node.wakeSoon();
    }

    void onVoteSynced(final SimulatedVoteStore.HardState durable) {
        hardState = durable;
        sim.note(Event.SYNC_VOTE, node, durable.term(), durable.votedFor());
        node.wakeSoon();
    }

    void onSnapshotSynced(final long lastIndex) {
        sim.note(Event.SYNC_SNAPSHOT, node, lastIndex, 0);
        node.wakeSoon();
    }

    /**
     * Draws whether files that are no longer needed are deleted at once, before a possible crash.
     */
    boolean isPurgedAtOnce() {
        return random.chance(0.7);
    }

    /** Draws how many of {@code length} bytes the disk accepts in one write. */
    int takes(final int length) {
        return sim.exact != null || random.chance(0.8) ? length : random.below(length + 1);
    }

    public int chunkBytes() {
        return sim.conditions.disk().chunkBytes();
    }

    public Durability durability() {
        return sim.conditions.cluster().durability();
    }

    public SimulatedNode node() {
        return node;
    }

    public InvariantChecker checks() {
        return sim.checks;
    }

    /** The database of the member's state machine. */
    public SimulatedDatabase database() {
        return database;
    }

    public long identity() {
        return identity;
    }

    public int openings() {
        return openings;
    }

    /** Whether {@code entry} would survive a crash, in the log or in a snapshot. */
    public boolean holds(final SimulatedEntry entry) {
        return image.termAt(entry.index()) == entry.term()
                || snapshots != null && snapshots.durableIndex() >= entry.index();
    }

    /** The part of the log that would surely survive a crash. */
    public EntryList image() {
        return image;
    }

    /** The term and vote that would surely survive a crash. */
    public SimulatedVoteStore.HardState hardState() {
        return votes.image();
    }

    /** The snapshots of the running process, or of the last one. */
    public SimulatedSnapshotStore snapshots() {
        return snapshots;
    }

    /** The log of the running process, or of the last one. */
    public SimulatedLog log() {
        return log;
    }
}
