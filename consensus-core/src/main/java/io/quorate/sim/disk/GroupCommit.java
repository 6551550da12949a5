package io.quorate.sim.disk;

/**
 * Group commit, as a disk does it: one sync at a time, over all that was written when it began;
 * what is written meanwhile waits for the next.
 */
final class GroupCommit {
    private final SimulatedDisk disk;
    private final Runnable onSynced;
    private boolean isSyncing;
    private boolean isWaiting;
    private boolean isClosed;

    /** {@code onSynced} is run when a sync ends; what came after it began is not yet durable. */
    GroupCommit(final SimulatedDisk disk, final Runnable onSynced) {
        this.disk = disk;
        this.onSynced = onSynced;
    }

    /**
     * Requests a sync after a write; returns whether it begins now, rather than after the current
     * one.
     */
    public boolean begin() {
        if (isSyncing) {
            isWaiting = true;
            return false;
        }
        isSyncing = true;
        disk.afterSync(this::end);
        return true;
    }

    private void end() {
        if (!isClosed) {
            isSyncing = false;
            onSynced.run();
        }
    }

    /**
     * Whether another sync is due, as something was written during the sync that has just ended.
     * Clears that flag.
     */
    boolean isNextDue() {
        final boolean isDue = isWaiting;
        isWaiting = false;
        return isDue;
    }

    /** Cancels the syncs under way, as the process has ended. */
    public void close() {
        isClosed = true;
    }
}
