package io.quorate.internal.raft;

import static io.quorate.internal.raft.TestMember.HEARTBEAT;
import static io.quorate.internal.raft.TestMember.MS;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MAX;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.raft.ClusterFounding.Answer;
import io.quorate.port.VoteStore;
import io.quorate.raft.Role;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** By default an empty member has no vote, and only an operator's order founds a cluster. */
class WaitingMemberTest {
    private static final long LONG = 10 * TIMEOUT_MAX;

    private final TestCluster cluster = TestCluster.of(waiting(1, 3), waiting(2, 3), waiting(3, 3));

    private static TestMember waiting(final int id, final int members) {
        return new TestMember(id, TestMember.config(id, members, id, 0).waitingForOrder(true));
    }

    private ClusterFounding at(final int id) {
        return cluster.member(id).raft().founding();
    }

    @Test
    void emptyMembersWaitAlthoughAllAnswerAndFoundTheClusterOnTheOrder() {
        assertEquals(List.of(), cluster.run(LONG).leaders());
        assertEquals(Map.of(2, Answer.EMPTY, 3, Answer.EMPTY), at(1).answers());
        assertEquals(0, cluster.member(1).raft().term());

        at(2).order(Set.of());

        assertEquals(List.of(2), cluster.run(HEARTBEAT).leaders());
    }

    @Test
    void aSoleMemberWaitsAtItsFirstStartAndLeadsAtOnceAtItsSecond() {
        final TestCluster sole = TestCluster.of(waiting(1, 1));
        assertEquals(List.of(), sole.run(LONG).leaders());
        sole.member(1).raft().founding().order(Set.of());
        assertEquals(List.of(1), sole.run(HEARTBEAT).leaders());

        sole.member(1).restart();

        assertEquals(Role.LEADER, sole.member(1).cycle().cycle().raft().role());
    }

    @Test
    void anOrderGoesWithoutASilentMemberOnlyIfItNamesThatOne() {
        cluster.isolate(3);
        for (final Set<Integer> without : List.of(Set.<Integer>of(), Set.of(2))) {
            at(1).order(without);
            assertEquals(List.of(), cluster.run(10_001 * MS).leaders());
            assertFalse(at(1).isOrderOpen());
        }
        at(1).order(Set.of(3));
        assertEquals(List.of(1), cluster.run(LONG).leaders());
    }

    /** Member 3 may have acknowledged entries that member 2 lacks, before it lost its disk. */
    @Test
    void anEmptyMemberHelpsNobodyToAMajorityAlthoughNoLogNamesItsDisk() {
        cluster.isolate(3);
        at(1).order(Set.of(3));
        cluster.run(LONG).heal();
        cluster.isolate(1);

        cluster.run(LONG);

        assertEquals(0, cluster.member(2).raft().leaderId());
        assertEquals(VoteStore.NOBODY, cluster.member(3).raft().votedFor());
    }

    @Test
    void emptyMembersDoNotVoteForOneThatWouldBootstrap() {
        cluster.members.set(0, new TestMember(1, 3));

        assertEquals(List.of(), cluster.run(LONG).leaders());
    }

    @Test
    void aFoundingGoesOnAfterAllHaveCrashedAndOnlyItsFirstLeaderHasEntries() {
        at(1).order(Set.of());
        while (cluster.member(1).raft().role() != Role.LEADER) {
            cluster.deliver();
            cluster.members.forEach(member -> member.cycle(MS));
        }
        cluster.member(1).cycle().outbox.take();
        cluster.members.forEach(TestMember::restart);
        assertEquals(0, cluster.member(2).raft().lastIndex());
        assertEquals(0, cluster.member(3).raft().lastIndex());

        cluster.runUntil("commit", () -> cluster.member(3).raft().commitIndex() > 0);
    }

    @Test
    void noOrderOverrulesALogOfAMemberThatIsNotListed() {
        cluster.member(2).votes.storeLogHolder(4);
        cluster.member(2).restart();
        for (final int id : List.of(1, 2)) {
            assertTrue(at(id).order(Set.of()));
            assertEquals(List.of(), cluster.run(LONG).leaders());
            assertFalse(at(id).isOrderOpen());
        }
    }
}
