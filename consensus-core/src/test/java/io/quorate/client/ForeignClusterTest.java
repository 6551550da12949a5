package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.MemberListPoller.Learning;
import io.quorate.internal.calls.CallKind;
import io.quorate.internal.frames.History;
import io.quorate.internal.messages.ClientReplies;
import io.quorate.internal.messages.LeaderNotice;
import io.quorate.node.Outcome;
import io.quorate.node.Reply;
import io.quorate.port.InMemoryClientTransport;
import io.quorate.port.Liveness;
import io.quorate.port.Transport;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import io.quorate.security.Keyring;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Two clusters with the same {@code cluster.id}, both among the addresses of one client. */
class ForeignClusterTest {
    private static final long CLUSTER = 7;
    private static final long OWN = 11;
    private static final long OTHER = 22;
    private static final UnsafeBuffer NOTHING = new UnsafeBuffer(new byte[0]);

    private final Deque<UnsafeBuffer> frames = new ArrayDeque<>();
    private final List<Long> named = new ArrayList<>();
    private final List<Integer> heard = new ArrayList<>();
    private final NetworkChannel channel = new NetworkChannel(new Wire(), Liveness.NONE,
            Keyring.OFF, ScriptedClient.settings(Map.of(1, "a:1", 2, "b:2", 3, "c:3")),
            Learning.FROM_LOG, 0);
    private Set<Integer> recovered = Set.of();           // each by itself
    private boolean areRefusing;

    /** Records the cluster identity of requests, and delivers the frames of the test. */
    private final class Wire extends InMemoryClientTransport {
        @Override
        public boolean isRefusedBy(final int member) {
            return areRefusing;
        }

        @Override
        public boolean send(final int member, final Message message, final DirectBuffer body,
                final int offset, final int length) {
            named.add(message.clusterIdentity());
            return true;
        }

        @Override
        public int poll(final Transport.FrameHandler handler, final int limit) {
            final int count = frames.size();
            frames.forEach(frame -> handler.onFrame(frame, 0, frame.capacity()));
            frames.clear();
            return count;
        }

        @Override
        public int frameCapacity() {
            return 1024;
        }

        @Override
        public void close() {
            // nothing to close
        }
    }

    private void answers(final int member, final long identity, final boolean isCommitted) {
        answers(member, identity, isCommitted, member);
    }

    private void answers(final int member, final long identity, final boolean isCommitted,
            final int leader) {
        final UnsafeBuffer body = new UnsafeBuffer(new byte[ClientReplies.lengthOf(0)]);
        ClientReplies.write(body, 0, Outcome.COMMITTED.code(), leader, 1, 1, NOTHING, 0);
        deliver(member, identity, isCommitted, body);
    }

    /** Members 1, 2 and 3 are at these addresses, and all follow the leader. */
    private void leadsAll(final int member, final long identity, final String... addresses) {
        final MutableDirectBuffer list = at(addresses).encode();
        Configuration.markComplete(list);
        lists(member, identity, list);
    }

    /** An empty address leaves that member out. */
    private static Configuration at(final String... addresses) {
        return Configuration.of(IntStream.range(0, addresses.length)
                .filter(i -> !addresses[i].isEmpty())
                .mapToObj(i -> Configuration.Member.of(i + 1, MemberRole.VOTER, addresses[i]))
                .toList());
    }

    private void lists(final int member, final long identity, final DirectBuffer list) {
        final UnsafeBuffer body =
                new UnsafeBuffer(new byte[ClientReplies.lengthOf(list.capacity())]);
        ClientReplies.write(body, 0, Outcome.ANSWERED.code(), 1, LeaderNotice.POLL, 1,
                list, list.capacity());
        deliver(member, identity, true, body);
    }

    private void deliver(final int member, final long identity, final boolean isCommitted,
            final UnsafeBuffer body) {
        final ClientReplies message = ClientReplies.allocated();
        message.speaker(CLUSTER, member, 1);
        final History history = new History(identity, 0, 0);
        message.history(recovered.contains(member) ? history.after(List.of(member)) : history,
                isCommitted);
        message.body(body, body.capacity());
        message.seal(body.capacity());
        final UnsafeBuffer frame =
                new UnsafeBuffer(new byte[message.fixedLength() + body.capacity()]);
        frame.putBytes(0, message.buffer(), 0, message.fixedLength());
        frame.putBytes(message.fixedLength(), body, 0, body.capacity());
        frames.add(frame);
        channel.poll(reply -> heard.add(reply.leaderId()));
    }

    private void passes(final long ms) {
        for (long passed = 0; passed < ms; passed += 10) {
            channel.members.nowNs += TimeUnit.MILLISECONDS.toNanos(10);
            channel.poll(_ -> {});
        }
    }

    private long asks() {
        channel.send(1, ClientRequest.allocated(), NOTHING, 0, 0);
        return named.getLast();
    }

    private History believed() {
        return channel.members.choice.believed();
    }

    @Test
    void aClusterThatHasTheAddressesAndMissesNoMemberIsBelievedAtOnce() {
        assertEquals(0, asks());
        leadsAll(1, OWN, "a:1", "b:2", "c:3");

        assertEquals(OWN, asks());
    }

    @Test
    void repliesOfAnyOtherClusterAreThenIgnoredEvenFromMostAddresses() {
        leadsAll(1, OWN, "a:1", "b:2", "c:3");
        answers(3, OTHER, true);
        answers(2, OTHER, true);
        answers(1, OWN, true);

        assertEquals(List.of(1), heard);
        assertTrue(failure().contains("member 3 at c:3, which is skipped"), failure());
        assertTrue(channel.isGone(3), "it is not waited for");
        assertFalse(channel.isGone(3), "and may be asked again later");
        answers(3, OWN, true);
        assertFalse(failure().contains("c:3, which is skipped"), failure());
    }

    @Test
    void aClusterWithTheSameIdsAtOneAddressGivesWayToOneThatHasTheOthers() {
        asks();
        leadsAll(1, OTHER, "a:1", "x:2", "y:3");
        answers(1, OTHER, true);
        assertFalse(channel.send(1, ClientRequest.allocated(), NOTHING, 0, 0));
        leadsAll(2, OWN, "z:1", "b:2", "c:3");

        assertEquals(OWN, asks());
        assertEquals(List.of(), heard);
        assertTrue(channel.hasDisconnected(1), "its calls are sent again");
    }

    @Test
    void behindNatMostAnswersDecide() {
        leadsAll(1, OWN, "x:1", "y:2", "z:3");
        assertNull(believed());
        leadsAll(2, OWN, "x:1", "y:2", "z:3");

        assertEquals(OWN, asks());
    }

    @Test
    void theOnlyClusterThatAnswersIsBelievedAfterTwoResponseTimeouts() {
        leadsAll(1, OTHER, "a:1", "x:2", "y:3");
        for (int i = 0; i < 19; i++) {
            passes(100);
            leadsAll(1, OTHER, "a:1", "x:2", "y:3");
        }
        assertNull(believed());
        channel.members.nowNs += TimeUnit.SECONDS.toNanos(5);
        passes(10);
        assertNull(believed(), "a pause of the client gives the others no time");
        passes(200);

        assertEquals(OTHER, asks());
    }

    @Test
    void twoClustersWithOneAddressEachAreNamedUntilOneFallsSilent() {
        leadsAll(1, OTHER, "a:1", "x:2", "y:3");
        leadsAll(2, OWN, "z:1", "b:2", "z:3");
        passes(600);

        assertInstanceOf(SeveralClustersException.class,
                CallExceptionFactory.unanswered(CallKind.COMMAND, channel.members));
        assertTrue(channel.members.choice.conflict()
                .contains("one has member 1 at a:1, another has member 2 at b:2"));
        for (int i = 0; i < 4; i++) {
            leadsAll(2, OWN, "z:1", "b:2", "z:3");
            passes(500);
        }
        assertEquals(OWN, asks());
    }

    @Test
    void aNewClientPrefersARecoveredMemberToAMajorityThatAnswersFirst() {
        recovered = Set.of(3);
        lists(1, OWN, at("a:1", "b:2", "c:3").encode());
        answers(1, OWN, true);
        lists(2, OWN, at("a:1", "b:2", "c:3").encode());
        leadsAll(3, OWN, "", "", "c:3");
        answers(1, OWN, true);
        answers(3, OWN, true);

        assertEquals(List.of(3), heard);
        assertTrue(channel.isGone(1));
        assertTrue(failure().contains("which has its data from before"), failure());
    }

    @Test
    void aRecoveredMemberIsBelievedAsSoonAsTheOthersRefuse() {
        recovered = Set.of(3);
        areRefusing = true;
        leadsAll(3, OWN, "", "", "c:3");

        assertEquals(OWN, asks());
    }

    @Test
    void ofTwoRecoveriesNeitherIsBelieved() {
        recovered = Set.of(1, 2);
        leadsAll(1, OWN, "a:1");
        leadsAll(2, OWN, "", "b:2");
        passes(600);

        assertNull(believed());
        assertTrue(channel.members.choice.conflict().contains("2 histories"));
    }

    @Test
    void aRunningClientChangesToARecoveredHistoryAndNeverBackOrToItsRival() {
        leadsAll(1, OWN, "a:1", "b:2", "c:3");
        recovered = Set.of(2, 3);
        answers(3, OWN, true);
        answers(1, OWN, true);
        answers(2, OWN, true);

        assertEquals(List.of(3), heard);
        assertTrue(channel.isGone(1));
    }

    @Test
    void aNewClusterThatHasServedTheClientStaysItsOwn() {
        answers(1, OWN, false);
        assertEquals(0, asks());
        answers(1, OWN, true);

        assertEquals(OWN, asks());
        assertEquals(List.of(1, 1), heard);
    }

    private String failure() {
        return new CallExceptionFactory(CallKind.COMMAND,
                Reply.of(Outcome.INDETERMINATE, 0, 0, new byte[0]),
                channel.members, 1).exception(false)
                .getMessage();
    }
}
