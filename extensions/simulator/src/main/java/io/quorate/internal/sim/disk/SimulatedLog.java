package io.quorate.internal.sim.disk;

import io.quorate.port.LogStorage;
import io.quorate.sim.Event;
import io.quorate.wire.EntryFrame;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A node's log in one life of its process, above a disk that lags behind it.
 * <pre>
 *   live      1 2 3 4' 5' 6'          what this process sees
 *   written           4' 5' | 6'      appended in this order; up to | published
 *   image     1 2 3 4 5 6 7           what the disk has: entries 4..7 were removed in memory
 * </pre>
 * As in a log of segments, removing writes nothing: an entry supersedes those of its index and
 * above once it is on disk itself. A crash keeps the image and some first part of what was written.
 */
public final class SimulatedLog implements LogStorage {
    private static final int MAX_PAYLOAD = 1 << 16;

    final WriteCache<SimulatedEntry> cache;              // the first entry of each frame
    private final SimulatedDisk disk;
    private final EntryList live = new EntryList();
    private final EntryList image;
    private UnsafeBuffer chunk = new UnsafeBuffer(new byte[0]);
    private int chunkUsed;
    private long durableIndex;

    SimulatedLog(final SimulatedDisk disk) {
        this.disk = disk;
        image = disk.content().log;
        live.copyFrom(image);
        durableIndex = live.lastIndex();
        cache = new WriteCache<>(disk, this::keep,
                () -> disk.onSynced(Event.SYNC_LOG, durableIndex, 0));
    }

    @Override
    public long firstIndex() {
        return live.firstIndex();
    }

    @Override
    public long termBeforeFirst() {
        return live.termBeforeFirst();
    }

    @Override
    public long lastIndex() {
        return live.lastIndex();
    }

    @Override
    public long durableIndex() {
        disk.touch();
        return durableIndex;
    }

    @Override
    public int maxPayloadLength() {
        return MAX_PAYLOAD;
    }

    @Override
    public boolean hasRoom(final int frameBytes) {
        return disk.hasRoom();
    }

    @Override
    public long append(final long term, final int type, final int count,
            final DirectBuffer payload, final int offset, final int length) {
        disk.touch();
        reserve(EntryFrame.frameLength(length));
        final int at = chunkUsed;
        final long index = live.lastIndex() + 1;
        chunkUsed += EntryFrame.write(chunk, at, index, EntryFrame.kind(term, type, count),
                payload, offset, length);
        add(SimulatedEntry.at(chunk, at, index));
        return live.lastIndex();
    }

    @Override
    public void appendRun(final DirectBuffer frames, final int offset, final int length,
            final long lastIndex) {
        disk.touch();
        int at = offset;
        while (at < offset + length) {
            final int frameLength = EntryFrame.frameLengthAt(frames, at);
            reserve(frameLength);
            chunk.putBytes(chunkUsed, frames, at, frameLength);
            final long index = live.lastIndex() + 1;
            if (EntryFrame.check(chunk, chunkUsed, chunkUsed + frameLength, index) < 0) {
                throw disk.misused("the data appended as entry " + index + " is damaged or belongs"
                        + " to another entry");
            }
            add(SimulatedEntry.at(chunk, chunkUsed, index));
            chunkUsed += frameLength;
            at += frameLength;
        }
        if (live.lastIndex() != lastIndex) {
            throw disk.misused("a run of entries ends at " + live.lastIndex() + ", not at "
                    + lastIndex);
        }
    }

    private void reserve(final int bytes) {
        if (chunk.capacity() - chunkUsed < bytes) {
            chunk = new UnsafeBuffer(new byte[Math.max(bytes, disk.conditions.disk()
                    .chunkBytes())]);
            chunkUsed = 0;
        }
    }

    /** Adds the frame that begins with this entry. */
    private void add(final SimulatedEntry first) {
        cache.add(first);
        for (SimulatedEntry entry = first; entry != null; entry = entry.next()) {
            disk.host.onAppend(entry, live.termAt(live.lastIndex()));
            live.supersede(entry);
        }
    }

    @Override
    public void endBatch() {
        disk.touch();
        cache.publish();
    }

    private void keep(final SimulatedEntry first) {
        if (first.isReset()) {
            image.resetTo(first.index(), first.term());
            return;
        }
        for (SimulatedEntry entry = first; entry != null; entry = entry.next()) {
            image.supersede(entry);
        }
        if (first.index() == durableIndex + 1 && live.has(first.index())
                && live.get(first.index()).isVery(first)) {
            durableIndex = first.lastOfFrame();
        }
    }

    @Override
    public long read(final long fromIndex, final long toIndex, final int maxBytes,
            final DirectBuffer view) {
        final SimulatedEntry first = live.get(fromIndex);
        SimulatedEntry last = first;
        int bytes = first.length();
        while (last.lastOfFrame() < Math.min(toIndex, live.lastIndex())) {
            final SimulatedEntry next = live.get(last.lastOfFrame() + 1);
            if (!last.isFollowedBy(next) || bytes + next.length() > maxBytes) {
                break;
            }
            bytes += next.length();
            last = next;
        }
        view.wrap(first.chunk(), first.offset(), bytes);
        return last.lastOfFrame();
    }

    @Override
    public void truncateFrom(final long index) {
        disk.touch();
        if (live.get(index).nth() > 0) {
            throw disk.misused("the log is truncated at " + index + ", in the middle of a frame");
        }
        disk.host.onTruncate(index, live.lastIndex());
        disk.host.onPerilousMoment();
        live.truncateFrom(index);
        durableIndex = Math.min(durableIndex, index - 1);
    }

    @Override
    public void purgeTo(final long index) {
        disk.touch();
        if (index > durableIndex) {
            throw disk.misused("entries up to " + index + " are purged, but only those up to "
                    + durableIndex + " are durable");
        }
        requireSnapshotOf(index);
        live.purgeTo(index);
        if (disk.isPurgedAtOnce() && cache.unsynced().stream().noneMatch(SimulatedEntry::isReset)) {
            image.purgeTo(index);
        }
    }

    @Override
    public void resetTo(final long index, final long term) {
        disk.touch();
        disk.host.onPerilousMoment();
        requireSnapshotOf(index);
        live.resetTo(index, term);
        durableIndex = index;
        cache.add(SimulatedEntry.reset(index, term));
        endBatch();
    }

    private void requireSnapshotOf(final long index) {
        if (index > disk.content().snapshotIndex()) {
            throw disk.misused("entries up to " + index + " are dropped, but no snapshot beyond "
                    + disk.content().snapshotIndex() + " is durable");
        }
    }

    @Override
    public boolean isReadyToReset() {
        disk.touch();
        return disk.hasRoom();
    }

    public EntryList live() {
        return live;
    }

    /**
     * The durable index for checkers: unlike {@link #durableIndex}, it never fails and counts no
     * call.
     */
    public long trueDurableIndex() {
        return durableIndex;
    }

    @Override
    public boolean wakeBy(final Runnable waker) {
        return false;
    }

    @Override
    public void requireSync(final long index) {
        // the simulated disk syncs every entry
    }

    @Override
    public void noteCommitted(final long index) {
        // the simulated disk knows what it has lost
    }

    @Override
    public void close() {
        cache.close();
    }
}
