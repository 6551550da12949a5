package io.quorate.internal.raft;

import static io.quorate.internal.raft.TestMember.HEARTBEAT;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MAX;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.messages.RequestVote;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A member that has cut acknowledged entries off its damaged log. */
class RepairTest {
    private TestCluster cluster;
    private long kept;

    private void found(final int members) {
        cluster = TestCluster.of(members).elect(1).run(5 * HEARTBEAT);
        kept = cluster.member(1).raft().lastIndex();
    }

    private long commit() {
        final long index = cluster.member(1).propose();
        cluster.run(2 * HEARTBEAT);
        assertEquals(index, cluster.member(1).raft().commitIndex());
        return index;
    }

    private TestMember cut(final int id) {
        final TestMember member = cluster.member(id);
        member.log.truncateFrom(kept + 1);
        member.votes.isRepairing = true;
        member.restart();
        return member;
    }

    private boolean canRestore(final int asked, final long identity, final long term) {
        final RequestVote inquiry = RequestVote.allocated().identity(identity).term(term);
        inquiry.speaker(TestMember.CLUSTER, 2, 1);
        return cluster.member(asked).raft().repair().canRestore(inquiry);
    }

    @Test
    void theLeaderRestoresTheMemberInTheSameTermAndHistory() {
        found(3);
        commit();
        final long term = cluster.member(1).raft().term();
        final TestMember damaged = cut(2);

        cluster.run(5 * HEARTBEAT);

        assertFalse(damaged.votes.isRepairing);
        assertEquals(cluster.member(1).log.terms(), damaged.log.terms());
        assertEquals(term, cluster.leader().raft().term());
        assertEquals(0, damaged.raft().membership().historyIndex());
    }

    @Test
    void nobodyIsElectedWithoutTheEntryThatOnlyTheAbsentLeaderHas() {
        found(3);
        cluster.isolate(3);
        final long index = commit();
        cluster.heal();
        cluster.isolate(1);
        cut(2).restart();

        assertEquals(List.of(), cluster.run(50 * TIMEOUT_MAX).leaders());

        cluster.heal();
        cluster.runUntil("the repair", () -> !cluster.member(2).votes.isRepairing);
        assertTrue(cluster.member(2).raft().lastIndex() > index);
    }

    @Test
    void ofTwoVotersTheOtherIsElectedAndRestoresIt() {
        found(2);
        commit();
        cluster.isolate(2);
        cluster.run(3 * TIMEOUT_MAX);
        assertTrue(canRestore(1, cluster.member(2).votes.identity(), 2));
        final TestMember damaged = cut(2);
        cluster.heal();

        cluster.runUntil("the repair", () -> !damaged.votes.isRepairing).run(5 * HEARTBEAT);

        assertEquals(List.of(1), cluster.leaders());
        assertEquals(cluster.member(1).log.terms(), damaged.log.terms());
        assertEquals(0, damaged.raft().membership().historyIndex());
    }

    @Test
    void ofTwoVotersTheOtherIsElectedEvenIfTheCutLogIsStillLonger() {
        found(2);
        cluster.isolate(2);
        kept = cluster.member(1).propose();
        cluster.member(1).propose();
        cluster.run(3 * TIMEOUT_MAX);
        final TestMember damaged = cut(1);
        cluster.heal();

        cluster.runUntil("the repair", () -> !damaged.votes.isRepairing);

        assertEquals(List.of(2), cluster.leaders());
    }

    @Test
    void aLossThatWasAcceptedEarlierBeginsNoSecondHistory() {
        found(2);
        cluster.member(2).votes.acceptLoss();
        cluster.member(2).restart();
        cluster.run(20 * TIMEOUT_MAX);
        final long history = cluster.member(1).raft().membership().historyIndex();
        cluster.isolate(2);
        cluster.run(3 * TIMEOUT_MAX);
        final TestMember damaged = cut(2);
        cluster.heal();

        cluster.runUntil("the repair", () -> !damaged.votes.isRepairing);

        assertEquals(history, cluster.member(1).raft().membership().historyIndex());
    }

    private void losePower() {
        for (int id = 1; id <= 3; id++) {
            cluster.member(id).votes.isEndInDoubt = true;
            cluster.member(id).restart();
        }
    }

    @Test
    void afterAPowerFailureAllVotersElectALeaderAtOnceAndEndTheirDoubts() {
        found(3);
        commit();
        losePower();
        cluster.run(2 * TIMEOUT_MAX);

        assertEquals(0, cluster.leader().raft().membership().historyIndex());
        assertTrue(IntStream.of(1, 2, 3).noneMatch(id -> cluster.member(id).votes.isEndInDoubt));
    }

    @Test
    void afterAPowerFailureAMajorityWaitsForTheVoterThatMayHaveALostEntry() {
        found(3);
        cluster.isolate(3);
        final long index = commit();
        final long term = cluster.member(1).raft().term();
        cluster.heal();
        cluster.isolate(1);
        cluster.member(2).log.truncateFrom(index);
        losePower();
        assertEquals(List.of(), cluster.run(19 * TIMEOUT_MAX).leaders());

        cluster.heal();
        assertEquals(List.of(1), cluster.run(3 * TIMEOUT_MAX).leaders());
        assertEquals(term, cluster.member(2).raft().state.log.termAt(index));
    }

    @Test
    void afterAPowerFailureAMajorityGoesOnInTheSameHistoryIfAVoterStaysAway() {
        for (int away = 1; away <= 3; away++) {
            found(3);
            commit();
            cluster.isolate(away);
            losePower();
            cluster.run(23 * TIMEOUT_MAX);

            assertEquals(0, cluster.leader().raft().membership().historyIndex());
        }
    }

    @Test
    void aDoubtThatALeaderHasEndedDelaysNoFailover() {
        found(3);
        commit();
        cluster.member(2).votes.isEndInDoubt = true;
        cluster.member(2).restart();
        cluster.run(5 * HEARTBEAT);
        cluster.isolate(1);

        assertTrue(cluster.run(3 * TIMEOUT_MAX).leaders().stream().anyMatch(id -> id != 1));
    }

    @Test
    void theCommittedMembersAreKeptOutsideTheLog() {
        found(3);

        assertEquals(cluster.member(1).raft().configuration(),
                LastResort.decode(cluster.member(2).votes.members));
    }

    @Test
    void onlyALeaderOfTheSameHistoryThatNamesTheStorageOffersARepair() {
        found(3);
        final long identity = cluster.member(2).votes.identity();

        assertTrue(canRestore(1, identity, 2));
        assertFalse(canRestore(3, identity, 2), "a follower");
        assertFalse(canRestore(1, identity + 1, 2), "another disk");
        assertFalse(canRestore(1, identity, 5_000), "a member that was recovered since");
    }
}
