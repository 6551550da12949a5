package io.quorate.storage.segment;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import io.quorate.internal.disk.Disk;
import io.quorate.internal.messages.SnapshotCheck;
import io.quorate.port.Durability;
import io.quorate.port.SnapshotWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Writes one snapshot file. The node's thread fills a ring buffer. A background thread checks the
 * bytes and writes them to a file with a temporary name.
 * <pre>
 *   offer ──► [ . . . # # # # . . . ] ──► check, write, force now and then ──► rename
 *                     ^ written ^ taken
 * </pre>
 */
final class SnapshotFileWriter implements SnapshotWriter {
    private static final int RING_BYTES = 1 << 20;
    private static final int SLICE_BYTES = 128 << 10;
    private static final long FORCED_BYTES = 1 << 20;  // more at once would delay the log's syncs

    private final FileSnapshotStore store;
    private final SnapshotDirectory directory;
    private final Durability durability;
    private final long lastIndex;
    private final long lastTerm;
    private final UnsafeBuffer ring = new UnsafeBuffer(new byte[RING_BYTES]);
    private final SnapshotCheck check;       // owned by the background thread, like channel
    private FileChannel channel;
    private long forced;
    private volatile long taken;
    private volatile long written;
    private volatile boolean isFinished;
    private volatile boolean isAbandoned;
    private volatile boolean isDamaged;
    private volatile SnapshotFile finishedFile;

    SnapshotFileWriter(final FileSnapshotStore store, final SnapshotDirectory directory,
            final Durability durability, final long lastIndex, final long lastTerm) {
        this.store = store;
        this.directory = directory;
        this.durability = durability;
        this.lastIndex = lastIndex;
        this.lastTerm = lastTerm;
        check = new SnapshotCheck(directory.clusterId(), lastIndex, lastTerm);
    }

    // ---- the node's thread ----------------------------------------------------------------------

    @Override
    public long lastIndex() {
        return lastIndex;
    }

    @Override
    public long lastTerm() {
        return lastTerm;
    }

    @Override
    public int offer(final DirectBuffer bytes, final int offset, final int length) {
        store.check();
        if (isDamaged) {
            return length;                   // ignored; state() reports the damage
        }
        final long end = taken;
        final int room = (int) (RING_BYTES - (end - written));
        final int count = Math.min(length, room);
        final int at = (int) end & RING_BYTES - 1;
        final int first = Math.min(count, RING_BYTES - at);
        ring.putBytes(at, bytes, offset, first);
        ring.putBytes(0, bytes, offset + first, count - first);
        taken = end + count;
        store.wake();
        return count;
    }

    @Override
    public long written() {
        return written;
    }

    @Override
    public void finish() {
        isFinished = true;
        store.wake();
    }

    @Override
    public State state() {
        store.check();
        store.adoptFinished();
        if (finishedFile != null) {
            return State.DURABLE;
        }
        return isDamaged || isAbandoned ? State.DAMAGED : State.WRITING;
    }

    @Override
    public void abandon() {
        isAbandoned = true;
        store.wake();
    }

    /** The snapshot once it is durable; null before. */
    SnapshotFile finishedFile() {
        return finishedFile;
    }

    // ---- the background thread ------------------------------------------------------------------

    /** Whether the background thread has nothing left to do. */
    boolean isDone() {
        return finishedFile != null || (isDamaged || isAbandoned) && channel == null;
    }

    boolean isAbandoned() {
        return isAbandoned;
    }

    /** Gives up after an I/O error and deletes the file. */
    void fail() {
        isDamaged = true;
        try {
            discard();
        } catch (final IOException e) {
            channel = null;                  // the next snapshot overwrites the file
        }
    }

    /**
     * Does one piece of work.
     *
     * @return false if there was nothing to do
     */
    boolean work() throws IOException {
        if (isAbandoned || isDamaged) {
            discard();
            return true;
        }
        final boolean isLast = isFinished;   // read before the amount that was taken
        final int count = (int) Math.min(taken - written, SLICE_BYTES);
        if (count > 0) {
            write(count);
            return true;
        }
        if (isLast) {
            complete();
        }
        return isLast;
    }

    private void write(final int count) throws IOException {
        if (channel == null) {
            channel = FileChannel.open(directory.unfinished(), CREATE, TRUNCATE_EXISTING, WRITE);
        }
        final int at = (int) written & RING_BYTES - 1;
        final int first = Math.min(count, RING_BYTES - at);
        isDamaged = !check.take(ring, at, first) || !check.take(ring, 0, count - first);
        Disk.write(channel, ByteBuffer.wrap(ring.byteArray(), at, first));
        Disk.write(channel, ByteBuffer.wrap(ring.byteArray(), 0, count - first));
        if (durability == Durability.FSYNC && check.length() - forced >= FORCED_BYTES) {
            channel.force(false);
            forced = check.length();
        }
        written = check.length();
    }

    private void complete() throws IOException {
        if (!check.isWhole()) {
            isDamaged = true;
            return;
        }
        channel.force(true);
        channel.close();
        channel = null;
        finishedFile = directory.adopt(lastIndex, lastTerm, check.digest());
    }

    private void discard() throws IOException {
        CloseHelper.quietClose(channel);
        channel = null;
        Files.deleteIfExists(directory.unfinished());
    }
}
