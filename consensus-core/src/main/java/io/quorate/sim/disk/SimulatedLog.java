package io.quorate.sim.disk;

import io.quorate.port.Durability;
import io.quorate.port.LogStorage;
import io.quorate.wire.EntryFrame;
import java.util.ArrayDeque;
import java.util.Deque;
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

    private final SimulatedDisk disk;
    private final EntryList live = new EntryList();
    private final EntryList image;
    private final Deque<SimulatedEntry> written = new ArrayDeque<>();
    private final GroupCommit line;
    private UnsafeBuffer chunk = new UnsafeBuffer(new byte[0]);
    private int chunkUsed;
    private int published;
    private int syncing;
    private long durableIndex;

    SimulatedLog(final SimulatedDisk disk, final EntryList image) {
        this.disk = disk;
        this.image = image;
        live.copyFrom(image);
        durableIndex = live.lastIndex();
        line = new GroupCommit(disk, this::onSynced);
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
                disk.misused("what was appended as entry " + index + " is another, or damaged");
            }
            add(SimulatedEntry.at(chunk, chunkUsed, index));
            chunkUsed += frameLength;
            at += frameLength;
        }
        if (live.lastIndex() != lastIndex) {
            disk.misused("a run of entries ends at " + live.lastIndex() + ", not at " + lastIndex);
        }
    }

    private void reserve(final int bytes) {
        if (chunk.capacity() - chunkUsed < bytes) {
            chunk = new UnsafeBuffer(new byte[Math.max(bytes, disk.chunkBytes())]);
            chunkUsed = 0;
        }
    }

    /** Adds the frame that begins with this entry. */
    private void add(final SimulatedEntry first) {
        written.add(first);
        for (SimulatedEntry entry = first; entry != null; entry = entry.next()) {
            disk.checks().onAppend(disk.node(), entry, live.termAt(live.lastIndex()));
            live.supersede(entry);
        }
    }

    @Override
    public void endBatch() {
        disk.touch();
        if (published == written.size()) {
            return;
        }
        published = written.size();
        if (disk.durability() != Durability.FSYNC) {
            keep(published);
        } else if (line.begin()) {
            syncing = published;
        }
    }

    private void onSynced() {
        keep(syncing);
        syncing = 0;
        if (line.isNextDue() && line.begin()) {
            syncing = published;
        }
        disk.onLogSynced(durableIndex);
    }

    private void keep(final int count) {
        for (int i = 0; i < count; i++) {
            final SimulatedEntry first = written.remove();
            if (first.isReset()) {
                image.resetTo(first.index(), first.term());
                continue;
            }
            for (SimulatedEntry entry = first; entry != null; entry = entry.next()) {
                image.supersede(entry);
            }
            if (first.index() == durableIndex + 1 && live.has(first.index())
                    && live.get(first.index()).isVery(first)) {
                durableIndex = first.lastOfFrame();
            }
        }
        published -= count;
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
            disk.misused("the log is cut at " + index + ", in the midst of a frame");
        }
        disk.checks().onTruncate(disk.node(), index, live.lastIndex());
        disk.node().crashPoints().onPerilousMoment();
        live.truncateFrom(index);
        durableIndex = Math.min(durableIndex, index - 1);
    }

    @Override
    public void purgeTo(final long index) {
        disk.touch();
        if (index > durableIndex) {
            disk.misused("entries up to " + index + " are purged and only those up to "
                    + durableIndex + " durable");
        }
        if (index > disk.snapshots().durableIndex()) {
            disk.misused("entries up to " + index + " are purged and no snapshot beyond "
                    + disk.snapshots().durableIndex() + " is durable");
        }
        live.purgeTo(index);
        if (disk.isPurgedAtOnce() && written.stream().noneMatch(SimulatedEntry::isReset)) {
            image.purgeTo(index);
        }
    }

    @Override
    public void resetTo(final long index, final long term) {
        disk.touch();
        disk.node().crashPoints().onPerilousMoment();
        if (index > disk.snapshots().durableIndex()) {
            disk.misused("the log begins anew after entry " + index + " and no snapshot beyond "
                    + disk.snapshots().durableIndex() + " is durable");
        }
        live.resetTo(index, term);
        durableIndex = index;
        written.add(SimulatedEntry.reset(index, term));
        endBatch();
    }

    @Override
    public boolean isReadyToReset() {
        disk.touch();
        return disk.hasRoom();
    }

    /** Ends the process; {@code survivors} of the published writes stay on the disk. */
    public void crash(final int survivors) {
        line.close();
        keep(survivors);
    }

    /** How many entries are written and published, and not yet synced. */
    int unsynced() {
        return published;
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
    public void close() {
        line.close();
        keep(written.size());
    }
}
