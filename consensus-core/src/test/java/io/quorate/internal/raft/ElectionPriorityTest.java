package io.quorate.internal.raft;

import static io.quorate.internal.raft.TestMember.HEARTBEAT;
import static io.quorate.internal.raft.TestMember.MS;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MAX;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Priorities delay elections, and leadership returns to the preferred member. */
class ElectionPriorityTest {
    private static final long SLOT = TIMEOUT_MAX - TIMEOUT_MIN + HEARTBEAT;
    private static final long HOLD = 1_000 * MS;

    private static TestCluster with(final int... priorities) {
        final List<TestMember> members = new ArrayList<>();
        for (int id = 1; id <= priorities.length; id++) {
            members.add(new TestMember(id,
                    RaftConfig.of(TestMember.CLUSTER, id, configuration(priorities),
                            HEARTBEAT, TIMEOUT_MIN, TIMEOUT_MAX, id).withLimits(4, 1 << 20, 16)
                            .withLeading(90, HOLD)));
        }
        return TestCluster.of(members.toArray(new TestMember[0]));
    }

    private static Configuration configuration(final int... priorities) {
        final List<Configuration.Member> members = new ArrayList<>();
        for (int id = 1; id <= priorities.length; id++) {
            members.add(new Configuration.Member(id, 0, MemberRole.VOTER, MemberRole.VOTER,
                    priorities[id - 1], ""));
        }
        return Configuration.of(members);
    }

    @ParameterizedTest
    @CsvSource({"1,0", "2,1", "3,2"})
    void aMemberWaitsForOneRangeOfTimeoutsForEachPreferredOne(final int id, final int ranges) {
        assertEquals(ranges * SLOT, ElectionPriority.delayNs(configuration(10, 5, 1), id, SLOT));
    }

    @Test
    void membersOfEqualPriorityDoNotWaitForEachOther() {
        assertEquals(0, ElectionPriority.delayNs(configuration(1, 1, 1), 2, SLOT));
    }

    /** A member that learns of the leader's end later, as on a busy host, needs its vote. */
    @Test
    void aMemberOfPriorityZeroVotesOnceItKnowsThatTheLeaderIsGone() {
        final TestCluster cluster = with(10, 5, 0).run(20 * TIMEOUT_MAX);
        assertEquals(List.of(1), cluster.leaders());
        cluster.isolate(1);
        final long slotNs = TestMember.config(2, 3, 2, 0).electionSlotNs();
        cluster.member(3).raft().onConnectionLost(1);
        cluster.run(2 * slotNs);
        cluster.member(2).raft().onConnectionLost(1);
        cluster.run(slotNs);
        assertTrue(cluster.leaders().contains(2), "" + cluster.leaders());
    }

    /** With one member dead from the start, the expected one leads within the computed time. */
    @ParameterizedTest
    @CsvSource({"0,1,0", "1,2,1", "2,1,0", "3,1,0"})
    void theMostPreferredLiveMemberLeads(final int dead, final int leads, final int ranges) {
        final TestCluster cluster = with(10, 5, 1);
        if (dead > 0) {
            cluster.run(2 * TIMEOUT_MAX).members.forEach(TestMember::restart);   // all found it
            cluster.isolate(dead);
        }
        cluster.run(TIMEOUT_MAX + ranges * SLOT + 2 * MS);
        assertTrue(cluster.leaders().contains(leads), "leaders: " + cluster.leaders());
    }

    /** Leaders fail one after the other; each time, the expected member leads next. */
    @ParameterizedTest
    @CsvSource({
        "3, 1, 2", "3, 2, 1", "3, 3, 1",
        "5, 1 2, 2 3", "5, 1 3, 2 2", "5, 1 4, 2 2", "5, 1 5, 2 2",
        "5, 2 1, 1 3", "5, 2 3, 1 1", "5, 2 4, 1 1", "5, 2 5, 1 1",
        "5, 3 1, 1 2", "5, 3 2, 1 1", "5, 3 4, 1 1", "5, 3 5, 1 1",
        "5, 4 1, 1 2", "5, 4 2, 1 1", "5, 4 3, 1 1", "5, 4 5, 1 1",
        "5, 5 1, 1 2", "5, 5 2, 1 1", "5, 5 3, 1 1", "5, 5 4, 1 1"})
    void thePreferredMemberLeadsInWhateverOrderLeadersFail(final int size,
            final String falls, final String leads) {
        final TestCluster cluster = size == 3 ? with(10, 5, 1) : with(9, 7, 5, 3, 1);
        cluster.run(2 * TIMEOUT_MAX);
        assertEquals(1, cluster.leader().id);
        final String[] fallen = falls.split(" ", -1);
        final String[] leading = leads.split(" ", -1);
        for (int i = 0; i < fallen.length; i++) {
            cluster.isolate(Integer.parseInt(fallen[i]));
            final int next = Integer.parseInt(leading[i]);
            cluster.run(TIMEOUT_MAX + (next - 1) * SLOT + 20 * MS);   // the computed time
            assertEquals(next, cluster.leader().id, "after the failure of " + fallen[i]);
        }
        cluster.heal();
        cluster.run(HOLD + 10 * HEARTBEAT);
        assertEquals(List.of(1), cluster.leaders());
    }

    /** Whenever a member returns, leadership goes to the most preferred one that is back. */
    @Test
    void theHoldTimeStartsAgainWithEachReturn() {
        final TestCluster cluster = with(9, 7, 5, 3, 1);
        cluster.run(2 * TIMEOUT_MAX);
        cluster.isolate(1);
        cluster.isolate(2);
        cluster.run(TIMEOUT_MAX + 2 * SLOT + 20 * MS);
        assertEquals(3, cluster.leader().id);
        cluster.heal();
        cluster.isolate(1);
        cluster.run(HOLD + 10 * HEARTBEAT);
        assertEquals(2, cluster.leader().id);
        cluster.heal();
        cluster.run(HOLD - 5 * HEARTBEAT);
        assertEquals(2, cluster.leader().id, "too soon");
        cluster.run(15 * HEARTBEAT);
        assertEquals(List.of(1), cluster.leaders());
    }

    @Test
    void aMemberOfPriorityZeroStartsAnElectionOnlyAfterThreeTimeouts() {
        final TestCluster cluster = with(0, 1, 0);
        cluster.isolate(2);
        cluster.run(3 * TIMEOUT_MAX - MS);
        assertFalse(cluster.leaders().contains(1) || cluster.leaders().contains(3));
        cluster.heal();
        cluster.run(TIMEOUT_MAX);
        assertEquals(List.of(2), cluster.leaders());
    }

    /** Only the leader receives its messages, and like older builds it does not find that out. */
    @Test
    void transfersToAPreferredMemberThatCannotWinBecomeRarer() {
        final TestCluster cluster = with(9, 7, 5, 3, 1);
        cluster.isolate(1);
        cluster.found(2);
        assertEquals(2, cluster.leader().id);
        cluster.heal();
        for (int other = 3; other <= 5; other++) {
            cluster.cut(1, other);
            cluster.cut(other, 1);
        }
        int handOvers = 0;
        long term = cluster.member(2).raft().term();
        for (int i = 0; i < 60; i++) {
            for (long passed = 0; passed < HOLD; passed += MS) {
                PlantedRaft.takesOverBlindly(cluster.member(1).raft());
                cluster.run(MS);
            }
            handOvers += cluster.member(2).raft().term() > term ? 1 : 0;
            term = cluster.member(2).raft().term();
        }
        assertTrue(handOvers >= 2 && handOvers <= 7, handOvers + " transfers in 60 hold times");
    }

    @Test
    void settingsWithoutAnyPriorityAreRefused() {
        assertThrows(IllegalArgumentException.class, () -> with(0, 0, 0));
    }

    @Test
    void leadershipReturnsOnceThePreferredMemberHasKeptUpForTheHoldTime() {
        final TestCluster cluster = with(10, 5, 1);
        cluster.isolate(1);
        cluster.found(2);
        assertTrue(cluster.leaders().contains(2));
        cluster.heal();
        cluster.run(HOLD - 5 * HEARTBEAT);
        assertEquals(List.of(2), cluster.leaders(), "too soon");
        cluster.run(10 * HEARTBEAT);
        assertEquals(List.of(1), cluster.leaders());
    }

    @Test
    void aMemberThatComesAndGoesIsNotMadeLeader() {
        final TestCluster cluster = with(10, 5, 1);
        cluster.isolate(1);
        cluster.found(2);
        for (int i = 0; i < 10; i++) {
            cluster.heal();
            cluster.run(HOLD / 2);
            cluster.isolate(1);
            cluster.run(HOLD / 4);
        }
        assertTrue(cluster.leaders().contains(2), "leaders: " + cluster.leaders());
    }
}
