package io.quorate.node;

import static io.quorate.node.InlineCluster.HEARTBEAT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.node.member.NodeAgent;
import io.quorate.internal.raft.InvariantViolation;
import io.quorate.port.StateMachine;
import io.quorate.port.StorageException;
import io.quorate.port.TransportException;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.LangUtil;
import org.agrona.concurrent.AgentTerminationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What stops a node, and what it still does then. */
class NodeAgentStopTest {
    @Test
    void aFailingStateMachineStopsItsNodeForGood() {
        final RuntimeException bug = new IllegalStateException("a bug");
        final StateMachine broken = (index, command, offset, length, reply) -> {
            throw bug;
        };
        try (InlineCluster cluster = new InlineCluster(1, id -> broken)) {
            final NodeAgent node = cluster.lead();
            final Client client = new Client(node, 4);
            client.submit(1, "x");
            client.submit(2, "y");
            final long first = node.raft().lastIndex() + 1;
            final Throwable end = assertThrows(AgentTerminationException.class, node::doWork);
            assertSame(node.failure(), end.getCause());
            assertSame(bug, node.failure().getCause());
            assertEquals("the state machine failed at entry " + first + " (term 1, a command"
                    + " without a session, 1 bytes): " + bug + "; if no member can execute it, see"
                    + " docs/operate/repair.md#skip-a-command for how to skip"
                    + " it", node.failure().getMessage());
            assertTrue(node.isStopped());
            assertEquals(1, cluster.countersOf(node).get(NodeCounter.STOPPED));
            assertEquals(List.of("1 INDETERMINATE", "2 INDETERMINATE"), client.answers());
            assertEquals(Outcome.STOPPED, client.submit(3, "z"));
            assertThrows(AgentTerminationException.class, node::doWork);
        }
    }

    @ParameterizedTest
    @MethodSource("disasters")
    void whateverIsThrownInACycleStopsTheNodeForThatReason(final Throwable disaster) {
        try (InlineCluster cluster = InlineCluster.of(3)) {
            final NodeAgent leader = cluster.lead();
            final int said = cluster.transportOf(leader).said();
            cluster.transportOf(leader).duringPoll(() -> LangUtil.rethrowUnchecked(disaster));
            assertSame(disaster,
                    assertThrows(AgentTerminationException.class, leader::doWork).getCause());
            assertSame(disaster, leader.failure());
            assertEquals(said, cluster.transportOf(leader).said());
            cluster.runUntil(() -> cluster.leader() != null);
        }
    }

    @Test
    void aFaultInAMappedFileIsBlamedOnTheDisk() {
        try (InlineCluster cluster = InlineCluster.of(1)) {
            final NodeAgent node = cluster.lead();
            cluster.transportOf(node).duringPoll(() -> {
                throw new InternalError("a fault occurred in an unsafe memory access operation");
            });

            assertThrows(AgentTerminationException.class, node::doWork);

            assertTrue(node.failure().getMessage().contains("the disk is full or faulty"));
        }
    }

    static Stream<Throwable> disasters() {
        return Stream.of(new StorageException("the disk is gone"),
                new TransportException("the driver is gone"),
                new InvariantViolation("commit went back"),
                new InternalError("a fault in mapped memory"));
    }

    @Test
    void aStateMachineThatClaimsAnImpossibleReplyStopsItsNode() {
        try (InlineCluster cluster = new InlineCluster(1, id -> (i, c, o, l, reply) -> -7)) {
            final Client client = new Client(cluster.lead(), 1);
            client.submit(1, "x");
            assertThrows(AgentTerminationException.class, cluster::cycle);
            assertTrue(cluster.node(1).failure().getMessage().contains("returned -7"));
        }
    }

    @Test
    void aStoppedNodeSaysNothingMore() {
        try (InlineCluster cluster = InlineCluster.of(3)) {
            final NodeAgent leader = cluster.lead();
            final int said = cluster.transportOf(leader).said();
            leader.stop();
            cluster.pass(HEARTBEAT);
            assertThrows(AgentTerminationException.class, leader::doWork);
            assertEquals(said, cluster.transportOf(leader).said());
            assertNull(leader.failure());
            cluster.runUntil(() -> cluster.leader() != null);
        }
    }

    @Test
    void whatIsStillUnreadWhenANodeStopsIsIndeterminate() {
        try (InlineCluster cluster = InlineCluster.of(1)) {
            final NodeAgent node = cluster.lead();
            final Client client = new Client(node, 4);
            client.submit(1, "applied");
            cluster.cycle();
            client.submit(2, "unread");
            node.stop();
            assertEquals(2, client.answers().size());
            assertTrue(client.answers.get(0).startsWith("1 COMMITTED"));
            assertEquals("2 INDETERMINATE", client.answers.get(1));
        }
    }
}
