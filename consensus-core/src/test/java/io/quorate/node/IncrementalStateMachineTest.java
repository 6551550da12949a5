package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.checkpoint.RecordDatabase;
import io.quorate.internal.memory.MemoryLog;
import io.quorate.internal.node.member.NodeAgent;
import io.quorate.port.ForwardingStateMachine;
import io.quorate.port.IncrementalStateMachine;
import io.quorate.port.NodeState;
import io.quorate.port.StateMachine;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A follower whose store keeps keyed records stays equal to a leader that writes none. */
class IncrementalStateMachineTest {
    private final IncrementalMachine[] machines = new IncrementalMachine[4];
    private InlineCluster cluster;
    private Class<?> hiddenAbility;
    private SessionClient client;
    private long seq;
    private int follower;
    private IncrementalMachine.Database database;        // the follower's

    private void begin(final SnapshotPolicy policy) {
        Arrays.fill(machines, null);
        cluster = new InlineCluster(3, this::machine,
                id -> new MemoryLog(1024, InlineCluster.MAX_ENTRY), 64, policy);
        client = new SessionClient(cluster.lead());
        final IncrementalMachine leading = machines[cluster.id(cluster.leader())];
        leading.onCheckpoint = leading::commitWhole;
        follower = cluster.id(cluster.aFollower());
        database = machines[follower].database;
        client.open(cluster);
        seq = 0;
        call(10);
        cluster.lead();
    }

    private StateMachine machine(final int id) {
        machines[id] = new IncrementalMachine(
                machines[id] == null ? new IncrementalMachine.Database() : machines[id].database);
        return new ForwardingStateMachine(machines[id]) {
            @Override
            public <T> T ability(final Class<T> type) {
                return type == hiddenAbility ? null : super.ability(type);
            }
        };
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void call(final int commands) {
        for (int i = 0; i < commands; i++) {
            seq++;
            assertTrue(client.call(cluster, seq, Math.max(1, seq - 5)).startsWith("COMMITTED"));
        }
    }

    private void restart() {
        cluster.node(follower).onClose();
        cluster.start(follower);
    }

    private void assertEqualsLeader() {
        final NodeAgent leader = cluster.lead();
        assertEquals(machines[cluster.id(leader)].hash, machines[follower].hash);
        assertEquals(leader.sessions().hash(), cluster.node(follower).sessions().hash());
    }

    private void assertContinuesFromItsStore() {
        final int clears = database.clears;
        restart();
        call(10);
        assertEqualsLeader();
        assertFalse(machines[follower].calls.contains("beginRestore"));
        assertEquals(clears, database.clears, "the records were written again");
    }

    /** Lets the follower's next checkpoint do that, and the later ones commit their changes. */
    private void checkpointOnce(final Consumer<NodeState> action) {
        final IncrementalMachine machine = machines[follower];
        machine.onCheckpoint = state -> {
            machine.onCheckpoint = machine::commitChanges;
            action.accept(state);
        };
        call(1);
        cluster.lead();
    }

    private static void assertRefused(final Runnable action, final String words) {
        final String refusal = assertThrows(IllegalStateException.class, action::run).getMessage();
        assertTrue(refusal.contains(words), refusal);
    }

    private void assertStartRefused(final String words) {
        assertRefused(this::restart, words);
        cluster.transports.get(follower - 1).close();
    }

    @Test
    void aMemberThatCrashesAfterEachCheckpointLosesNothing() {
        for (int seed = 1; seed <= 3; seed++) {
            final SplittableRandom random = new SplittableRandom(seed);
            begin(SnapshotPolicy.OFF);
            for (int crash = 0; crash < 30; crash++) {
                restart();
                if (random.nextInt(4) == 0) {            // it crashes before the commit
                    machines[follower].onCheckpoint = state -> state.writeChanges(database);
                }
                for (int left = random.nextInt(1, 4); left > 0; left--) {
                    client.send(++seq, Math.max(1, seq - random.nextInt(4, 12)));
                }
                cluster.runUntil(() -> !machines[follower].calls.isEmpty());
                cluster.node(follower).onClose();
                cluster.runUntil(() -> client.answer(seq) != null);
                assertTrue(client.answer(seq).startsWith("COMMITTED"), "seed " + seed);
            }
            assertContinuesFromItsStore();
            assertEquals(1, database.clears);
            cluster.close();
        }
    }

    @Test
    void checkpointsMayBeSkippedOrCommittedWithLaterOnes() {
        begin(SnapshotPolicy.OFF);
        checkpointOnce(state -> state.writeChanges(database));
        checkpointOnce(state -> {});
        checkpointOnce(machines[follower]::commitChanges);

        assertContinuesFromItsStore();
        assertEquals(1, database.clears);
    }

    private void dropChanges(final NodeState state) {
        state.writeChanges(database);
        database.rollBack();
    }

    @Test
    void writingAllRecordsMakesUpForAFailedTransaction() {
        begin(SnapshotPolicy.OFF);
        checkpointOnce(this::dropChanges);
        checkpointOnce(state -> machines[follower].commit(state.writeAllRecords(database)));

        assertContinuesFromItsStore();
    }

    @Test
    void aStoreThatThrowsAmidItsChangesGetsAllRecordsNextTime() {
        begin(SnapshotPolicy.OFF);
        checkpointOnce(state -> assertRefused(() -> state.writeChanges(new RecordDatabase() {
            @Override
            public void put(final long key, final byte[] value) {
                throw new IllegalStateException("full");
            }
        }), "full"));
        checkpointOnce(machines[follower]::commitChanges);

        assertContinuesFromItsStore();
    }

    @Test
    void aStoreThatHasDroppedChangesIsRefused() {
        begin(SnapshotPolicy.OFF);
        checkpointOnce(this::dropChanges);
        checkpointOnce(machines[follower]::commitChanges);

        assertStartRefused("do not match their head");
    }

    @Test
    void aStoreWithAnyRecordDamagedOrMissingIsRefused() {
        begin(SnapshotPolicy.OFF);
        for (final long key : List.copyOf(database.records.keySet())) {
            final byte[] value = database.records.remove(key);
            assertStartRefused("do not match their head");
            database.records.put(key, value);
            value[0] ^= 1;
            assertStartRefused("do not match their head");
            value[0] ^= 1;
        }
        assertContinuesFromItsStore();
    }

    @Test
    void aStoreMovesFromRecordsToOneValueAndBack() {
        begin(SnapshotPolicy.OFF);
        hiddenAbility = IncrementalStateMachine.class;
        machines[follower].onCheckpoint = machines[follower]::commitWhole;
        call(5);
        restart();
        machines[follower].onCheckpoint = machines[follower]::commitWhole;
        call(5);
        assertEqualsLeader();

        hiddenAbility = null;
        restart();
        checkpointOnce(machines[follower]::commitChanges);

        assertContinuesFromItsStore();
    }

    @Test
    void aStoreMayDeleteItsRecordsOnceItHasTheWholeState() {
        begin(SnapshotPolicy.OFF);
        checkpointOnce(machines[follower]::commitWhole);
        database.records.clear();
        checkpointOnce(machines[follower]::commitChanges);

        assertContinuesFromItsStore();
    }

    @Test
    void recordsAreRefusedToAStateMachineThatCannotReadThem() {
        begin(SnapshotPolicy.OFF);
        hiddenAbility = IncrementalStateMachine.class;
        assertStartRefused("implement IncrementalStateMachine");

        database.head = null;
        restart();
        machines[follower].onCheckpoint = state -> assertRefused(
                () -> state.writeChanges(database), "implement IncrementalStateMachine");
        cluster.lead();
        assertFalse(cluster.node(follower).isStopped());
    }

    @Test
    void changesAreRefusedAfterTheCheckpoint() {
        begin(SnapshotPolicy.OFF);
        final List<NodeState> kept = new ArrayList<>();
        checkpointOnce(kept::add);

        assertRefused(() -> kept.get(0).writeChanges(database), "after onCheckpoint has returned");
    }

    private void fallBehindTheLog() {
        begin(new SnapshotPolicy(10, 0, 0, 0));
        cluster.node(follower).onClose();
        call(120);
        cluster.start(follower);
    }

    @Test
    void aSnapshotFromTheLeaderReplacesAllRecords() {
        fallBehindTheLog();

        assertEqualsLeader();

        assertTrue(machines[follower].calls.contains("restore"));
        assertContinuesFromItsStore();
    }

    @Test
    void aRestoreBeginsAgainAfterACrashAndEndsWithACheckpoint() {
        fallBehindTheLog();
        machines[follower].onRestore = () -> {
            throw new IllegalStateException("crash");
        };
        assertThrows(RuntimeException.class, cluster::lead);
        assertNull(database.head);

        restart();
        for (int cycle = 0; cycle < 10; cycle++) {       // alone, so that no command arrives
            cluster.node(follower).doWork();
        }

        assertEquals(List.of("beginRestore", "restore", "onCheckpoint"), machines[follower].calls);
        assertEqualsLeader();
        assertContinuesFromItsStore();
    }
}
