package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.client.QuorateClient;
import io.quorate.internal.memory.MemoryLog;
import io.quorate.port.Durability;
import io.quorate.port.StateMachine;
import io.quorate.raft.Role;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.Message;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replies of a node whose settings say nothing of {@code max-reply}. */
@Timeout(120)
class DefaultRepliesTest {
    private final NodeConfigBuilder standalone = NodeConfig.builder()
            .cluster(ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE)).member(1, "")
            .transport("loopback").storage("memory", Durability.MEMORY).bootstrap(true)
            .heartbeat(Duration.ofMillis(10))
            .electionTimeout(Duration.ofMillis(50), Duration.ofMillis(100));
    private final List<Integer> capacities = new ArrayList<>();
    private final ClientRequest request = ClientRequest.allocated();

    @ParameterizedTest
    @CsvSource({",262144", "1MiB,1048576"})
    void aReplyMayBeAsLongAsACommand(final String maxCommand, final int length) {
        if (maxCommand != null) {
            standalone.set("max-command", maxCommand);
        }
        try (RaftNode node = RaftNode.launch(standalone.build(), InlineCluster.ECHO);
                Caller caller = node.caller();
                QuorateClient client = QuorateClient.builder(1).connect(Map.of(1, node))) {
            Await.until("a leader", () -> node.role() == Role.LEADER);

            assertEquals(length, client.submit(new byte[length]).join().bytes().length);
            assertEquals(length, caller.call(new byte[length], Await.TIMEOUT).bytes().length);
        }
    }

    @Test
    void aLargeWindowReservesNoRoomForLongReplies() {
        try (RaftNode node = RaftNode.launch(standalone.build(), InlineCluster.ECHO)) {
            final long before = directBytes();
            node.submitter(65_536).close();

            assertTrue(directBytes() - before < 40 << 20, directBytes() - before + " bytes");
        }
    }

    private static long directBytes() {
        return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .filter(pool -> pool.getName().equals("direct"))
                .mapToLong(BufferPoolMXBean::getMemoryUsed).sum();
    }

    @Test
    void aLimitThatIsSetHoldsBeforeTheUpgradeToo() {
        final IngressConfig limits = standalone.set("max-reply", "256KiB").build().ingress();
        assertEquals(256 << 10, limits.maxCommandReply(false));
    }

    /** A state machine may size its work by the capacity, so each replay must show the same. */
    @Test
    void entriesBeforeTheUpgradeHaveTheOldLimitInEveryReplay() {
        try (InlineCluster cluster = open()) {
            cluster.node(1).raft().upgrade().actAsBuild(Message.VERSION, Message.VERSION);
            command(cluster, cluster.lead().submitter(4), 0, 0, 8);

            cluster.node(1).onClose();
            cluster.start(1);
            assertEquals(2000,
                    command(cluster, cluster.lead().submitter(4), 0, 0, 2000).bytes().length);
            final List<Integer> expected = List.of(1024, 256 << 10);
            assertEquals(1024, capacities.removeFirst());
            assertEquals(expected, capacities);

            capacities.clear();
            cluster.node(1).onClose();
            cluster.start(1);
            cluster.runUntil(() -> capacities.size() == expected.size());
            assertEquals(expected, capacities);
        }
    }

    @Test
    void aRepetitionWhoseReplyWasNotKeptIsToldWhichKeyToRaise() {
        standalone.set("session.replies", "3KiB");
        try (InlineCluster cluster = open()) {
            final Submitter submitter = cluster.lead().submitter(4);
            final long session = openSession(cluster, submitter);
            command(cluster, submitter, session, 1, 2000);
            final Reply first = command(cluster, submitter, session, 2, 2000);

            final Reply again = command(cluster, submitter, session, 2, 2000);

            assertEquals(2000, first.bytes().length);
            assertEquals(Outcome.ANSWER_TOO_LONG, again.outcome());
            assertEquals(first.index(), again.index());
            assertTrue(again.text().contains("session.replies"), again.text());
            assertEquals(2, capacities.size(), "executions");
        }
    }

    private InlineCluster open() {
        final StateMachine echo = (index, command, offset, length, reply) -> {
            capacities.add(reply.capacity());
            return InlineCluster.ECHO.apply(index, command, offset, length, reply);
        };
        return new InlineCluster(1, id -> echo, id -> new MemoryLog(1 << 20, 300_000), 64,
                SnapshotPolicy.OFF, id -> standalone.build().ingress());
    }

    private long openSession(final InlineCluster cluster, final Submitter submitter) {
        request.kind(ClientRequest.OPEN_SESSION, 0).seq(0, 0);
        return ask(cluster, submitter, 0).index();
    }

    /** Submits a command of that length; without a session if that is 0. */
    private Reply command(final InlineCluster cluster, final Submitter submitter,
            final long session, final long seq, final int length) {
        request.kind(ClientRequest.COMMAND, 0).session(session).seq(seq, 1);
        return ask(cluster, submitter, length);
    }

    private Reply ask(final InlineCluster cluster, final Submitter submitter, final int length) {
        final List<Reply> replies = new ArrayList<>();
        assertEquals(Outcome.ACCEPTED,
                submitter.submit(request, new UnsafeBuffer(new byte[length]), 0, length));
        cluster.runUntil(() -> submitter.poll(answer -> replies.add(Reply.of(answer)), 1) == 1);
        return replies.get(0);
    }
}
