package io.quorate.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.checkpoint.RecordDatabase;
import io.quorate.port.IncrementalStateMachine;
import io.quorate.port.NodeState;
import io.quorate.port.SnapshotView;
import io.quorate.port.StateMachine;
import io.quorate.port.TimedStateMachine;
import io.quorate.port.TimerStateMachine;
import io.quorate.port.Timers;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A state machine with a database of its own goes on from what that holds, whenever its process or
 * host ends. Each reply is made of all commands and timers so far, and the simulator compares them.
 */
@Tag("ci")
class PersistentSimulationTest {
    private static final int SEEDS = 12;

    private static final int ROW_HEAD = Long.BYTES + Integer.BYTES;

    private final AtomicInteger continued = new AtomicInteger();
    private final AtomicInteger restored = new AtomicInteger();

    /** The database has the hash, then the node's records; the one with key 0 is their head. */
    private final class Machine
            implements
                StateMachine,
                IncrementalStateMachine,
                TimedStateMachine,
                TimerStateMachine {
        private final SimulatedDatabase database;
        private final long commitEvery;
        private final ExpandableArrayBuffer transaction = new ExpandableArrayBuffer();
        private final RecordDatabase rows = new RecordDatabase();
        private Timers timers;
        private long nowMs;
        private long hash;
        private int checkpoints;

        Machine(final SimulatedDatabase database, final long commitEvery) {
            this.commitEvery = commitEvery;
            this.database = database;
            hash = database.content() == null ? 0 : database.content().getLong(0);
        }

        private void mix(final long value) {
            hash = (hash ^ value) * 0x9E37_79B9_7F4A_7C15L + 1;
        }

        @Override
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            mix(index);
            timers.schedule(command.getByte(offset), nowMs + 10L * command.getByte(offset + 1));
            timers.scheduleAfter(command.getByte(offset) + 32, 20L * command.getByte(offset + 1));
            reply.putLong(0, hash);
            return Long.BYTES;
        }

        @Override
        public void onTime(final long timeMs) {
            nowMs = timeMs;
        }

        @Override
        public void useTimers(final Timers given) {
            timers = given;
        }

        @Override
        public void onTimer(final long id) {
            mix(id);
        }

        @Override
        public DirectBuffer committedState() {
            final DirectBuffer content = database.content();
            if (content == null) {
                return null;
            }
            continued.incrementAndGet();
            int at = Long.BYTES;
            while (at < content.capacity()) {
                final byte[] value = new byte[content.getInt(at + Long.BYTES)];
                content.getBytes(at + ROW_HEAD, value);
                rows.records.put(content.getLong(at), value);
                at += ROW_HEAD + value.length;
            }
            return new UnsafeBuffer(rows.records.remove(0L));
        }

        @Override
        public void committedRecords(final BiConsumer<Long, byte[]> records) {
            rows.records.forEach(records);
        }

        @Override
        public void onCheckpoint(final long index, final NodeState state) {
            if (++checkpoints % commitEvery != 0) {
                return;
            }
            if ((index / 100 + commitEvery) % 2 == 0) {  // it moves between the two ways
                rows.commitWhole(state);
            } else {
                rows.commit(state.writeChanges(rows));
            }
            rows.records.put(0L, rows.head);
            transaction.putLong(0, hash);
            int at = Long.BYTES;
            for (final Map.Entry<Long, byte[]> row : rows.records.entrySet()) {
                transaction.putLong(at, row.getKey());
                transaction.putInt(at + Long.BYTES, row.getValue().length);
                transaction.putBytes(at + ROW_HEAD, row.getValue());
                at += ROW_HEAD + row.getValue().length;
            }
            database.commit(transaction, 0, at);
        }

        @Override
        public SnapshotView snapshot() {
            final UnsafeBuffer copy = new UnsafeBuffer(new byte[Long.BYTES]);
            copy.putLong(0, hash);
            return SnapshotView.of(copy);
        }

        @Override
        public void beginRestore() {
            restored.incrementAndGet();
            database.clear();
            hash = 0;
        }

        @Override
        public void restore(final DirectBuffer record, final int offset, final int length) {
            hash = record.getLong(offset);
        }
    }

    private static byte[] command(final SplittableRandom random) {
        return new byte[] {(byte) random.nextInt(64), (byte) random.nextInt(100)};
    }

    @Test
    void theDatabaseAndTheLogFitTogetherAfterEveryCrash() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            final long commitEvery = 1 + seed % 4;
            final SimulationReport report = Simulation.of(seed).nodes(3).minutes(4)
                    .persistentStateMachine(database -> new Machine(database, commitEvery))
                    .commands(PersistentSimulationTest::command).run();
            assertTrue(report.committed() > 100, report::toString);
        }
        assertTrue(continued.get() > 2 * SEEDS, continued + " processes have found a database");
        assertTrue(restored.get() > 0, "no snapshot was restored");
    }

    @Test
    void theDatabaseKeepsTheDateAndBothKindsOfTimersOverOutages() {
        for (long seed = 1; seed <= 2; seed++) {
            Simulation.of(seed).nodes(3).minutes(1).with(Fault.LONG_OUTAGE)
                    .persistentStateMachine(database -> new Machine(database, 2))
                    .commands(PersistentSimulationTest::command).run();
        }
        assertTrue(continued.get() >= 6, continued + " processes have found a database");
    }
}
