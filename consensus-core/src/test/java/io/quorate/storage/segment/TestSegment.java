package io.quorate.storage.segment;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;

/** A file of a {@link TestDisk}. */
final class TestSegment implements OpenSegment, SealedSegment {
    private static final int SECTOR = 512;

    private final TestDisk disk;
    private final int number;
    private final byte[] bytes;
    private final UnsafeBuffer memory;
    private final UnsafeBuffer batch = new UnsafeBuffer(0, 0);
    private byte[] synced;
    private volatile int end;                // of what a sync is to keep
    private int keptAside = NONE;
    private int dropped;                     // bytes that the page cache has and the disk has not
    private boolean isSpoilt;

    TestSegment(final TestDisk disk, final int number, final byte[] bytes) {
        this.disk = disk;
        this.number = number;
        this.bytes = bytes;
        this.memory = new UnsafeBuffer(bytes);
        this.synced = bytes.clone();
    }

    /** All bytes of the file, for tests to damage. */
    byte[] bytes() {
        return bytes;
    }

    /** The position from which on bytes were set aside. */
    int keptAside() {
        return keptAside;
    }

    private int end() {
        return end;
    }

    /**
     * The file as a sync leaves it: the published batches, and a length of 0 behind them. That
     * length is not copied, as the log's thread may be storing the next one, without its batch.
     */
    byte[] image() {
        final int published = end;
        final byte[] image = synced.clone();
        System.arraycopy(bytes, 0, image, 0, published);
        Arrays.fill(image, published, Math.min(published + Integer.BYTES, image.length), (byte) 0);
        return image;
    }

    /** This file as another segment: its first length is 0, and all of it is on the disk. */
    TestSegment reusedAs(final int newNumber) {
        final byte[] old = bytes.clone();
        Arrays.fill(old, 0, Integer.BYTES, (byte) 0);
        return new TestSegment(disk, newNumber, old);
    }

    /**
     * Marks the published bytes as clean although the disk did not get them; later syncs leave them
     * out.
     */
    void onFailed() {
        dropped = end;
    }

    void onSynced(final byte[] image) {
        final byte[] sent = image;
        System.arraycopy(synced, 0, sent, 0, Math.min(dropped, sent.length));
        synced = sent;
    }

    @Override
    public void rewrite(final int from, final int to) {
        dropped = Math.min(dropped, from);
    }

    /** Makes the file unreadable from now on. */
    void spoil() {
        isSpoilt = true;
    }

    @Override
    public void requireReadable(final int from, final int to) throws IOException {
        if (isSpoilt) {
            throw new IOException("Input/output error");
        }
    }

    TestSegment after(final TestDisk restarted, final Random chance) {
        final byte[] found = bytes.clone();
        for (int at = 0; chance != null && at < found.length; at += SECTOR) {
            if (chance.nextBoolean()) {
                System.arraycopy(synced, at, found, at, Math.min(SECTOR, found.length - at));
            }
        }
        final TestSegment segment = new TestSegment(restarted, number, found);
        segment.end = found.length;
        if (chance == null) {                // the page cache is as it was
            segment.synced = synced;
            segment.dropped = dropped;
        }
        return segment;
    }

    @Override
    public int number() {
        return number;
    }

    @Override
    public Path file() {
        return Path.of(number + ".log");
    }

    @Override
    public UnsafeBuffer memory() {
        return memory;
    }

    @Override
    public int room() {
        return bytes.length - end;
    }

    @Override
    public int begin(final int bytes) {
        batch.wrap(memory, end, Math.min(room(), Math.max(bytes, disk.longestBatch())));
        return end;
    }

    @Override
    public UnsafeBuffer batch() {
        return batch;
    }

    @Override
    public void publish(final int length) {
        if (length < room()) {
            memory.putInt(end + length, 0);
        }
        memory.putInt(end, length, ByteOrder.LITTLE_ENDIAN);
        end = end() + length;
    }

    @Override
    public int published(final int from) {
        return from <= bytes.length - Batch.HEADER_LENGTH && memory.getInt(from) != 0 ? from : NONE;
    }

    @Override
    public void setAside(final int from) {
        keptAside = from;
        trim(from);
        if (from == 0) {
            disk.remove(number);
        }
    }

    @Override
    public void trim(final int from) {
        Arrays.fill(bytes, from, bytes.length, (byte) 0);
        synced = synced.clone();
        Arrays.fill(synced, from, synced.length, (byte) 0);
    }

    @Override
    public void force() throws IOException {
        disk.sync(this);
    }

    @Override
    public void delete() {
        disk.remove(number);
    }

    @Override
    public void close() {
        // the bytes stay, as those of a file do
    }

    @Override
    public void replace(final ByteBuffer content) {
        // the damage stays, and each start skips it
    }
}
