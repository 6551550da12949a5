package io.quorate.internal.node.snapshots;

import static io.quorate.internal.node.snapshots.StoreOriginCheck.require;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.internal.checkpoint.KeyedRecords;
import io.quorate.internal.checkpoint.RecordOwner;
import io.quorate.internal.frames.Crc32c;
import io.quorate.internal.node.apply.Applier;
import io.quorate.internal.node.requests.RequestPipeline;
import io.quorate.internal.node.standin.Loan;
import io.quorate.internal.node.time.ClockAndTimersCodec;
import io.quorate.internal.sessions.SessionTable;
import io.quorate.port.IncrementalStateMachine;
import io.quorate.port.LogStorage;
import io.quorate.port.NodeState;
import io.quorate.port.PersistentStateMachine;
import io.quorate.port.StateMachine;
import io.quorate.wire.EntryFrame;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.ExpandableDirectByteBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The node's part of the state that a {@link PersistentStateMachine} commits to its store.
 * <pre>
 *  0        4        8            16           24           32         36       40        44
 *  +--------+--------+------------+------------+------------+----------+--------+---------+
 *  | crc32c | format | cluster id |   index    |    term    | sessions | timers | members | ...
 *  +--------+--------+------------+------------+------------+----------+--------+---------+
 * </pre>
 * The last three are the lengths of what follows in that order: the sessions, the
 * {@link ClockAndTimersCodec}, and the configuration as of that entry. The format is 2 once the log
 * has a date, which takes an upgraded cluster, and 1 before.
 *
 * <p>Format 3 is the head of {@link KeyedRecords}. It lacks the sessions and timers that these
 * hold, and the sessions' part ends with their checksum. Its layout is the same, so that older
 * builds refuse it as newer, not as damaged.
 */
final class StoredNodeState implements NodeState {
    private static final int FORMAT = 1;
    private static final int FORMAT_WITH_DATE = 2;
    private static final int FORMAT_WITH_RECORDS = 3;
    private static final int CRC = 0;
    private static final int FORMAT_AT = 4;
    private static final int CLUSTER_ID = 8;
    private static final int INDEX = 16;
    private static final int TERM = 24;
    private static final int SESSIONS_LENGTH = 32;
    private static final int TIMERS_LENGTH = 36;
    private static final int MEMBERS_LENGTH = 40;
    private static final int FIXED_LENGTH = 44;

    private final long clusterId;
    private final LogStorage log;
    private final SessionTable sessions;
    private final ClockAndTimersCodec time;
    private final Applier applier;
    private final Loan loan;
    private final PersistentStateMachine machine;        // null if it has no store of its own
    private final IncrementalStateMachine incremental;   // null if its store keeps no records
    private final KeyedRecords records;
    private final UnsafeBuffer entry = new UnsafeBuffer(0, 0);
    private final ExpandableDirectByteBuffer bytes = new ExpandableDirectByteBuffer(FIXED_LENGTH);
    private boolean isStoreUnusable;
    private long index;                                  // the last one that was offered
    private long term;                                   // of that entry
    private boolean isOffered;                           // true during onCheckpoint

    StoredNodeState(final long clusterId, final LogStorage log, final RequestPipeline parts,
            final Applier applier, final StateMachine stateMachine) {
        this.applier = applier;
        this.clusterId = clusterId;
        this.log = log;
        sessions = parts.sessions;
        time = parts.time.records();
        loan = parts.loan;
        machine = stateMachine.ability(PersistentStateMachine.class);
        incremental = stateMachine.ability(IncrementalStateMachine.class);
        records = new KeyedRecords(incremental == null ? List.of()
                : Stream.of(sessions.records(), time, stateMachine.ability(RecordOwner.class))
                        .filter(Objects::nonNull).toList());
    }

    /**
     * Returns the highest index that may be applied. For a persistent state machine that is
     * {@code durableIndex}, so that a power failure cannot leave its store ahead of the log.
     */
    long limit(final long durableIndex) {
        return machine == null ? Long.MAX_VALUE : durableIndex;
    }

    /**
     * Lets the state machine commit what was applied since the last checkpoint. Call it in each
     * cycle, after entries were applied. No checkpoint is made within a frame, as the log can only
     * be read from the start of a frame. None is made before the first configuration either,
     * because only that tells which cluster the store belongs to.
     */
    void checkpoint() {
        if (machine != null && applier.appliedIndex() > index
                && applier.configuration().capacity() > 0 && applier.hasWholeFrames()) {
            index = applier.appliedIndex();
            term = termOf(index);
            isOffered = true;
            loan.begin(Loan.Call.CHECKPOINT);
            try {
                machine.onCheckpoint(index, this);
            } finally {
                isOffered = false;
                loan.end();
            }
        }
    }

    /** The last entry that the store could commit; the last applied one if there is no store. */
    long offeredIndex() {
        return machine == null ? applier.appliedIndex() : index;
    }

    /** Call it before a snapshot replaces the state, which makes the store's records obsolete. */
    void onRestoreBegun() {
        records.forget();
    }

    @Override
    public int write(final MutableDirectBuffer target, final int offset) {
        records.forget();                                // the store may drop them now
        final int sessionsLength = sessions.encode(bytes);
        return complete(target, offset, time.hasDate() ? FORMAT_WITH_DATE : FORMAT, sessionsLength,
                time.encode(target, offset + FIXED_LENGTH + sessionsLength));
    }

    @Override
    public byte[] writeChanges(final Changes changes) {
        requireRecordsWritable();
        final long checksum = records.write(changes);
        final int sessionsLength = sessions.encodeHead(bytes) + Long.BYTES;
        bytes.putLong(sessionsLength - Long.BYTES, checksum, LITTLE_ENDIAN);
        final ExpandableArrayBuffer head = new ExpandableArrayBuffer();
        final int length = complete(head, 0, FORMAT_WITH_RECORDS, sessionsLength,
                time.encodeDate(head, FIXED_LENGTH + sessionsLength));
        return Arrays.copyOf(head.byteArray(), length);
    }

    @Override
    public byte[] writeAllRecords(final Changes changes) {
        requireRecordsWritable();
        records.forget();
        return writeChanges(changes);
    }

    private void requireRecordsWritable() {
        require(incremental != null, "asks for node records that it could not read back; implement"
                + " IncrementalStateMachine, or call NodeState.write");
        require(isOffered, "asks for node records after onCheckpoint has returned; take the"
                + " changes during that call, and commit them later");
    }

    /**
     * Writes a node state around the timers that {@code target} already has, with the sessions from
     * {@link #bytes}; returns its length.
     */
    private int complete(final MutableDirectBuffer target, final int offset, final int format,
            final int sessionsLength, final int timersLength) {
        final int timersAt = FIXED_LENGTH + sessionsLength;
        target.putBytes(offset + FIXED_LENGTH, bytes, 0, sessionsLength);
        target.putInt(offset + FORMAT_AT, format, LITTLE_ENDIAN);
        target.putLong(offset + CLUSTER_ID, clusterId, LITTLE_ENDIAN);
        target.putLong(offset + INDEX, index, LITTLE_ENDIAN);
        target.putLong(offset + TERM, term, LITTLE_ENDIAN);
        target.putInt(offset + SESSIONS_LENGTH, sessionsLength, LITTLE_ENDIAN);
        target.putInt(offset + TIMERS_LENGTH, timersLength, LITTLE_ENDIAN);
        final DirectBuffer members = applier.configuration();
        target.putInt(offset + MEMBERS_LENGTH, members.capacity(), LITTLE_ENDIAN);
        target.putBytes(offset + timersAt + timersLength, members, 0, members.capacity());
        final int length = timersAt + timersLength + members.capacity();
        target.putInt(offset + CRC, checksum(target, offset, length), LITTLE_ENDIAN);
        return length;
    }

    private static int checksum(final DirectBuffer buffer, final int offset, final int length) {
        return Crc32c.of(buffer, offset + FORMAT_AT, length - FORMAT_AT);
    }

    private long termOf(final long entryIndex) {
        if (entryIndex == log.firstIndex() - 1) {
            return log.termBeforeFirst();
        }
        log.read(entryIndex, entryIndex, 1, entry);
        return EntryFrame.term(entry, 0);
    }

    /**
     * Resumes from the state that a persistent state machine has in its own store.
     *
     * @return false if the store is empty, or must be filled anew from a snapshot
     * @throws IllegalStateException if the store does not match the log
     */
    boolean restore(final StoreOriginCheck origin) {
        final DirectBuffer stored = machine == null ? null : machine.committedState();
        if (stored == null || stored.capacity() == 0) {
            return false;
        }
        requireSound(stored);
        final long last = stored.getLong(INDEX, LITTLE_ENDIAN);
        final int timersAt = FIXED_LENGTH + stored.getInt(SESSIONS_LENGTH, LITTLE_ENDIAN);
        final int membersAt = timersAt + stored.getInt(TIMERS_LENGTH, LITTLE_ENDIAN);
        final UnsafeBuffer members =
                new UnsafeBuffer(new byte[stored.getInt(MEMBERS_LENGTH, LITTLE_ENDIAN)]);
        members.putBytes(0, stored, membersAt, members.capacity());
        if (!origin.mayContinue(stored.getLong(CLUSTER_ID, LITTLE_ENDIAN), members, last,
                stored.getLong(TERM, LITTLE_ENDIAN))) {
            isStoreUnusable = true;
            return false;
        }
        restoreTables(stored, timersAt, membersAt);
        index = last;
        term = stored.getLong(TERM, LITTLE_ENDIAN);
        applier.skipTo(last, members);
        return true;
    }

    /** Whether {@link #restore} has found a store with content that the log does not continue. */
    boolean isStoreUnusable() {
        return isStoreUnusable;
    }

    private void restoreTables(final DirectBuffer stored, final int timersAt, final int membersAt) {
        final int format = stored.getInt(FORMAT_AT, LITTLE_ENDIAN);
        final int sessionsEnd = format == FORMAT_WITH_RECORDS ? timersAt - Long.BYTES : timersAt;
        sessions.beginRestore();
        sessions.restore(stored, FIXED_LENGTH, sessionsEnd - FIXED_LENGTH);
        time.decode(stored, timersAt, membersAt - timersAt, format != FORMAT);
        if (format == FORMAT_WITH_RECORDS) {
            require(incremental != null, "keeps the node state as records; implement"
                    + " IncrementalStateMachine to read them, or empty the store to rebuild it");
            records.restore(incremental::committedRecords,
                    stored.getLong(sessionsEnd, LITTLE_ENDIAN));
        }
    }

    private static void requireSound(final DirectBuffer stored) {
        final int length = stored.capacity() < FIXED_LENGTH ? -1
                : FIXED_LENGTH + stored.getInt(SESSIONS_LENGTH, LITTLE_ENDIAN)
                        + stored.getInt(TIMERS_LENGTH, LITTLE_ENDIAN)
                        + stored.getInt(MEMBERS_LENGTH, LITTLE_ENDIAN);
        require(length >= FIXED_LENGTH && length <= stored.capacity()
                && stored.getInt(CRC, LITTLE_ENDIAN) == checksum(stored, 0, length),
                "has a damaged node state; empty the store to rebuild it");
        final int format = stored.getInt(FORMAT_AT, LITTLE_ENDIAN);
        require(format >= FORMAT && format <= FORMAT_WITH_RECORDS, "was written by a newer version"
                + " of Quorate; use that version, or empty the store to rebuild it");
    }
}
