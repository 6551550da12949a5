package io.quorate.internal.raft;

import static io.quorate.internal.raft.TestMember.HEARTBEAT;
import static io.quorate.internal.raft.TestMember.MS;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MAX;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.messages.RequestVote;
import io.quorate.raft.Role;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Elections beyond the paper: pre-vote, leader stickiness, check-quorum. */
class ElectionTest {
    @Test
    void aMemberThatReturnsAfterALongPartitionDisturbsNobody() {
        final TestCluster cluster = TestCluster.of(3).elect(1).run(10 * HEARTBEAT);
        cluster.isolate(3);
        cluster.run(100 * TIMEOUT_MIN);
        cluster.heal();
        cluster.run(10 * TIMEOUT_MIN);
        assertEquals(List.of(1), cluster.leaders());
        assertTrue(cluster.members.stream().allMatch(m -> m.raft().term() == 1));
        assertEquals(cluster.member(1).raft().commitIndex(),
                cluster.member(3).raft().commitIndex());
    }

    @Test
    void aMemberThatCanSendButNotReceiveDisturbsNobody() {
        final TestCluster cluster = TestCluster.of(3).elect(1).run(10 * HEARTBEAT);
        cluster.cut(1, 3);
        cluster.run(20 * TIMEOUT_MIN);
        assertEquals(List.of(1), cluster.leaders());
        assertEquals(1, cluster.member(1).raft().term());
    }

    @Test
    void anyMixOfTermsAndLogsElectsALeaderOnceAllLinksWork() {
        final SplittableRandom random = new SplittableRandom(7);
        for (int round = 0; round < 300; round++) {
            final int n = 3 + random.nextInt(4);
            final TestMember[] members = new TestMember[n];
            for (int id = 1; id <= n; id++) {
                final long[] terms = LongStream.generate(() -> 1 + random.nextInt(4))
                        .limit(random.nextInt(6)).sorted().toArray();
                members[id - 1] = new TestMember(id,
                        TestMember.config(id, n, random.nextLong(), 0), terms);
                members[id - 1].votes.in(5 + random.nextInt(6), 0);
                members[id - 1].open();
            }
            final TestCluster cluster = TestCluster.of(members).run(10 * TIMEOUT_MAX);
            assertEquals(1, cluster.leaders().size(), "round " + round);
        }
    }

    @Test
    void aPreVoteForAShorterLogIsRefusedAndOneForACurrentLogIsNot() {
        final TestMember voter = new TestMember(1, 3, 1, 2);
        assertEquals(List.of("to 2 pre-vote refused term=2"),
                voter.onRequestVote(2, 3, 1, 1, true));
        assertEquals(List.of("to 2 pre-vote granted term=2"),
                voter.onRequestVote(2, 3, 2, 2, true));
        assertEquals(List.of("to 3 pre-vote granted term=2"),
                voter.onRequestVote(3, 3, 2, 2, true));
        assertEquals(0, voter.raft().votedFor());
    }

    @Test
    void aPreVoteOfAnOldTermIsAnsweredWithTheNewerOneWhichIsAdopted() {
        final TestMember asker = new TestMember(1, 3, 1);
        asker.timeOut();
        final TestMember voter = new TestMember(2, 3, 1);
        voter.votes.in(9, 0);
        voter.open();
        asker.outbox.take().stream().filter(letter -> letter.to() == 2).forEach(voter::receive);
        voter.cycle().outbox.take().forEach(asker::receive);
        assertEquals(9, asker.cycle().raft().term());
    }

    @Test
    void noVoteIsGrantedWhileThereIsALeader() {
        final TestMember voter = new TestMember(1, 3);
        voter.onAppendEntries(2, 1, 0, 0, 0);
        assertEquals(List.of("to 3 pre-vote refused term=1"),
                voter.onRequestVote(3, 2, 9, 9, true));
        assertEquals(List.of("to 3 vote refused term=1"), voter.onRequestVote(3, 2, 9, 9));
        voter.cycle(TIMEOUT_MAX).sent();
        assertEquals(List.of("to 3 vote granted term=2"), voter.onRequestVote(3, 2, 9, 9));
    }

    @Test
    void aLeaderInContactWithAQuorumRefusesVotesAndKeepsItsTerm() {
        final TestMember leader = new TestMember(1, 3).becomeLeader();
        assertEquals(List.of("to 3 vote refused term=1"), leader.onRequestVote(3, 7, 9, 9));
        assertEquals(Role.LEADER, leader.raft().role());
    }

    @Test
    void aLeaderWithoutAQuorumStepsDownWithinOneTimeout() {
        for (long phase = 0; phase < 2 * TIMEOUT_MIN; phase += TIMEOUT_MIN / 20) {
            final TestCluster cluster = TestCluster.of(3).elect(1).run(3 * TIMEOUT_MIN + phase);
            cluster.isolate(1);
            cluster.run(TIMEOUT_MIN + 2 * MS);
            assertEquals(Role.FOLLOWER, cluster.member(1).raft().role(), "phase " + phase);
            assertEquals(0, cluster.member(1).raft().leaderId());
        }
    }

    @Test
    void aSingleMemberElectsItselfAndCommitsWithoutMessages() {
        final TestMember alone = new TestMember(1, 1).timeOut().cycle();
        alone.propose();
        alone.cycle().cycle(MS);
        assertEquals(Role.LEADER, alone.raft().role());
        assertEquals(alone.raft().lastIndex(), alone.raft().commitIndex());
        assertEquals(List.of(), alone.sent());
    }

    @Test
    void aLostVoteRequestIsSentAgain() {
        final TestMember member = new TestMember(1, 3).timeOut();
        assertEquals(2, member.sent().size());
        assertEquals(2, member.cycle(HEARTBEAT).sent().size());
    }

    @Test
    void aVoteForAnEarlierElectionDoesNotCount() {
        final TestMember member = new TestMember(1, 5).timeOut();
        final Outbox.SentMessage first = member.outbox.take().get(0);
        member.timeOut();
        final RequestVote asked = first.read(new RequestVote());
        member.onVoteReply(2, 0, true, asked).onVoteReply(3, 0, true, asked).cycle();
        assertEquals(Role.PRE_CANDIDATE, member.raft().role());
    }
}
