package io.quorate.node;

import static io.quorate.node.InlineCluster.HEARTBEAT;
import static io.quorate.node.InlineCluster.TIMEOUT_MAX;
import static io.quorate.node.InlineCluster.TIMEOUT_MIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.messages.MemberProblem;
import io.quorate.internal.node.member.NodeAgent;
import io.quorate.raft.Refusal;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The leader's link carries its heartbeats, and drops its entries. */
class StalledLeaderTest {
    private final InlineCluster cluster = InlineCluster.of(3);
    private NodeAgent stalled;

    @BeforeEach
    void loseTheLeadersEntries() {
        stalled = cluster.lead();
        cluster.run(TIMEOUT_MAX);
        cluster.transportOf(stalled).loseBodies(true);
        stalled.raft().propose(EntryType.COMMAND, new UnsafeBuffer(new byte[8]), 0, 8);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void allMembersCallTheClusterYellowAndNameTheCause() {
        cluster.run(TIMEOUT_MIN + 4 * HEARTBEAT);

        for (final NodeAgent node : cluster.nodes) {
            assertEquals(ClusterHealth.YELLOW, ClusterHealth.of(node.raft()));
            assertEquals(MemberProblem.STARVED,
                    node.raft().troubles().of(cluster.id(cluster.aFollower())));
        }
    }

    @Test
    void itGivesWayWithinTenTimeoutsAndAnotherMemberCommits() {
        final long term = stalled.raft().term();
        assertSame(stalled, cluster.run(7 * TIMEOUT_MIN).leader());
        cluster.run(2 * TIMEOUT_MIN);
        assertEquals(term, stalled.raft().stall().term());

        final NodeAgent next = cluster.lead();
        assertNotSame(stalled, next);
        assertEquals(term + 1, next.raft().term());
        assertSame(next, cluster.run(100 * TIMEOUT_MAX).leader());
    }

    @Test
    void theNextLeaderDoesNotHandOverToItForAWhile() {
        cluster.run(9 * TIMEOUT_MIN);
        final NodeAgent next = cluster.lead();
        final NodeAgent third = cluster.nodes.stream()
                .filter(node -> node != next && node != stalled).findAny().orElseThrow();
        cluster.transportOf(third).cut(true);
        cluster.run(TIMEOUT_MAX);
        assertEquals(Refusal.NO_SUCCESSOR, next.raft().transfer(0));

        cluster.run(30 * TIMEOUT_MAX);
        assertTrue(next.raft().transfer(0) > 0);
    }

    /** Seed 1721: it won each election before the members of lower priority had begun theirs. */
    @Test
    void itStandsAgainOnlyAfterMembersOfPriorityZeroWouldHave() {
        final long term = stalled.raft().term();
        cluster.transportOf(cluster.aFollower()).cut(true);
        cluster.runUntil(() -> stalled.raft().stall().term() == term);

        cluster.run(6 * TIMEOUT_MAX);

        assertEquals(term, stalled.raft().term());
    }

    /** Seed 1932: it was the only member that could be elected. */
    @Test
    void afterGivingWayOnceItLeadsAgainWithinTenTimeoutsIfNobodyElseCan() {
        final long term = stalled.raft().term();
        cluster.transportOf(cluster.aFollower()).cut(true);
        cluster.runUntil(() -> stalled.raft().stall().term() == term);

        assertSame(stalled, cluster.run(10 * TIMEOUT_MAX).leader());
    }

    /** Seed 1660: all had given way, and the one whose link was still faulty won each election. */
    @Test
    void afterGivingWayTwiceInARowItWaitsLongerThanOthersThatGaveWay() {
        final long term = stalled.raft().term();
        cluster.transportOf(cluster.aFollower()).cut(true);
        cluster.runUntil(() -> stalled.raft().stall().term() == term + 1);

        cluster.run(10 * TIMEOUT_MAX);

        assertEquals(term + 1, stalled.raft().term());
    }

    @Test
    void itLeadsAgainIfNobodyElseCan() {
        cluster.transportOf(cluster.aFollower()).cut(true);
        cluster.run(9 * TIMEOUT_MIN).transportOf(stalled).loseBodies(false);
        final long lastIndex = stalled.raft().lastIndex();

        cluster.runUntil(() -> stalled.raft().commitIndex() > lastIndex);
    }
}
