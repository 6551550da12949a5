package io.quorate.internal.sim.disk;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * The writes to one file that its disk has not kept yet. The disk syncs them as a group: one sync
 * at a time, over all that was published when it began; later writes wait for the next.
 */
final class WriteCache<T> {
    private final SimulatedDisk disk;
    private final Consumer<T> onKept;
    private final Runnable onSynced;
    private final Deque<T> written = new ArrayDeque<>();
    private int published;                               // of those, from the oldest on
    private int syncing;                                 // likewise
    private boolean isClosed;

    /** {@code onKept} receives each write that reaches the disk, in order. */
    WriteCache(final SimulatedDisk disk, final Consumer<T> onKept, final Runnable onSynced) {
        this.disk = disk;
        this.onKept = onKept;
        this.onSynced = onSynced;
    }

    void add(final T write) {
        written.add(write);
    }

    /** Hands all writes so far to the disk, which keeps them at once unless it has to sync. */
    void publish() {
        published = written.size();
        if (!disk.needsSync()) {
            keep(published);
        } else if (syncing == 0) {
            beginSync();
        }
    }

    private void beginSync() {
        syncing = published;
        if (syncing > 0) {
            disk.afterSync(this::endSync);
        }
    }

    private void endSync() {
        if (!isClosed) {
            keep(syncing);
            beginSync();
            onSynced.run();
        }
    }

    private void keep(final int count) {
        for (int i = 0; i < count; i++) {
            onKept.accept(written.remove());
        }
        published -= count;
    }

    /** The writes that are not on the disk yet, oldest first. */
    Deque<T> unsynced() {
        return written;
    }

    /** Ends the process, and returns how many of the published writes are lost. */
    int crash(final boolean isPowerLost) {
        isClosed = true;
        keep(isPowerLost ? disk.survivors(published) : published);
        return published;
    }

    /** Keeps all writes, as the file is closed cleanly. */
    void close() {
        isClosed = true;
        keep(written.size());
    }
}
