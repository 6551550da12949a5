package io.quorate.node;

import static io.quorate.node.InlineCluster.HEARTBEAT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.internal.node.member.NodeAgent;
import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValueStore;
import io.quorate.wire.ClientRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The leader keeps a store that grows within the lowest {@code max-state} of all voters. */
class StateRoomTest {
    /** What a key of two bytes takes, with a value of up to 124. */
    private static final long ENTRY = 160 + 2 + 128;

    private final InlineCluster cluster = InlineCluster.forwarding(3, id -> new KeyValueStore());
    private final List<Reply> replies = new ArrayList<>();

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Elects a leader, and gives one of its followers room for that many entries. */
    private NodeAgent leadWithRoomFor(final int entries) {
        final NodeAgent leader = cluster.lead();
        cluster.nodes.forEach(node -> node.raft().stateLimits().own(100 * ENTRY));
        cluster.aFollower().raft().stateLimits().own(entries * ENTRY);
        cluster.run(2 * HEARTBEAT);
        return leader;
    }

    private static byte[] put(final int key) {
        return KeyValue.put("k" + key, "value");
    }

    private Submitter submit(final NodeAgent node, final byte[]... commands) {
        final Submitter submitter = node.submitter(16);
        for (final byte[] command : commands) {
            assertEquals(Outcome.ACCEPTED,
                    submitter.submit(0, new UnsafeBuffer(command), 0, command.length));
        }
        return submitter;
    }

    private List<Outcome> await(final Submitter submitter, final int answers) {
        replies.clear();
        cluster.runUntil(() -> {
            submitter.poll(answer -> replies.add(Reply.of(answer)), answers);
            return replies.size() == answers;
        }).run(2 * HEARTBEAT);
        return replies.stream().map(Reply::outcome).toList();
    }

    private Outcome execute(final NodeAgent node, final byte[] command) {
        return await(submit(node, command), 1).get(0);
    }

    private Set<Long> keysOfAllMembers() {
        return cluster.counters.stream().map(counters -> counters.get(NodeCounter.STATE_ITEMS))
                .collect(Collectors.toSet());
    }

    @Test
    void whatDoesNotFitTheSmallestVoterIsRefusedByNameBeforeItEntersTheLog() {
        final NodeAgent leader = leadWithRoomFor(2);
        assertEquals(Outcome.COMMITTED, execute(leader, put(1)));
        assertEquals(Outcome.COMMITTED, execute(leader, put(2)));
        final long lastIndex = leader.raft().lastIndex();

        assertEquals(Outcome.TOO_LARGE, execute(cluster.aFollower(), put(3)));
        assertEquals("the state is full: the command adds 290 bytes to the current 580, and member "
                + cluster.id(cluster.aFollower()) + " has a limit of 580B; delete data, or raise"
                + " max-state on that member", replies.get(0).text());
        assertEquals(lastIndex, leader.raft().lastIndex());

        cluster.aFollower().raft().stateLimits().own(3 * ENTRY);
        cluster.run(2 * HEARTBEAT);
        assertEquals(Outcome.COMMITTED, execute(leader, put(3)));
        assertEquals(Set.of(3L), keysOfAllMembers());
    }

    @Test
    void whatIsInTheLogAndNotYetAppliedCounts() {
        final NodeAgent leader = leadWithRoomFor(3);
        final List<Outcome> outcomes =
                await(submit(leader, put(1), put(2), put(3), put(4), put(5)), 5);
        assertEquals(2, Collections.frequency(outcomes, Outcome.TOO_LARGE), outcomes.toString());
        assertEquals(Set.of(3L), keysOfAllMembers());
    }

    @Test
    void aFullStoreTakesOverwritesAndDeletesAndThenNewKeys() {
        final NodeAgent leader = leadWithRoomFor(1);
        assertEquals(Outcome.COMMITTED, execute(leader, put(1)));
        assertEquals(Outcome.COMMITTED, execute(leader, KeyValue.put("k1", "another")));
        assertEquals(Outcome.TOO_LARGE, execute(leader, KeyValue.put("k1", "v".repeat(125))));
        assertEquals(Outcome.COMMITTED, execute(leader, KeyValue.delete("k1")));
        assertEquals(Outcome.COMMITTED, execute(leader, put(2)));
    }

    @Test
    void aMemberAppliesWhatIsBeyondItsOwnLimit() {
        final NodeAgent leader = leadWithRoomFor(3);
        await(submit(leader, put(1), put(2), put(3)), 3);
        final int follower = cluster.id(cluster.aFollower());
        cluster.node(follower).onClose();
        cluster.start(follower);
        cluster.node(follower).raft().stateLimits().own(ENTRY);
        cluster.lead();
        cluster.run(2 * HEARTBEAT);
        assertEquals(Set.of(3L), keysOfAllMembers());
        assertEquals(Outcome.TOO_LARGE, execute(leader, put(4)));
    }

    private static void submit(final Submitter by, final long session, final long seq,
            final byte[] command) {
        by.submit(ClientRequest.allocated().kind(ClientRequest.COMMAND, 0).session(session)
                .seq(seq, 1), new UnsafeBuffer(command), 0, command.length);
    }

    private long openSession(final Submitter by) {
        by.submit(ClientRequest.allocated().kind(ClientRequest.OPEN_SESSION, 0),
                new UnsafeBuffer(0, 0), 0, 0);
        await(by, 1);
        return replies.get(0).index();
    }

    @Test
    void aRepeatedCommandGetsItsFirstReplyAlthoughTheStoreHasFilledUp() {
        final NodeAgent leader = leadWithRoomFor(1);
        final Submitter client = leader.submitter(16);
        final long session = openSession(client);
        submit(client, session, 1, put(1));
        await(client, 1);
        final long firstIndex = replies.get(0).index();
        execute(leader, KeyValue.delete("k1"));
        execute(leader, put(2));

        submit(client, session, 1, put(1));
        assertEquals(List.of(Outcome.COMMITTED), await(client, 1));
        assertEquals(firstIndex, replies.get(0).index());

        submit(client, session, 2, put(3));
        assertEquals(List.of(Outcome.TOO_LARGE), await(client, 1));
        submit(client, session + 1_000, 1, put(3));
        assertEquals(List.of(Outcome.SESSION_EXPIRED), await(client, 1));
        assertEquals(Set.of(1L), keysOfAllMembers());
    }

    @Test
    void aRepetitionIsNotCalledTooLargeWhileItsFirstAttemptIsStillToBeApplied() {
        final Submitter client = leadWithRoomFor(1).submitter(16);
        final long session = openSession(client);

        submit(client, session, 1, put(1));
        submit(client, session, 1, put(1));
        submit(client, session, 2, put(2));

        assertEquals(List.of(Outcome.BACK_PRESSURED, Outcome.TOO_LARGE, Outcome.COMMITTED),
                await(client, 3));
    }

    @Test
    void aNewLeaderCountsTheCommandsOfItsPredecessorBeforeItHasAppliedThem() {
        final NodeAgent old = cluster.lead();
        cluster.nodes.forEach(node -> node.raft().stateLimits().own(4 * ENTRY));
        final Submitter session = old.submitter(16);
        final ClientRequest request = ClientRequest.allocated();
        session.submit(request.kind(ClientRequest.OPEN_SESSION, 0), new UnsafeBuffer(0, 0), 0, 0);
        await(session, 1);
        final UnsafeBuffer command = new UnsafeBuffer(put(4));
        submit(old, put(1), put(2), put(3));
        session.submit(request.kind(ClientRequest.COMMAND, 0).session(replies.get(0).index())
                .seq(1, 1), command, 0, command.capacity());
        old.doWork();
        old.stop();

        while (cluster.leader() == null) {
            cluster.pass(InlineCluster.MS);
            cluster.nodes.stream().filter(node -> !node.isStopped() && cluster.leader() == null)
                    .forEach(NodeAgent::doWork);
        }
        final NodeAgent next = cluster.leader();
        assertEquals(0, cluster.countersOf(next).get(NodeCounter.STATE_ITEMS));
        assertEquals(Outcome.TOO_LARGE, execute(next, put(5)));
        assertEquals(4, cluster.countersOf(next).get(NodeCounter.STATE_ITEMS));
    }
}
