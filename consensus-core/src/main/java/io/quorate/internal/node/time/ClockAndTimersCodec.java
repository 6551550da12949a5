package io.quorate.internal.node.time;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.internal.checkpoint.RecordOwner;
import io.quorate.internal.checkpoint.RecordSet;
import io.quorate.port.SnapshotSink;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Writes the date and the timers into a snapshot or into the node state of a store, and restores
 * them. Older builds read all that is written before the date is set.
 * <pre>
 *   node state without a date   | timers by date |
 *   node state with a date      | length | date | length | timers by date | length | by duration |
 *   head of keyed records       | length | date |, or nothing
 * </pre>
 */
public final class ClockAndTimersCodec implements RecordOwner {
    private final ReplicatedWallClock date;
    private final StateMachineTimers timers;
    private final boolean hasTimers;

    ClockAndTimersCodec(final ReplicatedWallClock date, final StateMachineTimers timers,
            final boolean hasTimers) {
        this.date = date;
        this.timers = timers;
        this.hasTimers = hasTimers;
    }

    /** Whether a record in a snapshot's session section holds the date or timers. */
    public static boolean isOne(final DirectBuffer record, final int offset) {
        final int kind = record.getInt(offset, LITTLE_ENDIAN);
        return kind == ReplicatedWallClock.KIND || kind == StateMachineTimers.KIND_BY_DATE
                || kind == StateMachineTimers.KIND_BY_DURATION;
    }

    /** Writes the date and all timers to a snapshot. */
    public void putAll(final SnapshotSink sink) {
        if (date.isSet()) {
            final UnsafeBuffer record =
                    new UnsafeBuffer(new byte[ReplicatedWallClock.RECORD_LENGTH]);
            sink.put(record, 0, date.encode(record, 0));
        }
        timers.byDate.putAll(sink);
        timers.byDuration.putAll(sink);
    }

    /** Forgets date and timers, before they are restored. */
    public void clear() {
        date.clear();
        timers.clear();
    }

    /** Restores the date or timers from a record; drops timers if the machine supports none. */
    public void restore(final DirectBuffer record, final int offset, final int length) {
        final int kind = record.getInt(offset, LITTLE_ENDIAN);
        if (kind == ReplicatedWallClock.KIND) {
            date.restore(record, offset);
        } else if (hasTimers) {
            (kind == StateMachineTimers.KIND_BY_DATE ? timers.byDate : timers.byDuration)
                    .restore(record, offset, length);
        }
    }

    /** Whether {@link #encode} writes a date. */
    public boolean hasDate() {
        return date.isSet();
    }

    /** Writes the date and the timers as part of a node state; returns their length. */
    public int encode(final MutableDirectBuffer target, final int offset) {
        if (!date.isSet()) {
            return hasTimers ? timers.byDate.encode(target, offset) : 0;
        }
        int at = offset + encodeDate(target, offset);
        at += frame(target, at, timers.byDate.encode(target, at + Integer.BYTES));
        at += frame(target, at, timers.byDuration.encode(target, at + Integer.BYTES));
        return at - offset;
    }

    /** Writes the date alone, if there is one; returns its length. */
    public int encodeDate(final MutableDirectBuffer target, final int offset) {
        return date.isSet() ? frame(target, offset, date.encode(target, offset + Integer.BYTES))
                : 0;
    }

    @Override
    public List<RecordSet<?>> recordSets() {
        return List.of(timers.byDate.records, timers.byDuration.records);
    }

    /** Drops the timers if the machine supports none, one by one so that the store does too. */
    @Override
    public void onRecordsRestored() {
        while (!hasTimers && !timers.isEmpty()) {
            timers.removeNext(0);
        }
    }

    private static int frame(final MutableDirectBuffer target, final int at, final int length) {
        target.putInt(at, length, LITTLE_ENDIAN);
        return Integer.BYTES + length;
    }

    /** Restores what {@link #encode} has written, with a date or without. */
    public void decode(final DirectBuffer stored, final int offset, final int length,
            final boolean hasDate) {
        clear();
        if (hasDate) {
            int at = offset;
            while (at < offset + length) {
                final int recordLength = stored.getInt(at, LITTLE_ENDIAN);
                restore(stored, at + Integer.BYTES, recordLength);
                at += Integer.BYTES + recordLength;
            }
        } else if (length > 0) {
            restore(stored, offset, length);
        }
    }
}
