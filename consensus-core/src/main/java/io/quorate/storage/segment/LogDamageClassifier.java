package io.quorate.storage.segment;

import io.quorate.port.StorageException;
import io.quorate.wire.EntryFrame;
import java.util.List;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;

/**
 * Examines a batch that is not whole or does not continue the log, and tells a torn tail from
 * damage.
 *
 * <p>A torn tail is what a power failure leaves of batches that were not durable yet. So no later
 * header may say that the lost entries were durable. In a file that was full of zeros, a sector of
 * the batch, or of one before it, must still be zero. In a used file a lost sector may hold
 * anything; there the page cache may have been lost since, and the hard state must not call the
 * entries durable either. Anything else is damage that only other members can repair, unless the
 * snapshot covers it: cutting it off could lose entries that this member has acknowledged.
 *
 * <p>In three rare cases a member needs a repair although the snapshot covers the damaged entries.
 * The damaged batch also holds newer entries, and either its header is destroyed or the term
 * changes within it. Or only a half-written batch follows it. Or the member was killed and the
 * header of its last batch is damaged, so that it cannot tell which entries that batch held.
 */
final class LogDamageClassifier {
    private static final int SECTOR = 512;
    private static final long KNOWN_DURABLE = Long.MIN_VALUE;

    private final LogRecovery recovery;
    private final SealedSegment segment;
    private final DirectBuffer memory;
    private final int at;
    private final boolean isPublished;

    /**
     * Examines what should have continued the log; everything before it is recovered.
     *
     * @param at the position of the bad batch, or behind the last good one
     * @param isPublished whether the segment says that a batch was published at {@code at}
     */
    LogDamageClassifier(final LogRecovery recovery, final SealedSegment segment, final int at,
            final boolean isPublished) {
        this.isPublished = isPublished;
        this.recovery = recovery;
        this.segment = segment;
        this.memory = segment.memory();
        this.at = at;
    }

    /**
     * Whether a power failure explains the bad batch and everything after it.
     *
     * @param end the end of the last good batch in the segment
     * @param newer the segments after it
     */
    boolean isTornTail(final PreviousRunInfo lastRun, final int end,
            final List<SealedSegment> newer) {
        long missing = missingBy(segment, end, recovery.lastIndex() + 1);
        for (final SealedSegment other : newer) {
            missing = missingBy(other, 0, missing);
        }
        if (missing == KNOWN_DURABLE) {
            return false;
        }
        if (!lastRun.hasUsedFiles()) {
            return looksTorn();
        }
        final boolean isKept = lastRun.keptIndex() > 0 && missing <= lastRun.keptIndex();
        return lastRun.mayHaveLostWrites() && !isKept && !hasForeignStart() && !isCutOff();
    }

    /** Whether the snapshot covers all entries of the bad batch and of everything after it. */
    boolean isCovered(final PreviousRunInfo lastRun, final int end,
            final List<SealedSegment> newer) {
        final long covered = lastRun.snapshotIndex();
        return covered > 0 && (lastRun.endIndex() <= covered || (endsBy(segment, end, covered)
                && newer.stream().allMatch(other -> endsBy(other, 0, covered))));
    }

    /**
     * Whether the headers of a segment account for its end, and name no entry after {@code last}.
     */
    private boolean endsBy(final SealedSegment other, final int from, final long last) {
        int end = from;
        for (int header = recovery.nextHeader(other, from); header != SealedSegment.NONE;
                header = recovery.nextHeader(other, header + Batch.HEADER_LENGTH)) {
            end = Batch.end(other.memory(), header);
            if (end < 0 || Batch.lastIndex(other.memory(), header) > last) {
                return false;
            }
        }
        final SegmentTail rest = recovery.tailOf(other, end);
        return !rest.endsLog() && rest.end() == rest.start();
    }

    /**
     * Returns whether the segment's first batch is published but has an invalid header. A power
     * failure cannot cause that, as the header lies within one sector.
     */
    private boolean hasForeignStart() {
        return isPublished && at == 0 && !recovery.belongsHere(segment, at);
    }

    /** Whether the file ends within the batch. A segment has its length before it is used. */
    private boolean isCutOff() {
        return isPublished && recovery.belongsHere(segment, at) && Batch.end(memory, at) < 0;
    }

    /**
     * Scans the batch headers of segment {@code other}, and returns the lowest index that they show
     * to be missing. Returns {@link #KNOWN_DURABLE} if they show that a missing entry had been
     * durable.
     */
    private long missingBy(final SealedSegment other, final int from, final long missingBefore) {
        final DirectBuffer there = other.memory();
        long missing = missingBefore;
        for (int position = from; position < there.capacity() && missing != KNOWN_DURABLE;
                position += EntryFrame.ALIGNMENT) {
            if (recovery.belongsHere(other, position)) {
                missing = Math.min(missing, recovery.firstMissing(
                        Batch.firstIndex(there, position), Batch.termBefore(there, position)));
                if (Batch.durableIndex(there, position) >= missing) {
                    missing = KNOWN_DURABLE;
                }
            }
        }
        return missing;
    }

    /** Whether some sector was never written, as after a power failure. */
    private boolean looksTorn() {
        if (!isPublished) {
            return true;                     // only zeros, or never published
        }
        if (!Batch.claims(memory, at)) {
            return hasUnwrittenSector(at, at + Batch.HEADER_LENGTH, memory.capacity());
        }
        if (!recovery.belongsHere(segment, at) || Batch.end(memory, at) < 0) {
            return false;
        }
        if (Batch.holdsWholeEntries(memory, at)) {
            return true;                     // what came before it never arrived
        }
        final int bad = firstBadFrame();
        return bad >= 0 && hasUnwrittenSector(bad, endOfFrame(bad), Batch.end(memory, at));
    }

    /**
     * The position of the first frame that is not whole, of those that the header announces; -1 if
     * all are whole.
     */
    private int firstBadFrame() {
        final int end = Batch.end(memory, at);
        final long last = Batch.lastIndex(memory, at);
        int position = at + Batch.HEADER_LENGTH;
        long index = Batch.firstIndex(memory, at);
        while (index <= last) {
            final int length = EntryFrame.check(memory, position, end, index);
            if (length < 0) {
                return position;
            }
            index += EntryFrame.count(memory, position);
            position += length;
        }
        return -1;
    }

    /** Returns where a frame ends, or where its header ends if its length field is invalid. */
    private int endOfFrame(final int position) {
        final int room = Batch.end(memory, at) - position - EntryFrame.HEADER_LENGTH;
        if (room < 0) {
            return position;                 // the batch's length is wrong, and was never zero
        }
        final int length = EntryFrame.payloadLength(memory, position);
        return position + (length < 0 || length > room ? EntryFrame.HEADER_LENGTH
                : EntryFrame.frameLength(length));
    }

    /**
     * Returns whether the range has a sector that looks unwritten, as it holds only zeros. Bytes
     * before {@code from} are ignored.
     */
    private boolean hasUnwrittenSector(final int from, final int to, final int limit) {
        int start = from;
        while (start < to) {
            final int next = Math.min(BitUtil.align(start + 1, SECTOR), limit);
            if (Batch.isZero(memory, start, next)) {
                return true;
            }
            start = next;
        }
        return false;
    }

    /**
     * Creates the exception that describes the damage to the operator.
     *
     * @param numberBefore number of the segment before; 0 if there is none
     */
    StorageException exception(final int numberBefore) {
        final long next = recovery.lastIndex() + 1;
        if (isAfterGap()) {
            return StorageException.ofDamage(recovery.missing(numberBefore, segment.number())
                    + ", so entries " + next + " to " + (Batch.firstIndex(memory, at) - 1)
                    + " of the log are missing; nothing was changed");
        }
        return StorageException.ofDamage(segment.file() + " is damaged at byte " + at
                + ", at entry " + next + " of the log, so only entries " + recovery.firstIndex()
                + " to " + recovery.lastIndex() + " can be read; nothing was changed");
    }

    /** Whether this segment is intact, but entries are missing before its first one. */
    private boolean isAfterGap() {
        return isPublished && at == segment.published(0) && recovery.belongsHere(segment, at)
                && Batch.end(memory, at) >= 0 && Batch.holdsWholeEntries(memory, at)
                && Batch.firstIndex(memory, at) > recovery.lastIndex() + 1;
    }
}
