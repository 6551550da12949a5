package io.quorate.sim.disk;

import io.quorate.port.Durability;
import io.quorate.port.Storage;
import io.quorate.port.StorageException;
import io.quorate.sim.Event;
import io.quorate.sim.Fault;
import io.quorate.sim.SimulatedDatabase;
import io.quorate.sim.checks.RuleViolation;
import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.cluster.SimulationContext;
import io.quorate.sim.settings.SeededRandom;
import java.util.function.Consumer;

/**
 * A node's disk, which outlives its processes: it syncs in its own time, stalls, fails, runs out
 * of room, and at a crash keeps what was synced and perhaps some of what was not.
 */
public final class SimulatedDisk {
    final SimulationContext sim;
    final SimulatedNode node;
    private final SeededRandom random;
    private DiskContent content;
    private DiskContent replacement;                     // for the next start; null for none
    private SimulatedLog log;
    private SimulatedVoteStore votes;
    private SimulatedSnapshotStore snapshots;
    private long stalledUntilNs;
    private long fullUntilNs;
    private boolean isPoisoned;

    public SimulatedDisk(final SimulationContext sim, final SimulatedNode node,
            final SeededRandom random) {
        this.sim = sim;
        this.node = node;
        this.random = random;
        content = new DiskContent(random.seed() | 1);
    }

    /** Opens the disk's content as the storage of a node that starts. */
    public Storage open() {
        isPoisoned = false;
        if (replacement != null) {
            content = replacement;
            replacement = null;
            sim.checks.onOtherDisk(node);
        }
        content.openings++;
        log = new SimulatedLog(this);
        votes = new SimulatedVoteStore(this);
        snapshots = new SimulatedSnapshotStore(this);
        sim.note(Event.START, node, null, content.openings, content.hardState.term(),
                content.log.lastIndex(), 0);
        return new Storage(log, votes, snapshots);
    }

    /**
     * Replaces the disk's content when the node next starts; checkers see the old one until then.
     */
    public void replace(final DiskContent other) {
        replacement = other;
    }

    /** Opens the storage of the stopped member for an operator's tool, and closes it afterwards. */
    public void whileStopped(final Consumer<Storage> work) {
        try (Storage storage = open()) {
            work.accept(storage);
        }
    }

    /** Ends the process. A power loss also discards the page cache. */
    public void crash(final boolean isPowerLost) {
        final long lastIndex = log.lastIndex();
        final int lost = log.cache.crash(isPowerLost);
        final long returned = Math.max(0, content.log.lastIndex() - lastIndex);
        count(Fault.LOST_ENTRIES, lost > 0);
        count(Fault.RETURNED_ENTRIES, returned > 0);
        count(Fault.LOST_VOTE, votes.cache.crash(isPowerLost) > 0);
        count(Fault.LOST_SNAPSHOT, snapshots.crash(random.chance(0.5)));
        sim.note(Event.CRASH, node, isPowerLost ? "loses power" : "is killed", lost, returned, 0,
                0);
    }

    /** Records that the process has closed its storage cleanly. */
    public void closed() {
        sim.struck(Fault.STOP, node);
        sim.note(Event.CRASH, node, "ends cleanly", 0, 0, 0, 0);
        if (log.trueDurableIndex() < log.lastIndex() || !votes.cache.unsynced().isEmpty()) {
            throw misused("it was closed and not all of it is durable");
        }
    }

    private void count(final Fault fault, final boolean hasStruck) {
        if (hasStruck) {
            sim.struck(fault, node);
        }
    }

    /** Draws how many of the unsynced writes survive a power loss. */
    int survivors(final int written) {
        return random.chance(0.5) ? 0 : random.below(written + 1);
    }

    /** Simulates one disk call: the process may crash here, and a failed disk throws. */
    void touch() {
        node.crashPoints().onPortCall();
        if (isPoisoned) {
            throw new StorageException("the disk of node " + node.id() + " has failed");
        }
    }

    /** Creates the error for a node that has broken the contract of its storage. */
    RuleViolation misused(final String how) {
        return new RuleViolation("node {} misused its storage: {}", node.id(), how);
    }

    void afterSync(final Runnable synced) {
        afterSync(random, synced);
    }

    /**
     * Runs {@code synced} after the duration of a disk sync, which is drawn from the generator
     * {@code itsOwn}.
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
        count(Fault.NO_ROOM, isFull);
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

    /** Writes a finished sync to the trace, and wakes the process that waits for it. */
    void onSynced(final Event event, final long a, final long b) {
        sim.note(event, node, a, b);
        node.wakeSoon();
    }

    /** Decides at random whether obsolete files are deleted at once, or may survive a crash. */
    boolean isPurgedAtOnce() {
        return random.chance(0.7);
    }

    /** Draws how many of {@code length} bytes the disk accepts in one write. */
    int takes(final int length) {
        return sim.exact != null || random.chance(0.8) ? length : random.below(length + 1);
    }

    /** Whether a write is durable only after a sync. */
    boolean needsSync() {
        return sim.cluster.durability() == Durability.FSYNC;
    }

    /** The database of the member's state machine. */
    public SimulatedDatabase database() {
        return new DatabaseFile(this);
    }

    /** What would surely survive a crash. */
    public DiskContent content() {
        return content;
    }

    /** The log of the running process, or of the last one. */
    public SimulatedLog log() {
        return log;
    }
}
