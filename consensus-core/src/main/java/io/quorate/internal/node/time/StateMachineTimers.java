package io.quorate.internal.node.time;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.internal.checkpoint.RecordKind;
import io.quorate.internal.checkpoint.RecordSet;
import io.quorate.internal.sessions.SessionTable;
import io.quorate.port.SnapshotSink;
import io.quorate.port.Timers;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The timers of a state machine: those that wait for a date, and those that wait for a duration,
 * which the log's stamps measure. A number belongs to one timer of either kind. Until the date is a
 * clock of its own, both kinds are kept as dates, in the format that older builds read.
 */
final class StateMachineTimers implements Timers {
    static final int KIND_BY_DATE = 5;                   // of their records in a snapshot
    static final int KIND_BY_DURATION = 17;
    private static final long TIME_MS_MAX = 1L << 61;    // sums and differences do not overflow

    final TimerTable byDate = new TimerTable(KIND_BY_DATE, RecordKind.TIMER_BY_DATE);
    final TimerTable byDuration = new TimerTable(KIND_BY_DURATION, RecordKind.TIMER_BY_DURATION);
    private final SessionTable sessions;
    private final ReplicatedWallClock date;

    StateMachineTimers(final SessionTable sessions, final ReplicatedWallClock date) {
        this.sessions = sessions;
        this.date = date;
    }

    @Override
    public void schedule(final long id, final long deadlineMs) {
        if (byDuration.size() > 0) {
            byDuration.cancel(id);
        }
        byDate.schedule(id, deadlineMs);
    }

    @Override
    public void scheduleAfter(final long id, final long delayMs) {
        (date.isSet() ? byDate : byDuration).cancel(id);
        final long deadlineMs = bounded(sessions.nowMs()) + bounded(delayMs);
        (date.isSet() ? byDuration : byDate).schedule(id, deadlineMs);
    }

    @Override
    public boolean cancel(final long id) {
        return byDate.cancel(id) || byDuration.size() > 0 && byDuration.cancel(id);
    }

    boolean isEmpty() {
        return byDate.size() == 0 && byDuration.size() == 0;
    }

    /**
     * Returns the log time at which the next timer expires. Wall clock deadlines are converted with
     * the clock's offset at {@code stampMs}.
     */
    long nextDeadlineMs(final long stampMs) {
        return Math.min(nextByDateMs(stampMs), byDuration.nextDeadlineMs());
    }

    private long nextByDateMs(final long stampMs) {
        final long deadlineMs = byDate.nextDeadlineMs();
        return deadlineMs == TimerTable.NONE || !date.isSet() ? deadlineMs
                : bounded(deadlineMs) - date.offsetAt(stampMs);
    }

    /** Removes the timer that is the first to expire, and returns its number. */
    long removeNext(final long stampMs) {
        return nextByDateMs(stampMs) <= byDuration.nextDeadlineMs() ? byDate.removeNext()
                : byDuration.removeNext();
    }

    void clear() {
        byDate.clear();
        byDuration.clear();
    }

    private static long bounded(final long ms) {
        return Math.max(-TIME_MS_MAX, Math.min(TIME_MS_MAX, ms));
    }

    /**
     * Timers of one clock, ordered by deadline and then by number: a binary heap, and a map that
     * finds a timer in it. The order is the same on all members, whatever they were restored from.
     * Allocates only for more timers than ever before, unless a store keeps them as keyed records.
     *
     * <p>In a snapshot, its records stand among those of the sessions, whose items have other
     * kinds:
     * <pre>
     *  0        4        8                16               24
     *  +--------+--------+----------------+----------------+----------------+---
     *  |  kind  |   0    |       id       |   deadlineMs   |       id       | ...
     *  +--------+--------+----------------+----------------+----------------+---
     * </pre>
     */
    static final class TimerTable {
        /** {@link #nextDeadlineMs}: there is no timer. */
        static final long NONE = Long.MAX_VALUE;
        private static final int HEAD_LENGTH = 8;
        private static final int TIMER_LENGTH = 2 * Long.BYTES;
        private static final int TIMERS_PER_RECORD = 4096;
        private static final int CAPACITY = 16;
        private static final long ABSENT = -1;

        final RecordSet<Long> records;
        private final int kind;
        private final Long2LongHashMap positions = new Long2LongHashMap(ABSENT);
        private long[] ids = new long[CAPACITY];
        private long[] deadlinesMs = new long[CAPACITY];
        private int size;

        /** Creates an empty table whose records have these kinds in a snapshot and in a store. */
        TimerTable(final int kind, final RecordKind storedKind) {
            this.kind = kind;
            records =
                    new RecordSet<>(storedKind, this::forEachId, this::encodeOne, this::restoreOne);
        }

        /** Adds a timer, in place of one with the same number. */
        void schedule(final long id, final long deadlineMs) {
            if (records.isTracking()) {
                records.onChanged(id);
            }
            removeFromHeap(id);
            if (size == ids.length) {
                ids = Arrays.copyOf(ids, 2 * size);
                deadlinesMs = Arrays.copyOf(deadlinesMs, 2 * size);
            }
            size++;
            moveUp(size - 1, id, Math.min(deadlineMs, NONE - 1));
        }

        /** Removes a timer; returns false if there is none of that number. */
        boolean cancel(final long id) {
            if (records.isTracking()) {
                records.onRemoved(id);
            }
            return removeFromHeap(id);
        }

        private boolean removeFromHeap(final long id) {
            final int position = (int) positions.remove(id);
            if (position == ABSENT) {
                return false;
            }
            size--;
            if (position < size) {
                final long lastId = ids[size];
                final long lastMs = deadlinesMs[size];
                if (position > 0 && isBefore(lastId, lastMs, (position - 1) / 2)) {
                    moveUp(position, lastId, lastMs);
                } else {
                    moveDown(position, lastId, lastMs);
                }
            }
            return true;
        }

        /** Sifts a timer up the heap, starting at the empty position {@code free}. */
        private void moveUp(final int free, final long id, final long deadlineMs) {
            int at = free;
            while (at > 0 && isBefore(id, deadlineMs, (at - 1) / 2)) {
                final int parent = (at - 1) / 2;
                put(at, ids[parent], deadlinesMs[parent]);
                at = parent;
            }
            put(at, id, deadlineMs);
        }

        /** Sifts a timer down the heap, starting at the empty position {@code free}. */
        private void moveDown(final int free, final long id, final long deadlineMs) {
            int at = free;
            int child = first(2 * at + 1);
            while (child < size && !isBefore(id, deadlineMs, child)) {
                put(at, ids[child], deadlinesMs[child]);
                at = child;
                child = first(2 * at + 1);
            }
            put(at, id, deadlineMs);
        }

        /** Returns the heap position of the earlier timer: {@code left} or its right sibling. */
        private int first(final int left) {
            return left + 1 < size && isBefore(ids[left + 1], deadlinesMs[left + 1], left)
                    ? left + 1
                    : left;
        }

        private boolean isBefore(final long id, final long deadlineMs, final int other) {
            return deadlineMs < deadlinesMs[other]
                    || deadlineMs == deadlinesMs[other] && id < ids[other];
        }

        private void put(final int at, final long id, final long deadlineMs) {
            ids[at] = id;
            deadlinesMs[at] = deadlineMs;
            positions.put(id, at);
        }

        /** When the next timer expires, in milliseconds; {@link #NONE} if none does. */
        long nextDeadlineMs() {
            return size == 0 ? NONE : deadlinesMs[0];
        }

        /** Removes the next timer and returns its number. */
        long removeNext() {
            final long id = ids[0];
            cancel(id);
            return id;
        }

        /** How many timers there are. */
        int size() {
            return size;
        }

        // ---- for a store: each keyed record is an id and a deadline -----------------------------

        private void forEachId(final Consumer<Long> visitor) {
            for (int i = 0; i < size; i++) {
                visitor.accept(ids[i]);
            }
        }

        private byte[] encodeOne(final long id) {
            return ByteBuffer.allocate(TIMER_LENGTH).order(LITTLE_ENDIAN).putLong(id)
                    .putLong(deadlinesMs[(int) positions.get(id)]).array();
        }

        private long restoreOne(final byte[] record) {
            final ByteBuffer in = ByteBuffer.wrap(record).order(LITTLE_ENDIAN);
            final long id = in.getLong();
            schedule(id, in.getLong());
            return id;
        }

        // ---- for a snapshot ---------------------------------------------------------------------

        /** Writes all timers as one record, and returns its length. */
        int encode(final MutableDirectBuffer target, final int offset) {
            return encode(target, offset, 0, size);
        }

        private int encode(final MutableDirectBuffer target, final int offset, final int from,
                final int to) {
            target.putLong(offset, kind, LITTLE_ENDIAN);
            int at = offset + HEAD_LENGTH;
            for (int i = from; i < to; i++) {
                target.putLong(at, ids[i], LITTLE_ENDIAN);
                target.putLong(at + Long.BYTES, deadlinesMs[i], LITTLE_ENDIAN);
                at += TIMER_LENGTH;
            }
            return at - offset;
        }

        /** Puts all timers into a snapshot, in records of up to {@value #TIMERS_PER_RECORD}. */
        void putAll(final SnapshotSink sink) {
            final UnsafeBuffer record = new UnsafeBuffer(
                    new byte[HEAD_LENGTH + Math.min(size, TIMERS_PER_RECORD) * TIMER_LENGTH]);
            for (int from = 0; from < size; from += TIMERS_PER_RECORD) {
                sink.put(record, 0,
                        encode(record, 0, from, Math.min(size, from + TIMERS_PER_RECORD)));
            }
        }

        /** Removes all timers. */
        void clear() {
            positions.clear();
            size = 0;
        }

        /** Adds the timers of a record. */
        void restore(final DirectBuffer record, final int offset, final int length) {
            for (int at = offset + HEAD_LENGTH; at < offset + length; at += TIMER_LENGTH) {
                schedule(record.getLong(at, LITTLE_ENDIAN),
                        record.getLong(at + Long.BYTES, LITTLE_ENDIAN));
            }
        }
    }
}
