package io.quorate.internal.memory;

import io.quorate.internal.disk.LogChunk;
import io.quorate.internal.disk.LogChunks;
import io.quorate.internal.ports.GatheringLog;
import io.quorate.wire.EntryFrame;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A log in memory outside the heap. It consists of chunks that are filled one after the other, each
 * of which is one run. Purged chunks are reused, so a log that has reached its largest size
 * allocates nothing. A leader's frame that is longer than a chunk gets a chunk of its own length.
 *
 * <p>Entries live as long as the object. Closing the log keeps them, so a node can be started again
 * on the same {@code MemoryLog} as if only its process had ended.
 */
public final class MemoryLog implements GatheringLog {
    private static final int CHUNK_BYTES = 4 << 20;
    private static final int MAX_PAYLOAD_LENGTH = 1 << 20;
    private static final int EXPECTED_FRAME_LENGTH = 64;

    private final int chunkBytes;
    private final int maxPayloadLength;
    private final LogChunks<LogChunk> chunks = new LogChunks<>();
    private final ArrayDeque<LogChunk> spare = new ArrayDeque<>();
    private long termBeforeFirst;
    private long lastIndex;
    private int end;                         // of the last frame in the newest chunk
    private volatile long durableIndex;

    /** Creates an empty log for payloads of up to 1 MiB, in chunks of 4 MiB. */
    public MemoryLog() {
        this(CHUNK_BYTES, MAX_PAYLOAD_LENGTH);
    }

    /**
     * Creates an empty log.
     *
     * @param chunkBytes bytes that are allocated at a time
     * @param maxPayloadLength the longest payload, in bytes; its frame must fit into a chunk
     */
    public MemoryLog(final int chunkBytes, final int maxPayloadLength) {
        if (EntryFrame.frameLength(maxPayloadLength) > chunkBytes) {
            throw new IllegalArgumentException("a payload of " + maxPayloadLength
                    + " bytes does not fit into a chunk of " + chunkBytes);
        }
        this.chunkBytes = chunkBytes;
        this.maxPayloadLength = maxPayloadLength;
        addChunk(0);
    }

    @Override
    public long firstIndex() {
        return chunks.first().base();
    }

    @Override
    public long termBeforeFirst() {
        return termBeforeFirst;
    }

    @Override
    public long lastIndex() {
        return lastIndex;
    }

    @Override
    public long durableIndex() {
        return durableIndex;
    }

    @Override
    public int maxPayloadLength() {
        return maxPayloadLength;
    }

    /** Always true: memory is added when it is needed. */
    @Override
    public boolean hasRoom(final int frameBytes) {
        return true;
    }

    @Override
    public long append(final long term, final int type, final int count, final DirectBuffer head,
            final DirectBuffer body, final int offset, final int length) {
        final int frameLength =
                LogChunk.checkedFrameLength(head.capacity() + length, maxPayloadLength);
        makeRoom(frameLength);
        final LogChunk chunk = chunks.last();
        EntryFrame.write(chunk.memory(), end, lastIndex + 1, EntryFrame.kind(term, type, count),
                head, body, offset, length);
        chunk.add(end, count);
        end += frameLength;
        lastIndex += count;
        return lastIndex;
    }

    @Override
    public void appendRun(final DirectBuffer frames, final int offset, final int length,
            final long lastIndex) {
        final int limit = offset + length;
        int from = offset;
        while (from < limit) {
            makeRoom(EntryFrame.frameLengthAt(frames, from));
            from = appendWhatFits(frames, from, limit);
        }
    }

    private int appendWhatFits(final DirectBuffer frames, final int from, final int limit) {
        final LogChunk chunk = chunks.last();
        final int start = end;
        int at = from;
        while (at < limit) {
            final int frameLength = EntryFrame.frameLengthAt(frames, at);
            if (frameLength > chunk.memory().capacity() - end) {
                break;
            }
            final int count = EntryFrame.count(frames, at);
            chunk.add(end, count);
            end += frameLength;
            at += frameLength;
            lastIndex += count;
        }
        chunk.memory().putBytes(start, frames, from, at - from);
        return at;
    }

    @Override
    public void endBatch() {
        durableIndex = lastIndex;
    }

    @Override
    public long read(final long fromIndex, final long toIndex, final int maxBytes,
            final DirectBuffer view) {
        return chunks.holding(fromIndex).read(fromIndex, toIndex, maxBytes, view);
    }

    @Override
    public void truncateFrom(final long index) {
        while (chunks.size() > 1 && chunks.last().base() >= index) {
            spare.push(chunks.removeLast());
        }
        final LogChunk chunk = chunks.last();
        chunk.truncateFrom(index);
        lastIndex = chunk.last();
        end = chunk.count() == 0 ? 0 : chunk.endOf(lastIndex);
        durableIndex = Math.min(durableIndex, lastIndex);
    }

    @Override
    public void purgeTo(final long index) {
        while (chunks.size() > 1 && chunks.first().last() <= index) {
            final LogChunk chunk = chunks.removeFirst();
            termBeforeFirst = chunk.termAt(chunk.last());
            spare.push(chunk);
        }
    }

    @Override
    public void resetTo(final long index, final long term) {
        while (chunks.size() > 1) {
            spare.push(chunks.removeLast());
        }
        chunks.last().reset(index + 1);
        termBeforeFirst = term;
        lastIndex = index;
        end = 0;
        durableIndex = index;
    }

    private void makeRoom(final int frameLength) {
        if (frameLength > chunks.last().memory().capacity() - end) {
            if (end == 0) {
                spare.push(chunks.removeLast());     // only the newest chunk may be empty
            }
            addChunk(frameLength);
        }
    }

    private void addChunk(final int frameLength) {
        final LogChunk reused = takeSpare(frameLength);
        final LogChunk chunk = reused != null ? reused : new LogChunk(
                new UnsafeBuffer(ByteBuffer.allocateDirect(Math.max(chunkBytes, frameLength))),
                chunkBytes / EXPECTED_FRAME_LENGTH, 1);
        chunk.reset(lastIndex + 1);
        chunks.add(chunk);
        end = 0;
    }

    /** Removes and returns a spare chunk with room for that frame; null if there is none. */
    private LogChunk takeSpare(final int frameLength) {
        for (int left = spare.size(); left > 0; left--) {
            final LogChunk chunk = spare.poll();
            if (chunk.memory().capacity() >= frameLength) {
                return chunk;
            }
            spare.add(chunk);
        }
        return null;
    }

    @Override
    public boolean wakeBy(final Runnable waker) {
        return false;
    }

    @Override
    public void requireSync(final long index) {
        // there is no disk
    }

    @Override
    public boolean isReadyToReset() {
        return true;
    }

    @Override
    public void noteCommitted(final long index) {
        // memory is never lost in part
    }

    /** Publishes what was appended. The entries stay. */
    @Override
    public void close() {
        endBatch();
    }
}
