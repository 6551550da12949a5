package io.quorate.internal.raft;

import static io.quorate.internal.raft.TestMember.HEARTBEAT;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MAX;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.internal.messages.MemberProblem;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Leader and followers know which members the leader cannot count on, and why. */
class UnhealthyMemberTrackerTest {
    private final TestCluster cluster = TestCluster.of(5).elect(1).run(5 * HEARTBEAT);

    private void assertKnown(final Map<Integer, MemberProblem> expected, final int... ids) {
        cluster.run(3 * TIMEOUT_MAX);
        for (final int id : ids) {
            assertEquals(expected, cluster.member(id).raft().troubles().all(), "at member " + id);
        }
    }

    @Test
    void allLearnOfEachTroubledVoterAndOfItsRecovery() {
        assertKnown(Map.of(), 1, 2, 3, 4, 5);
        cluster.isolate(4);
        cluster.member(5).log.stallDisk(true);
        cluster.member(1).propose();
        assertKnown(Map.of(4, MemberProblem.SILENT, 5, MemberProblem.BEHIND), 1, 2, 3, 5);
        cluster.heal();
        cluster.member(5).log.stallDisk(false);
        assertKnown(Map.of(), 1, 2, 3, 4, 5);
    }

    private void transferToMemberTwo() {
        cluster.member(1).raft().transfer(2);
        cluster.runUntil("the first commit of member 2", () -> cluster.leaders().equals(List.of(2))
                && cluster.member(2).raft().hasCommittedInTerm());
    }

    private List<Integer> degraded() {
        return cluster.members.stream().filter(member -> member.raft().troubles().isDegraded())
                .map(member -> member.id).toList();
    }

    @Test
    void aNewLeaderDoesNotCountOnAVoterThatHasNotAnsweredIt() {
        cluster.isolate(4);
        transferToMemberTwo();

        assertEquals(List.of(1, 2, 3, 5), degraded());
        assertEquals(Map.of(4, MemberProblem.SILENT), cluster.member(2).raft().troubles().all());
        cluster.heal();
        cluster.run(3 * HEARTBEAT);
        assertEquals(List.of(), degraded());
    }

    @Test
    void aNewLeaderDoesNotCountOnAVoterThatLacksItsLog() {
        cluster.member(5).log.stallDisk(true);
        transferToMemberTwo();
        cluster.run(2 * HEARTBEAT);

        assertEquals(List.of(1, 2, 3, 4, 5), degraded());
        assertEquals(Map.of(5, MemberProblem.BEHIND), cluster.member(2).raft().troubles().all());
    }

    @Test
    void aMemberWithoutItsDiskLearnsItThoughItGetsNoEntries() {
        final TestMember own = cluster.member(3);
        cluster.members.set(2, TestMember.withIdentity(3, 5, 2003));
        assertKnown(Map.of(3, MemberProblem.DISPLACED), 1, 2, 3);
        assertEquals(0, cluster.member(3).raft().lastIndex());
        cluster.members.set(2, own);
        assertKnown(Map.of(), 1, 2, 3);
    }
}
