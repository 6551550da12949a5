package io.quorate.internal.raft;

import static io.quorate.internal.raft.TestMember.HEARTBEAT;
import static io.quorate.internal.raft.TestMember.MS;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MAX;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.messages.TimeoutNow;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Member 1 leads, but receives nothing any more, and so gives up. */
class ResignationTest {
    private static TestCluster resigned(final long promiseNs, final int... unreached) {
        final TestCluster cluster = TestCluster.of(IntStream.rangeClosed(1, 3)
                .mapToObj(id -> new TestMember(id, TestMember.config(id, 3, id, promiseNs)))
                .toArray(TestMember[]::new));
        cluster.elect(1).run(TIMEOUT_MAX);
        cluster.cut(2, 1);
        cluster.cut(3, 1);
        cluster.run(TIMEOUT_MIN - 2 * HEARTBEAT);
        IntStream.of(unreached).forEach(id -> cluster.cut(1, id));
        return cluster.runUntil("resignation", () -> !cluster.leaders().contains(1));
    }

    private static void resign(final int from, final long term, final TestMember to) {
        final TimeoutNow notice = TimeoutNow.allocated().resignation().term(term);
        notice.speaker(TestMember.CLUSTER, from, 1);
        to.raft().hear(notice);
        to.cycle();
    }

    @Test
    void theFirstFollowerIsElectedAtOnce() {
        final TestCluster cluster = resigned(0).run(MS);
        assertEquals(List.of(2), cluster.leaders());
        assertEquals(RoleChangeReason.LEADER_RESIGNED,
                cluster.member(3).raft().status().lastLeaderLoss().reason());
    }

    @Test
    void aLostNoticeIsRepeatedWithTheNextHeartbeat() {
        final TestCluster cluster = resigned(0, 3).run(MS);
        assertNull(cluster.leader());
        cluster.heal();
        assertEquals(List.of(2), cluster.run(HEARTBEAT + MS).leaders());
    }

    @Test
    void aLeaseIsWaitedOut() {
        final TestCluster cluster = resigned(TIMEOUT_MIN);
        assertNull(cluster.run(TIMEOUT_MIN - 2 * HEARTBEAT).leader());
        assertTrue(cluster.member(2).raft().nextDeadlineNs() > cluster.member(2).nowNs(),
                "it can sleep meanwhile");
        assertEquals(List.of(2), cluster.run(2 * HEARTBEAT + MS).leaders());
    }

    @Test
    void aLateEntryDoesNotRenewTheLoyalty() {
        final TestMember voter = new TestMember(3, 3, 1);
        voter.onAppendEntries(1, 1, 1, 1, 0);
        resign(1, 1, voter);

        assertEquals(List.of(), voter.onAppendEntries(1, 1, 1, 1, 0, 1));
        assertEquals(List.of("to 2 pre-vote granted term=1"),
                voter.onRequestVote(2, 2, 1, 1, true));
    }

    @Test
    void anEntryJustBeforeTheNoticeDoesNotRenewItEither() {
        final TestMember voter = new TestMember(3, 3, 1);
        voter.receiveAppendEntries(1, 1, 1, 1, 0, 0);
        resign(1, 1, voter);

        assertEquals(List.of("to 2 pre-vote granted term=1"),
                voter.onRequestVote(2, 2, 1, 1, true));
    }

    @Test
    void aNoticeOfAnotherMemberOrOfAnOlderTermIsIgnored() {
        final TestMember follower = new TestMember(3, 3, 1);
        follower.onAppendEntries(1, 2, 1, 1, 0);
        resign(2, 2, follower);
        resign(1, 1, follower);

        assertEquals(1, follower.raft().leaderId());
    }
}
