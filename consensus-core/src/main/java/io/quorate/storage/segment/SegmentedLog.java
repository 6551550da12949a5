package io.quorate.storage.segment;

import io.quorate.internal.disk.LogChunk;
import io.quorate.internal.disk.LogChunks;
import io.quorate.internal.ports.GatheringLog;
import io.quorate.port.Durability;
import io.quorate.port.StorageException;
import io.quorate.wire.EntryFrame;
import java.io.UncheckedIOException;
import org.agrona.DirectBuffer;

/**
 * A log on disk in segments. Each entry is written once, in place.
 * <pre>
 *            sealed                         current                          next
 *  [ batch | batch | batch ]   [ batch | batch | header ......      ]   [ 0 0 0 0 0 0 0 ]
 *    ^ first                                     ^ begun     ^ end        kept ready
 * </pre>
 * Nothing on disk is overwritten. A batch that begins at index i replaces all entries from i on
 * that were written before it. A truncation therefore costs nothing: it takes effect with the next
 * batch, and after a crash before that batch the old suffix is still there. Indexes rise within a
 * segment, so a truncation below the first index of the newest segment continues in a new segment.
 */
final class SegmentedLog implements GatheringLog {
    private final FailureLatch failure;
    private final int maxPayloadLength;
    private final LogChunks<IndexedSegment> segments;
    private final BatchWriter writer;
    private final SegmentPool pool;
    private final LogSyncer sync;
    private final LogEndRecorder recorder;
    private final LogEndFile end;
    private final boolean isAlwaysSynced;
    private long indexToRecord = Long.MAX_VALUE;     // the recorder is told when this one is kept
    private long termBeforeFirst;
    private boolean isChanged;               // since it was opened
    private boolean isClosed;

    private SegmentedLog(final LogRecovery recovered, final Segments made,
            final LogSettings settings, final LogEndRecorder recorder, final LogEndFile end) {
        final String name = settings.name();
        failure = new FailureLatch("the log in " + name, settings.durability());
        isAlwaysSynced = settings.durability() == Durability.FSYNC;
        this.end = end;
        this.maxPayloadLength = settings.maxPayloadLength();
        this.recorder = recorder;
        segments = recovered.segments();
        termBeforeFirst = recovered.termBeforeFirst();
        writer = new BatchWriter(settings.identity(), recovered.lastIndex(), recovered.lastTerm());
        pool = new SegmentPool("quorate-segments " + name, failure, made, recorder,
                Math.max(recovered.newestFound(), recorder.highestSegment()) + 1);
        sync = new LogSyncer(settings, failure, pool, recorder, end, recovered.lastIndex(),
                recovered.lastTerm());
        for (int place = 0; place < segments.size(); place++) {
            if (!isAlwaysSynced && segments.get(place).number() > recorder.syncedSegment()) {
                sync.onSegment(segments.get(place));
            }
        }
    }

    /**
     * Opens a log that continues what was recovered and repaired. Returns when the first new
     * segment is ready.
     *
     * @param end has the end of that log, and is closed with it
     * @throws StorageException if no segment can be created
     */
    static SegmentedLog open(final LogRecovery recovery, final Segments segments,
            final LogSettings settings, final LogEndRecorder recorder, final LogEndFile end) {
        final SegmentedLog log = new SegmentedLog(recovery, segments, settings, recorder, end);
        try {
            log.switchToNextSegment(0);
            return log;
        } catch (final StorageException e) {
            log.release();
            throw e;
        }
    }

    @Override
    public long firstIndex() {
        return segments.first().base();
    }

    @Override
    public long termBeforeFirst() {
        return termBeforeFirst;
    }

    @Override
    public long lastIndex() {
        return writer.lastIndex();
    }

    @Override
    public long durableIndex() {
        failure.check();
        return sync.durable();
    }

    @Override
    public boolean wakeBy(final Runnable waker) {
        return sync.wakeBy(waker);
    }

    @Override
    public int maxPayloadLength() {
        return maxPayloadLength;
    }

    /**
     * {@inheritDoc}
     *
     * <p>If the frames are longer than a segment, this call requests a segment of their size.
     */
    @Override
    public boolean hasRoom(final int frameBytes) {
        failure.check();
        return !writer.isBacklogged() && (frameBytes <= writer.roomAhead()
                || pool.isReady(Batch.HEADER_LENGTH + frameBytes));
    }

    @Override
    public long append(final long term, final int type, final int count, final DirectBuffer head,
            final DirectBuffer body, final int offset, final int length) {
        failure.check();
        try {
            makeRoom(LogChunk.checkedFrameLength(head.capacity() + length, maxPayloadLength));
            writer.write(term, type, count, head, body, offset, length);
            return writer.lastIndex();
        } catch (final InternalError e) {
            throw onMappingFault(e);
        }
    }

    @Override
    public void appendRun(final DirectBuffer frames, final int offset, final int length,
            final long lastIndex) {
        failure.check();
        try {
            final int to = offset + length;
            int from = offset;
            while (from < to) {
                makeRoom(EntryFrame.frameLengthAt(frames, from));
                from = writer.writeRun(frames, from, to);
            }
        } catch (final InternalError e) {
            throw onMappingFault(e);
        }
    }

    private void publish() {
        try {
            writer.publish(sync.knownDurable(), recorder.isFormat2());
        } catch (final InternalError e) {
            throw onMappingFault(e);
        } catch (final UncheckedIOException e) {
            throw failure.set(e.getCause());
        } catch (final IllegalStateException e) {        // a library finds its file damaged
            throw failure.set(e);
        }
    }

    /** Marks the log as failed, because the disk could not store a page of the mapped segment. */
    private StorageException onMappingFault(final InternalError fault) {
        return failure.set(writer.segment() == null ? fault
                : new InternalError(writer.segment().file() + ": " + fault.getMessage(), fault));
    }

    /** Opens a batch with room for a frame of that length, if necessary in a new segment. */
    private void makeRoom(final int frameLength) {
        if (frameLength > writer.room()) {
            publish();                        // not announced before endBatch()
            if (frameLength > writer.room()) {
                markIfEmpty();
                switchToNextSegment(frameLength);
            }
        }
        begin(frameLength);
    }

    private void begin(final int frameLength) {
        try {
            writer.begin(frameLength);
        } catch (final UncheckedIOException e) {
            throw failure.set(e.getCause());
        } catch (final IllegalStateException e) {
            throw failure.set(e);
        }
    }

    /**
     * Writes an empty batch if the current segment has no entries, before the log moves on.
     * Recovery would take a segment without any batch for damaged.
     */
    private void markIfEmpty() {
        if (writer.room() >= 0 && writer.segment().count() == 0) {
            begin(0);
            publish();
        }
    }

    private void switchToNextSegment(final int frameLength) {
        writer.switchTo(pool.take(Batch.HEADER_LENGTH + frameLength));
        segments.add(writer.segment());
        sync.onSegment(writer.segment());
        recorder.onSegment(writer.segment().number(), end.keptIndex());
        indexToRecord = isAlwaysSynced ? writer.lastIndex() + 1 : Long.MAX_VALUE;
    }

    @Override
    public void noteCommitted(final long index) {
        final long kept = Math.min(index, sync.durable());
        if (kept > end.keptIndex()) {
            end.setKept(kept);
            if (kept >= indexToRecord) {
                indexToRecord = Long.MAX_VALUE;
                recorder.onSegment(segments.last().number(), kept);
            }
        }
    }

    /** A new history may replace entries that this member knew to be committed in another run. */
    private void keepAtMost(final long index) {
        if (index < end.keptIndex()) {
            end.setKept(index);
            syncEnd();
            failure.check();
            recorder.onCommittedCut(index);
        }
    }

    private void syncEnd() {
        StorageThread.runOnce("quorate-log-end", failure, end::force);
    }

    @Override
    public void endBatch() {
        failure.check();
        publish();
        if (sync.published() != writer.lastIndex()) {
            announceBatches();
        }
    }

    @Override
    public void requireSync(final long index) {
        sync.require(index);
    }

    private void announceBatches() {
        isChanged = true;
        sync.onPublished(writer.lastIndex(), writer.lastTerm());
    }

    @Override
    public long read(final long fromIndex, final long toIndex, final int maxBytes,
            final DirectBuffer view) {
        failure.check();
        if (toIndex >= writer.firstUnpublished()) {
            publish();                       // an open batch may be in other memory
        }
        return segments.holding(fromIndex).read(fromIndex, toIndex, maxBytes, view);
    }

    @Override
    public void truncateFrom(final long index) {
        failure.check();
        publish();                           // void at once, but no batch may stay open
        final long termBefore = termAt(index - 1);
        keepAtMost(index - 1);
        sync.onTruncated(index, termBefore);
        while (segments.size() > 1 && isSuperseded(segments.last(), index)) {
            pool.scheduleDelete(segments.removeLast());   // newest first: a crash leaves no gap
        }
        segments.last().truncateFrom(index);
        writer.truncateTo(index - 1, termBefore, segments.last() == writer.segment());
        isChanged = true;
    }

    private long termAt(final long index) {
        return index < firstIndex() ? termBeforeFirst : segments.holding(index).termAt(index);
    }

    private boolean isSuperseded(final IndexedSegment segment, final long index) {
        return segment.base() > index || segment.base() == index && segment != writer.segment();
    }

    /**
     * {@inheritDoc}
     *
     * <p>A segment is removed only when the first entry of the next one is durable, as the next one
     * tells where the log begins.
     */
    @Override
    public void purgeTo(final long index) {
        failure.check();
        while (segments.size() > 1 && segments.first().last() <= index
                && segments.get(1).base() <= sync.durable()) {
            final IndexedSegment purged = segments.removeFirst();
            if (purged.count() > 0) {
                termBeforeFirst = purged.termAt(purged.last());
            }
            pool.scheduleDelete(purged);
        }
    }

    /**
     * {@inheritDoc}
     *
     * <p>The old segments are deleted, the newest first. The next segment begins with a batch that
     * declares everything before it void.
     */
    @Override
    public void resetTo(final long index, final long term) {
        failure.check();
        publish();
        keepAtMost(index);
        sync.onReset(index, term);
        while (segments.size() > 0) {
            pool.scheduleDelete(segments.removeLast());
        }
        writer.resetTo(index, term);
        termBeforeFirst = term;
        switchToNextSegment(0);
        begin(0);
        writer.markReset();
        publish();
        announceBatches();
    }

    @Override
    public boolean isReadyToReset() {
        failure.check();
        return pool.isReady(Batch.HEADER_LENGTH);
    }

    @Override
    public void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        final boolean wasSound = !failure.isSet();
        try {
            if (wasSound) {
                writeFinalBatch();
                syncAll();
            }
        } finally {
            release();
        }
        if (wasSound) {
            failure.check();                 // the caller has not seen it yet
        }
    }

    /**
     * Ends the log with an empty batch, once all entries are durable. That batch records the last
     * truncation. It also lets recovery tell later damage to the entries from an incomplete write.
     */
    private void writeFinalBatch() {
        endBatch();
        sync.awaitDurable();
        if (isChanged) {
            makeRoom(0);
            endBatch();
            announceBatches();
        }
    }

    private void syncAll() {
        sync.syncAll(segments);
        syncEnd();
        if (!failure.isSet()) {
            // the segment with the last batch
            final int place = segments.size() - (isChanged ? 1 : 2);
            final int newest = place < 0 ? 0 : segments.get(place).number();
            recorder.onLogSynced(newest, writer.lastIndex());
        }
    }

    private void release() {
        sync.close();
        pool.close();
        sync.recordFailure();
        end.close();
        while (segments.size() > 0) {
            segments.removeFirst().close();
        }
    }
}
