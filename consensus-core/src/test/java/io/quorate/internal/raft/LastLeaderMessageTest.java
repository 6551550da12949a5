package io.quorate.internal.raft;

import static io.quorate.internal.raft.TestMember.HEARTBEAT;
import static io.quorate.internal.raft.TestMember.MS;
import static io.quorate.internal.raft.TestMember.TIMEOUT_MAX;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.messages.CheckReply;
import org.junit.jupiter.api.Test;

/**
 * When a member last received a message from its leader, which is where its election timeout
 * started.
 */
class LastLeaderMessageTest {
    private static long heardNs(final TestMember member) {
        return member.raft().status().leaderHeardNs();
    }

    @Test
    void aNewLeaderRemembersTheLastMessageOfItsPredecessor() {
        final TestCluster cluster = TestCluster.of(3).elect(1).run(10 * TIMEOUT_MAX);
        cluster.isolate(1);
        final long heardNs = heardNs(cluster.member(2));
        final long faultNs = cluster.member(2).nowNs();
        assertTrue(heardNs <= faultNs && heardNs > faultNs - HEARTBEAT - MS, "" + heardNs);

        cluster.run(10 * TIMEOUT_MAX);

        final int winner = cluster.leaders().get(0) == 1 ? cluster.leaders().get(1)
                : cluster.leaders().get(0);
        assertEquals(heardNs, heardNs(cluster.member(winner)));
        assertTrue(heardNs(cluster.member(5 - winner)) > faultNs,
                "it has contact with the next leader");
    }

    @Test
    void aLeadersOwnMessagesDoNotCount() {
        final TestCluster cluster = TestCluster.of(3).elect(1).run(TIMEOUT_MAX);
        assertEquals(0, heardNs(cluster.member(1)));
    }

    @Test
    void aLeadersLastMessageCountsEvenIfItsTermEndsInTheSameCycle() {
        final TestMember member = new TestMember(2, 3);
        member.onAppendEntries(1, 1, 0, 0, 0);
        member.cycle(MS);
        member.receiveAppendEntries(1, 1, 0, 0, 0, 0);
        member.onAppendReply(3, 2, 0);              // of a newer term
        assertEquals(2, member.raft().term());
        assertEquals(0, member.raft().leaderId());
        assertEquals(member.nowNs(), heardNs(member));
    }

    @Test
    void theReplyToAHealthCheckCountsToo() {
        final TestMember member = new TestMember(2, 3);
        member.onAppendEntries(1, 1, 0, 0, 0);
        final long nowNs = member.nowNs();

        member.cycle(MS);
        assertEquals(nowNs, heardNs(member));

        member.receive(answer(1));
        member.cycle(MS);
        assertEquals(nowNs + 2 * MS, heardNs(member));

        member.receive(answer(3));               // member 3 does not lead
        member.cycle(MS);
        assertEquals(nowNs + 2 * MS, heardNs(member));
    }

    private static Outbox.SentMessage answer(final int from) {
        final CheckReply reply = CheckReply.allocated();
        reply.speaker(TestMember.CLUSTER, from, 1);
        final Outbox wire = new Outbox();
        wire.send(2, reply.term(1).to(1, false).good(true));
        return wire.take().get(0);
    }
}
