package io.quorate.storage.segment;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.internal.disk.Disk;
import io.quorate.internal.files.FileErrorMessages;
import io.quorate.internal.frames.Crc32c;
import io.quorate.port.VoteStore.Members;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Keeps a copy of the newest committed configuration outside the log; see {@link
 * io.quorate.port.VoteStore#storeMembers}.
 * <pre>
 *  0        4                12
 *  +--------+----------------+--------------------------------+
 *  | crc32c |   log index    | payload of the entry ...       |
 *  +--------+----------------+--------------------------------+
 * </pre>
 * The copy is needed only if the log is damaged, so a member runs without it.
 */
final class MembersFile {
    private static final int INDEX = 4;
    private static final int PAYLOAD = 12;

    private final Path file;
    private volatile Members newest;
    private Members written;                 // the background thread's

    MembersFile(final Path hardState) throws IOException {
        file = hardState.resolveSibling("members");
        newest = read(file);
        written = newest;
    }

    private static Members read(final Path file) throws IOException {
        final UnsafeBuffer bytes;
        try {
            bytes = new UnsafeBuffer(Files.readAllBytes(file));
        } catch (final NoSuchFileException e) {
            return null;
        } catch (final IOException e) {
            throw FileErrorMessages.naming(file, e);
        }
        return bytes.capacity() <= PAYLOAD || bytes.getInt(0, LITTLE_ENDIAN) != checksum(bytes)
                ? null : new Members(bytes.getLong(INDEX, LITTLE_ENDIAN),
                        new UnsafeBuffer(bytes, PAYLOAD, bytes.capacity() - PAYLOAD));
    }

    private static int checksum(final UnsafeBuffer bytes) {
        return Crc32c.of(bytes, INDEX, bytes.capacity() - INDEX);
    }

    /** Returns the copy; null if it is missing or damaged. */
    Members get() {
        return newest;
    }

    /** Replaces the copy in memory. {@link #write} must follow. */
    void set(final Members members) {
        newest = members;
    }

    /** Durably writes the copy if it has changed, and returns whether it has. */
    boolean write() {
        final Members members = newest;
        if (members == null || members.equals(written)) {
            return false;
        }
        written = members;
        final int length = members.configuration().capacity();
        final UnsafeBuffer bytes = new UnsafeBuffer(ByteBuffer.allocate(PAYLOAD + length));
        bytes.putLong(INDEX, members.index(), LITTLE_ENDIAN);
        bytes.putBytes(PAYLOAD, members.configuration(), 0, length);
        bytes.putInt(0, checksum(bytes), LITTLE_ENDIAN);
        try {
            Disk.replace(file, bytes.byteBuffer());
        } catch (final IOException e) {
            StorageLogger.warn("the members cannot be recorded (" + FileErrorMessages.describe(e)
                    + "); " + FileErrorMessages.remedy(e) + "; the next start tries again");
        }
        return true;
    }
}
