package io.quorate.backup;

import static java.nio.file.StandardOpenOption.READ;

import io.quorate.internal.messages.BackupSnapshotOffer;
import io.quorate.internal.messages.SnapshotCheck;
import io.quorate.wire.SnapshotBlock;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Reads the file of a back-up, block by block, and checks all that it reads. */
final class BackupReader implements AutoCloseable {
    private final Path path;
    private final FileChannel file;
    private final BackupIndex index;

    /** Receives the blocks of a snapshot, each after it was checked. */
    @FunctionalInterface
    interface BlockHandler {
        /** Receives a block that ends at offset {@code doneBytes} of its snapshot. */
        void onBlock(DirectBuffer block, long doneBytes);
    }

    /** Opens a file; throws {@link BackupException} unless it has a whole index. */
    BackupReader(final Path path) throws IOException {
        this.path = path;
        file = FileChannel.open(path, READ);
        try {
            index = BackupIndex.read(path, file);
        } catch (final IOException | RuntimeException e) {
            CloseHelper.quietClose(file);
            throw e;
        }
    }

    BackupIndex index() {
        return index;
    }

    /** Reads all snapshots, and throws if one is damaged. */
    void check(final BackupProgress progress) throws IOException {
        final long totalBytes = index.info().bytes();
        for (int shard = 0; shard < index.shards().size(); shard++) {
            final long before = index.positionOf(shard) - BackupIndex.HEAD_LENGTH;
            read(shard, (block, doneBytes) ->
                    progress.onProgress("checking", before + doneBytes, totalBytes));
        }
    }

    /** Reads a shard's snapshot; throws {@link BackupException} if it is damaged. */
    void read(final int shard, final BlockHandler handler) throws IOException {
        final BackupSnapshotOffer offer = index.shards().get(shard);
        final SnapshotCheck check =
                new SnapshotCheck(offer.clusterId(), offer.lastIndex(), offer.lastTerm());
        final long start = index.positionOf(shard);
        while (check.length() < offer.length()) {
            final long at = start + check.length();
            final int bodyLength = SnapshotBlock.bodyLength(bytes(at, Integer.BYTES), 0);
            if (bodyLength < 0 || bodyLength > Math.min(SnapshotBlock.MAX_BODY_LENGTH,
                    offer.length() - check.length() - SnapshotBlock.HEADER_LENGTH)) {
                throw damaged(at);
            }
            final DirectBuffer block = bytes(at, SnapshotBlock.HEADER_LENGTH + bodyLength);
            if (!check.take(block, 0, block.capacity())) {
                throw damaged(at);
            }
            handler.onBlock(block, check.length());
        }
        if (!check.isWhole() || check.digest() != offer.digest()) {
            throw damaged(start);
        }
    }

    private DirectBuffer bytes(final long position, final int length) throws IOException {
        return new UnsafeBuffer(BackupIndex.read(file, position, length));
    }

    private BackupException damaged(final long position) {
        return new BackupException(path + " is damaged in the block at byte " + position
                + "; use another copy, or another backup");
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
