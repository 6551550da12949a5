package io.quorate.node.snapshots;

import static io.quorate.node.snapshots.StoreOriginCheck.require;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.node.apply.Applier;
import io.quorate.node.apply.ClockAndTimersCodec;
import io.quorate.port.LogStorage;
import io.quorate.port.NodeState;
import io.quorate.port.PersistentStateMachine;
import io.quorate.port.StateMachine;
import io.quorate.session.SessionTable;
import io.quorate.wire.Crc32c;
import io.quorate.wire.EntryFrame;
import org.agrona.DirectBuffer;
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
 */
public final class StoredNodeState implements NodeState {
    private static final int FORMAT = 1;
    private static final int FORMAT_WITH_DATE = 2;
    private static final int CRC = 0;
    private static final int FORMAT_AT = 4;
    private static final int CLUSTER_ID = 8;
    private static final int INDEX = 16;
    private static final int TERM = 24;
    private static final int SESSIONS_LENGTH = 32;
    private static final int TIMERS_LENGTH = 36;
    private static final int MEMBERS_LENGTH = 40;
    private static final int HEAD_LENGTH = 44;

    private final long clusterId;
    private final LogStorage log;
    private final SessionTable sessions;
    private final ClockAndTimersCodec time;
    private final Applier applier;
    private final PersistentStateMachine machine;        // null if it has no store of its own
    private final UnsafeBuffer entry = new UnsafeBuffer(0, 0);
    private final ExpandableDirectByteBuffer bytes = new ExpandableDirectByteBuffer(HEAD_LENGTH);
    private long index;                                  // the last one that was offered

    public StoredNodeState(final long clusterId, final LogStorage log, final SessionTable sessions,
            final ClockAndTimersCodec time, final Applier applier,
            final StateMachine stateMachine) {
        this.applier = applier;
        this.clusterId = clusterId;
        this.log = log;
        this.sessions = sessions;
        this.time = time;
        machine = stateMachine.ability(PersistentStateMachine.class);
    }

    /**
     * Returns the highest index that may be applied. For a persistent state machine that is
     * {@code durableIndex}, so that a power failure cannot leave its store ahead of the log.
     */
    public long limit(final long durableIndex) {
        return machine == null ? Long.MAX_VALUE : durableIndex;
    }

    /**
     * Lets the state machine commit what was applied since the last checkpoint. Call it in each
     * cycle, after entries were applied. No checkpoint is made within a frame, as the log can only
     * be read from the start of a frame. None is made before the first configuration either,
     * because only that tells which cluster the store belongs to.
     */
    public void checkpoint() {
        if (machine != null && applier.appliedIndex() > index
                && applier.configuration().capacity() > 0 && applier.hasWholeFrames()) {
            index = applier.appliedIndex();
            machine.onCheckpoint(index, this);
        }
    }

    @Override
    public int write(final MutableDirectBuffer target, final int offset) {
        final int sessionsLength = sessions.encode(bytes);
        final int timersAt = HEAD_LENGTH + sessionsLength;
        target.putBytes(offset + HEAD_LENGTH, bytes, 0, sessionsLength);
        final int timersLength = time.encode(target, offset + timersAt);
        target.putInt(offset + FORMAT_AT, time.hasDate() ? FORMAT_WITH_DATE : FORMAT,
                LITTLE_ENDIAN);
        target.putLong(offset + CLUSTER_ID, clusterId, LITTLE_ENDIAN);
        target.putLong(offset + INDEX, index, LITTLE_ENDIAN);
        target.putLong(offset + TERM, termOf(index), LITTLE_ENDIAN);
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
        final int timersAt = HEAD_LENGTH + stored.getInt(SESSIONS_LENGTH, LITTLE_ENDIAN);
        final int membersAt = timersAt + stored.getInt(TIMERS_LENGTH, LITTLE_ENDIAN);
        final UnsafeBuffer members =
                new UnsafeBuffer(new byte[stored.getInt(MEMBERS_LENGTH, LITTLE_ENDIAN)]);
        members.putBytes(0, stored, membersAt, members.capacity());
        if (!origin.mayContinue(stored.getLong(CLUSTER_ID, LITTLE_ENDIAN), members, last,
                stored.getLong(TERM, LITTLE_ENDIAN))) {
            return false;
        }
        sessions.beginRestore();
        sessions.restore(stored, HEAD_LENGTH, timersAt - HEAD_LENGTH);
        time.decode(stored, timersAt, membersAt - timersAt,
                stored.getInt(FORMAT_AT, LITTLE_ENDIAN) == FORMAT_WITH_DATE);
        index = last;
        applier.skipTo(last, members);
        return true;
    }

    private static void requireSound(final DirectBuffer stored) {
        final int length = stored.capacity() < HEAD_LENGTH ? -1
                : HEAD_LENGTH + stored.getInt(SESSIONS_LENGTH, LITTLE_ENDIAN)
                        + stored.getInt(TIMERS_LENGTH, LITTLE_ENDIAN)
                        + stored.getInt(MEMBERS_LENGTH, LITTLE_ENDIAN);
        require(length >= HEAD_LENGTH && length <= stored.capacity()
                && stored.getInt(CRC, LITTLE_ENDIAN) == checksum(stored, 0, length),
                "has a damaged node state; empty the store to rebuild it");
        final int format = stored.getInt(FORMAT_AT, LITTLE_ENDIAN);
        require(format == FORMAT || format == FORMAT_WITH_DATE, "was written by a newer version"
                + " of Quorate; use that version, or empty the store to rebuild it");
    }
}
