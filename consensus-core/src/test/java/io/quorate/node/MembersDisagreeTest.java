package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.abilities.BuiltInServices;
import io.quorate.internal.memory.MemoryLog;
import io.quorate.internal.node.member.NodeAgent;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.Refusal;
import io.quorate.typed.Codec;
import io.quorate.typed.Command;
import io.quorate.typed.RefusedException;
import io.quorate.typed.StoredAs;
import io.quorate.typed.TypedClient;
import io.quorate.typed.TypedStateMachine;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members compare their replies, and stop at commands that they do not understand. */
class MembersDisagreeTest {
    private static final long MS = InlineCluster.MS;

    record Receipt(long balance, Set<String> tags) {
    }

    record NewerReceipt(long balance, Set<String> tags, long fee) {
    }

    record Deposit(long amount) implements Command<Receipt> {
    }

    @StoredAs("Deposit")
    record NewerDeposit(long amount) implements Command<NewerReceipt> {
    }

    private static final class Bank extends TypedStateMachine {
        private long balance;

        Bank(final int id, final boolean isNewer) {
            super(Codec.records());
            final Set<String> tags = new LinkedHashSet<>(
                    id == 1 ? List.of("a", "b") : List.of("b", "a"));
            if (isNewer) {
                onCommand(NewerDeposit.class, it -> new NewerReceipt(add(id, it.amount), tags, 5));
            } else {
                onCommand(Deposit.class, it -> new Receipt(add(id, it.amount), tags));
            }
        }

        private long add(final int id, final long amount) {
            if (amount < 0) {
                throw new RefusedException("member " + id + " takes no debts");
            }
            return balance += amount;
        }
    }

    private InlineCluster cluster;

    @AfterEach
    void close() {
        cluster.close();
    }

    private Reply call(final NodeAgent node, final byte[] command) {
        final Submitter submitter = node.submitter(4);
        final List<Reply> replies = new ArrayList<>();
        submitter.submit(1, new UnsafeBuffer(command), 0, command.length);
        cluster.runUntil(() -> submitter.poll(answer -> replies.add(Reply.of(answer)), 1) > 0);
        return replies.getFirst();
    }

    private void deposit(final long amount) {
        assertEquals(Outcome.COMMITTED, call(cluster.lead(),
                TypedClient.bytesOf(new Deposit(amount), Codec.records())).outcome());
    }

    private List<Long> divergence() {
        return cluster.counters.stream().map(each -> each.get(NodeCounter.DIVERGENCE)).toList();
    }

    private void assertAllAgreeUpTo(final long index) {
        cluster.run(4000 * MS);
        assertEquals(List.of(0L, 0L, 0L), divergence());
        assertTrue(cluster.counters.stream()
                .allMatch(each -> each.get(NodeCounter.COMPARED_INDEX) > index));
    }

    @Test
    void theOrderOfASetAndTheWordsOfARefusalDoNotCount() {
        cluster = new InlineCluster(3, id -> new Bank(id, false));
        deposit(1);
        deposit(-1);

        assertAllAgreeUpTo(cluster.lead().appliedIndex());
    }

    @Test
    void anUpdateThatAddsAFieldToAReplyRaisesNoAlarm() {
        cluster = new InlineCluster(3, id -> new Bank(id, id == 2));
        deposit(1);

        cluster.run(4000 * MS);
        assertEquals(List.of(0L, 0L, 0L), divergence());
    }

    @Test
    void allStateMachinesGetTheLeadersMaxReplyAndNoBytesOfAnEarlierReply() {
        cluster = new InlineCluster(3, id -> (index, command, offset, length, reply) -> {
            reply.putInt(0, reply.capacity());
            if (length == 1) {
                reply.putLong(8, 7);
            }
            return 16;
        }, _ -> new MemoryLog(1024, 512), 64, SnapshotPolicy.OFF,
                id -> new IngressConfig(256, 100 * id, 64 << 10));
        call(cluster.lead(), new byte[1]);

        assertEquals(0, call(cluster.lead(), new byte[2]).bytes()[8]);
        assertAllAgreeUpTo(cluster.lead().appliedIndex());
    }

    private Bank[] banks(final int size) {
        final Bank[] banks = new Bank[size + 1];
        cluster = new InlineCluster(size, id -> banks[id] = new Bank(id, false));
        return banks;
    }

    @Test
    void aLeaderThatDiffersAfterASingleCommandStepsDownAndNamesTheEntries() {
        final Bank[] banks = banks(3);
        final NodeAgent wrong = cluster.lead();
        banks[cluster.id(wrong)].balance = 100;
        deposit(1);
        final long index = wrong.appliedIndex();

        cluster.run(3000 * MS);

        assertNotEquals(cluster.id(wrong), cluster.id(cluster.lead()));
        assertEquals(1,
                cluster.logged(".*has executed entries " + index + " to \\d+ differently from"
                        + " the majority.*the majority may be wrong.*").size());
        assertEquals(ClusterHealth.YELLOW, cluster.lead().explain().cluster());
        assertTrue(cluster.lead().explain().toString().contains("member " + cluster.id(wrong)
                + " has executed the log differently"));
        deposit(2);
        assertEquals(cluster.lead().raft().lastIndex(),
                cluster.run(100 * MS).node(cluster.id(wrong)).raft().lastIndex());
    }

    @Test
    void aMemberThatHasDivergedIsNeitherMadeTheLeaderNorLeftAsTheOnlyVoter() {
        final Bank[] banks = banks(3);
        final int wrong = cluster.id(cluster.aFollower());
        banks[wrong].balance = 100;
        deposit(1);
        final NodeAgent leader = cluster.run(3000 * MS).lead();
        final MembershipChange change = leader.membership().change();

        assertEquals(Refusal.NO_SUCCESSOR, leader.raft().transfer(wrong));
        assertEquals(Refusal.QUORUM_LOST, leader.raft()
                .change(change.remove(wrong % 3 + 1).remove((wrong + 1) % 3 + 1)));
    }

    @Test
    void withAlertsOnlyItGoesOnLeading() {
        final Bank[] banks = banks(3);
        cluster.equip((node, _) -> node.health = new HealthLimits(0, 0, 0, 0, 1, 1, false));
        final int wrong = cluster.id(cluster.lead());
        banks[wrong].balance = 100;
        deposit(1);

        cluster.run(3000 * MS);

        assertEquals(wrong, cluster.id(cluster.lead()));
        assertEquals(2, divergence().get(wrong - 1));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void withoutAMajorityForOneChecksumAllServeOnAndShowRed(final int size) {
        final Bank[] banks = banks(size);
        IntStream.rangeClosed(1, size).forEach(id -> banks[id].balance = 100L * id);
        deposit(1);

        cluster.run(4000 * MS);

        assertEquals(Collections.nCopies(size, 1L), divergence());
        assertEquals(ClusterHealth.RED, cluster.lead().explain().cluster());
        deposit(2);
    }

    @Test
    void membersThatDifferInTurnDoNotAllStop() {
        final Bank[] banks = banks(3);
        for (int id = 1; id <= 3; id++) {
            banks[id].balance += 100;
            deposit(1);
            cluster.run(2000 * MS);
            banks[id].balance -= 100;
        }

        assertEquals(1, Collections.frequency(divergence(), 3L), divergence()::toString);
        deposit(2);
    }

    @Test
    void aCommandForLocksIsRefusedWhereThereAreNone() {
        cluster = InlineCluster.of(3);
        final byte[] forLocks = ByteBuffer.allocate(45).putLong(BuiltInServices.LOCKS_MAGIC)
                .array();

        assertTrue(call(cluster.lead(), forLocks).text().contains("Coordinator.around"));
    }

    @Test
    void aTypedMemberStopsAtBytesThatTheLeadersStateMachineHasExecuted() {
        final boolean[] isTyped = new boolean[4];
        cluster = new InlineCluster(3, id -> isTyped[id] ? new Bank(id, false)
                : InlineCluster.ECHO);
        final int follower = cluster.id(cluster.aFollower());
        call(cluster.lead(), new byte[3]);
        isTyped[follower] = true;
        cluster.node(follower).onClose();
        cluster.start(follower);

        final Throwable stop = assertThrows(AgentTerminationException.class,
                () -> cluster.run(2000 * MS));

        assertTrue(stop.getCause().getMessage().contains("no typed command"), stop::toString);
    }
}
