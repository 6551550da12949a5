package io.quorate.storage.mapped;

import io.quorate.internal.disk.DiskReserve;
import io.quorate.internal.disk.UninterruptibleFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A segment that is written through its channel and read through its mapping, for files that are
 * synced. A sync makes mapped pages read-only on all cores that run the process, and the next store
 * to each page faults. That costs more than the copy.
 */
final class ChannelWriteSegment extends MappedOpenSegment {
    private final UninterruptibleFile written;
    private final StagingBuffer staging;
    private final DiskReserve reserve;

    ChannelWriteSegment(final MappedSegmentDirectory segments, final int number, final Path file,
            final MappedFile content, final StagingBuffer staging, final DiskReserve reserve)
            throws IOException {
        super(segments, number, file, content);
        this.staging = staging;
        this.reserve = reserve;
        written = UninterruptibleFile.toWrite(file);
    }

    @Override
    public int begin(final int bytes) {
        staging.begin(bytes, room());
        return next();
    }

    @Override
    public UnsafeBuffer batch() {
        return staging.batch();
    }

    @Override
    public void publish(final int length) {
        try {
            write(length);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        super.publish(length);
    }

    private void write(final int length) throws IOException {
        try {
            staging.write(length, written, next());
        } catch (final IOException e) {
            reserve.releaseAfter(e);
            staging.write(length, written, next());
        }
    }

    @Override
    public boolean isStoredTo() {
        return false;
    }

    @Override
    public void delete() throws IOException {
        written.close();
        super.delete();
    }

    @Override
    public void close() {
        written.close();
        super.close();
    }
}
