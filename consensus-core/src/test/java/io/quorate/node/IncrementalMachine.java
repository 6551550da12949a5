package io.quorate.node;

import io.quorate.internal.checkpoint.RecordDatabase;
import io.quorate.internal.checkpoint.RecordDatabaseMachine;
import io.quorate.port.NodeState;
import io.quorate.port.SnapshotView;
import io.quorate.port.StateMachine;
import io.quorate.port.TimerStateMachine;
import io.quorate.port.Timers;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Sets and cancels timers, and keeps a hash of all commands and expiries in a database. */
final class IncrementalMachine implements StateMachine, RecordDatabaseMachine, TimerStateMachine {
    /** What outlives the process. */
    static final class Database extends RecordDatabase {
        long hash;
    }

    final Database database;
    /** The names of the calls that restore and commit. */
    final List<String> calls = new ArrayList<>();
    Consumer<NodeState> onCheckpoint = this::commitChanges;
    Runnable onRestore = () -> {};
    long hash;
    private Timers timers;

    IncrementalMachine(final Database database) {
        this.database = database;
        database.rollBack();
        hash = database.hash;
    }

    void commitChanges(final NodeState state) {
        commit(state.writeChanges(database));
    }

    void commit(final byte[] head) {
        database.commit(head);
        database.hash = hash;
    }

    void commitWhole(final NodeState state) {
        database.commitWhole(state);
        database.hash = hash;
    }

    @Override
    public int apply(final long index, final DirectBuffer command, final int offset,
            final int length, final MutableDirectBuffer reply) {
        final SplittableRandom random = new SplittableRandom(hash + index);
        timers.schedule(random.nextInt(24), random.nextInt(1_000, 5_000));
        timers.scheduleAfter(random.nextInt(24), random.nextInt(100));
        hash = random.nextLong() + (timers.cancel(random.nextInt(24)) ? 1 : 0);
        reply.putLong(0, hash);
        return Long.BYTES;
    }

    @Override
    public void useTimers(final Timers given) {
        timers = given;
    }

    @Override
    public void onTimer(final long id) {
        hash = 31 * hash + id;
    }

    @Override
    public RecordDatabase database() {
        return database;
    }

    @Override
    public void onCheckpoint(final long index, final NodeState state) {
        calls.add("onCheckpoint");
        onCheckpoint.accept(state);
    }

    @Override
    public SnapshotView snapshot() {
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[Long.BYTES]);
        copy.putLong(0, hash);
        return SnapshotView.of(copy);
    }

    /** Removes the head at once, and leaves the records to the node. */
    @Override
    public void beginRestore() {
        calls.add("beginRestore");
        database.head = null;
        database.hash = -1;
    }

    @Override
    public void restore(final DirectBuffer record, final int offset, final int length) {
        calls.add("restore");
        onRestore.run();
        hash = record.getLong(offset);
    }
}
