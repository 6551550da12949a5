package io.quorate.internal.raft;

import static io.quorate.internal.raft.TestMember.HEARTBEAT;
import static io.quorate.internal.raft.TestMember.MS;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MAX;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.frames.MessageType;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.Refusal;
import io.quorate.raft.Role;
import io.quorate.raft.TransferOutcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Transfers of leadership (thesis §3.10): the choice of the target, the time it takes, and
 * failures.
 */
class LeadershipTransferTest {
    private static TestCluster led(final long promiseNs) {
        return TestCluster.of(new TestMember(1, TestMember.config(1, 3, 1, promiseNs)),
                new TestMember(2, TestMember.config(2, 3, 2, promiseNs)),
                new TestMember(3, TestMember.config(3, 3, 3, promiseNs))).elect(1)
                .run(5 * HEARTBEAT);
    }

    @Test
    void theTargetLeadsAtOnceDespitePromises() {
        final TestCluster cluster = led(TIMEOUT_MIN);
        assertTrue(cluster.member(1).raft().transfer(3) > 0);
        cluster.run(2 * MS);
        assertEquals(List.of(3), cluster.leaders());
        assertEquals(TransferOutcome.DONE, cluster.member(1).raft().transferOutcome());
        assertEquals(2, cluster.member(3).raft().term());
    }

    @Test
    void theBestTargetHasTheLongestLog() {
        final TestCluster cluster = led(0);
        cluster.cut(1, 2);
        cluster.member(1).propose();
        cluster.run(HEARTBEAT);
        assertTrue(cluster.member(1).raft().transfer(0) > 0);
        cluster.heal();
        cluster.run(2 * MS);
        assertEquals(List.of(3), cluster.leaders());
    }

    @Test
    void aSilentMemberIsNotTheBestTarget() {
        final TestCluster cluster = led(0);
        cluster.isolate(2);
        cluster.run(4 * HEARTBEAT);
        assertTrue(cluster.member(1).raft().transfer(0) > 0);
        cluster.run(2 * MS);
        assertEquals(List.of(3), cluster.leaders());
    }

    @Test
    void aSilentTargetIsReplacedIfTheCallerNamedNone() {
        final TestCluster cluster = led(0);
        cluster.isolate(2);
        assertTrue(cluster.member(1).raft().transfer(0) > 0);
        cluster.run(4 * HEARTBEAT);
        assertEquals(List.of(3), cluster.leaders());
        assertEquals(TransferOutcome.DONE, cluster.member(1).raft().transferOutcome());
    }

    @Test
    void commandsAreRefusedUntilTheTransferIsAborted() {
        final TestCluster cluster = led(0);
        final TestMember leader = cluster.member(1);
        cluster.isolate(2);
        assertTrue(leader.propose() > 0);
        assertTrue(leader.raft().transfer(2) > 0);
        assertEquals(Raft.BACK_PRESSURED, leader.propose());
        assertEquals(Refusal.TRANSFER_IN_FLIGHT, leader.raft().transfer(3));
        cluster.run(TIMEOUT_MIN + MS);
        assertEquals(TransferOutcome.ABORTED, leader.raft().transferOutcome());
        assertEquals(1, leader.raft().term());
        assertTrue(leader.propose() > 0);
    }

    @Test
    void aTargetThatCannotLeadIsRefusedWithAReason() {
        final TestCluster cluster = led(0);
        assertEquals(Refusal.NO_SUCCESSOR, cluster.member(1).raft().transfer(1));
        assertEquals(Refusal.NO_SUCCESSOR, cluster.member(1).raft().transfer(9));
        assertEquals(Raft.NOT_LEADER, cluster.member(2).raft().transfer(1));
        assertEquals("NO_SUCCESSOR", Refusal.name(Refusal.NO_SUCCESSOR));
    }

    /** A leader that has just started writes identities into the log,
            which is no change of voters. */
    @Test
    void anUncommittedIdentityEntryDoesNotPreventATransfer() {
        final TestCluster cluster = TestCluster.of(3).elect(1);
        final Raft leader = cluster.member(1).raft();
        while (leader.configurationIndex() <= leader.commitIndex()) {
            cluster.members.forEach(member -> member.cycle(MS));
            cluster.deliver();
        }
        assertEquals(Raft.BACK_PRESSURED, leader.change(
                MembershipChange.of(leader.configuration(), leader.configurationIndex())));
        assertTrue(leader.transfer(2) > 0);
        cluster.run(2 * MS);
        assertEquals(List.of(2), cluster.leaders());
        assertEquals(TransferOutcome.DONE, leader.transferOutcome());
    }

    @Test
    void aLostTimeoutNowIsSentAgain() {
        final TestCluster cluster = led(0);
        final TestMember leader = cluster.member(1);
        leader.raft().transfer(2);
        leader.cycle();
        assertEquals(1, leader.outbox.take().stream()
                .filter(letter -> letter.type() == MessageType.TIMEOUT_NOW).count());
        cluster.run(2 * HEARTBEAT);
        assertEquals(List.of(2), cluster.leaders());
    }

    @Test
    void aLateTimeoutNowIsIgnoredInANewerTerm() {
        final TestCluster cluster = led(0);
        final TestMember leader = cluster.member(1);
        leader.raft().transfer(2);
        leader.cycle();
        final Outbox.SentMessage wish = leader.outbox.take().stream()
                .filter(letter -> letter.type() == MessageType.TIMEOUT_NOW).findFirst()
                .orElseThrow();
        cluster.isolate(1);
        cluster.run(3 * TIMEOUT_MAX);
        cluster.heal();
        cluster.run(2 * HEARTBEAT);
        final List<Integer> leaders = cluster.leaders();
        final long term = cluster.member(3).raft().term();
        assertTrue(term > 1);
        cluster.member(2).receive(wish);
        cluster.run(2 * HEARTBEAT);
        assertEquals(leaders, cluster.leaders());
        assertEquals(term, cluster.member(2).raft().term());
    }

    @Test
    void aTimeoutNowFromALongerLogIsIgnored() {
        final TestCluster cluster = led(0);
        final TestMember leader = cluster.member(1);
        leader.raft().transfer(2);
        leader.cycle();
        final Outbox.SentMessage wish = leader.outbox.take().stream()
                .filter(letter -> letter.type() == MessageType.TIMEOUT_NOW).findFirst()
                .orElseThrow();
        final TestMember behind = new TestMember(2, 3, 1);
        behind.receive(wish);
        assertEquals(Role.FOLLOWER, behind.raft().role());
    }

    @Test
    void theTransferIsLostIfAnotherMemberLeads() {
        final TestCluster cluster = led(0);
        final TestMember leader = cluster.member(1);
        leader.raft().transfer(2);
        leader.cycle();
        leader.onAppendEntries(3, 5, leader.raft().lastIndex(), 1, 0);  // from the leader of term 5
        assertEquals(TransferOutcome.LOST, leader.raft().transferOutcome());
    }

    @Test
    void theOutcomeWaitsForASlowElection() {
        final TestCluster cluster = whoseTargetStands();
        final TestMember leader = cluster.member(1);
        leader.cycle(TIMEOUT_MAX - MS);
        assertEquals(TransferOutcome.UNDER_WAY, leader.raft().transferOutcome());
        cluster.settle();
        assertEquals(List.of(2), cluster.leaders());
        assertEquals(TransferOutcome.DONE, leader.raft().transferOutcome());
    }

    @Test
    void theTransferIsLostIfNobodyLeadsInTime() {
        final TestMember leader = whoseTargetStands().member(1);
        leader.cycle(TIMEOUT_MAX);
        assertEquals(TransferOutcome.LOST, leader.raft().transferOutcome());
    }

    /** Member 2 has received TimeoutNow and asks for votes, which nobody has answered yet. */
    private static TestCluster whoseTargetStands() {
        final TestCluster cluster = led(0);
        cluster.member(1).raft().transfer(2);
        cluster.member(1).cycle();
        cluster.deliver();
        cluster.member(2).cycle();
        cluster.deliver();
        cluster.member(1).cycle();
        assertEquals(Role.FOLLOWER, cluster.member(1).raft().role());
        return cluster;
    }

    @Test
    void noCommandIsLostAndCommitsPauseForLessThanFiveRoundTrips() {
        final TestCluster cluster = led(0);
        long last = 0;
        for (int i = 0; i < 10; i++) {
            last = cluster.member(1).propose();
        }
        cluster.member(1).raft().transfer(2);
        cluster.members.forEach(TestMember::cycle);
        final Raft next = cluster.member(2).raft();
        int halves = 0;
        while (next.role() != Role.LEADER || next.commitIndex() < next.lastIndex()) {
            step(cluster);
            halves++;
        }
        assertTrue(next.commitIndex() > last, "a command was lost");
        assertTrue(halves < 10, halves + " half round trips");
    }

    /** Delivers all messages in flight, and runs each member for one duty cycle. */
    private static void step(final TestCluster cluster) {
        final List<Outbox.SentMessage> letters = new ArrayList<>();
        cluster.members.forEach(member -> letters.addAll(member.outbox.take()));
        letters.forEach(letter -> cluster.member(letter.to()).receive(letter));
        cluster.members.forEach(TestMember::cycle);
    }

    @Test
    void withoutATransferACandidateIsBoundByItsPromise() {
        final TestCluster cluster = led(TIMEOUT_MIN);
        final TestMember voter = cluster.member(2);
        assertEquals(List.of("to 3 vote refused term=1"),
                voter.onRequestVote(3, 2, voter.raft().lastIndex(), 1));
    }
}
