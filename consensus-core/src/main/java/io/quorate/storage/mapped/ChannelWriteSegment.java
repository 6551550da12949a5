package io.quorate.storage.mapped;

import io.quorate.internal.disk.DiskReserve;
import io.quorate.internal.disk.UninterruptibleFile;
import io.quorate.storage.segment.Batch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A segment that is written through its channel and read through its mapping, for files that are
 * synced. A sync makes mapped pages read-only on all cores that run the process, and the next store
 * to each page faults. That costs more than the copy.
 *
 * <p>A write to a page that is being synced can last as long as that sync. So with {@code fsync}
 * the thread that syncs also writes, and the log reads the {@link StagedBatches} until then.
 */
final class ChannelWriteSegment extends MappedOpenSegment {
    private final UninterruptibleFile channel;
    private final StagedBatches staged;
    private final DiskReserve reserve;
    private final boolean isWrittenBySync;
    private volatile int written;                        // up to this position

    ChannelWriteSegment(final MappedSegmentDirectory segments, final int number, final Path file,
            final MappedFile content) throws IOException {
        super(segments, number, file, content);
        staged = segments.staged;
        reserve = segments.reserve;
        isWrittenBySync = segments.isSynced();
        channel = UninterruptibleFile.toWrite(file);
    }

    @Override
    public int begin(final int bytes) {
        staged.begin(this, bytes);
        return next();
    }

    @Override
    public UnsafeBuffer batch() {
        return staged.batch();
    }

    @Override
    public void publish(final int length) {
        batch().putInt(Batch.LENGTH, length, ByteOrder.LITTLE_ENDIAN);
        super.publish(length);
        staged.publish(next());
        if (!isWrittenBySync) {
            try {
                staged.write(this);
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public UnsafeBuffer memoryAt(final int position) {
        return position < written ? memory() : staged.memoryAt(this, position);
    }

    @Override
    public boolean isBacklogged() {
        return staged.isBacklogged();
    }

    @Override
    void force(final boolean withMetadata) throws IOException {
        if (isWrittenBySync) {
            staged.write(this);
        }
        super.force(withMetadata);
    }

    /** Writes the remaining bytes of a buffer to a position in the file. */
    void write(final ByteBuffer bytes, final int position) throws IOException {
        final int first = bytes.position();
        try {
            channel.write(bytes, position);
        } catch (final IOException e) {
            reserve.releaseAfter(e);
            channel.write(bytes.position(first), position);
        }
    }

    void onWritten(final int end) {
        written = end;
    }

    @Override
    public boolean isStoredTo() {
        return false;
    }

    @Override
    public void delete() throws IOException {
        channel.close();
        super.delete();
    }

    @Override
    public void close() {
        channel.close();
        super.close();
    }
}
