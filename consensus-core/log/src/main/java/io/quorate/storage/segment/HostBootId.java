package io.quorate.storage.segment;

import io.quorate.linux.Mounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/**
 * Identifies the current boot of the host, as a part of the {@link PageCacheId}. Thread safe.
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

    /**
     * Whether {@code id} is the kernel's boot id, which changes only with a reboot. LXC and nspawn
     * mount an id of their own.
     */
    static boolean isOfKernel(final UUID id) {
        return !id.equals(UNKNOWN) && !(id.equals(id()) && Mounts.read().isMountPoint(BOOT_ID));
    }

    /**
     * Returns whether the host has certainly not rebooted since the run that wrote {@code state}.
     * {@code id} is the current boot id.
     */
    static boolean isBootOfLastRun(final UUID id, final Path hardState, final HardState state) {
        return id.equals(state.bootId) && !id.equals(UNKNOWN)
                || !isOfKernel(id) && RebootCheckByClocks.now().isBootOfLastRun(hardState, state);
    }

    /**
     * Saves a clock reading beside the hard state file if the boot id is not reliable.
     * {@link #isBootOfLastRun} uses it at the next start.
     */
    static void onRunStarted(final Path hardState, final HardState state) {
        if (state.usedPageCache && !isOfKernel(state.bootId)) {
            RebootCheckByClocks.now().record(hardState, state);
        }
    }
}
