package io.quorate.storage.segment;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Changes the boot id in a member's directory, as if the host had been restarted since or the
 * directory came from another host.
 */
public final class SimulatedHostRestart {
    private static final int SLOT_BYTES = 4 << 10;
    private static final int VERSION = 7;
    private static final int CRC = 8;
    private static final int BOOT_ID = 72;

    private SimulatedHostRestart() {
    }

    /** Changes the boot id in the directory of a stopped member. */
    public static void of(final Path directory) throws IOException {
        final Path file = directory.resolve("hard-state");
        final byte[] bytes = Files.readAllBytes(file);
        for (int at = 0; at < bytes.length; at += SLOT_BYTES) {
            final int length = HardState.lengthOf(bytes[at + VERSION]);
            final UnsafeBuffer state = new UnsafeBuffer(bytes, at, length);
            state.putLong(BOOT_ID, ~state.getLong(BOOT_ID));
            state.putInt(CRC, HardState.checksum(state, bytes[at + VERSION]), LITTLE_ENDIAN);
        }
        Files.write(file, bytes);
    }
}
