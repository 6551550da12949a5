package io.quorate.sim.recovery;

import io.quorate.port.HistoryListener;
import io.quorate.port.SnapshotView;
import io.quorate.port.StateMachine;
import io.quorate.sim.recovery.States.State;
import java.util.function.LongFunction;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A state machine that answers every command and query with the number of its {@link State}. */
final class HistoryMachine implements StateMachine, HistoryListener {
    /** Where a new history begins, and its number. */
    record Beginning(long index, long history) {
    }

    private final States states;
    private final LongFunction<Beginning> beginningAfter;
    private State state;

    /** {@code beginningAfter} finds the next new history behind an entry of the member's log. */
    HistoryMachine(final States states, final LongFunction<Beginning> beginningAfter) {
        this.states = states;
        this.beginningAfter = beginningAfter;
        state = states.get(0);
    }

    State state() {
        return state;
    }

    @Override
    public int apply(final long index, final DirectBuffer command, final int offset,
            final int length, final MutableDirectBuffer reply) {
        state = states.after(state, index, command.getLong(offset), state.history());
        return query(command, offset, length, reply);
    }

    @Override
    public void onNewHistory() {
        final Beginning beginning = beginningAfter.apply(state.index());
        state = states.after(state, beginning.index, 0, beginning.history);
    }

    @Override
    public int query(final DirectBuffer query, final int offset, final int length,
            final MutableDirectBuffer reply) {
        reply.putInt(0, state.number());
        return Integer.BYTES;
    }

    @Override
    public SnapshotView snapshot() {
        final UnsafeBuffer bytes = new UnsafeBuffer(new byte[Integer.BYTES]);
        bytes.putInt(0, state.number());
        return SnapshotView.of(bytes);
    }

    @Override
    public void beginRestore() {
        state = states.get(0);
    }

    @Override
    public void restore(final DirectBuffer record, final int offset, final int length) {
        state = states.get(record.getInt(offset));
    }
}
