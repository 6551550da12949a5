package io.quorate.storage.chronicle;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.storage.segment.SealedSegment;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Finds the batches in a queue's file without Chronicle. Each batch is the data of one document.
 * <pre>
 *  0        4      8                       8-byte aligned
 *  +--------+------+-----------------------+--------+------+-----------
 *  | header | pad  |  batch                | header | pad  |  batch
 *  +--------+------+-----------------------+--------+------+-----------
 *      |
 *      +-- bit 31: not complete, bit 30: metadata, below: length of the data; 0: none follows
 * </pre>
 * Chronicle writes the header last, so a complete header means that the document was published.
 * There is no pad if the data already begins at a multiple of 8 behind the header. Documents with
 * metadata belong to Chronicle; they come first, and rarely later. Static and thread safe.
 */
final class DocumentScanner {
    /** Batches begin at multiples of this. */
    static final int ALIGNMENT = 8;
    /** Length of a header, which also begins at a multiple of this. */
    static final int HEADER_LENGTH = Integer.BYTES;

    private static final int INCOMPLETE = 1 << 31;
    private static final int METADATA = 1 << 30;
    private static final int LENGTH_MASK = METADATA - 1;

    private DocumentScanner() {
    }

    /** The position of the batch in a document whose data begins at {@code dataStart}. */
    static int batchAt(final int dataStart) {
        return BitUtil.align(dataStart, ALIGNMENT);
    }

    /**
     * Returns the position of the next published batch at or after {@code from};
     * {@link SealedSegment#NONE} if the chain of headers ends there or is torn.
     */
    static int published(final DirectBuffer file, final int from) {
        final int at = afterMetadata(file, from);
        return isComplete(file, at) ? batchAt(at + HEADER_LENGTH) : SealedSegment.NONE;
    }

    /** Writes the header of a document with a batch at {@code at}; returns the batch's position. */
    static int putHeader(final MutableDirectBuffer file, final int at, final int batchLength) {
        final int batch = batchAt(at + HEADER_LENGTH);
        file.putInt(at, batch + batchLength - at - HEADER_LENGTH, LITTLE_ENDIAN);
        return batch;
    }

    /** Skips documents with metadata and returns the position behind them. */
    static int afterMetadata(final DirectBuffer file, final int from) {
        int at = from;
        while (isComplete(file, at) && isMetadata(file, at)) {
            at = BitUtil.align(end(file, at), HEADER_LENGTH);
        }
        return at;
    }

    private static boolean isComplete(final DirectBuffer file, final int header) {
        if (header < 0 || header > file.capacity() - HEADER_LENGTH) {
            return false;
        }
        final int word = file.getInt(header, LITTLE_ENDIAN);
        final int room = file.capacity() - header - HEADER_LENGTH;
        return word != 0 && (word & INCOMPLETE) == 0 && (word & LENGTH_MASK) <= room;
    }

    private static boolean isMetadata(final DirectBuffer file, final int header) {
        return (file.getInt(header, LITTLE_ENDIAN) & METADATA) != 0;
    }

    private static int end(final DirectBuffer file, final int header) {
        return header + HEADER_LENGTH + (file.getInt(header, LITTLE_ENDIAN) & LENGTH_MASK);
    }
}
