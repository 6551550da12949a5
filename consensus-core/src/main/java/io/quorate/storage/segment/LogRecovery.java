package io.quorate.storage.segment;

import io.quorate.internal.disk.LogChunks;
import io.quorate.internal.files.FileErrorMessages;
import io.quorate.internal.frames.EntryType;
import io.quorate.port.StorageException;
import io.quorate.port.StorageInspection.Loss;
import io.quorate.wire.EntryFrame;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads the segments of earlier runs and checks every checksum.
 *
 * <p>Batches are accepted in the order in which they were written. One that begins at index i
 * removes all entries from i on that were accepted before. The first batch that is not whole, or
 * does not continue the log, ends it, unless a {@link LogResumption} follows: then the log begins
 * there. Otherwise {@link LogDamageClassifier} decides whether that is a torn tail, which is set
 * aside, or damage that must not be touched. Reading changes nothing on disk; {@link #repairs}
 * does.
 */
final class LogRecovery implements AutoCloseable {
    private static final int EXPECTED_FRAME_LENGTH = 256;

    private static final int HEAD_BYTES = 64 << 10;     // the first batch begins within these

    private final Segments segments;
    private final long identity;
    private final Opening opening;
    private final PreviousRunInfo lastRun;
    private final List<SealedSegment> sealed;
    private final LogChunks<IndexedSegment> kept = new LogChunks<>();
    private final Deque<IndexedSegment> superseded = new ArrayDeque<>();  // newest first
    private final List<SegmentTail> tails = new ArrayList<>();            // from begin on
    /** The place in {@link #sealed} of the segment that the log begins in. */
    private int begin;
    private LogResumption resumption;                   // in that segment; null if none was needed
    private final List<Loss> losses = new ArrayList<>();
    private final NavigableMap<Long, DirectBuffer> configurations = new TreeMap<>();
    private long termBeforeFirst;
    private long lastIndex;
    private long lastTerm;
    private long newestDurable = Long.MAX_VALUE;        // as the batch that was taken last has it
    private long confirmedDurable = Long.MAX_VALUE;

    /** Ends the reading of a segment that the disk cannot read. It never leaves {@link #scan}. */
    private static final class UnreadableSegment extends UncheckedIOException {
        private static final long serialVersionUID = 1L;

        final int ordinal;

        UnreadableSegment(final int ordinal, final IOException cause) {
            super(cause);
            this.ordinal = ordinal;
        }
    }

    /** Opens the segments; {@link #scan} must follow. */
    LogRecovery(final Segments segments, final long identity,
            final Opening opening, final PreviousRunInfo lastRun) throws IOException {
        this.lastRun = lastRun;
        this.segments = segments;
        this.identity = identity;
        this.opening = opening;
        this.sealed = segments.sealed();
    }

    /** Closes all segments. Call it if no log is opened from them. */
    @Override
    public void close() {
        CloseHelper.quietCloseAll(sealed);
    }

    LogChunks<IndexedSegment> segments() {
        return kept;
    }

    /** The lowest index that the log holds; {@link #lastIndex} + 1 if it holds none. */
    long firstIndex() {
        return kept.size() == 0 ? lastIndex + 1 : kept.first().base();
    }

    long termBeforeFirst() {
        return termBeforeFirst;
    }

    long lastIndex() {
        return lastIndex;
    }

    long lastTerm() {
        return lastTerm;
    }

    /** The term of the entry before the last; the last term if the log is empty. */
    long termBeforeLast() {
        return lastIndex < firstIndex() ? lastTerm : termAt(lastIndex - 1);
    }

    /** Returns the highest segment number on disk; 0 if there is no segment. */
    int newestFound() {
        return sealed.isEmpty() ? 0 : sealed.getLast().number();
    }

    /** Whether the segment of that number is on disk. */
    boolean has(final int number) {
        return sealed.stream().anyMatch(segment -> segment.number() == number);
    }

    /** The highest number of a segment that {@link #repairs} will keep; 0 if it keeps none. */
    int newestKept() {
        return kept.size() == 0 ? 0 : kept.last().number();
    }

    /**
     * Returns the last index that is certainly on disk: the one that was durable before the last
     * successful sync. That sync itself proves nothing, as some disks report a lost write only at
     * the next sync.
     */
    long confirmedDurable() {
        return confirmedDurable;
    }

    private void noteDurable(final long index) {
        confirmedDurable =
                index > newestDurable ? newestDurable : Math.min(confirmedDurable, index);
        newestDurable = index;
    }

    /**
     * Reads all segments.
     *
     * @throws StorageException naming file and position if they are damaged, unless the
     *         operator accepts the loss: then the log ends before the damage
     */
    LogRecovery scan() {
        try {
            begin = newestBeginning();
            readSegments();
        } catch (final UnreadableSegment e) {
            readAfter(e);
        }
        return this;
    }

    /** Goes on behind a segment that the disk cannot read, if the snapshot covers it. */
    private void readAfter(final UnreadableSegment failure) {
        final String problem = sealed.get(failure.ordinal).file() + " cannot be read ("
                + failure.getCause().getMessage() + ")";
        try {
            if (!resume(failure.ordinal + 1, 0, sealed.get(failure.ordinal), problem)) {
                throw new StorageException(problem + "; nothing was changed: "
                        + FileErrorMessages.remedy(failure.getCause()), failure.getCause());
            }
            readSegments();
        } catch (final UnreadableSegment next) {
            readAfter(next);
        }
    }

    private void readSegments() {
        boolean isEnded = false;
        while (begin + tails.size() < sealed.size()) {
            final int ordinal = begin + tails.size();
            final SegmentTail tail = isEnded ? tailAfterEnd(sealed.get(ordinal)) : read(ordinal);
            if (isEnded || !tail.endsLog()) {
                addTail(tail);
            } else if (!resume(ordinal, tail.start(), tail.segment(), tail.problem())) {
                addTail(classify(ordinal, tail));
                isEnded = true;
            }
        }
    }

    private void addTail(final SegmentTail tail) {
        tails.add(tail);
        if (tail.endsLog() || tail.end() > tail.start()) {
            losses.add(tail.loss(identity, lastIndex));
        }
    }

    /** The bytes that {@link #repairs} and {@link #removeDamagedStart} drop. */
    List<Loss> losses() {
        return losses;
    }

    /**
     * Looks for a {@link LogResumption} from position {@code from} of a segment on. If there is
     * one, forgets all that was read, and lets the log begin there.
     *
     * @param problem says what is wrong with the segment {@code damaged}
     */
    private boolean resume(final int ordinal, final int from, final SealedSegment damaged,
            final String problem) {
        for (int later = ordinal; later < sealed.size() && lastRun.snapshotIndex() > 0; later++) {
            final SealedSegment segment = sealed.get(later);
            requireReadable(segment, segment.memory().capacity());
            for (int at = nextHeader(segment, later == ordinal ? from : 0);
                    at != SealedSegment.NONE; at = nextHeader(segment, at + Batch.HEADER_LENGTH)) {
                final LogResumption found = LogResumption.in(segment.memory(), at, lastRun);
                if (found != null) {
                    losses.add(coveredLoss(damaged, problem, found.firstIndex() - 1));
                    forget();
                    begin = later;
                    resumption = found;
                    return true;
                }
            }
        }
        return false;
    }

    private Loss coveredLoss(final SealedSegment damaged, final String problem, final long last) {
        return new Loss(damaged.file(), Math.min(kept.size() == 0 ? 1 : firstIndex(), last), last,
                problem + ", so the entries up to " + last + " are dropped from the log; nothing is"
                        + " lost, because the snapshot of entry " + lastRun.snapshotIndex()
                        + " covers them");
    }

    private void forget() {
        while (kept.size() > 0) {
            kept.removeLast().free();
        }
        superseded.forEach(IndexedSegment::free);
        superseded.clear();
        tails.clear();
        configurations.clear();
    }

    /**
     * Removes the bytes in front of the log's beginning from its first segment, if they are
     * damaged. Call it after the other {@link #repairs}.
     *
     * @return whether it has replaced a file, so that the log must be read again
     */
    boolean removeDamagedStart() throws IOException {
        final boolean isNeeded = resumption != null && kept.first().number()
                == sealed.get(begin).number() && !resumption.isStartOf(sealed.get(begin));
        if (isNeeded) {
            SegmentRewriter.keepOnly(sealed.get(begin), resumption, tails.get(0).start());
        }
        return isNeeded;
    }

    /**
     * Returns the bytes to set aside in a segment that lies beyond the end of the log. If the
     * operator accepts a loss, that may be the whole segment, as its headers may be destroyed.
     */
    private SegmentTail tailAfterEnd(final SealedSegment segment) {
        final SegmentTail tail = tailOf(segment, 0);
        return opening.isLossAccepted() && tail.endsLog() ? tail.whole() : tail;
    }

    /** Returns what follows position {@code from} in a segment. */
    SegmentTail tailOf(final SealedSegment segment, final int from) {
        if (!lastRun.hasUsedFiles()) {
            return SegmentTail.inZeros(segment, from);
        }
        final SegmentTail tail = SegmentTail.inUsedFile(segment, from, identity);
        return lastRun.mayHaveLostWrites() ? tail.withEntry(lastIndex + 1) : tail;
    }

    /**
     * The list position of the newest segment that starts after a log reset, or 0. Earlier ones are
     * obsolete.
     */
    private int newestBeginning() {
        int ordinal = sealed.size() - 1;
        while (ordinal > 0 && !beginsAnew(sealed.get(ordinal))) {
            ordinal--;
        }
        return Math.max(ordinal, 0);
    }

    private boolean beginsAnew(final SealedSegment segment) {
        final DirectBuffer memory = segment.memory();
        requireReadable(segment, HEAD_BYTES);
        final int at = segment.published(0);
        if (at != SealedSegment.NONE && belongsHere(segment, at)) {
            requireReadable(segment, Batch.end(memory, at));
        }
        return at != SealedSegment.NONE && belongsHere(segment, at) && Batch.end(memory, at) >= 0
                && Batch.beginsAnew(memory, at) && Batch.holdsWholeEntries(memory, at);
    }

    private void requireReadable(final SealedSegment segment, final int to) {
        try {
            segment.requireReadable(0, Math.min(to, segment.memory().capacity()));
        } catch (final IOException e) {
            throw new UnreadableSegment(sealed.indexOf(segment), e);
        }
    }

    /**
     * Reads the batches of the segment at position {@code ordinal}, and adds them to the recovered
     * log.
     *
     * @return what follows the last good batch
     */
    private SegmentTail read(final int ordinal) {
        final SealedSegment segment = sealed.get(ordinal);
        final DirectBuffer memory = segment.memory();
        requireReadable(segment, memory.capacity());
        final IndexedSegment chunk =
                new IndexedSegment(segment, memory.capacity() / EXPECTED_FRAME_LENGTH, 0);
        int end = ordinal == begin && resumption != null ? accept(chunk, resumption) : 0;
        int at = segment.published(end);
        while (at != SealedSegment.NONE && continuesLog(ordinal, chunk, at)
                && Batch.holdsWholeEntries(memory, at)) {
            end = accept(chunk, LogResumption.atStartOf(memory, at));
            at = segment.published(end);
        }
        return tailOf(segment, end);
    }

    /**
     * Returns what to set aside of a tail that ends the log.
     *
     * @throws StorageException if it is damage, unless the operator accepts the loss
     */
    private SegmentTail classify(final int ordinal, final SegmentTail tail) {
        final int end = tail.start();
        final int at = tail.segment().published(end);
        final LogDamageClassifier damage = new LogDamageClassifier(this, tail.segment(),
                at == SealedSegment.NONE ? end : at, at != SealedSegment.NONE);
        final List<SealedSegment> newer = sealed.subList(ordinal + 1, sealed.size());
        if (damage.isTornTail(lastRun, end, newer) || damage.isCovered(lastRun, end, newer)) {
            return tail;
        }
        if (!opening.isLossAccepted()) {
            throw damage.exception(ordinal == 0 ? 0 : sealed.get(ordinal - 1).number());
        }
        return tail.whole();
    }

    private boolean continuesLog(final int ordinal, final IndexedSegment chunk, final int at) {
        final SealedSegment segment = sealed.get(ordinal);
        final DirectBuffer memory = segment.memory();
        if (!belongsHere(segment, at) || Batch.end(memory, at) < 0) {
            return false;
        }
        final long first = Batch.firstIndex(memory, at);
        if (kept.size() == 0) {
            return beginsLog(ordinal, first);
        }
        final boolean isFirstOfSegment = kept.last() != chunk;
        return first <= lastIndex + 1
                && (isFirstOfSegment || first >= chunk.base())
                && (first < kept.first().base()
                        || termAt(first - 1) == Batch.termBefore(memory, at));
    }

    /**
     * Returns whether a batch that starts at index {@code first} can be the log's first. Unless
     * {@code first} is 1, the batch must lie in the oldest segment. An operator who accepts a loss
     * gives up a log that does not continue the snapshot.
     */
    private boolean beginsLog(final int ordinal, final long first) {
        final boolean isGivenUp = opening.isLossAccepted() && lastRun.snapshotIndex() > 0
                && first > lastRun.snapshotIndex() + 1;
        return first == 1 || (ordinal == begin && first > 1 && !isGivenUp);
    }

    /** Whether the log holds that entry, or begins just after it. */
    boolean holds(final long index, final long term) {
        return kept.size() > 0 && index >= firstIndex() - 1 && index <= lastIndex
                && termAt(index) == term;
    }

    private long termAt(final long index) {
        return index < kept.first().base() ? termBeforeFirst : kept.holding(index).termAt(index);
    }

    /**
     * Whether an intact batch header lies at {@code at} that this storage wrote for this segment.
     */
    boolean belongsHere(final SealedSegment segment, final int at) {
        return Batch.claims(segment.memory(), at)
                && Batch.isOf(segment.memory(), at, segment.number(), identity);
    }

    /** Returns the position of the segment's next intact header; see {@link Batch#nextHeader}. */
    int nextHeader(final SealedSegment segment, final int from) {
        return Batch.nextHeader(segment.memory(), from, segment.number(), identity);
    }

    /**
     * Returns the lowest missing index, given a batch that begins at {@code first} after an entry
     * of term {@code termBefore}.
     */
    long firstMissing(final long first, final long termBefore) {
        if (first > lastIndex + 1 || kept.size() == 0) {
            return lastIndex + 1;
        }
        final boolean isJoint = first >= kept.first().base()
                && termAt(first - 1) == termBefore;
        return isJoint ? first : first - 1;
    }

    /** Adds the entries of a batch to the log, and returns the position of the batch's end. */
    private int accept(final IndexedSegment chunk, final LogResumption from) {
        final DirectBuffer memory = chunk.memory();
        final int at = from.batch();
        final long first = from.firstIndex();
        if (kept.size() == 0 || kept.last() != chunk) {
            startSegment(chunk, first, from.termBefore());
        }
        if (!configurations.isEmpty() && configurations.lastKey() >= first) {
            configurations.tailMap(first).clear();
        }
        chunk.truncateFrom(first);
        kept.last().beginRun();
        final int end = Batch.end(memory, at);
        lastTerm = from.termBefore();
        noteDurable(Batch.durableIndex(memory, at));
        for (int position = from.frame(); position < end;
                position += EntryFrame.frameLengthAt(memory, position)) {
            chunk.add(position, EntryFrame.count(memory, position));
            lastTerm = EntryFrame.term(memory, position);
            if (EntryFrame.type(memory, position) == EntryType.CONFIGURATION) {
                final byte[] payload = new byte[EntryFrame.payloadLength(memory, position)];
                memory.getBytes(position + EntryFrame.HEADER_LENGTH, payload);
                configurations.put(chunk.last(), new UnsafeBuffer(payload));
            }
        }
        lastIndex = chunk.last();
        return end;
    }

    private void startSegment(final IndexedSegment chunk, final long first,
            final long termBefore) {
        while (kept.size() > 0 && kept.last().base() >= first) {
            superseded.addLast(kept.removeLast());
        }
        if (kept.size() == 0) {
            termBeforeFirst = termBefore;
        } else {
            kept.last().truncateFrom(first);
        }
        chunk.reset(first);
        kept.add(chunk);
    }

    /** What must be done to the files before the log can go on. */
    SegmentRepair repairs() {
        return new SegmentRepair(tails, sealed.subList(0, begin), superseded, kept);
    }

    /** Names the gap between two segments whose entries do not follow each other, for a message. */
    String missing(final int number, final int nextNumber) {
        final int first = number + 1;
        final int last = nextNumber - 1;
        return first > last ? segments.fileOf(number) + " is truncated"
                : segments.fileOf(first) + (first == last ? "" : " or another file up to "
                        + segments.fileOf(last)) + " is missing";
    }

    /** The payloads of the log's configuration entries after that index, newest first. */
    List<DirectBuffer> configurationsAfter(final long index) {
        return List.copyOf(configurations.tailMap(index, false).descendingMap().values());
    }
}
