package io.quorate.node;

/**
 * When a node takes snapshots by itself, and how much of the log it keeps. Each of the first three
 * is off at 0; the one that is reached first counts.
 *
 * <p>While commands arrive, a member, or each of its shards, writes an automatic snapshot slowly:
 * at 31 MB a second plus four times the size of those commands. A snapshot that was asked for is
 * written at full speed.
 *
 * @param entries    entries applied since the newest snapshot
 * @param bytes      bytes of the entries applied since then
 * @param intervalNs time since then, if any entry was applied
 * @param keep       entries before the snapshot that stay in the log: a member that missed no more
 *                   than those needs no snapshot
 * @param scaling    which of these follow the size of the state
 */
public record SnapshotPolicy(long entries, long bytes, long intervalNs, long keep,
        Scaling scaling) {
    /** Only snapshots that are asked for, and those that a leader sends. */
    public static final SnapshotPolicy OFF = new SnapshotPolicy(0, 0, 0, 0);
    /**
     * The default. The work for snapshots grows no faster than the log, and a member's directory
     * stays within a few times its state.
     */
    public static final SnapshotPolicy AUTO =
            new SnapshotPolicy(1_000_000, 64 << 20, 0, 100_000, new Scaling(true, true, true));

    private static final int ENTRIES_SHARE = 4;
    private static final int KEEP_SHARE = 2;

    /**
     * Which limits follow the size of the newest snapshot, as the value {@code auto} asks for.
     *
     * @param entries that limit counts only once the entries have a quarter of that size
     * @param bytes   that limit rises to that size
     * @param keep    the kept entries have about half that size at most, or 32 MiB if that is more
     */
    public record Scaling(boolean entries, boolean bytes, boolean keep) {
        /** All limits are fixed. */
        public static final Scaling NONE = new Scaling(false, false, false);
    }

    /** Checks that none is negative. */
    public SnapshotPolicy {
        if (entries < 0 || bytes < 0 || intervalNs < 0 || keep < 0) {
            throw new IllegalArgumentException("a snapshot policy's entries, bytes, interval and"
                    + " keep must not be negative");
        }
    }

    /** A policy with fixed limits. */
    public SnapshotPolicy(final long entries, final long bytes, final long intervalNs,
            final long keep) {
        this(entries, bytes, intervalNs, keep, Scaling.NONE);
    }

    /**
     * Whether a snapshot is due, given the entries, bytes and time since the newest one, whose size
     * is {@code snapshotBytes}.
     */
    public boolean isDue(final long entriesSince, final long bytesSince, final long nsSince,
            final long snapshotBytes) {
        final boolean isByEntries = entries > 0 && entriesSince >= entries
                && (!scaling.entries || bytesSince >= snapshotBytes / ENTRIES_SHARE);
        final boolean isByBytes = bytes > 0 && bytesSince >= bytes
                && (!scaling.bytes || bytesSince >= snapshotBytes);
        return entriesSince > 0
                && (isByEntries || isByBytes || intervalNs > 0 && nsSince >= intervalNs);
    }

    /**
     * Returns how many entries the log keeps although a snapshot covers them. {@code entryBytes} is
     * the mean size of an entry.
     */
    public long keep(final long entryBytes, final long snapshotBytes) {
        final long keptBytes = Math.max(AUTO.bytes, snapshotBytes) / KEEP_SHARE;
        return scaling.keep ? Math.min(keep, keptBytes / Math.max(1, entryBytes)) : keep;
    }
}
