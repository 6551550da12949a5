package io.quorate.storage.segment;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import io.quorate.internal.disk.Disk;
import io.quorate.internal.disk.UninterruptibleFile;
import io.quorate.internal.frames.Crc32c;
import io.quorate.port.Durability;
import io.quorate.port.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads and writes the two slots of the hard state's file.
 * <pre>
 *  0           256     272        288     304         320   4096             8192
 *  +-----------+-------+----------+-------+-----------+-----+----------------+
 *  | HardState | mount | end term | flags | loss term | 0.. | the same again |
 *  +-----------+-------+----------+-------+-----------+-----+----------------+
 * </pre>
 * Each state is written to the first slot and then, when it is safe there, to the second. It counts
 * once both slots hold it. At most one slot can be torn, and the other is at least as new as
 * anything that the node has sent to others. For one thread at a time.
 *
 * <p>The four values behind the record are fields of {@link HardState} that older builds do not
 * keep up to date. So each is followed by a key and a checksum, and counts only while the key fits
 * the record: for the mount that is the incarnation, and for the others the low half of the
 * sequence. The flags are 1 for {@link HardState#hasEndFile} and 2 for {@link
 * HardState#isEndInDoubt}. Their high half is {@link HardState#repairedHistory} plus 1.
 */
final class HardStateSlots implements AutoCloseable {
    /** The advice for a directory whose votes are unknown. It may still hold the only copy. */
    static final String WITHOUT_VOTES = "keep the directory; if the other members have a leader,"
            + " replace this member's disk, and otherwise follow"
            + " docs/operate/repair.md#damaged-data";

    private static final int SLOT_BYTES = 4 << 10;
    private static final int FILE_BYTES = 2 * SLOT_BYTES;
    private static final int MOUNT = 256;
    private static final int END_TERM = 272;
    private static final int FLAGS = 288;
    private static final int LOSS_TERM = 304;
    private static final int HAS_END_FILE = 1;
    private static final int END_IN_DOUBT = 2;
    private static final int KEY = Long.BYTES;           // these two count from the value
    private static final int CRC = KEY + Integer.BYTES;

    private final UninterruptibleFile disk;
    /** A slot to write; a part of one would first be read from the disk if it was not cached. */
    private final ByteBuffer bytes = ByteBuffer.allocateDirect(SLOT_BYTES);
    private final UnsafeBuffer slot = new UnsafeBuffer(bytes);

    /** Opens an existing file for writing. */
    HardStateSlots(final Path file) throws IOException {
        disk = UninterruptibleFile.toWrite(file);
    }

    /** Creates the file for new storage, atomically. */
    static void create(final Path file, final HardState state) throws IOException {
        final Path unfinished = file.resolveSibling(file.getFileName() + ".new");
        try (FileChannel channel =
                FileChannel.open(unfinished, CREATE, TRUNCATE_EXISTING, WRITE)) {
            final byte[] slot = new byte[HardState.LENGTH];
            state.encode().getBytes(0, slot);
            Disk.fill(channel, FILE_BYTES, Durability.FSYNC);
            for (int at = 0; at < FILE_BYTES; at += SLOT_BYTES) {
                Disk.write(channel.position(at), ByteBuffer.wrap(slot));
            }
            channel.force(true);
        }
        Files.move(unfinished, file, ATOMIC_MOVE);
        Disk.forceDirectory(file.getParent());
    }

    /**
     * Reads the hard state from the newest slot that is intact.
     *
     * @throws StorageException if neither is whole, or if this build cannot read them or the log
     */
    static HardState read(final Path file) throws IOException {
        if (Files.size(file) != FILE_BYTES) {
            throw damaged(file);
        }
        final UnsafeBuffer slots = new UnsafeBuffer(ByteBuffer.allocate(FILE_BYTES));
        try (UninterruptibleFile disk = UninterruptibleFile.toRead(file)) {
            disk.read(slots.byteBuffer(), 0);
        }
        HardState newest = null;
        for (int at = 0; at < FILE_BYTES; at += SLOT_BYTES) {
            final HardState slot = HardState.read(slots, at);
            if (slot != null && (newest == null || slot.sequence > newest.sequence)) {
                newest = slot;
            }
        }
        if (newest == null) {
            throw unreadable(file, slots);
        }
        if (newest.logVersion() > HardState.LOG_VERSION) {
            throw newer(file, "a log of format " + newest.logVersion(), HardState.LOG_VERSION);
        }
        newest.mountId = keyedValue(slots, MOUNT, newest.incarnation, MountId.UNKNOWN);
        newest.endTerm = keyedValue(slots, END_TERM, (int) newest.sequence, 0);
        newest.lossTerm = keyedValue(slots, LOSS_TERM, (int) newest.sequence, 0);
        final long flags = keyedValue(slots, FLAGS, (int) newest.sequence, 0);
        newest.hasEndFile = (flags & HAS_END_FILE) != 0;
        newest.isEndInDoubt = (flags & END_IN_DOUBT) != 0;
        newest.repairedHistory = (int) (flags >>> Integer.SIZE) - 1;
        return newest;
    }

    private static long keyedValue(final DirectBuffer slots, final int offset, final int key,
            final long unknown) {
        for (int at = offset; at < FILE_BYTES; at += SLOT_BYTES) {
            if (slots.getInt(at + KEY, LITTLE_ENDIAN) == key
                    && slots.getInt(at + CRC, LITTLE_ENDIAN) == Crc32c.of(slots, at, CRC)) {
                return slots.getLong(at, LITTLE_ENDIAN);
            }
        }
        return unknown;
    }

    private static StorageException unreadable(final Path file, final DirectBuffer slots) {
        final int version =
                Math.max(HardState.version(slots, 0), HardState.version(slots, SLOT_BYTES));
        if (version > HardState.NEWEST_VERSION) {
            return newer(file, "format " + version, HardState.NEWEST_VERSION);
        }
        if (HardState.isOutdated(slots, 0) && HardState.isOutdated(slots, SLOT_BYTES)) {
            return new StorageException(file + " was written by a version of Quorate that uses a"
                    + " different storage format; open it with that version");
        }
        return damaged(file);
    }

    private static StorageException damaged(final Path file) {
        return new StorageException(file + " is damaged in both of its copies, so this member's"
                + " votes are unknown; " + WITHOUT_VOTES);
    }

    private static StorageException newer(final Path file, final String what, final int known) {
        return new StorageException(file + " was written by a newer version of Quorate, with "
                + what + "; this version reads formats up to " + known + "; start the member with"
                + " the newer version");
    }

    /** Takes the state that the next {@link #write} writes. */
    void prepare(final HardState state) {
        state.encode().getBytes(0, bytes, 0, HardState.LENGTH);
        putKeyedValue(MOUNT, state.incarnation, state.mountId);
        putKeyedValue(END_TERM, (int) state.sequence, state.endTerm);
        putKeyedValue(LOSS_TERM, (int) state.sequence, state.lossTerm);
        putKeyedValue(FLAGS, (int) state.sequence, (state.repairedHistory + 1L) << Integer.SIZE
                | (state.hasEndFile ? HAS_END_FILE : 0) | (state.isEndInDoubt ? END_IN_DOUBT : 0));
    }

    private void putKeyedValue(final int offset, final int key, final long value) {
        slot.putLong(offset, value, LITTLE_ENDIAN);
        slot.putInt(offset + KEY, key, LITTLE_ENDIAN);
        slot.putInt(offset + CRC, Crc32c.of(slot, offset, CRC), LITTLE_ENDIAN);
    }

    /** Writes the state to both slots, one after the other; syncs each if {@code isForced}. */
    void write(final boolean isForced) throws IOException {
        for (int at = 0; at < FILE_BYTES; at += SLOT_BYTES) {
            disk.write(bytes.clear(), at);
            if (isForced) {
                disk.force();
            }
        }
    }

    @Override
    public void close() {
        disk.close();
    }
}
