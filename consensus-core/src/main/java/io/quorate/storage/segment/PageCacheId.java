package io.quorate.storage.segment;

import java.nio.file.Path;
import java.util.UUID;

/**
 * Identifies the page cache that holds a directory's unsynced bytes. A page cache belongs to one
 * mounting of a file system. It ends with the host's boot, but also when the volume is cut off, and
 * a snapshot of the volume never had it.
 *
 * @param boot  see {@link HostBootId}
 * @param mount see {@link MountId}
 */
record PageCacheId(UUID boot, long mount) {
    /** What has become of the page cache that the last run wrote to. */
    enum Fate {
        /** It is still there, so nothing that was written is lost. */
        KEPT,
        /** The host has not restarted, but nothing shows whether the mount is the same. */
        UNKNOWN,
        /** The volume was mounted again, or the directory is on another one. */
        REMOUNTED,
        /** The host was restarted, or that cannot be ruled out. */
        REBOOTED
    }

    /** Returns the present page cache of a member's directory. The log may have its own volume. */
    static PageCacheId of(final StorageDirectory directory) {
        return new PageCacheId(HostBootId.id(), MountId.of(directory.hardState())
                ^ Long.rotateLeft(MountId.of(directory.log()), Integer.SIZE));
    }

    /** Compares this page cache with that of the run that wrote {@code state}. */
    Fate fateOfLastRun(final Path hardState, final HardState state) {
        if (!HostBootId.isBootOfLastRun(boot, hardState, state)) {
            return Fate.REBOOTED;
        }
        if (mount == MountId.UNKNOWN || state.mountId == MountId.UNKNOWN) {
            return Fate.UNKNOWN;
        }
        return mount == state.mountId ? Fate.KEPT : Fate.REMOUNTED;
    }
}
