package io.quorate.node;

import static io.quorate.node.InlineCluster.MAX_ENTRY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.memory.MemoryLog;
import io.quorate.port.NodeState;
import io.quorate.port.PersistentStateMachine;
import io.quorate.port.SnapshotView;
import io.quorate.port.StateMachine;
import io.quorate.port.TimerStateMachine;
import io.quorate.port.Timers;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A state machine with a store of its own is fed only what the store lacks. */
class PersistentStateMachineTest {
    private static final int COMMIT_EVERY = 5;

    /** A database that outlives the process: what was committed last. */
    private static final class Store {
        private List<Long> applied = List.of();
        private UnsafeBuffer nodeState;
        private int restores;
    }

    /** Its state is the list of the entries that it has applied. */
    private static final class Machine
            implements
                StateMachine,
                PersistentStateMachine,
                TimerStateMachine {
        private final Store store;
        private final List<Long> applied;
        private final List<Long> appliedInThisLife = new ArrayList<>();
        private int checkpoints;
        private Timers timers;

        Machine(final Store store) {
            this.store = store;
            applied = new ArrayList<>(store.applied);
        }

        @Override
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            if (length == 1) {
                timers.schedule(7, 0);
                timers.schedule(8, Long.MAX_VALUE);
            }
            applied.add(index);
            appliedInThisLife.add(index);
            reply.putLong(0, index);
            return Long.BYTES;
        }

        @Override
        public DirectBuffer committedState() {
            return store.nodeState;
        }

        @Override
        public void onCheckpoint(final long index, final NodeState state) {
            if (++checkpoints % COMMIT_EVERY == 0) {
                final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer();
                final int length = state.write(bytes, 3);
                store.nodeState = new UnsafeBuffer(new byte[length]);
                store.nodeState.putBytes(0, bytes, 3, length);
                store.applied = List.copyOf(applied);
            }
        }

        @Override
        public void useTimers(final Timers given) {
            timers = given;
        }

        @Override
        public void onTimer(final long id) {
            applied.add(-id);
        }

        @Override
        public SnapshotView snapshot() {
            final UnsafeBuffer copy = new UnsafeBuffer(new byte[applied.size() * Long.BYTES]);
            for (int i = 0; i < applied.size(); i++) {
                copy.putLong(i * Long.BYTES, applied.get(i));
            }
            return SnapshotView.of(copy);
        }

        @Override
        public void beginRestore() {
            store.restores++;
            applied.clear();
        }

        @Override
        public void restore(final DirectBuffer record, final int offset, final int length) {
            for (int at = offset; at < offset + length; at += Long.BYTES) {
                applied.add(record.getLong(at));
            }
        }
    }

    private final List<Store> stores = List.of(new Store(), new Store(), new Store(), new Store());
    private final Machine[] machines = new Machine[4];
    private InlineCluster cluster = begin(SnapshotPolicy.OFF);

    private InlineCluster begin(final SnapshotPolicy policy) {
        return new InlineCluster(3, id -> {
            machines[id] = new Machine(stores.get(id));
            return machines[id];
        }, id -> new MemoryLog(1024, MAX_ENTRY), 64, policy);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void aReaderOfTheStoreWaitsForACheckpointAlsoInANewCluster() {
        cluster.runUntil(() -> cluster.leader() != null && cluster.leader().appliedIndex() > 0);
        final Machine machine = machines[cluster.id(cluster.leader())];
        assertEquals(0, machine.checkpoints);

        cluster.runUntil(cluster.leader().whenReadable(ReadLevel.LINEARIZABLE)::isDone);

        assertTrue(machine.checkpoints > 0);
    }

    private void restart(final int id) {
        cluster.node(id).onClose();
        cluster.start(id);
        cluster.lead();
    }

    private SessionClient call(final int commands) {
        final SessionClient client = new SessionClient(cluster.lead());
        client.open(cluster);
        for (int seq = 1; seq <= commands; seq++) {
            assertTrue(client.call(cluster, seq, 1).startsWith("COMMITTED"));
        }
        return client;
    }

    @Test
    void aRestartedMemberAppliesOnlyWhatItsStoreLacks() {
        call(40);
        cluster.lead();                                      // all members have applied all
        final List<Long> all = List.copyOf(machines[2].applied);
        final int committed = stores.get(2).applied.size();
        assertTrue(committed > 10 && committed <= all.size(), committed + " of " + all.size());
        restart(2);
        assertEquals(all, machines[2].applied);
        assertEquals(all.subList(committed, all.size()), machines[2].appliedInThisLife);
    }

    @Test
    void repeatedCommandsAreRecognisedAfterARestart() {
        final SessionClient client = call(40);
        final String first = client.answer(3);
        for (int id = 1; id <= 3; id++) {
            cluster.node(id).onClose();
        }
        for (int id = 1; id <= 3; id++) {
            cluster.start(id);
        }
        client.goTo(cluster.lead());
        assertEquals(first, client.call(cluster, 3, 1));
        cluster.lead();
        for (int id = 1; id <= 3; id++) {
            assertEquals(40, machines[id].applied.size(), "member " + id);
            assertEquals(cluster.node(1).sessions().hash(), cluster.node(id).sessions().hash());
        }
    }

    @Test
    void timersAreCommittedWithTheStore() {
        final Client client = new Client(cluster.lead(), 1);
        client.submit(1, "x");
        cluster.runUntil(() -> !client.answers().isEmpty());
        call(30);
        cluster.lead();
        final List<Long> all = List.copyOf(machines[2].applied);
        assertEquals(1, all.stream().filter(entry -> entry == -7).count());
        restart(2);
        assertEquals(all, machines[2].applied);
    }

    @Test
    void aStoreThatIsTooOldForTheLogIsReplacedByASnapshot() {
        cluster.close();
        cluster = begin(new SnapshotPolicy(10, 0, 0, 0));
        call(10);
        final Store old = new Store();
        old.applied = stores.get(2).applied;
        old.nodeState = stores.get(2).nodeState;
        for (int i = 0; i < 4; i++) {
            call(40);
        }
        assertTrue(cluster.log(2).firstIndex() > 30, "log from " + cluster.log(2).firstIndex());
        final int restores = stores.get(2).restores;
        stores.get(2).applied = old.applied;
        stores.get(2).nodeState = old.nodeState;
        restart(2);
        assertEquals(restores + 1, stores.get(2).restores);
        assertEquals(machines[1].applied, machines[2].applied);
    }

    @Test
    void aStoreBehindTheNewestSnapshotIsKeptAsLongAsTheLogGoesOnFromIt() {
        cluster.close();
        cluster = begin(new SnapshotPolicy(10, 0, 0, 1_000));
        call(60);
        cluster.lead();
        assertTrue(cluster.counters.get(1).get(NodeCounter.SNAPSHOT_INDEX) > 40);
        final List<Long> all = List.copyOf(machines[2].applied);
        restart(2);
        assertEquals(0, stores.get(2).restores);
        assertEquals(all, machines[2].applied);
        assertTrue(machines[2].appliedInThisLife.size() < 10);
    }

    private void assertRefused(final int id, final String words) {
        final String refusal =
                assertThrows(IllegalStateException.class, () -> cluster.start(id)).getMessage();
        cluster.transports.get(id - 1).close();
        assertTrue(refusal.contains(words) && refusal.contains("empty the store"), refusal);
    }

    /** Returns a node state of a cluster with the same {@code cluster.id} and another identity. */
    private static UnsafeBuffer foreignState() {
        final Store store = new Store();
        try (InlineCluster trial = new InlineCluster(1, id -> new Machine(store))) {
            trial.node(1).onClose();                     // the identity is drawn from its life
            trial.start(1);
            final SessionClient client = new SessionClient(trial.lead());
            client.open(trial);
            for (int seq = 1; seq <= 10; seq++) {
                client.call(trial, seq, 1);
            }
        }
        return store.nodeState;
    }

    @Test
    void aStoreOfAnotherClusterIsRefused() {
        call(40);
        cluster.node(2).onClose();
        stores.get(2).nodeState = foreignState();

        assertRefused(2, "belongs to another cluster");
    }

    @Test
    void aStoreOfAnotherClusterIsNotOverwrittenThoughItIsOlderThanTheLog() {
        cluster.close();
        cluster = begin(new SnapshotPolicy(10, 0, 0, 0));
        for (int i = 0; i < 4; i++) {
            call(40);
        }
        assertTrue(cluster.log(2).firstIndex() > 30, "log from " + cluster.log(2).firstIndex());
        cluster.node(2).onClose();
        stores.get(2).nodeState = foreignState();
        final int restores = stores.get(2).restores;

        assertRefused(2, "belongs to another cluster");
        assertEquals(restores, stores.get(2).restores);
    }

    @Test
    void aStoreOfALostHistoryIsRefusedHoweverFarTheNewOneHasCome() {
        final long kept = cluster.lead().raft().lastIndex();
        call(20);
        cluster.close();
        final Store store = stores.get(1);
        final UnsafeBuffer lost = store.nodeState;
        cluster.recoverAlone(1, kept);
        assertRefused(1, "but the log ends with");

        store.nodeState = null;
        store.applied = List.of();
        cluster.start(1);
        call(40);
        cluster.node(1).onClose();
        store.nodeState = lost;

        assertRefused(1, "belongs to another history");
    }

    @Test
    void noCheckpointIsOfferedBeforeTheLogNamesItsCluster() {
        cluster.runUntil(() -> machines[1].checkpoints > 0);

        assertTrue(cluster.node(1).raft().compaction()
                .configurationIndexAsOf(cluster.node(1).appliedIndex()) > 0);
    }

    @Test
    void aDamagedStoreIsRefusedWithARemedy() {
        call(40);
        cluster.node(2).onClose();
        final UnsafeBuffer state = stores.get(2).nodeState;
        state.putByte(60, (byte) ~state.getByte(60));
        assertTrue(assertThrows(IllegalStateException.class, () -> cluster.start(2)).getMessage()
                .contains("empty the store"));
    }
}
