package io.quorate.backup;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.internal.frames.Crc32c;
import io.quorate.internal.frames.UpgradeEntry;
import io.quorate.internal.messages.BackupSnapshotOffer;
import io.quorate.internal.raft.BackupRestoreBootstrap;
import io.quorate.wire.Message;
import io.quorate.wire.SnapshotBlock;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The frame of a back-up's file, around the snapshots of its shards.
 * <pre>
 *  | "QUORBACK" | format | snapshot 0 | snapshot 1 ... | index | length of index | its crc32c |
 *        8          4                                                  4               4
 *  index: | time in ms, 8 | shards, 4 | for each: length, 4, and a {@link BackupSnapshotOffer} |
 * </pre>
 * Numbers are little-endian. The snapshots have checksums of their own, whose digests are in the
 * index. The index is written last, so a file that was cut short has none.
 *
 * <p>The format is 1 up to wire version 5, and rises with each later version that a snapshot
 * covers. The layout is the same, but a build that cannot read the snapshots refuses the file.
 */
record BackupIndex(Instant time, List<BackupSnapshotOffer> shards) {
    /** Where the first snapshot begins. */
    static final int HEAD_LENGTH = 12;

    private static final long MAGIC = 0x4B_43_41_42_52_4F_55_51L;       // "QUORBACK"
    private static final int FORMAT = formatOf(Message.NEWEST_VERSION);
    private static final int TAIL_LENGTH = 8;
    private static final int INDEX_LENGTH_MIN = 12;
    private static final int INDEX_LENGTH_MAX = 1 << 20;

    BackupInfo info() {
        return new BackupInfo(time, shards.stream().map(shard -> new BackupInfo.Shard(
                shard.lastIndex(), shard.lastTerm(), shard.length(), shard.version())).toList());
    }

    /**
     * Returns the file position of a shard's snapshot, or of the index if {@code shard} is the
     * shard count.
     */
    long positionOf(final int shard) {
        return HEAD_LENGTH + shards.stream().limit(shard).mapToLong(BackupSnapshotOffer::length)
                .sum();
    }

    /** Names a progress step: "shard 2: fetching", or "fetching" without shards. */
    static String step(final String verb, final int shard, final int shards) {
        return shards == 1 ? verb : "shard " + shard + ": " + verb;
    }

    /**
     * Writes the file's header before the snapshots and the index after them. The snapshots must
     * already be written.
     */
    void write(final FileChannel file) throws IOException {
        final ByteBuffer index = allocate(INDEX_LENGTH_MAX + TAIL_LENGTH)
                .putLong(time.toEpochMilli()).putInt(shards.size());
        for (final BackupSnapshotOffer shard : shards) {
            final byte[] encoded = shard.encode();
            index.putInt(encoded.length).put(encoded);
        }
        int format = 1;
        for (int shard = 0; shard < shards.size(); shard++) {
            format = Math.max(format, formatOf(wireVersion(file, positionOf(shard))));
        }
        final int length = index.position();
        index.putInt(length).putInt(Crc32c.of(new UnsafeBuffer(index), 0, length));
        write(file, allocate(HEAD_LENGTH).putLong(MAGIC).putInt(format).flip(), 0);
        write(file.truncate(positionOf(shards.size())), index.flip(), positionOf(shards.size()));
    }

    private static int formatOf(final int wireVersion) {
        return 1 + Math.max(0, wireVersion - UpgradeEntry.FIRST_VERSION);
    }

    /** Reads the version from the second block of the snapshot at that position. */
    private static int wireVersion(final FileChannel file, final long position) throws IOException {
        final int header = SnapshotBlock.HEADER_LENGTH;
        final int first =
                SnapshotBlock.bodyLength(new UnsafeBuffer(read(file, position, header)), 0);
        return BackupRestoreBootstrap.version(
                new UnsafeBuffer(read(file, position + header + first + header, Long.BYTES)), 0);
    }

    static void write(final FileChannel file, final ByteBuffer bytes, final long position)
            throws IOException {
        while (bytes.hasRemaining()) {
            file.write(bytes, position + bytes.position());
        }
    }

    /** Whether a file starts with a back-up's magic number. */
    static boolean isBackup(final FileChannel file) throws IOException {
        return file.size() >= HEAD_LENGTH && read(file, 0, Long.BYTES).getLong() == MAGIC;
    }

    /** Reads the index; throws {@link BackupException} if it is incomplete or of another format. */
    static BackupIndex read(final Path path, final FileChannel file) throws IOException {
        if (!isBackup(file)) {
            throw new BackupException(path + " is not a backup, or its beginning is damaged;"
                    + " specify a file written by \"backup save\"");
        }
        final int format = read(file, Long.BYTES, Integer.BYTES).getInt();
        if (format < 1 || format > FORMAT) {
            throw new BackupException(path + " has format " + format + ", but this version of"
                    + " Quorate only reads formats up to " + FORMAT + "; use the version that"
                    + " saved it");
        }
        final long tailAt = file.size() - TAIL_LENGTH;
        final ByteBuffer tail = read(file, tailAt, TAIL_LENGTH);
        final int length = tail.getInt();
        if (length >= INDEX_LENGTH_MIN && length <= Math.min(INDEX_LENGTH_MAX, tailAt)) {
            final ByteBuffer bytes = read(file, tailAt - length, length);
            if (tail.getInt() == Crc32c.of(new UnsafeBuffer(bytes), 0, length)) {
                final BackupIndex index = decode(bytes);
                if (index.positionOf(index.shards.size()) == tailAt - length) {
                    return index;
                }
            }
        }
        throw new BackupException(path + " is truncated or damaged at its end; use another copy, or"
                + " another backup");
    }

    private static BackupIndex decode(final ByteBuffer bytes) {
        final Instant time = Instant.ofEpochMilli(bytes.getLong());
        final List<BackupSnapshotOffer> shards = new ArrayList<>();
        for (int left = bytes.getInt(); left > 0; left--) {
            final byte[] encoded = new byte[bytes.getInt()];
            bytes.get(encoded);
            shards.add(BackupSnapshotOffer.decode(encoded));
        }
        return new BackupIndex(time, shards);
    }

    static ByteBuffer read(final FileChannel file, final long position, final int length)
            throws IOException {
        final ByteBuffer bytes = allocate(length);
        while (bytes.hasRemaining()) {
            if (file.read(bytes, position + bytes.position()) < 0) {
                throw new EOFException("unexpected end of file at byte "
                        + (position + bytes.position()));
            }
        }
        return bytes.flip();
    }

    private static ByteBuffer allocate(final int length) {
        return ByteBuffer.allocate(length).order(LITTLE_ENDIAN);
    }
}
