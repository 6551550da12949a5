package io.quorate.internal.raft;

import static io.quorate.internal.raft.RoleChangeReason.ELECTION_TIMEOUT;
import static io.quorate.internal.raft.RoleChangeReason.FORCED_BOOTSTRAP;
import static io.quorate.internal.raft.RoleChangeReason.LEADER_FOUND;
import static io.quorate.internal.raft.RoleChangeReason.LEADER_PROCESS_ENDED;
import static io.quorate.internal.raft.RoleChangeReason.LEADER_SILENT;
import static io.quorate.internal.raft.RoleChangeReason.LOG_DAMAGED;
import static io.quorate.internal.raft.RoleChangeReason.LOG_EXISTS;
import static io.quorate.internal.raft.RoleChangeReason.NEWER_TERM;
import static io.quorate.internal.raft.RoleChangeReason.NO_LONGER_VOTER;
import static io.quorate.internal.raft.RoleChangeReason.QUORUM_LOST;
import static io.quorate.internal.raft.RoleChangeReason.STARTED;
import static io.quorate.internal.raft.RoleChangeReason.TRANSFER;
import static io.quorate.internal.raft.RoleChangeReason.VOTES_GRANTED;
import static io.quorate.internal.raft.RoleChangeReason.VOTES_REFUSED;
import static io.quorate.internal.raft.RoleChangeReason.YIELDED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.quorate.raft.Role;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each change of role names its reason. {@link SlowProgressTest} has the stalled leader. */
class RoleChangeReasonTest extends MembershipTestCluster {
    private final TestMember first = cluster.member(1);
    private final TestMember second = cluster.member(2);
    private final TestMember third = cluster.member(3);

    @Test
    void theFirstElectionLosesNoLeader() {
        final TestMember member = new TestMember(1, 3, 1);
        assertRole(member, Role.FOLLOWER, STARTED);
        assertRole(member.timeOut(), Role.PRE_CANDIDATE, ELECTION_TIMEOUT);
        assertRole(first, Role.LEADER, VOTES_GRANTED);
        assertRole(second, Role.FOLLOWER, LEADER_FOUND);
        cluster.members.forEach(each -> assertNull(each.raft().status().lastLeaderLoss()));
    }

    @Test
    void aSilentLeaderStaysTheReasonThroughLaterElections() {
        final long silentNs = second.timeOut().nowNs() - second.raft().status().leaderHeardNs();
        assertRole(second, Role.PRE_CANDIDATE, LEADER_SILENT);
        assertRole(second.timeOut(), Role.PRE_CANDIDATE, ELECTION_TIMEOUT);
        assertEquals(new LeaderLoss(1, 1, LEADER_SILENT, silentNs),
                second.raft().status().lastLeaderLoss());
    }

    @Test
    void aMemberThatStartsNoElectionAlsoBlamesTheSilence() {
        second.raft().onFitness(Fitness.UNFIT);
        assertRole(second.timeOut(), Role.FOLLOWER, LEADER_SILENT);
        awaitLoss(second, LEADER_SILENT);
    }

    @Test
    void candidateAndVoterBothKnowThatTheProcessEnded() {
        cluster.isolate(1);
        second.raft().onConnectionLost(1);
        third.raft().onConnectionLost(1);
        awaitLoss(second, LEADER_PROCESS_ENDED);
        awaitLoss(third, LEADER_PROCESS_ENDED);
    }

    @Test
    void leaderAndTargetKnowOfATransferAndOthersSeeANewerTerm() {
        first.raft().transfer(2);
        awaitLoss(first, TRANSFER);
        awaitLoss(second, TRANSFER);
        awaitLoss(third, NEWER_TERM);
    }

    @Test
    void aTransferThatHasAskedNobodyDoesNotExplainANewerTerm() {
        first.raft().transfer(2);
        awaitLoss(first.onAppendReply(3, 2, 0), NEWER_TERM);
    }

    @Test
    void anIsolatedLeaderLosesItsQuorumEvenDuringATransfer() {
        cluster.isolate(1);
        cluster.run(TestMember.TIMEOUT_MIN / 2);
        assertEquals(1, first.raft().transfer(2));
        awaitLoss(first, QUORUM_LOST);
    }

    @Test
    void aLeaderStepsDownForADamagedEntry() {
        final long index = first.propose();
        first.raft().storedDamage().onDamagedEntries(index, index);
        awaitLoss(first, LOG_DAMAGED);
    }

    @Test
    void aRemovedLeaderWithoutASuccessorIsNoLongerAVoter() {
        second.raft().onFitness(Fitness.UNFIT);
        third.raft().onFitness(Fitness.UNFIT);
        change(members -> members.remove(1));
        awaitLoss(first, NO_LONGER_VOTER);
    }

    @Test
    void aCandidateWithAnOldLogIsRefused() {
        final TestMember behind = new TestMember(1, 3, 1).timeOut();
        TestCluster.of(behind, new TestMember(2, 3, 1, 1), new TestMember(3, 3, 1, 1)).settle();
        assertRole(behind, Role.FOLLOWER, VOTES_REFUSED);
    }

    @Test
    void anEmptyCandidateLearnsOfALog() {
        final TestMember empty = new TestMember(1, 3);
        empty.votes.in(1, 0);                        // or the answer would bring a newer term
        empty.open();
        TestCluster.of(empty.timeOut(), new TestMember(2, 3, 1)).settle();
        assertRole(empty, Role.FOLLOWER, LOG_EXISTS);
    }

    @Test
    void anOperatorStartsAnElection() {
        final TestMember empty = new TestMember(1, 3).cycle();
        empty.order();
        assertRole(empty, Role.PRE_CANDIDATE, FORCED_BOOTSTRAP);
    }

    @Test
    void aPreCandidateYieldsToAPreferredMember() {
        final TestMember member = new TestMember(3, 5);
        member.onAppendEntries(1, 1, 0, 0, 0);
        member.raft().onConnectionLost(1);
        member.cycle().timeOut().onRequestVote(2, 2, 0, 0, true);
        assertRole(member, Role.FOLLOWER, YIELDED);
    }

    private static void assertRole(final TestMember member, final Role role,
            final RoleChangeReason reason) {
        assertEquals(List.of(role, reason),
                List.of(member.raft().role(), member.raft().state.roleReason()));
    }

    private void awaitLoss(final TestMember member, final RoleChangeReason reason) {
        final RaftStatusView status = member.raft().status();
        cluster.runUntil("loss of the leader", () -> status.leaderLosses() == 1);
        final LeaderLoss loss = status.lastLeaderLoss();
        assertEquals(List.of(1, 1L, reason), List.of(loss.leaderId(), loss.term(), loss.reason()));
    }
}
