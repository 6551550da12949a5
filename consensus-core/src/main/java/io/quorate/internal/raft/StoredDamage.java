package io.quorate.internal.raft;

import io.quorate.port.ForwardingLog;
import io.quorate.port.LogStorage;
import io.quorate.port.Snapshot;
import io.quorate.port.SnapshotStore;
import io.quorate.port.StorageException;
import org.agrona.DirectBuffer;

/**
 * The damage that a member has found in its own log and snapshots, and what follows from it.
 *
 * <p>Only the member's own reading counts, never a peer's complaint, so a bad link cannot make a
 * leader step down. A new snapshot of the state in memory repairs both kinds: it replaces a damaged
 * snapshot, and it is sent in place of damaged entries. Only the node's thread may call this class.
 *
 * <p>A leader with a damaged entry hands over, and leads again only if no other member can, until a
 * snapshot covers the entry. If the entry is not committed, the leader steps down at once, even if
 * no other can be elected yet. A damaged snapshot makes it hand over only if that has happened
 * before, or if there is no new snapshot after a minute.
 */
public final class StoredDamage {
    private static final int SUSPECT_TIMEOUTS = 3;
    private static final long REPLACE_WITHIN_NS = 60_000_000_000L;

    private final RaftState state;
    private final SnapshotStore store;
    private long logIndex;               // no entry up to here is sent; 0 if none is damaged
    private Snapshot snapshot;           // the newest snapshot while it is damaged, else null
    private long snapshotFoundNs;
    private boolean isSuspect;           // the disk has just returned wrong bytes
    private long suspectSinceNs;
    private long inLog;
    private long inSnapshots;
    private String logFinding = "";
    private String snapshotFinding = "";

    StoredDamage(final RaftState state, final SnapshotStore store) {
        this.state = state;
        this.store = store;
    }

    /** Returns a view of the log whose {@code read} throws rather than return a damaged entry. */
    public LogStorage checkedLog() {
        return new CheckedLog(state);
    }

    /** Records the damaged frame that {@link FrameScan} has found. */
    void onDamagedEntries(final long firstIndex, final long lastIndex) {
        inLog++;
        logIndex = Math.max(logIndex, lastIndex);
        logFinding = entries(firstIndex, lastIndex) + " of its log";
        suspectDisk();
    }

    static String entries(final long firstIndex, final long lastIndex) {
        return firstIndex == lastIndex ? "entry " + firstIndex
                : "entries " + firstIndex + " to " + lastIndex;
    }

    /** Records that the entries from {@code index} on were removed from the log. */
    void onTruncated(final long index) {
        logIndex = logIndex >= index ? 0 : logIndex;
    }

    /** Records that a snapshot is damaged; {@code where} names the place in it. */
    @SuppressWarnings("ReferenceEquality")       // identity is meant
    void onDamagedSnapshot(final Snapshot damaged, final String where) {
        if (isDamaged(damaged)) {
            return;
        }
        if (inSnapshots++ > 0) {
            suspectDisk();               // or a bad disk would spoil one replacement after another
        }
        snapshotFinding = damaged.name() + " " + where;
        if (damaged == store.newest()) {
            snapshot = damaged;
            snapshotFoundNs = state.nowNs();
        }
    }

    private void suspectDisk() {
        isSuspect = true;
        suspectSinceNs = state.nowNs();
    }

    /** Whether that snapshot is known to be damaged, so that nobody may be given it. */
    @SuppressWarnings("ReferenceEquality")       // identity is meant
    public boolean isDamaged(final Snapshot other) {
        return snapshot != null && snapshot == other;
    }

    /** Whether the newest snapshot is known to be damaged. */
    @SuppressWarnings("ReferenceEquality")       // identity is meant
    public boolean isSnapshotDamaged() {
        if (snapshot != null && snapshot != store.newest()) {
            snapshot = null;
        }
        return snapshot != null;
    }

    /** The last entry that is known to be damaged; 0 if there is none. */
    long logIndex() {
        return logIndex;
    }

    /** Whether the log has a damaged entry that no snapshot covers. */
    public boolean isLogDamaged() {
        return logIndex > 0 && (store.newest() == null || store.newest().lastIndex() < logIndex);
    }

    /** Whether a snapshot of the state as of {@code appliedIndex} would repair any damage. */
    public boolean isRepairedBySnapshotOf(final long appliedIndex) {
        return isSnapshotDamaged() || appliedIndex >= logIndex && isLogDamaged();
    }

    /**
     * Whether another member should lead: while this one cannot bring a peer up to date, and for a
     * few election timeouts after its disk has failed it, so that it hands over even if the repair
     * is quick.
     */
    public boolean forbidsLeading() {
        isSuspect = isSuspect && state.nowNs() - suspectSinceNs
                < SUSPECT_TIMEOUTS * state.config.electionTimeoutNsMax();
        return isSuspect || isLogDamaged()
                || isSnapshotDamaged() && state.nowNs() - snapshotFoundNs > REPLACE_WITHIN_NS;
    }

    /** How often damage was found in the log. */
    public long inLog() {
        return inLog;
    }

    /** How many snapshots were found damaged. */
    public long inSnapshots() {
        return inSnapshots;
    }

    /** Names the entries that were last found damaged; empty if none was. */
    public String logFinding() {
        return logFinding;
    }

    /** Names the snapshot that was last found damaged, and the place; empty if none was. */
    public String snapshotFinding() {
        return snapshotFinding;
    }

    /**
     * The log as those read it who act on its entries: a damaged entry stops the node instead of
     * being applied.
     *
     * <p>One case is left out, so that a busy member does not compute each checksum twice. After
     * {@value #BYTES_PER_PERIOD} bytes in a period of 10 ms, entries that were appended in the same
     * period pass unchecked. Their checksums were just computed or checked, and they have not left
     * memory since.
     */
    private static final class CheckedLog extends ForwardingLog {
        private static final long PERIOD_NS = 10_000_000;
        private static final int BYTES_PER_PERIOD = 64 << 10;

        private final RaftState state;
        private final FrameScan scan;
        private long periodNs;               // when the period began
        private long olderIndex;             // the log's last entry at that time
        private long checkedBytes;           // in this period

        CheckedLog(final RaftState state) {
            super(state.log.storage);
            this.state = state;
            scan = new FrameScan(state);
            beginPeriod();
        }

        @Override
        public long read(final long fromIndex, final long toIndex, final int maxBytes,
                final DirectBuffer view) {
            final long last;
            try {
                last = super.read(fromIndex, toIndex, maxBytes, view);
            } catch (final IllegalArgumentException | IndexOutOfBoundsException e) {
                throw scan.findsDamage(fromIndex, Math.min(toIndex, lastIndex())) ? damaged() : e;
            }
            if (isCheckDue(fromIndex)) {
                checkedBytes += view.capacity();
                if (scan.findsDamage(view, fromIndex, last)) {
                    throw damaged();
                }
            }
            return last;
        }

        private boolean isCheckDue(final long fromIndex) {
            if (state.nowNs() - periodNs >= PERIOD_NS) {
                beginPeriod();
            }
            return checkedBytes < BYTES_PER_PERIOD
                    || fromIndex <= Math.max(olderIndex, state.damage.logIndex());
        }

        private void beginPeriod() {
            periodNs = state.nowNs();
            olderIndex = lastIndex();
            checkedBytes = 0;
        }

        private StorageException damaged() {
            return StorageException.ofDamage("member " + state.id + " has found damage in "
                    + state.damage.logFinding() + ", and stops instead of applying damaged data;"
                    + " check its disk. At its next start it repairs itself from the others");
        }
    }
}
