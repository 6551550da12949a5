package io.quorate.locks;

import io.quorate.port.SnapshotView;
import io.quorate.port.StateMachine;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A service's own state machine: a sum. A command that it does not know would stop its member. */
class Ledger implements StateMachine {
    long sum;

    static byte[] book(final int amount) {
        return new byte[] {(byte) amount};
    }

    @Override
    public int apply(final long index, final DirectBuffer command, final int offset,
            final int length, final MutableDirectBuffer reply) {
        if (length != 1) {
            throw new IllegalArgumentException("no command of the ledger");
        }
        sum += command.getByte(offset);
        return reply.putStringWithoutLengthAscii(0, "booked " + sum);
    }

    @Override
    public SnapshotView snapshot() {
        final UnsafeBuffer record = new UnsafeBuffer(new byte[Long.BYTES]);
        record.putLong(0, sum);
        return SnapshotView.of(record);
    }

    @Override
    public void beginRestore() {
        sum = 0;
    }

    @Override
    public void restore(final DirectBuffer record, final int offset, final int length) {
        sum = record.getLong(offset);
    }
}
