package io.quorate.storage.chronicle;

import io.quorate.internal.disk.DiskReserve;
import io.quorate.internal.files.DurableFiles;
import io.quorate.internal.files.FileErrorMessages;
import io.quorate.port.Durability;
import io.quorate.storage.segment.Batch;
import io.quorate.storage.segment.OpenSegment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import net.openhft.chronicle.bytes.Bytes;
import net.openhft.chronicle.bytes.BytesStore;
import net.openhft.chronicle.bytes.SyncMode;
import net.openhft.chronicle.core.io.BackgroundResourceReleaser;
import net.openhft.chronicle.queue.ExcerptAppender;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueBuilder;
import net.openhft.chronicle.wire.DocumentContext;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A segment in a Chronicle queue that this process created, with one document for each batch.
 *
 * <p>Chronicle opens and publishes the documents. Their content is written by address, and synced
 * and read without Chronicle. The queue stays open as long as the segment, which uses its memory.
 */
final class QueueSegment implements OpenSegment {
    /** Chronicle starts a file with a header and two arrays of its index. */
    private static final int HEADER_BYTES = 2 << 10;
    /** Chronicle may add another index array between two documents. */
    private static final int INDEX_BYTES = 1 << 10;
    /**
     * Chronicle reserves room for a document that begins at the end of the file: a quarter of the
     * file, and at least this.
     */
    private static final int MIN_OVERLAP = 64 << 10;
    /** The length of batches on a disk that is nearly full, unless one entry needs more. */
    private static final int SHORT_BATCH = 64 << 10;

    private final QueueDirectory directory;
    private final DiskReserve reserve;
    private final int limit;
    private final int maxDocumentLength;
    private final FileChannel channel;
    private final SingleChronicleQueue queue;
    private final ExcerptAppender appender;
    private final UnsafeBuffer memory;
    private final UnsafeBuffer batch = new UnsafeBuffer(0, 0);
    private DocumentContext document;
    private int position;
    private int end;

    /**
     * Creates a queue from the file that {@link QueueDirectory#prepare} left, and maps it before
     * the first batch.
     */
    QueueSegment(final QueueDirectory directory, final int fileBytes,
            final Durability durability, final DiskReserve reserve) throws IOException {
        this.reserve = reserve;
        this.directory = directory;
        this.limit = fileBytes - INDEX_BYTES;
        this.maxDocumentLength = maxDocumentLength(fileBytes);
        queue = SingleChronicleQueueBuilder.binary(directory.path())
                .rollCycle(SingleRollCycle.INSTANCE)
                .timeProvider(SingleRollCycle.INSTANCE)
                .blockSize(fileBytes)                      // the whole file is one mapping
                .checkInterrupts(false)                    // no append may stop half-way
                .syncMode(SyncMode.NONE)                   // force() syncs, not Chronicle
                .build();
        appender = queue.createAppender();
        appender.singleThreadedCheckDisabled(true);        // created here, used by the log's thread
        memory = writeFirstDocument(fileBytes);
        channel = directory.open();
        if (DurableFiles.canShrinkMappedFiles()) {
            channel.truncate(fileBytes);                   // Chronicle adds an end that is unused
        }
        if (durability == Durability.FSYNC) {
            forceWhole();
        }
    }

    /**
     * Writes a first document with metadata, which makes Chronicle write the file's header and map
     * the file.
     */
    private UnsafeBuffer writeFirstDocument(final int fileBytes) {
        try (DocumentContext metadata = appender.writingDocument(true)) {
            final Bytes<?> bytes = metadata.wire().bytes();
            bytes.writeInt(0);
            end = (int) bytes.writePosition();
            final BytesStore<?, ?> chunk = bytes.bytesStore();
            return new UnsafeBuffer(chunk.addressForRead(chunk.start()), fileBytes);
        }
    }

    /** The longest batch that fits into a new segment of that size, in bytes. */
    static int maxBatchLength(final int fileBytes) {
        return Math.min(maxDocumentLength(fileBytes), fileBytes - HEADER_BYTES - INDEX_BYTES);
    }

    private static int maxDocumentLength(final int fileBytes) {
        return Math.max(fileBytes / 4, MIN_OVERLAP) - DocumentScanner.ALIGNMENT;
    }

    @Override
    public int number() {
        return directory.number();
    }

    @Override
    public Path file() {
        return directory.file();
    }

    @Override
    public UnsafeBuffer memory() {
        return memory;
    }

    @Override
    public int room() {
        final int start = DocumentScanner.batchAt(end + DocumentScanner.HEADER_LENGTH);
        return Math.min(limit - start, maxDocumentLength);
    }

    @Override
    public int begin(final int bytes) {
        final int room = reserve.isAmpleFor(room()) ? room() : checkedRoom(bytes);
        document = appender.writingDocument();
        position = DocumentScanner.batchAt((int) document.wire().bytes().writePosition());
        batch.wrap(memory, position, room);
        return position;
    }

    /**
     * Checks that the disk has room, as Chronicle writes through a mapping and would crash the JVM
     * otherwise.
     */
    private int checkedRoom(final int bytes) {
        final int room = Math.min(room(), Math.max(bytes, SHORT_BATCH));
        try {
            reserve.requireRoom(room);
        } catch (final IOException e) {
            throw new UncheckedIOException(FileErrorMessages.naming(file(), e));
        }
        return room;
    }

    /**
     * Whether pages may be touched ahead of use. False on a nearly full disk, where each page might
     * need a new block.
     */
    @Override
    public boolean isStoredTo() {
        return reserve.isAmpleFor(memory.capacity());
    }

    @Override
    public UnsafeBuffer batch() {
        return batch;
    }

    @Override
    public void publish(final int length) {
        memory.putInt(position + Batch.LENGTH, length, ByteOrder.LITTLE_ENDIAN);
        end = position + length;
        final Bytes<?> bytes = document.wire().bytes();
        bytes.writeSkip(end - bytes.writePosition());
        document.close();
    }

    @Override
    public void force() throws IOException {
        DurableFiles.force(channel, memory, false);
    }

    @Override
    public void forceWhole() throws IOException {
        DurableFiles.force(channel, memory, true);
        directory.force();
    }

    @Override
    public void delete() throws IOException {
        close();
        directory.delete();
    }

    @Override
    public void close() {
        batch.wrap(0, 0);
        memory.wrap(0, 0);                   // a late read throws instead of crashing
        CloseHelper.closeAll(appender, queue, channel);
        BackgroundResourceReleaser.releasePendingResources();    // or the files are still mapped
    }
}
