package io.quorate.storage.segment;

import static io.quorate.internal.os.OperatingSystem.LINUX;
import static io.quorate.internal.os.OperatingSystem.MAC;
import static io.quorate.internal.os.OperatingSystem.WINDOWS;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorate.internal.os.Mounts;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Identifies the current boot of the host, as a part of the {@link PageCacheId}. Neither sleep nor
 * a change of the clock gives a boot another id. Thread safe.
 *
 * <p>On Windows, logging out can count as a restart of the host. So does each kill of a member
 * whose account sees no other process.
 */
final class HostBootId {
    /** Returned where the host has no boot id, or hides it. */
    static final UUID UNKNOWN = new UUID(0, 0);

    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");
    /** Windows gives the ids up to this one to the same processes at each boot. */
    private static final long LAST_FIXED_PID = 4;

    /** Asking macOS or Windows is slow, so a process does it once. */
    private static final class Asked {
        static final UUID ID = WINDOWS.isCurrent() ? ofOldest(ProcessHandle.allProcesses())
                : printedBy("/usr/sbin/sysctl", "-n", "kern.bootsessionuuid");
    }

    private HostBootId() {
    }

    /** Returns the id of this boot. That of Linux is random, and a container may draw its own. */
    static UUID id() {
        if (MAC.isCurrent() || WINDOWS.isCurrent()) {
            return Asked.ID;
        }
        try {
            return UUID.fromString(Files.readString(BOOT_ID).trim());
        } catch (final IOException | IllegalArgumentException e) {
            return UNKNOWN;
        }
    }

    /** Returns the id that a command prints, or {@link #UNKNOWN}. */
    static UUID printedBy(final String... command) {
        try (InputStream output = new ProcessBuilder(command).redirectError(Redirect.DISCARD)
                .start().getInputStream()) {
            return UUID.fromString(new String(output.readAllBytes(), US_ASCII).trim());
        } catch (final IOException | IllegalArgumentException e) {
            return UNKNOWN;
        }
    }

    /**
     * Makes an id of the start time and pid of the oldest process that this user may see, because
     * no process survives a restart. Windows has no random boot id, and its count of boots repeats
     * when a system disk is restored. It stores a start time once, whereas Linux computes it from
     * the clock.
     *
     * <p>So a member can be refused without need, if that process ends. A restart is missed only if
     * a process gets the same pid at the same millisecond of the clock again.
     */
    static UUID ofOldest(final Stream<ProcessHandle> processes) {
        return processes.filter(process -> process.pid() > LAST_FIXED_PID)
                .flatMap(process -> process.info().startInstant().stream()
                        .map(start -> new UUID(start.toEpochMilli(), process.pid())))
                .min(Comparator.comparingLong(UUID::getMostSignificantBits)
                        .thenComparingLong(UUID::getLeastSignificantBits))
                .orElse(UNKNOWN);
    }

    /**
     * Whether {@code id} is the kernel's boot id, which changes only with a reboot. LXC and nspawn
     * mount an id of their own, and on Windows the oldest process may end.
     */
    static boolean isOfKernel(final UUID id) {
        final boolean mayChange =
                LINUX.isCurrent() ? Mounts.read().isMountPoint(BOOT_ID) : WINDOWS.isCurrent();
        return !id.equals(UNKNOWN) && !(mayChange && id.equals(id()));
    }

    /** The check by the clocks needs an inode number, which Java does not get on Windows. */
    private static boolean needsClocks(final UUID id) {
        return !isOfKernel(id) && !WINDOWS.isCurrent();
    }

    /**
     * Returns whether the host has certainly not rebooted since the run that wrote {@code state}.
     * {@code id} is the current boot id.
     */
    static boolean isBootOfLastRun(final UUID id, final Path hardState, final HardState state) {
        return id.equals(state.bootId) && !id.equals(UNKNOWN)
                || needsClocks(id) && RebootCheckByClocks.now().isBootOfLastRun(hardState, state);
    }

    /**
     * Saves a clock reading beside the hard state file if the boot id is not reliable.
     * {@link #isBootOfLastRun} uses it at the next start.
     */
    static void onRunStarted(final Path hardState, final HardState state) {
        if (state.usedPageCache && needsClocks(state.bootId)) {
            RebootCheckByClocks.now().record(hardState, state);
        }
    }
}
