package io.quorate.internal.raft;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.frames.UpgradeEntry;
import io.quorate.internal.ports.GatheringLog;
import io.quorate.port.LogStorage;
import io.quorate.port.Snapshot;
import io.quorate.port.Storage;
import io.quorate.raft.Configuration;
import io.quorate.wire.EntryFrame;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The log of a member: its storage, with the terms and configurations of its entries in memory. */
final class RaftLog {
    final LogStorage storage;
    final Membership membership;
    final UpgradeIndexes upgrades = new UpgradeIndexes();
    private final GatheringLog gathering;        // the same; null if it takes no pieces
    private final ExpandableArrayBuffer joined = new ExpandableArrayBuffer();
    private final EntryTerms terms;
    private final UnsafeBuffer view = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer gathered = new UnsafeBuffer(0, 0);

    /** Reads all entries once, for their terms and configurations. */
    RaftLog(final LogStorage storage, final Membership membership) {
        this.storage = storage;
        gathering = storage instanceof GatheringLog log ? log : null;
        this.membership = membership;
        terms = new EntryTerms(storage.firstIndex() - 1, storage.termBeforeFirst());
        long index = storage.firstIndex();
        while (index <= storage.lastIndex()) {
            final long last = storage.read(index, storage.lastIndex(), 1 << 20, view);
            noteFrames(index, view, 0, view.capacity());
            index = last + 1;
        }
    }

    /**
     * Opens the log of a stopped member. Resets the log to the newest snapshot if it lacks that
     * snapshot's last entry, as after a crash during an installation.
     */
    static RaftLog open(final Storage disk, final RaftConfig config) {
        final Membership membership = new Membership(config.configuration(), config.self());
        final Snapshot newest = disk.snapshots().newest();
        if (newest != null) {
            if (!holds(disk.log(), newest.lastIndex(), newest.lastTerm())) {
                disk.log().resetTo(newest.lastIndex(), newest.lastTerm());
            }
            SnapshotBlockReader.readConfiguration(newest, membership);
        }
        final RaftLog log = new RaftLog(disk.log(), membership);
        if (newest != null) {
            log.noteUpgradeIn(newest);
        }
        return log;
    }

    /**
     * Whether a log holds the entry with {@code index} and {@code term}, or starts just after it.
     *
     * @throws IllegalStateException if entries are missing between that entry and the log
     */
    private static boolean holds(final LogStorage storage, final long index, final long term) {
        final long before = storage.firstIndex() - 1;
        if (index < before) {
            throw new IllegalStateException("the newest snapshot ends at entry " + index
                    + ", but the log begins after entry " + before + ", so the entries in between"
                    + " are lost; keep the directory, and follow"
                    + " docs/operate/repair.md#damaged-data");
        }
        if (index == before || index > storage.lastIndex()) {
            return index == before && storage.termBeforeFirst() == term;
        }
        final UnsafeBuffer entry = new UnsafeBuffer(0, 0);
        storage.read(index, index, 1, entry);
        return EntryFrame.term(entry, 0) == term;
    }

    /** Replaces the log by a snapshot. */
    void resetTo(final Snapshot snapshot) {
        storage.resetTo(snapshot.lastIndex(), snapshot.lastTerm());
        terms.resetTo(snapshot.lastIndex(), snapshot.lastTerm());
        SnapshotBlockReader.readConfiguration(snapshot, membership);
        upgrades.truncateFrom(0);
        noteUpgradeIn(snapshot);
    }

    /** Notes the upgrades that only a snapshot covers, as beginning before this log. */
    private void noteUpgradeIn(final Snapshot snapshot) {
        upgrades.note(SnapshotBlockReader.version(snapshot), firstIndex() - 1);
    }

    private void noteFrames(final long firstIndex, final DirectBuffer buffer, final int offset,
            final int length) {
        long index = firstIndex;
        int at = offset;
        while (at < offset + length) {
            noteFrame(index, EntryFrame.term(buffer, at), EntryFrame.type(buffer, at), buffer,
                    at + EntryFrame.HEADER_LENGTH, EntryFrame.payloadLength(buffer, at));
            index += EntryFrame.count(buffer, at);
            at += EntryFrame.frameLengthAt(buffer, at);
        }
    }

    /**
     * Members and upgrades must outlast a power failure with any durability. A log that had lost
     * them would elect by an old quorum, or forget the rules for a new history.
     */
    private void noteFrame(final long index, final long term, final int type,
            final DirectBuffer payload, final int offset, final int length) {
        terms.append(index, term);
        if (type == EntryType.CONFIGURATION && index > membership.index()) {
            membership.append(index, payload, offset, length);   // else the snapshot's is newer
            storage.requireSync(index);
        }
        final int version = UpgradeEntry.version(type, payload, offset, length);
        if (version > 0) {
            upgrades.note(UpgradeEntry.versionBefore(payload, offset), firstIndex() - 1);
            upgrades.note(version, index);
            if (index > 1) {                     // a log that has lost its first is founded again
                storage.requireSync(index);
            }
        }
    }

    /** Appends one or more entries in one frame; returns the index of the last. */
    long append(final long term, final int type, final int count, final DirectBuffer payload,
            final int offset, final int length) {
        final long first = lastIndex() + 1;
        final long last = storage.append(term, type, count, payload, offset, length);
        noteFrame(first, term, type, payload, offset, length);
        return last;
    }

    /** Appends a configuration, which takes effect at once; false if there is no room yet. */
    boolean append(final long term, final Configuration configuration) {
        final DirectBuffer payload = configuration.encode();
        if (!hasRoom(payload.capacity())) {
            return false;
        }
        append(term, EntryType.CONFIGURATION, 1, payload, 0, payload.capacity());
        return true;
    }

    /** Appends entries of a client, whose payload is a head and a body; returns the last index. */
    long append(final long term, final int type, final int count, final DirectBuffer head,
            final DirectBuffer body, final int offset, final int length) {
        if (gathering == null) {
            joined.putBytes(0, head, 0, head.capacity());
            joined.putBytes(head.capacity(), body, offset, length);
            return append(term, type, count, joined, 0, head.capacity() + length);
        }
        final long last = gathering.append(term, type, count, head, body, offset,
                length);
        terms.append(last - count + 1, term);
        return last;
    }

    /** Appends entries from the leader. */
    void append(final ReceivedEntries run) {
        if (run.isOfOneTerm() && !run.hasRaftEntry()) {
            terms.append(run.firstIndex(), run.firstTerm());
        } else {
            noteFrames(run.firstIndex(), run.buffer(), run.offset(), run.length());
        }
        storage.appendRun(run.buffer(), run.offset(), run.length(), run.lastIndex());
    }

    void truncateFrom(final long index) {
        storage.truncateFrom(index);
        terms.truncateFrom(index);
        membership.truncateFrom(index);
        upgrades.truncateFrom(index);
    }

    /**
     * Reads entries to send into one contiguous buffer. It copies them only if the log stores them
     * in many small batches.
     *
     * @return the index of the last entry read; {@link #entries} returns the bytes
     */
    long read(final long fromIndex, final int maxBytes) {
        long last = storage.read(fromIndex, lastIndex(), maxBytes, view);
        if (last == lastIndex() || view.capacity() > maxBytes / 2) {
            return last;
        }
        return gather(last, maxBytes);
    }

    private long gather(final long firstRunEnds, final int maxBytes) {
        if (gathered.capacity() < maxBytes) {
            gathered.wrap(new byte[maxBytes]);
        }
        long last = firstRunEnds;
        int bytes = view.capacity();
        gathered.putBytes(0, view, 0, bytes);
        while (last < lastIndex() && bytes < maxBytes) {
            final long end = storage.read(last + 1, lastIndex(), maxBytes - bytes, view);
            if (view.capacity() > maxBytes - bytes) {
                break;
            }
            gathered.putBytes(bytes, view, 0, view.capacity());
            bytes += view.capacity();
            last = end;
        }
        view.wrap(gathered, 0, bytes);
        return last;
    }

    /** The bytes that {@link #read} found last. */
    DirectBuffer entries() {
        return view;
    }

    /** The term of an entry in the log, or of the one just before the first; 0 at index 0. */
    long termAt(final long index) {
        return index == 0 ? 0 : terms.termAt(index);
    }

    long lastTerm() {
        return termAt(lastIndex());
    }

    /** The term of the entry before the last; the last term if the log is empty. */
    long termBeforeLast() {
        return termAt(Math.max(firstIndex(), lastIndex()) - 1);
    }

    boolean holds(final long index, final long term) {
        return index >= storage.firstIndex() - 1 && index <= lastIndex() && termAt(index) == term;
    }

    /** Returns the last index, up to {@code index}, whose term is at most {@code term}. */
    long newestAtMost(final long index, final long term) {
        final long known = Math.max(firstIndex() - 1, Math.min(index, lastIndex()));
        return terms.newestAtMost(known, term);
    }

    /**
     * Returns the last index at which this log may match a log that ends at {@code index} and
     * {@code term}. The result is the end of a frame. It is below {@code firstIndex() - 1} if the
     * match would lie in the purged part.
     */
    long agreementAtMost(final long index, final long term) {
        if (index < firstIndex() - 1) {
            return index;
        }
        final long newest = newestAtMost(index, term);
        return termAt(newest) > term ? firstIndex() - 2 : lastOfFrameAtMost(newest);
    }

    private long lastOfFrameAtMost(final long index) {
        if (index < firstIndex()) {
            return index;
        }
        final long last = storage.read(index, index, 1, view);
        return last == index ? index : last - EntryFrame.count(view, 0);
    }

    /** Whether a log with that last entry is at least as up to date as this one (§5.4.1). */
    boolean isUpToDate(final long otherLastIndex, final long otherLastTerm) {
        final long term = LastResort.lastTermForVotes(this);
        return otherLastTerm > term || otherLastTerm == term && otherLastIndex >= lastIndex();
    }

    boolean hasRoom(final int payloadLength) {
        return storage.hasRoom(EntryFrame.frameLength(payloadLength));
    }

    long firstIndex() {
        return storage.firstIndex();
    }

    long lastIndex() {
        return storage.lastIndex();
    }
}
