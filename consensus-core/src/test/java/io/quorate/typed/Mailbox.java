package io.quorate.typed;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.port.GrowingStateMachine;
import io.quorate.port.SnapshotView;
import io.quorate.port.TimerStateMachine;
import io.quorate.port.Timers;
import io.quorate.port.WaitingStateMachine;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A typed state machine that tells its size, lets queries wait, and writes its own snapshots. */
final class Mailbox extends TypedStateMachine
        implements
            GrowingStateMachine,
            WaitingStateMachine,
            TimerStateMachine {
    record Post(int bytes) implements Command<Long> {
    }

    record Above(long bytes) implements Query<Long> {
    }

    final AtomicInteger waits = new AtomicInteger();
    int posts;
    private Consumer<Object> waker;
    private Timers timers;
    private long used;

    Mailbox(final long expiryMs) {
        super(Codec.records());
        onCommand(Post.class, post -> {
            posts++;
            timers.scheduleAfter(1, expiryMs);
            waker.accept(this);
            return used += post.bytes();
        });
        onQuery(Above.class, above -> used);
    }

    @Override
    public long items() {
        return 0;
    }

    @Override
    public long usedBytes() {
        return used;
    }

    @Override
    public long addedBytes(final DirectBuffer command, final int offset, final int length) {
        return ((Post) typedCommand(command, offset, length).orElseThrow()).bytes();
    }

    @Override
    public void useWaker(final Consumer<Object> given) {
        waker = given;
    }

    @Override
    public Wait waitOf(final DirectBuffer query, final int offset, final int length) {
        waits.incrementAndGet();
        return typedQuery(query, offset, length).orElse(null) instanceof Above above
                && used <= above.bytes() ? new Wait(this, 60_000) : null;
    }

    @Override
    public void useTimers(final Timers given) {
        timers = given;
    }

    @Override
    public void onTimer(final long id) {
        used = 0;
    }

    @Override
    public SnapshotView snapshot() {
        return SnapshotView.of(new UnsafeBuffer(
                assertDoesNotThrow(() -> codecForSnapshot().encode(used, long.class))));
    }

    @Override
    public void beginRestore() {
        used = 0;
    }

    @Override
    public void restore(final DirectBuffer record, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        record.getBytes(offset, bytes);
        assertTrue(Cbor.isTagged(bytes));
        used = (Long) RecordCodec.INSTANCE.decode(bytes, long.class);
    }
}
