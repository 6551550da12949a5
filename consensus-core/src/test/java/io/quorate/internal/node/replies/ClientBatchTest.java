package io.quorate.internal.node.replies;

import static io.quorate.node.InlineCluster.ECHO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.frames.CommandRun;
import io.quorate.internal.loopback.LoopbackNetwork;
import io.quorate.internal.messages.ClientReplies;
import io.quorate.internal.node.member.NodeAgent;
import io.quorate.internal.node.replies.ResponseRouter.RemoteReplyBatch;
import io.quorate.node.AdmissionLimits;
import io.quorate.node.CuttableTransport;
import io.quorate.node.IngressConfig;
import io.quorate.node.InlineCluster;
import io.quorate.node.NodeCounter;
import io.quorate.node.NodeCounters;
import io.quorate.node.Outcome;
import io.quorate.raft.Role;
import io.quorate.wire.ClientRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Commands that a client sends together, and answers that it gets together. */
class ClientBatchTest {
    private static final UnsafeBuffer NOTHING = new UnsafeBuffer(new byte[0]);

    private final ClientRequest request = ClientRequest.allocated();
    private final List<String> heard = new ArrayList<>();
    private final UnsafeBuffer run = new UnsafeBuffer(new byte[256 << 10]);
    private int length;
    private long session;

    private CuttableTransport open(final InlineCluster cluster, final NodeAgent node) {
        final CuttableTransport transport = cluster.transportOf(node);
        transport.onReply((client, reply) -> {
            session = session == 0 ? reply.index() : session;
            heard.add(reply.correlation() + " " + Outcome.ofCode(reply.outcome()));
        });
        request.speaker(77, 0, 0);
        transport.hearClient(5, request.kind(ClientRequest.OPEN_SESSION, 0).correlation(1000)
                .body(NOTHING, 0, 0), NOTHING);
        cluster.runUntil(() -> session != 0);
        heard.clear();
        return transport;
    }

    private void add(final int bytes) {
        length = CommandRun.write(run, length, new UnsafeBuffer(new byte[bytes]), 0, bytes);
    }

    private void send(final CuttableTransport transport, final long seq) {
        request.kind(ClientRequest.COMMANDS, 0).correlation(1000 + seq).session(session)
                .seq(seq, 1).body(run, 0, length);
        transport.hearClient(5, request, new UnsafeBuffer(run, 0, length));
        length = 0;
    }

    @Test
    void commandsThatComeTogetherAreExecutedInOrderAndAnsweredTogether() {
        try (InlineCluster cluster = InlineCluster.forwarding(3, id -> ECHO)) {
            final CuttableTransport transport = open(cluster, cluster.lead());
            final int before = transport.batches();
            for (int i = 1; i <= 40; i++) {
                add(i % 3);
            }
            send(transport, 1);
            cluster.runUntil(() -> heard.size() == 40);
            for (int i = 1; i <= 40; i++) {
                assertEquals(1000 + i + " COMMITTED", heard.get(i - 1));
            }
            assertEquals(1, transport.batches() - before);
        }
    }

    @Test
    void whatIsRefusedOfThemIsRefusedByItself() {
        try (InlineCluster cluster = InlineCluster.forwarding(3, id -> ECHO)) {
            final CuttableTransport transport = open(cluster, cluster.lead());
            add(8);
            add(InlineCluster.MAX_COMMAND + 1);
            add(8);
            send(transport, 1);
            cluster.runUntil(() -> heard.size() == 3);
            assertEquals(List.of("1002 TOO_LARGE", "1001 COMMITTED", "1003 OUT_OF_SEQUENCE"),
                    heard);
        }
    }

    @Test
    void aRunIsTakenAsFarAsABreakerAllowsAndItsBytesAreReleasedWithItsAnswers() {
        final int five = 5 * (8 + IngressConfig.OVERHEAD);
        try (InlineCluster cluster = InlineCluster.limited(3, id -> ECHO,
                new AdmissionLimits(five, 0, 0, 0, 100))) {
            final NodeAgent leader = cluster.lead();
            final CuttableTransport transport = open(cluster, leader);
            for (int i = 0; i < 7; i++) {
                add(8);
            }
            send(transport, 1);
            cluster.cycle();
            assertEquals(five, cluster.countersOf(leader).get(NodeCounter.IN_FLIGHT_BYTES));
            cluster.runUntil(() -> heard.size() == 7);
            assertEquals(List.of("1006 OVERLOADED", "1007 OVERLOADED", "1001 COMMITTED",
                    "1002 COMMITTED", "1003 COMMITTED", "1004 COMMITTED", "1005 COMMITTED"), heard);
            assertEquals(0, cluster.countersOf(leader).get(NodeCounter.TOTAL_BYTES));
        }
    }

    @Test
    void eachCommandOfALongRunIsInDoubtOnceIfItsLeaderIsCutOff() {
        try (InlineCluster cluster = InlineCluster.forwarding(3, id -> ECHO)) {
            final NodeAgent leader = cluster.lead();
            final CuttableTransport transport = open(cluster, leader);
            transport.cut(true);
            for (int i = 0; i < 60; i++) {
                add(100);                                // several frames
            }
            send(transport, 1);
            cluster.runUntil(() -> leader.raft().role() != Role.LEADER);
            transport.cut(false);
            cluster.runUntil(() -> leader.raft().leaderId() != 0
                    && leader.appliedIndex() == leader.raft().lastIndex());
            assertEquals(IntStream.rangeClosed(1001, 1060).mapToObj(id -> id + " INDETERMINATE")
                    .toList(), heard);
            assertEquals(0, cluster.countersOf(leader).get(NodeCounter.TOTAL_BYTES));
        }
    }

    @Test
    void aFollowerSendsEachOfThemOn() {
        try (InlineCluster cluster = InlineCluster.forwarding(3, id -> ECHO)) {
            final int leader = cluster.lead().raft().leaderId();
            final NodeAgent follower = cluster.node(leader == 1 ? 2 : 1);
            final CuttableTransport transport = open(cluster, follower);
            add(8);
            add(9);
            send(transport, 1);
            cluster.runUntil(() -> heard.size() == 2);
            assertEquals(List.of("1001 COMMITTED", "1002 COMMITTED"), heard);
            assertTrue(cluster.countersOf(follower).get(NodeCounter.FORWARDED) >= 3);
        }
    }

    @Test
    void answersThatTheTransportRefusesAreSentLaterInOrderOrEndTheirConnection() {
        final NodeCounters counters = NodeCounters.inMemory();
        final CuttableTransport transport =
                new CuttableTransport(new LoopbackNetwork().open(1, List.of(1)));
        transport.refuseReplies(true);
        final ReplyOutbox unsent =
                new ReplyOutbox(transport, counters.values(), 2L * ClientReplies.lengthOf(100));
        final RemoteReplyBatch batch = new RemoteReplyBatch(unsent, ClientReplies.allocated(),
                transport.frameCapacity(), 100);
        final List<String> told = new ArrayList<>();
        transport.onReply((client, reply) -> told.add(client + ": " + reply.correlation()));
        for (int i = 1; i <= 5; i++) {
            batch.add(i % 2, i, committed(i, 100));
        }
        batch.flush();
        counters.publish();
        assertEquals(3, counters.get(NodeCounter.REPLIES_LOST));
        assertEquals(Set.of(0L, 1L), transport.disconnected);
        unsent.sendAgain();
        assertEquals(List.of(), told);

        transport.refuseReplies(false);
        unsent.sendAgain();
        unsent.sendAgain();
        batch.add(1, 6, committed(6, 100));
        batch.flush();
        assertEquals(List.of("0: 2", "1: 1", "1: 6"), told);
        counters.publish();
        assertEquals(3, counters.get(NodeCounter.REPLIES_LOST));
    }

    @Test
    void answersGoInSeveralMessagesIfTheyFillOneOrAreForSeveralClients() {
        final CuttableTransport transport =
                new CuttableTransport(new LoopbackNetwork().open(1, List.of(1)));
        final List<String> told = new ArrayList<>();
        transport.onReply((client, reply) -> told.add(client + ": " + reply.correlation()));
        final RemoteReplyBatch batch = new RemoteReplyBatch(
                new ReplyOutbox(transport, NodeCounters.inMemory().values(), ReplyOutbox.CAPACITY),
                ClientReplies.allocated(), transport.frameCapacity(), 256 << 10);
        batch.flush();
        assertEquals(0, transport.batches(), "there is nothing to be said");
        final List<String> all = new ArrayList<>();
        for (int i = 0; i < 3_000; i++) {
            final int client = i < 2_990 ? 5 : i % 2;
            all.add(client + ": " + i);
            batch.add(client, i, committed(2L * i, i == 7 ? 200 << 10 : 8));
        }
        batch.flush();
        assertEquals(all, told);
        final int inSixteenKib = ((16 << 10) - ClientReplies.allocated().fixedLength())
                / ClientReplies.lengthOf(8);
        assertEquals(1 + 1 + (2_982 + inSixteenKib - 1) / inSixteenKib + 10, transport.batches());
    }

    private OutgoingReply committed(final long index, final int length) {
        return new OutgoingReply().set(Outcome.COMMITTED, index, run, length);
    }
}
