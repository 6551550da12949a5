package io.quorate.storage.segment;

import io.quorate.linux.Mounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/**
 * Identifies the current boot of the host. The page cache does not survive a reboot, so after one
 * unsynced bytes are lost. Thread safe.
 */
final class HostBootId {
    /** Returned where the host has no boot id, or hides it. */
    static final UUID UNKNOWN = new UUID(0, 0);

    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    private HostBootId() {
    }

    /** Returns the random id that the kernel draws at each boot, or a container at each start. */
    static UUID id() {
        try {
            return UUID.fromString(Files.readString(BOOT_ID).trim());
        } catch (final IOException | IllegalArgumentException e) {
            return UNKNOWN;
        }
    }

    /** Whether that id changes with a reboot, and only then. LXC and nspawn mount their own. */
    static boolean isOfKernel(final UUID id) {
        return !id.equals(UNKNOWN) && !(id.equals(id()) && Mounts.read().isMountPoint(BOOT_ID));
    }

    /** Whether the last run of that hard state was surely in the boot that has this id now. */
    static boolean isBootOfLastRun(final UUID id, final Path hardState, final HardState state) {
        return id.equals(state.bootId()) && !id.equals(UNKNOWN)
                || !isOfKernel(id) && RebootCheckByClocks.now().isBootOfLastRun(hardState, state);
    }

    /** Leaves what {@link #isBootOfLastRun} needs beside a hard state whose run has just begun. */
    static void onRunStarted(final Path hardState, final HardState state) {
        if (state.usedPageCache() && !isOfKernel(state.bootId())) {
            RebootCheckByClocks.now().record(hardState, state);
        }
    }
}
