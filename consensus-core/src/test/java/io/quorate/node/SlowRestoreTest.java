package io.quorate.node;

import static io.quorate.node.InlineCluster.MS;
import static io.quorate.node.InlineCluster.TIMEOUT_MIN;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.memory.MemoryLog;
import io.quorate.internal.node.member.NodeAgent;
import io.quorate.raft.ChangeState;
import io.quorate.raft.MemberRole;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A new member whose state machine takes many election timeouts to restore its snapshot. */
class SlowRestoreTest {
    private static final int RECORDS = 64;
    private static final long RECORD_NS = 10 * MS;

    private final SlowMachine[] machines = new SlowMachine[4];
    private InlineCluster cluster;
    private NodeAgent leader;
    private NodeAgent newcomer;
    private SlowMachine slow;
    private Client client;

    private final class SlowMachine extends CellMachine {
        int restores;
        int records;

        @Override
        public void beginRestore() {
            super.beginRestore();
            restores++;
        }

        @Override
        public void restore(final DirectBuffer record, final int offset, final int length) {
            super.restore(record, offset, length);
            records++;
            cluster.pass(RECORD_NS);
        }
    }

    /** Removes a member, and goes on until the leader's log no longer has what it lacks. */
    @BeforeEach
    void leaveOneMemberBehind() {
        cluster = new InlineCluster(3, id -> machines[id] = new SlowMachine(),
                id -> new MemoryLog(1024, 512), 64, new SnapshotPolicy(20, 0, 0, 0));
        cluster.lead();
        leader = cluster.run(TIMEOUT_MIN).lead();
        newcomer = cluster.aFollower();
        slow = machines[cluster.id(newcomer)];
        client = new Client(leader, 4);
        final CompletableFuture<ChangeAnswer> removed =
                leader.change(leader.membership().change().remove(cluster.id(newcomer)));
        cluster.runUntil(removed::isDone).run(3 * TIMEOUT_MIN);
        for (int i = 0; i < 100; i++) {
            commit();
        }
        cluster.run(3 * TIMEOUT_MIN);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void commit() {
        final int answered = client.answers().size();
        client.submit(answered, "command " + answered);
        cluster.runUntil(() -> client.answers().size() > answered);
    }

    private CompletableFuture<ChangeAnswer> addUntilItRestores() {
        final CompletableFuture<ChangeAnswer> added = leader.change(
                leader.membership().change().add(cluster.id(newcomer), MemberRole.VOTER, ""));
        cluster.runUntil(() -> slow.records > 0);
        return added;
    }

    /** Runs the other members, while the newcomer's thread is in one call. */
    private void runWithoutNewcomer(final long durationNs) {
        for (long passed = 0; passed < durationNs; passed += MS) {
            cluster.nodes.stream().filter(node -> node != newcomer).forEach(NodeAgent::doWork);
            cluster.pass(MS);
        }
    }

    @Test
    void itBecomesAVoterOnceItHasRestored() {
        final CompletableFuture<ChangeAnswer> added = addUntilItRestores();
        cluster.runUntil(added::isDone);
        assertEquals(ChangeState.DONE, added.join().state());
        assertEquals(RECORDS, slow.records);
    }

    @Test
    void itStoresNewEntriesMeanwhileSoThatNoLogIsKeptForIt() {
        final CompletableFuture<ChangeAnswer> added = addUntilItRestores();
        while (slow.records < RECORDS - 4) {
            commit();
            assertTrue(leader.raft().lastIndex() - newcomer.raft().lastIndex() < 10
                    || slow.records < 10, newcomer.raft()::toString);
        }
        cluster.runUntil(added::isDone).lead();
        assertEquals(1, slow.restores);
        assertArrayEquals(machines[cluster.id(leader)].cells, slow.cells);
    }

    @Test
    void oneRecordMayTakeManyElectionTimeouts() {
        final CompletableFuture<ChangeAnswer> added = addUntilItRestores();
        runWithoutNewcomer(30 * TIMEOUT_MIN);
        assertFalse(added.isDone(), added::toString);
        cluster.runUntil(added::isDone);
        assertEquals(ChangeState.DONE, added.join().state());
    }

    @Test
    void aMemberThatNeverAnswersAgainEndsTheChange() {
        final CompletableFuture<ChangeAnswer> added = addUntilItRestores();
        newcomer.stop();
        cluster.runUntil(added::isDone);
        assertEquals(ChangeState.ABORTED, added.join().state());
    }

    @Test
    void itSaysHowFarItIs() {
        final CompletableFuture<ChangeAnswer> added = addUntilItRestores();
        final NodeCounters counters = cluster.countersOf(newcomer);
        cluster.runUntil(() -> slow.records > RECORDS / 2);
        assertTrue(counters.get(NodeCounter.SNAPSHOT_RESTORED_BYTES)
                > counters.get(NodeCounter.SNAPSHOT_LOADING_BYTES) / 2);
        runWithoutNewcomer(5_000 * MS);
        cluster.runUntil(added::isDone);
        assertEquals(0, counters.get(NodeCounter.SNAPSHOT_LOADING_BYTES));
        final List<String> notices = cluster.logged(cluster.id(newcomer), "INFO is re.*");
        assertEquals(1, notices.size(), notices::toString);
        assertTrue(notices.get(0)
                .matches("INFO is restoring a snapshot up to entry \\d+: \\d+ % of .*"),
                notices::toString);
    }
}
