package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.MemberListPoller.Learning;
import io.quorate.internal.calls.CallKind;
import io.quorate.internal.messages.ClientReplies;
import io.quorate.node.Outcome;
import io.quorate.node.Reply;
import io.quorate.port.InMemoryClientTransport;
import io.quorate.port.Liveness;
import io.quorate.port.Transport;
import io.quorate.raft.Configuration;
import io.quorate.security.Keyring;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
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
    private int recovered;

    /** Records the cluster identity of requests, and delivers the frames of the test. */
    private final class Wire extends InMemoryClientTransport {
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

    /** Member 1 answers the client's first question with a list that has only itself. */
    private void leadsAlone() {
        lists(1, OTHER, List.of(1));
    }

    private void lists(final int member, final long identity, final List<Integer> voters) {
        lists(member, identity, Configuration.ofVoters(voters).encode());
    }

    private void lists(final int member, final long identity, final DirectBuffer list) {
        final UnsafeBuffer body =
                new UnsafeBuffer(new byte[ClientReplies.lengthOf(list.capacity())]);
        ClientReplies.write(body, 0, Outcome.ANSWERED.code(), 1, FirstAnswerCheck.CORRELATION, 1,
                list, list.capacity());
        deliver(member, identity, true, body);
    }

    private void deliver(final int member, final long identity, final boolean isCommitted,
            final UnsafeBuffer body) {
        final ClientReplies message = ClientReplies.allocated();
        message.speaker(CLUSTER, member, 1);
        message.cluster(identity, isCommitted);
        message.recoveries(member == recovered ? 1 : 0);
        message.body(body, body.capacity());
        message.seal(body.capacity());
        final UnsafeBuffer frame =
                new UnsafeBuffer(new byte[message.fixedLength() + body.capacity()]);
        frame.putBytes(0, message.buffer(), 0, message.fixedLength());
        frame.putBytes(message.fixedLength(), body, 0, body.capacity());
        frames.add(frame);
        channel.poll(reply -> heard.add(reply.leaderId()));
    }

    private long asks() {
        channel.send(1, ClientRequest.allocated(), NOTHING, 0, 0);
        return named.getLast();
    }

    @Test
    void repliesOfAnyClusterButTheFirstAreIgnored() {
        assertEquals(0, asks());
        answers(1, OWN, true);
        assertEquals(OWN, asks());
        answers(3, OTHER, true);
        answers(2, OWN, true);
        assertEquals(List.of(1, 2), heard);
        assertEquals(3, channel.foreignMember());
        assertTrue(channel.isGone(3), "it is not waited for");
        assertFalse(channel.isGone(3), "and may be asked again later");
        answers(3, OWN, true);
        assertEquals(0, channel.foreignMember());
    }

    @Test
    void aLoneMemberWithoutALeaderGivesWayToTheClusterOfMostMembers() {
        answers(1, OTHER, true, 0);
        answers(2, OWN, true, 3);
        assertEquals(OTHER, asks(), "one member against one decides nothing");
        answers(3, OWN, true, 3);

        assertEquals(OWN, asks());
        assertEquals(List.of(0, 3), heard);
        assertEquals(1, channel.foreignMember());
        assertFalse(channel.isGone(2));
    }

    @Test
    void aLoneMemberThatLeadsItselfIsNotBelievedAndGivesWayToOneThatListsTheOthers() {
        asks();
        leadsAlone();
        answers(1, OTHER, true, 1);
        assertFalse(channel.send(1, ClientRequest.allocated(), NOTHING, 0, 0));

        lists(2, OWN, List.of(1, 2, 3));

        assertEquals(OWN, asks());
        assertEquals(List.of(), heard);
        assertTrue(channel.hasDisconnected(1), "its calls are sent again");
    }

    @Test
    void aNewClientPrefersARecoveredMemberToAMajorityThatAnswersFirst() {
        recovered = 3;
        asks();
        lists(1, OWN, List.of(1, 2, 3));
        answers(1, OWN, true, 1);
        lists(2, OWN, List.of(1, 2, 3));
        lists(3, OWN, List.of(3));
        answers(1, OWN, true, 1);
        answers(3, OWN, true, 3);

        assertEquals(List.of(3), heard);
        assertTrue(channel.isGone(1));
        assertTrue(failure().contains("which has its data from before"), failure());
    }

    @Test
    void aRunningClientChangesToARecoveredHistoryAndNeverBack() {
        recovered = 3;
        answers(1, OWN, true, 1);
        answers(3, OWN, true, 3);
        answers(2, OWN, true, 1);

        assertEquals(List.of(1, 3), heard);
        assertTrue(channel.isGone(1));
    }

    @Test
    void aClusterThatMissesNoVoterIsBelievedAtOnce() {
        final MutableDirectBuffer list = Configuration.ofVoters(List.of(1, 2, 3)).encode();
        Configuration.markComplete(list);
        asks();
        lists(1, OWN, list);
        answers(1, OWN, true, 1);

        assertEquals(List.of(1), heard);
    }

    @Test
    void aLoneMemberIsBelievedIfNoOtherAnswers() {
        asks();
        leadsAlone();

        channel.members.nowNs += TimeUnit.MILLISECONDS.toNanos(500);
        channel.poll(reply -> {});

        assertEquals(OTHER, asks());
    }

    @Test
    void aClusterThatHasNamedALeaderStaysTheClientsBecauseItMayHaveItsSession() {
        answers(1, OWN, true, 1);
        answers(2, OTHER, true, 3);
        answers(3, OTHER, true, 3);

        assertEquals(OWN, asks());
        assertEquals(List.of(1), heard);
    }

    @Test
    void aReplyWithoutAClusterIdentityDecidesNothing() {
        answers(1, OTHER, false);
        assertEquals(0, asks());
        answers(2, OWN, true);
        assertEquals(OWN, asks());
        assertEquals(List.of(1, 2), heard);
    }

    @Test
    void theErrorNamesTheMemberOfAnotherCluster() {
        answers(1, OWN, true);
        assertFalse(failure().contains("another cluster"), failure());
        answers(3, OTHER, true);
        assertTrue(failure().contains("member 3 at c:3, which is skipped"), failure());
    }

    private String failure() {
        return new CallExceptionFactory(CallKind.COMMAND,
                Reply.of(Outcome.INDETERMINATE, 0, 0, new byte[0]),
                channel.members, 1).exception(false)
                .getMessage();
    }
}
