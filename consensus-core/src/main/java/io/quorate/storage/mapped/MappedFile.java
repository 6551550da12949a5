package io.quorate.storage.mapped;

import io.quorate.internal.disk.Disk;
import io.quorate.storage.segment.Batch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import org.agrona.BufferUtil;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/** The open file of a segment, or a spare one, and its mapping. */
record MappedFile(FileChannel channel, MappedByteBuffer mapping) {
    /**
     * Fills the file with zeros; its blocks are allocated already. If the file is synced, the zeros
     * are written through the channel, as each mapped page would fault at the first store after a
     * sync.
     */
    void fillWithZeros(final boolean isForced) throws IOException {
        if (isForced) {
            Disk.refill(channel, mapping.capacity());
        } else {
            new UnsafeBuffer(mapping).setMemory(0, mapping.capacity(), (byte) 0);
        }
    }

    /**
     * Marks the file as empty by setting its first batch's length to 0. Also loads the file into
     * the page cache, so that the log's thread need not wait for that.
     */
    void clearFirstLength(final boolean isForced) throws IOException {
        Disk.write(channel.position(Batch.LENGTH), ByteBuffer.allocate(Integer.BYTES));
        if (isForced) {
            channel.force(false);
        }
        if (!mapping.isLoaded()) {
            mapping.load();
        }
    }

    void close() {
        CloseHelper.close(channel);
        BufferUtil.free(mapping);
    }
}
