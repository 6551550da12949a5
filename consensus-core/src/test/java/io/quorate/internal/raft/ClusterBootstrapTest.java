package io.quorate.internal.raft;

import static io.quorate.internal.raft.TestMember.HEARTBEAT;
import static io.quorate.internal.raft.TestMember.MS;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MAX;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.messages.AppendEntries;
import io.quorate.raft.ChangeState;
import io.quorate.raft.MembershipChange;
import io.quorate.wire.EntryFrame;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Members with empty logs can start a cluster, but never a second one beside the first. */
class ClusterBootstrapTest {
    private static final int COMMANDS = 10;

    /** Member 1 leads, and members 2 and 3 have lost committed entries with their disks. */
    private static TestCluster withTwoLostDisks() {
        final TestCluster cluster = TestCluster.of(3).elect(1).run(5 * HEARTBEAT);
        for (int i = 0; i < COMMANDS; i++) {
            cluster.member(1).propose();
            cluster.run(MS);
        }
        cluster.member(1).restart();
        cluster.members.set(1, TestMember.withIdentity(2, 3, 2002));
        cluster.members.set(2, TestMember.withIdentity(3, 3, 2003));
        return cluster;
    }

    @Test
    void twoMembersWithLostDisksElectNobodyWhileTheThirdAnswers() {
        final TestCluster cluster = withTwoLostDisks().run(50 * TIMEOUT_MAX);
        assertEquals(List.of(), cluster.leaders());
        assertTrue(cluster.member(1).raft().lastIndex() > COMMANDS);
        assertEquals(0, cluster.member(2).raft().lastIndex());
        assertEquals(0, cluster.member(3).raft().lastIndex());
    }

    @Test
    void theCandidateNeedNotReachTheMemberThatHasALog() {
        final TestCluster cluster = withTwoLostDisks();
        cluster.cut(2, 1);
        cluster.cut(1, 2);
        cluster.run(50 * TIMEOUT_MAX);
        assertEquals(List.of(), cluster.leaders());
    }

    /** By a wrong order they start a second cluster, which never mixes with the first. */
    @Test
    void aMemberWithCommittedEntriesNeverFollowsAnotherCluster() {
        final TestCluster cluster = withTwoLostDisks();
        cluster.isolate(1);
        cluster.found(2);
        assertEquals(1, cluster.leaders().size());
        final List<Long> log = cluster.member(1).log.terms();
        cluster.heal();
        cluster.run(50 * TIMEOUT_MAX);
        assertEquals(log, cluster.member(1).log.terms());
        assertEquals(0, cluster.member(1).raft().leaderId());
        assertTrue(cluster.member(1).raft().cluster().foreignMember() > 1);
    }

    @Test
    void aRestartedMemberRefusesAnotherClustersLeaderFromItsFirstMessageOn() {
        final TestMember member = TestCluster.of(3).elect(1).run(5 * HEARTBEAT).member(1);
        final long identity = member.raft().cluster().identity();
        final List<Long> log = member.log.terms();
        member.restart();
        final UnsafeBuffer body = new UnsafeBuffer(new byte[EntryFrame.HEADER_LENGTH]);
        EntryFrame.write(body, 0, 1, 9, EntryType.COMMAND, new UnsafeBuffer(0, 0), 0, 0);
        final AppendEntries message = AppendEntries.allocated();
        message.speaker(TestMember.CLUSTER, 2, 1);
        message.cluster(identity + 1, true);
        final Outbox wire = new Outbox();
        wire.send(1, message.term(9).prev(0, 0), body, 0, body.capacity());
        member.receive(wire.take().get(0));
        assertEquals(log, member.cycle().log.terms());
        assertEquals(2, member.raft().cluster().foreignMember());
    }

    @Test
    void aMemberThatStartsLateHelpsTheOthersToAMajority() {
        final TestCluster cluster = TestCluster.of(3);
        cluster.isolate(3);
        cluster.found(1);
        final int first = cluster.leaders().get(0);
        cluster.member(first).propose();
        cluster.run(5 * HEARTBEAT);
        cluster.heal();
        cluster.isolate(first);                           // fails when the third starts
        cluster.members.set(2, new TestMember(3, 3));
        cluster.run(3 * TIMEOUT_MAX);
        assertTrue(cluster.leaders().contains(3 - first), "" + cluster.leaders());
        assertTrue(cluster.member(3).raft().lastIndex() > 0);
    }

    /** One was removed while it was down, the other waits to join with an empty disk. */
    @Test
    void aRemovedMemberStartsNoNewClusterWithAJoiningOne() {
        final TestCluster cluster = TestCluster.of(3);
        cluster.isolate(3);
        cluster.elect(1).run(TIMEOUT_MIN + 5 * HEARTBEAT);
        for (final int id : new int[] {3, 2}) {
            final Raft leader = cluster.member(1).raft();
            cluster.runUntil("chance for a change", () -> leader.change(MembershipChange.of(
                    leader.configuration(), leader.configurationIndex()).remove(id)) > 0);
            cluster.runUntil("end of the change", () -> leader.changeState() == ChangeState.DONE);
        }
        final long committed = cluster.member(1).raft().commitIndex();
        cluster.heal();
        cluster.members.set(1, TestMember.joining(2));
        cluster.members.set(2, new TestMember(3, 3));
        cluster.run(50 * TIMEOUT_MAX);
        assertEquals(List.of(1), cluster.leaders());
        assertTrue(cluster.member(1).raft().commitIndex() >= committed);
    }
}
