package io.quorate.node;

import static io.quorate.node.InlineCluster.MS;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.memory.MemoryLog;
import io.quorate.internal.node.member.NodeAgent;
import io.quorate.port.StateMachine;
import io.quorate.port.StorageException;
import io.quorate.raft.Role;
import io.quorate.wire.EntryFrame;
import java.util.function.IntFunction;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Entries that are damaged in a running member's log, or on the way to another member. */
class DamagedEntriesTest {
    private static final int PAYLOAD = EntryFrame.HEADER_LENGTH;

    private final CellMachine[] machines = new CellMachine[4];
    private InlineCluster cluster;
    private NodeAgent leader;
    private NodeAgent behind;

    @AfterEach
    void close() {
        cluster.close();
    }

    private CellMachine machine(final int id) {
        machines[id] = new CellMachine();
        return machines[id];
    }

    private void begin(final IntFunction<StateMachine> stateMachines) {
        cluster = new InlineCluster(3, stateMachines, id -> new MemoryLog(1 << 16, 512), 64);
        leader = cluster.lead();
        behind = cluster.aFollower();
    }

    private void commit(final int count) {
        final Client client = new Client(leader, 4);
        for (int i = 1; i <= count; i++) {
            client.submit(i, "command " + i);
            final int answered = i;
            cluster.runUntil(() -> client.answers().size() == answered);
        }
    }

    /** Commits entries that one follower misses, and returns the last. */
    private long commitWithoutOneFollower() {
        cluster.transportOf(behind).cut(true);
        commit(10);
        return leader.raft().lastIndex();
    }

    private void flip(final NodeAgent node, final long index, final int at, final int bits) {
        final UnsafeBuffer frame = new UnsafeBuffer(0, 0);
        cluster.log(cluster.id(node)).read(index, index, 1, frame);
        frame.putByte(at, (byte) (frame.getByte(at) ^ bits));
    }

    private long counter(final NodeAgent node, final NodeCounter counter) {
        return cluster.countersOf(node).get(counter);
    }

    private void catchUpTo(final long index) {
        cluster.transportOf(behind).cut(false);
        cluster.runUntil(() -> behind.appliedIndex() >= index);
    }

    private void assertSameState() {
        cluster.lead();
        assertArrayEquals(machines[1].cells, machines[2].cells);
        assertArrayEquals(machines[1].cells, machines[3].cells);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 8, 13, 14, 15, PAYLOAD})
    void aLeaderWithAWrongByteAnywhereInAFrameHandsOverAndTheFollowerCatchesUp(final int at) {
        for (final int fromEnd : new int[] {0, 4}) {
            if (cluster != null) {
                cluster.close();
            }
            begin(this::machine);
            final long last = commitWithoutOneFollower();
            flip(leader, last - fromEnd, at, 0x80);

            catchUpTo(last);
            cluster.runUntil(() -> leader.raft().role() != Role.LEADER);

            assertSameState();
            assertEquals(1, counter(leader, NodeCounter.DAMAGE_IN_LOG));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 15})
    void aLeaderSurvivesDamageInTheEntryAtWhichAFollowersLogEnds(final int at) {
        begin(this::machine);
        commit(3);
        cluster.run(100 * MS);
        final long end = behind.raft().lastIndex();
        commitWithoutOneFollower();
        leader.raft().transfer(0);
        cluster.runUntil(() -> cluster.leader() != null && cluster.leader() != leader);
        leader = cluster.leader();
        commit(1);
        flip(leader, end, at, 0x40);

        catchUpTo(leader.raft().lastIndex());

        assertSameState();
        assertEquals(1, counter(leader, NodeCounter.DAMAGE_IN_LOG));
    }

    @Test
    void bothSidesNameTheDamagedEntry() {
        begin(this::machine);
        final long last = commitWithoutOneFollower();
        flip(leader, last - 3, PAYLOAD, 1);

        catchUpTo(last);

        final String ofLeader = leader.explain().toString();
        assertTrue(ofLeader.contains("damage in entry " + (last - 3) + " of its log"), ofLeader);
        final String ofFollower = behind.explain().toString();
        assertTrue(ofFollower.contains("entry " + (last - 3) + " from member "
                + cluster.id(leader) + " arrived damaged"), ofFollower);
        assertEquals(1, counter(behind, NodeCounter.DAMAGE_RECEIVED));
    }

    @Test
    void aMemberThatRepairedItsLogByASnapshotCanLeadAgain() {
        begin(this::machine);
        final long last = commitWithoutOneFollower();
        flip(leader, last, PAYLOAD, 1);
        catchUpTo(last);
        cluster.run(2_000 * MS);

        cluster.lead().raft().transfer(cluster.id(leader));
        cluster.run(2_000 * MS);

        assertEquals(leader, cluster.leader());
        assertTrue(counter(leader, NodeCounter.SNAPSHOT_INDEX) >= last);
    }

    @Test
    void aMemberThatCannotRepairItsLogIsNotChosenAgain() {
        begin(id -> InlineCluster.ECHO);
        final long last = commitWithoutOneFollower();
        flip(leader, last, PAYLOAD, 1);
        catchUpTo(last);

        for (int i = 0; i < 5; i++) {
            cluster.run(1_000 * MS).lead().raft().transfer(0);
            assertNotEquals(leader, cluster.run(30 * MS).lead());
        }
        assertTrue(leader.explain().toString().contains("lets others lead"));
    }

    @Test
    void aLeaderWhoseOnlyCopyOfAnEntryIsDamagedStepsDownAndLosesIt() {
        begin(this::machine);
        cluster.transportOf(leader).cut(true);
        final long index = leader.raft().lastIndex() + 1;
        new Client(leader, 4).submit(1, "never acknowledged");
        cluster.runUntil(() -> leader.raft().lastIndex() == index);
        flip(leader, index, PAYLOAD, 1);
        cluster.transportOf(leader).cut(false);

        cluster.runUntil(() -> leader.appliedIndex() >= index);

        assertNotEquals(leader, cluster.leader());
        assertSameState();
        assertTrue(leader.explain().toString().contains("no longer needs the damaged data"));
    }

    @Test
    void aLinkThatDamagesEntriesMakesNoLeaderStepDown() {
        begin(this::machine);
        final long term = leader.raft().term();
        cluster.transportOf(leader).damageBodies(20);

        commit(5);

        assertSameState();
        assertEquals(term, cluster.run(1_000 * MS).lead().raft().term());
        assertEquals(0, counter(leader, NodeCounter.DAMAGE_IN_LOG));
        assertEquals(20, cluster.nodes.stream()
                .mapToLong(node -> counter(node, NodeCounter.DAMAGE_RECEIVED)).sum());
    }

    @Test
    void aMemberThatReplaysALongLogAtOnceChecksAllOfIt() {
        cluster = new InlineCluster(1, this::machine, id -> new MemoryLog(1 << 20, 512), 64);
        leader = cluster.lead();
        final Client client = new Client(leader, 4);
        for (int i = 1; i <= 1_000; i++) {
            client.submit(i, "x".repeat(200));
            final int answered = i;
            cluster.runUntil(() -> client.answers().size() == answered);
        }
        final long last = leader.raft().lastIndex();
        flip(leader, last, PAYLOAD, 1);
        leader.onClose();
        cluster.start(1);

        final Throwable stop = assertThrows(AgentTerminationException.class, cluster::lead);

        assertTrue(stop.getMessage().contains("damage in entry " + last), stop.getMessage());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 13, PAYLOAD})
    void aMemberStopsRatherThanApplyADamagedEntry(final int at) {
        begin(this::machine);
        final long index = leader.raft().lastIndex() + 1;
        new Client(leader, 4).submit(1, "command");
        while (behind.raft().lastIndex() < index) {
            leader.doWork();
            behind.doWork();
        }
        final long[] before = machines[cluster.id(behind)].cells.clone();
        flip(behind, index, at, 0x80);

        final Throwable stop =
                assertThrows(AgentTerminationException.class, () -> cluster.run(100 * MS));
        final String reason =
                assertInstanceOf(StorageException.class, stop.getCause()).getMessage();

        assertTrue(reason.contains("damage in entry " + index + " of its log"), reason);
        assertArrayEquals(before, machines[cluster.id(behind)].cells);
    }
}
