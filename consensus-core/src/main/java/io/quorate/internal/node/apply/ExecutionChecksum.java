package io.quorate.internal.node.apply;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.internal.abilities.ValuedReplies;
import io.quorate.internal.frames.Crc32c;
import io.quorate.internal.frames.Hashes;
import io.quorate.internal.raft.Raft;
import io.quorate.port.StateMachine;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * Sums up the replies of the commands in the present interval of the log, for the
 * {@link ExecutionComparison}. On a leader, it also ends that interval in time.
 */
final class ExecutionChecksum implements ValuedReplies.Sink {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int SHORT_BYTES = 64;           // a loop is quicker than a call

    private final Raft raft;
    private long first;                                  // 0 while no command was executed
    private long shapes;
    private long checksum;
    private boolean hasValue;                            // of the command that is being applied
    private long timedFirst;
    private long timedNs;
    private long endedFirst;

    ExecutionChecksum(final Raft raft, final StateMachine stateMachine) {
        this.raft = raft;
        final ValuedReplies valued = stateMachine.ability(ValuedReplies.class);
        if (valued != null) {
            valued.reportTo(this);
        }
    }

    @Override
    public void onReply(final long shape, final long ofValue) {
        shapes = Hashes.extend(shapes, shape);
        checksum = Hashes.extend(checksum, ofValue);
        hasValue = true;
    }

    /** Adds a command. Its reply counts with its bytes, unless it is too long or has a value. */
    void onCommand(final long index, final DirectBuffer reply, final int length) {
        if (first == 0) {
            first = index;
        }
        checksum = Hashes.extend(checksum, index);
        if (hasValue) {
            hasValue = false;
        } else {
            checksum = length > reply.capacity() ? ~checksum : withBytes(checksum, reply, length);
        }
    }

    private static long withBytes(final long before, final DirectBuffer reply, final int length) {
        long sum = Hashes.extend(before, length);
        if (length > SHORT_BYTES) {
            return Hashes.extend(sum, Crc32c.of(reply, 0, length));
        }
        int at = 0;
        for (; at + Long.BYTES <= length; at += Long.BYTES) {
            sum = Hashes.extend(sum, reply.getLong(at, LITTLE_ENDIAN));
        }
        for (; at < length; at++) {
            sum = Hashes.extend(sum, reply.getByte(at));
        }
        return sum;
    }

    /** Ends the interval at a no-op. */
    void onNoOp(final long index, final long term) {
        if (first != 0) {
            raft.comparison().onInterval(first, index, term, shapes, checksum);
        }
        clear();
    }

    /** Forgets the commands so far, as when a snapshot has replaced their effects. */
    void clear() {
        first = 0;
        shapes = 0;
        checksum = 0;
    }

    /** Appends the no-op that ends the interval, if that is due and this member leads. */
    int endIfDue(final long nowNs) {
        if (timedFirst != first) {
            timedFirst = first;
            timedNs = nowNs;
        }
        if (first == 0 || endedFirst == first || nowNs - timedNs < INTERVAL_NS
                || !raft.execution().endInterval()) {
            return 0;
        }
        endedFirst = first;
        return 1;
    }
}
