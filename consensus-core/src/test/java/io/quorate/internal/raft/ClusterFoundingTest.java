package io.quorate.internal.raft;

import static io.quorate.internal.raft.TestMember.HEARTBEAT;
import static io.quorate.internal.raft.TestMember.MS;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MAX;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.messages.AppendEntries;
import io.quorate.internal.messages.RequestVote;
import io.quorate.internal.messages.VoteReply;
import io.quorate.internal.raft.ClusterFounding.Answer;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.raft.Role;
import io.quorate.wire.EntryFrame;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Empty members found a cluster when all listed ones agree, or on an operator's order. */
class ClusterFoundingTest {
    private static final long LONG = 10 * TIMEOUT_MAX;

    /** Member 1 is a cluster of its own, and the empty members 2 and 3 list all three. */
    private static TestCluster standaloneBesideTwoEmpty() {
        final TestCluster cluster = TestCluster.of(new TestMember(1, 1)).run(2 * TIMEOUT_MAX);
        cluster.members.addAll(List.of(new TestMember(2, 3), new TestMember(3, 3)));
        return cluster;
    }

    private static Map<Integer, Answer> answersAt(final TestCluster cluster, final int id) {
        return cluster.member(id).raft().founding().answers();
    }

    private static TestMember withObserver(final int id) {
        return new TestMember(id, RaftConfig.of(TestMember.CLUSTER, id, Configuration.of(List.of(
                Configuration.Member.of(1, MemberRole.VOTER, ""),
                Configuration.Member.of(2, MemberRole.VOTER, ""),
                Configuration.Member.of(3, MemberRole.OBSERVER, ""))), HEARTBEAT, TIMEOUT_MIN,
                TIMEOUT_MAX, id));
    }

    @Test
    void membersThatAreAllThereFoundTheClusterWithoutAnyWait() {
        final TestCluster voters = TestCluster.of(3);
        voters.member(1).timeOut();
        assertEquals(List.of(1), voters.settle().leaders());
        final TestCluster mixed = TestCluster.of(withObserver(1), withObserver(2), withObserver(3));
        mixed.member(1).timeOut();
        assertEquals(List.of(1), mixed.settle().leaders());
    }

    @Test
    void aSoleVoterLeadsAtOnceAtItsFirstStartAndAfterARestart() {
        final TestMember sole = new TestMember(1, 1);
        assertEquals(Role.LEADER, sole.cycle().cycle().raft().role());
        sole.restart();
        assertEquals(Role.LEADER, sole.cycle().cycle().raft().role());
    }

    @Test
    void aFounderThatEndsBeforeItHasSentItsFirstEntryDoesNotWaitForTheLostLog() {
        final TestCluster cluster = standaloneBesideTwoEmpty().run(LONG);
        cluster.members.set(0, TestMember.withIdentity(1, 3, 2001));
        cluster.run(LONG);
        final TestMember founder = cluster.member(2);
        assertEquals(1, founder.raft().founding().logHolder());
        founder.order();
        for (int ms = 0; founder.raft().role() != Role.LEADER; ms++) {
            assertTrue(ms < 20_000, "no leader");
            cluster.deliver();
            cluster.members.forEach(member -> member.cycle(MS));
        }
        founder.cycle().restart();

        cluster.runUntil("commit", () -> cluster.member(3).raft().commitIndex() > 0);
        assertEquals(Role.LEADER, founder.raft().role());
    }

    @Test
    void twoOfThreeWaitForTheThirdAndFoundTheClusterAsSoonAsItAnswers() {
        final TestCluster cluster = TestCluster.of(3);
        cluster.isolate(1);
        assertEquals(List.of(), cluster.run(LONG).leaders());
        assertEquals(Map.of(1, Answer.SILENT, 3, Answer.EMPTY), answersAt(cluster, 2));
        assertEquals(0, cluster.member(2).raft().term());
        cluster.heal();
        assertEquals(1, cluster.run(HEARTBEAT + MS).leaders().size());
    }

    @Test
    void aSilentObserverIsWaitedForToo() {
        final TestCluster cluster =
                TestCluster.of(withObserver(1), withObserver(2), withObserver(3));
        cluster.isolate(3);
        assertEquals(List.of(), cluster.run(LONG).leaders());
    }

    @Test
    void anAnswerToThePreVoteDoesNotCountForTheVote() {
        final TestCluster cluster = TestCluster.of(3);
        cluster.member(1).timeOut();
        cluster.afterMessages(4, () -> cluster.isolate(3));      // two pre-votes, two replies
        cluster.settle();
        assertEquals(Role.CANDIDATE, cluster.member(1).raft().role());
        assertEquals(List.of(), cluster.run(LONG).leaders());
    }

    @Test
    void membersThatListDifferentMembersFoundNothingEvenByOrder() {
        final TestCluster cluster =
                TestCluster.of(new TestMember(1, 3), new TestMember(2, 3), new TestMember(3, 4));
        assertEquals(List.of(), cluster.run(LONG).leaders());
        assertEquals(Map.of(2, Answer.EMPTY, 3, Answer.LISTS_OTHERS), answersAt(cluster, 1));
        assertEquals(List.of(), cluster.found(1).leaders());
        assertFalse(cluster.member(1).raft().founding().isOrderOpen());
    }

    @Test
    void emptyMembersFoundNothingWhileTheOldOnePausesOrIsLate() {
        final TestCluster late = standaloneBesideTwoEmpty();
        late.isolate(1);
        assertEquals(List.of(1), late.run(LONG).leaders());
        final TestCluster pausing = standaloneBesideTwoEmpty().run(LONG);
        assertEquals(Answer.HAS_LOG, answersAt(pausing, 2).get(1));
        pausing.isolate(1);
        assertEquals(List.of(1), pausing.run(LONG).leaders());
    }

    @Test
    void aLogThatWasHeardOfIsRememberedOverARestartUntilAnOrder() {
        final TestCluster cluster = standaloneBesideTwoEmpty().run(LONG);
        cluster.members.set(0, TestMember.withIdentity(1, 3, 2001));
        cluster.members.set(2, TestMember.withIdentity(3, 3, 2003));
        cluster.member(2).restart();
        assertEquals(List.of(), cluster.run(LONG).leaders());
        assertEquals(1, cluster.member(2).raft().founding().logHolder());
        assertEquals(Answer.KNOWS_LOG, answersAt(cluster, 3).get(2));
        assertEquals(List.of(3), cluster.found(3).leaders());
        assertEquals(0, cluster.member(2).raft().founding().logHolder());
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void anOrderDoesNotLeaveOutAMemberThatAnyVoterKnowsToHaveALog(final int founder) {
        final TestCluster cluster = standaloneBesideTwoEmpty().run(LONG);
        cluster.isolate(1);
        cluster.members.set(2, TestMember.withIdentity(3, 3, 2003));     // only member 2 remembers

        assertEquals(List.of(1), cluster.run(LONG).found(founder).run(LONG).leaders());
    }

    @Test
    void aFirstEntryThatACrashTakesKeepsNobodyWaiting() {
        final TestMember member = new TestMember(2, 3).timeOut();
        final VoteReply reply = VoteReply.allocated();
        reply.speaker(TestMember.CLUSTER, 1, 1);
        final Outbox wire = new Outbox();
        wire.send(2, reply.hasLog(true).logVolatile(true));
        member.receive(wire.take().get(0));
        assertEquals(Answer.HAS_LOG, member.raft().founding().answers().get(1));
        assertEquals(0, member.raft().founding().logHolder());
    }

    @Test
    void anOrderNeedsAMajorityOfTheList() {
        final TestCluster cluster = TestCluster.of(5);
        List.of(3, 4, 5).forEach(cluster::isolate);
        assertEquals(List.of(), cluster.found(1).leaders());
        cluster.heal();
        List.of(4, 5).forEach(cluster::isolate);
        assertEquals(List.of(1), cluster.found(1).leaders());
    }

    @Test
    void anOrderFailsIfAnyMemberStillHearsTheOneWithALog() {
        final TestCluster cluster = standaloneBesideTwoEmpty();
        cluster.cut(1, 2);
        assertEquals(List.of(1), cluster.found(2).run(LONG).leaders());
        assertFalse(cluster.member(1).order());
    }

    @Test
    void anOrderThatFoundedNothingEnds() {
        final TestCluster cluster = TestCluster.of(3);
        List.of(2, 3).forEach(cluster::isolate);
        cluster.found(1).run(10_000 * MS).heal();
        cluster.isolate(3);
        assertEquals(List.of(), cluster.run(LONG).leaders());
    }

    /** Its first entries name no members, so it would count the votes by its file. */
    @Test
    void aNewcomerWithTheBeginningOfTheLogIsNotElectedByOtherNewcomers() {
        final TestCluster cluster = standaloneBesideTwoEmpty();
        cluster.isolate(1);
        final UnsafeBuffer body = new UnsafeBuffer(new byte[EntryFrame.HEADER_LENGTH]);
        EntryFrame.write(body, 0, 1, 1, EntryType.NO_OP, new UnsafeBuffer(0, 0), 0, 0);
        final AppendEntries message = AppendEntries.allocated();
        message.speaker(TestMember.CLUSTER, 1, 1);
        message.cluster(cluster.member(1).raft().cluster().identity(), true);
        final Outbox wire = new Outbox();
        wire.send(2, message.term(1).prev(0, 0), body, 0, body.capacity());
        cluster.member(2).receive(wire.take().get(0));
        cluster.member(2).cycle().restart();
        assertEquals(1, cluster.member(2).raft().lastIndex());
        assertEquals(List.of(1), cluster.run(LONG).leaders());
    }

    /** Builds up to 0e15c26a ask for votes without the answers of all, and send no digest. */
    @Test
    void anOlderBuildGetsAVoteOnlyOnceAllHaveAnsweredItAndItsOwnAnswersCount() {
        final TestMember voter = new TestMember(1, 3);
        final RequestVote request = RequestVote.allocated();
        request.speaker(TestMember.CLUSTER, 2, 1);
        final Outbox wire = new Outbox();
        wire.send(1, request.term(1));
        voter.receive(wire.take().get(0));
        assertTrue(voter.cycle().outbox.take().get(0).read(new VoteReply()).remainingNs() > 0);
        assertEquals(List.of("to 2 vote granted term=1"), voter.onRequestVote(2, 1, 0, 0));
        assertEquals(Role.LEADER, new TestMember(1, 3).becomeLeader().raft().role());
    }
}
