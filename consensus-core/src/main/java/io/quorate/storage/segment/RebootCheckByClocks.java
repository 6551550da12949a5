package io.quorate.storage.segment;

import io.quorate.internal.files.FileErrorMessages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;

/**
 * Proves by the clocks that the host was not restarted, where the kernel's boot id is hidden or
 * replaced by a container's. The wall clock minus the monotonic clock is the time of the boot. It
 * stays the same while time daemons adjust the clocks' rate, and changes with a restart, a suspend
 * or a step of the wall clock.
 *
 * <p>A run leaves one line in the file {@value #FILE}: the monotonic clock and the time of the boot
 * in nanoseconds, then incarnation, boot id and inode of its hard state. So the line proves nothing
 * for another run, or for a copy of the directory. It is never synced.
 *
 * @param monotonicNs the monotonic clock
 * @param bootedAtNs  the wall clock when the monotonic clock was 0, since the epoch
 */
record RebootCheckByClocks(long monotonicNs, long bootedAtNs) {
    static final String FILE = "boot-clock";

    private static final long TOLERANCE_NS = TimeUnit.MICROSECONDS.toNanos(100);
    /** A host without a clock of its own begins each boot at the same earlier date. */
    private static final long EARLIEST_BOOT_NS = sinceEpoch(Instant.parse("2020-01-02T00:00:00Z"));
    private static final int READINGS = 20;

    /** Reads the clocks several times, and takes the reading that was delayed least. */
    static RebootCheckByClocks now() {
        RebootCheckByClocks best = null;
        long shortestNs = Long.MAX_VALUE;
        for (int i = 0; i < READINGS; i++) {
            final long beforeNs = System.nanoTime();
            final Instant wall = Instant.now();
            final long tookNs = System.nanoTime() - beforeNs;
            if (tookNs < shortestNs) {
                shortestNs = tookNs;
                best = new RebootCheckByClocks(beforeNs, sinceEpoch(wall) - beforeNs);
            }
        }
        return best;
    }

    private static long sinceEpoch(final Instant time) {
        return ChronoUnit.NANOS.between(Instant.EPOCH, time);
    }

    /**
     * Writes this clock reading to a file beside the hard state, for the run that has just begun.
     */
    void record(final Path hardState, final HardState state) {
        final Path file = hardState.resolveSibling(FILE);
        try {
            Files.writeString(file, monotonicNs + " " + bootedAtNs + " " + run(hardState, state));
        } catch (final IOException e) {
            StorageLogger.warn(FileErrorMessages.describe(FileErrorMessages.naming(file, e))
                    + "; without that file, this member will refuse to start after it is killed, so"
                    + " stop it cleanly");
        }
    }

    /**
     * Whether the last run that {@code state} records was in the same boot as this clock reading.
     */
    boolean isBootOfLastRun(final Path hardState, final HardState state) {
        try {
            final String[] line = Files.readString(hardState.resolveSibling(FILE)).split(" ", 3);
            return line.length == 3 && line[2].equals(run(hardState, state))
                    && follows(new RebootCheckByClocks(Long.parseLong(line[0]),
                            Long.parseLong(line[1])));
        } catch (final IOException | NumberFormatException e) {
            return false;
        }
    }

    /** Whether this clock reading was taken after {@code earlier}, in the same boot. */
    boolean follows(final RebootCheckByClocks earlier) {
        return monotonicNs > earlier.monotonicNs && bootedAtNs > EARLIEST_BOOT_NS
                && Math.abs(bootedAtNs - earlier.bootedAtNs) < TOLERANCE_NS;
    }

    private static String run(final Path hardState, final HardState state) throws IOException {
        return state.incarnation + " " + state.bootId + " "
                + Files.getAttribute(hardState, "unix:ino") + "\n";
    }
}
