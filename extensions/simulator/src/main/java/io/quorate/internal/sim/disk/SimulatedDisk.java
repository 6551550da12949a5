package io.quorate.internal.sim.disk;

import io.quorate.internal.sim.events.EventQueue;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.port.Durability;
import io.quorate.port.Storage;
import io.quorate.port.StorageException;
import io.quorate.sim.Event;
import io.quorate.sim.Fault;
import io.quorate.sim.SimulatedDatabase;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A node's disk, which outlives its processes: it syncs in its own time, stalls, fails, runs out
 * of room, and at a crash keeps what was synced and perhaps some of what was not.
 */
public final class SimulatedDisk {
    final Host host;
    final RunParameters conditions;
    private final EventQueue time;
    private final SeededRandom random;
    private DiskContent content;
    private DiskContent replacement;                     // for the next start; null for none
    private SimulatedLog log;
    private SimulatedVoteStore votes;
    private SimulatedSnapshotStore snapshots;
    private long stalledUntilNs;
    private long fullUntilNs;
    private boolean isPoisoned;

    public SimulatedDisk(final Host host, final EventQueue time, final RunParameters conditions,
            final SeededRandom random) {
        this.host = host;
        this.time = time;
        this.conditions = conditions;
        this.random = random;
        content = new DiskContent(random.seed() | 1);
    }

    /** Opens the disk's content as the storage of a node that starts. */
    public Storage open() {
        isPoisoned = false;
        if (replacement != null) {
            content = replacement;
            replacement = null;
            host.onOtherDisk();
        }
        content.openings++;
        log = new SimulatedLog(this);
        votes = new SimulatedVoteStore(this);
        snapshots = new SimulatedSnapshotStore(this);
        host.note(Event.START, null, content.openings, content.hardState.term(),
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
        host.note(Event.CRASH, isPowerLost ? "loses power" : "is killed", lost, returned, 0,
                0);
    }

    /** Records that the process has closed its storage cleanly. */
    public void closed() {
        host.struck(Fault.STOP);
        host.note(Event.CRASH, "ends cleanly", 0, 0, 0, 0);
        if (log.trueDurableIndex() < log.lastIndex() || !votes.cache.unsynced().isEmpty()) {
            throw misused("the storage was closed before all its data was durable");
        }
    }

    private void count(final Fault fault, final boolean hasStruck) {
        if (hasStruck) {
            host.struck(fault);
        }
    }

    /** Draws how many of the unsynced writes survive a power loss. */
    int survivors(final int written) {
        return random.chance(0.5) ? 0 : random.below(written + 1);
    }

    /** Simulates one disk call: the process may crash here, and a failed disk throws. */
    void touch() {
        host.onPortCall();
        if (isPoisoned) {
            throw new StorageException("the disk of node " + host.id() + " has failed");
        }
    }

    /** Creates the error for a node that has broken the contract of its storage. */
    RuleViolation misused(final String how) {
        return new RuleViolation("node {} misused its storage: {}", host.id(), how);
    }

    void afterSync(final Runnable synced) {
        afterSync(random, synced);
    }

    /**
     * Runs {@code synced} after the duration of a disk sync, which is drawn from the generator
     * {@code itsOwn}.
     */
    public void afterSync(final SeededRandom itsOwn, final Runnable synced) {
        final long syncNs = conditions.disk().syncNs();
        if (host.hasExactTiming()) {
            time.after(syncNs, synced);
            return;
        }
        final long readyNs = time.nowNs() + syncNs / 2 + itsOwn.exponential(syncNs / 2);
        time.at(readyNs, () -> whenNotStalled(synced));
    }

    private void whenNotStalled(final Runnable synced) {
        if (stalledUntilNs > time.nowNs()) {
            time.at(stalledUntilNs, () -> whenNotStalled(synced));
        } else {
            synced.run();
        }
    }

    public void stall(final long durationNs) {
        stalledUntilNs = time.nowNs() + durationNs;
        host.struck(Fault.DISK_STALL);
        host.note(Event.STALL, null, durationNs / 1000, 0, 0, 0);
    }

    public void fill(final long durationNs) {
        fullUntilNs = time.nowNs() + durationNs;
    }

    boolean hasRoom() {
        final boolean isFull = fullUntilNs > time.nowNs();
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
        host.note(event, null, a, b, 0, 0);
        host.wakeSoon();
    }

    /** Decides at random whether obsolete files are deleted at once, or may survive a crash. */
    boolean isPurgedAtOnce() {
        return random.chance(0.7);
    }

    /** Draws how many of {@code length} bytes the disk accepts in one write. */
    int takes(final int length) {
        return host.hasExactTiming() || random.chance(0.8) ? length : random.below(length + 1);
    }

    /** Whether a write is durable only after a sync. */
    boolean needsSync() {
        return conditions.cluster().durability() == Durability.FSYNC;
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

    /** The member that a disk belongs to. */
    public interface Host {
        /** Returns the member's id. */
        int id();

        /** Whether syncs take exactly their nominal time, and no write is partial. */
        boolean hasExactTiming();

        /** Schedules a duty cycle. */
        void wakeSoon();

        /** Called at each use of the storage, where the process may crash or pause. */
        void onPortCall();

        /** Called where a crash is especially likely to reveal a bug. */
        void onPerilousMoment();

        /** Called when the disk's content is replaced. */
        void onOtherDisk();

        /** Called before an entry is appended. */
        void onAppend(SimulatedEntry entry, long termBefore);

        /** Called before the entries from {@code index} on are removed. */
        void onTruncate(long index, long lastIndex);

        /** Counts a fault that has struck the member. */
        void struck(Fault fault);

        /** Writes an event to the trace; the label may be null. */
        void note(Event event, String label, long a, long b, long c, long d);
    }

    /** The database of a member's state machine, on its disk. */
    private static final class DatabaseFile implements SimulatedDatabase {
        private final SimulatedDisk disk;

        DatabaseFile(final SimulatedDisk disk) {
            this.disk = disk;
        }

        @Override
        public DirectBuffer content() {
            return disk.content().database;
        }

        @Override
        public void commit(final DirectBuffer bytes, final int offset, final int length) {
            final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
            copy.putBytes(0, bytes, offset, length);
            replace(copy);
        }

        @Override
        public void clear() {
            replace(null);
        }

        private void replace(final UnsafeBuffer next) {
            disk.host.onPortCall();
            disk.content().database = next;
            disk.host.onPortCall();
        }
    }
}
