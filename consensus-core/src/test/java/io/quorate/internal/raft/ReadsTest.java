package io.quorate.internal.raft;

import static io.quorate.internal.raft.TestMember.HEARTBEAT;
import static io.quorate.internal.raft.TestMember.MS;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MAX;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.frames.MessageType;
import io.quorate.raft.Role;
import io.quorate.raft.TransferOutcome;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What confirms a read, and what does not (thesis §6.4), at the leader and elsewhere. */
class ReadsTest {
    /** Three members that have done nothing for a while, led by the first. */
    private static TestCluster led() {
        return TestCluster.of(3).elect(1).run(5 * HEARTBEAT);
    }

    private static List<Outbox.SentMessage> appends(final TestMember leader) {
        return leader.outbox.take().stream()
                .filter(letter -> letter.type() == MessageType.APPEND_ENTRIES).toList();
    }

    @Test
    void onlyAHeartbeatRoundSentAfterAReadConfirmsIt() {
        final TestCluster cluster = led();
        final TestMember leader = cluster.member(1).cycle(HEARTBEAT);
        final List<Outbox.SentMessage> earlier = appends(leader);
        final long number = leader.raft().reads().join(false);
        earlier.forEach(letter -> cluster.member(letter.to()).receive(letter));
        cluster.member(2).cycle();
        cluster.member(3).cycle();
        cluster.member(2).outbox.take().forEach(leader::receive);
        cluster.member(3).outbox.take().forEach(leader::receive);
        leader.cycle();
        assertTrue(leader.raft().reads().confirmed() < number, "confirmed by an earlier round");
        leader.cycle();                                          // begins the one that it waits for
        cluster.settle();
        assertEquals(number, leader.raft().reads().confirmed());
    }

    @Test
    void aRoundStartsAtOnceAndManyReadsShareIt() {
        final TestCluster cluster = led();
        final TestMember leader = cluster.member(1);
        leader.outbox.take();
        final Reads reads = leader.raft().reads();
        final long number = reads.join(false);
        assertEquals(number, reads.join(true));
        assertEquals(2, appends(leader.cycle()).size());
        assertEquals(List.of(), appends(leader.cycle()), "said twice");
        assertEquals(number + 1, reads.join(false));
    }

    @Test
    void readsThatArriveDuringARoundShareTheNextOne() {
        final TestMember leader = led().member(1);
        leader.outbox.take();
        final Reads reads = leader.raft().reads();
        reads.join(false);
        assertEquals(2, appends(leader.cycle()).size());
        final long next = reads.join(false);
        assertEquals(List.of(), appends(leader.cycle()), "a round for each lot");
        assertEquals(next, reads.join(false));
        assertEquals(2, appends(leader.cycle(LeaderLease.ROUND_SPACING_NS)).size());
    }

    @Test
    void aClientAnsweredByOneRoundCanJoinTheNext() {
        final TestCluster cluster = led();
        final TestMember leader = cluster.member(1);
        leader.outbox.take();
        final Reads reads = leader.raft().reads();
        final long first = reads.join(false);
        final List<Outbox.SentMessage> round = appends(leader.cycle());
        final long next = reads.join(false);                     // while that round is under way
        for (final Outbox.SentMessage letter : round) {
            cluster.member(letter.to()).receive(letter);
            cluster.member(letter.to()).cycle().outbox.take().forEach(leader::receive);
        }
        assertEquals(List.of(), appends(leader.cycle()), "before they had a chance to ask again");
        assertEquals(first, reads.confirmed());
        assertEquals(next, reads.join(false));
        assertEquals(2, appends(leader.cycle()).size());
    }

    @Test
    void onlyAQuorumConfirmsReads() {
        final TestCluster cluster = TestCluster.of(5).elect(1).run(5 * HEARTBEAT);
        final TestMember leader = cluster.member(1);
        final long number = leader.raft().reads().join(false);
        for (final int cut : List.of(3, 4, 5)) {
            cluster.isolate(cut);
        }
        leader.cycle();
        cluster.settle();
        assertTrue(leader.raft().reads().confirmed() < number);
        cluster.heal();
        cluster.isolate(4);
        cluster.isolate(5);
        cluster.run(2 * HEARTBEAT);
        assertTrue(leader.raft().reads().confirmed() >= number);
    }

    @Test
    void aNewLeaderAnswersReadsAfterApplyingItsFirstEntry() {
        final TestCluster cluster = led();
        final long lastOfOld = cluster.member(1).raft().lastIndex();
        cluster.isolate(1);
        cluster.run(3 * TIMEOUT_MAX);
        final int next = cluster.leaders().get(0);
        final Reads reads = cluster.member(next).raft().reads();
        final long number = reads.join(false);
        cluster.member(next).cycle();
        cluster.settle();
        assertTrue(reads.confirmed() >= number);
        assertTrue(reads.readIndex() > lastOfOld, "its own first entry is not covered");
    }

    @Test
    void theReadIndexCoversTheLeadersFirstEntryBeforeItIsCommitted() {
        final TestMember leader = new TestMember(1, TestMember.config(1, 3, 1, 0), 1, 1, 1)
                .becomeLeader();
        assertEquals(0, leader.raft().commitIndex());
        assertEquals(4, leader.raft().reads().leaseIndex());
    }

    @Test
    void waitingReadsAreInvalidAfterALossOfLeadership() {
        final TestCluster cluster = led();
        final TestMember leader = cluster.member(1);
        final Reads reads = leader.raft().reads();
        reads.join(false);
        final long epoch = reads.epoch();
        cluster.isolate(1);
        cluster.run(2 * TIMEOUT_MAX);
        assertNotEquals(Role.LEADER, leader.raft().role());
        assertNotEquals(epoch, reads.epoch());
        assertEquals(0, reads.confirmed());
        assertEquals(Raft.NOT_LEADER, reads.join(false));
    }

    @Test
    void aSingleMemberConfirmsItsReadsItself() {
        final TestMember alone = new TestMember(1, 1);
        alone.timeOut();
        alone.cycle().cycle();
        final long number = alone.raft().reads().join(false);
        alone.cycle();
        assertEquals(number, alone.raft().reads().confirmed());
    }

    @Test
    void noMoreRoundsAreInFlightThanReadsNeed() {
        final TestMember leader = new TestMember(1, 3).becomeLeader();
        for (int i = 0; i < 100; i++) {
            leader.raft().reads().join(false);
            leader.cycle();
        }
        assertTrue(appends(leader).size() <= 2 * (LeaderLease.ROUNDS_IN_FLIGHT_MAX + 1));
    }

    // ---- elsewhere -----------------------------------------------------------------------------

    @Test
    void aFollowerAsksOnceForAllReadsAndUsesTheLeadersReadIndex() {
        final TestCluster cluster = led();
        cluster.member(1).propose();
        cluster.member(1).cycle();
        cluster.settle();
        final TestMember follower = cluster.member(2);
        final Reads reads = follower.raft().reads();
        final long number = reads.join(false);
        assertEquals(number, reads.join(false));
        assertEquals(List.of("to 1 read? term=1 number=1"), follower.cycle().sent());
        assertEquals(number + 1, reads.join(false));
        assertEquals(List.of(), follower.cycle().sent(), "a second question while one is open");
    }

    @Test
    void aLostReadRequestOrReplyIsSentAgain() {
        final TestCluster cluster = led();
        final TestMember follower = cluster.member(2);
        final Reads reads = follower.raft().reads();
        final long number = reads.join(false);
        follower.cycle().sent();                                     // lost
        cluster.cut(1, 2);
        cluster.run(HEARTBEAT);                                      // asked; the answer is lost
        assertEquals(0, reads.confirmed());
        cluster.heal();
        cluster.run(2 * HEARTBEAT);
        assertEquals(number, reads.confirmed());
        assertEquals(cluster.member(1).raft().commitIndex(), reads.readIndex());
        assertEquals(reads.readIndex(), follower.raft().commitIndex(), "it waits for a heartbeat");
    }

    @Test
    void aReplyToAnOldReadRequestConfirmsNoNewerOne() {
        final TestCluster cluster = led();
        final TestMember follower = cluster.member(2);
        final Reads reads = follower.raft().reads();
        final long first = reads.join(false);
        follower.cycle();
        cluster.settle();
        assertEquals(first, reads.confirmed());
        final List<Outbox.SentMessage> question = cluster.member(3).outbox.take();
        assertEquals(List.of(), question);
        reads.join(false);
        cluster.member(1).outbox.take();
        assertEquals(first, reads.confirmed());
    }

    @Test
    void aFollowerWithoutALeaderRefusesReads() {
        assertEquals(Raft.NOT_LEADER, new TestMember(1, 3).raft().reads().join(false));
    }

    // ---- by lease ------------------------------------------------------------------------------

    private static TestCluster promising() {
        return TestCluster.of(new TestMember(1, TestMember.config(1, 3, 1, TIMEOUT_MIN)),
                new TestMember(2, TestMember.config(2, 3, 2, TIMEOUT_MIN)),
                new TestMember(3, TestMember.config(3, 3, 3, TIMEOUT_MIN)));
    }

    private static boolean holdsLease(final TestMember member) {
        return member.raft().reads().holdsLease(member.nowNs());
    }

    @Test
    void aLeaseLastsNineTenthsOfThePromiseFromTheSendingOfTheRound() {
        final TestCluster cluster = promising().elect(1).run(5 * HEARTBEAT);
        final TestMember leader = cluster.member(1);
        assertTrue(holdsLease(leader));
        cluster.isolate(1);
        cluster.run(TIMEOUT_MIN * 9 / 10 - 2 * HEARTBEAT);
        assertTrue(holdsLease(leader));
        cluster.run(3 * HEARTBEAT);
        assertFalse(holdsLease(leader));
    }

    @Test
    void withoutAPromiseThereIsNoLease() {
        assertFalse(holdsLease(led().member(1)));
    }

    @Test
    void aNewLeaderHoldsNoLeaseBeforeAQuorumHasAnswered() {
        final TestMember leader = new TestMember(1, TestMember.config(1, 3, 1, TIMEOUT_MIN))
                .becomeLeader();
        assertEquals(Role.LEADER, leader.raft().role());
        assertFalse(holdsLease(leader));
    }

    @Test
    void afterTheClockStoodStillOnlyNewRoundsRenewTheLease() {
        final TestCluster cluster = promising().elect(1).run(5 * HEARTBEAT);
        final TestMember leader = cluster.member(1);
        leader.raft().reads().distrustClock();
        assertFalse(holdsLease(leader));
        cluster.run(2 * HEARTBEAT);
        assertTrue(holdsLease(leader));
    }

    @Test
    void aTransferEndsTheLeaseForTheRestOfTheTerm() {
        final TestCluster cluster = promising().elect(1).run(5 * HEARTBEAT);
        final TestMember leader = cluster.member(1);
        cluster.cut(1, 2);
        assertTrue(leader.raft().transfer(2) > 0);
        leader.cycle();
        assertFalse(holdsLease(leader));
        cluster.heal();
        leader.outbox.take();                                        // TimeoutNow is lost
        cluster.cut(1, 2);
        cluster.run(TIMEOUT_MIN + HEARTBEAT);
        cluster.heal();
        cluster.run(3 * HEARTBEAT);
        assertEquals(TransferOutcome.ABORTED, leader.raft().transferOutcome());
        assertEquals(Role.LEADER, leader.raft().role());
        assertFalse(holdsLease(leader));
    }

    @Test
    void aFollowersReadByLeaseNeedsNoRound() {
        final TestCluster cluster = promising().elect(1).run(5 * HEARTBEAT);
        final TestMember follower = cluster.member(2);
        final long number = follower.raft().reads().join(true);
        follower.cycle();
        final List<Outbox.SentMessage> question = follower.outbox.take();
        assertEquals("to 1 read by lease? term=1 number=1", question.get(0).toString());
        final TestMember leader = cluster.member(1);
        leader.receive(question.get(0));
        final List<Outbox.SentMessage> said = leader.cycle(MS).outbox.take();
        assertEquals(1, said.stream().filter(l -> l.type() == MessageType.READ_REPLY).count());
        assertEquals(0, said.stream().filter(l -> l.type() == MessageType.APPEND_ENTRIES).count());
        said.forEach(follower::receive);
        assertEquals(number, follower.raft().reads().confirmed());
    }
}
