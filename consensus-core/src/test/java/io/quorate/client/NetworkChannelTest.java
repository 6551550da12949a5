package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.MemberListPoller.Learning;
import io.quorate.internal.messages.ClientReplies;
import io.quorate.node.Outcome;
import io.quorate.port.InMemoryClientTransport;
import io.quorate.port.Liveness;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.security.Keyring;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** How the network channel reports members whose process has ended, and learns of new ones. */
class NetworkChannelTest {
    private final Deque<Integer> losses = new ArrayDeque<>();
    private final Deque<DirectBuffer> frames = new ArrayDeque<>();
    private final List<Integer> sentKinds = new ArrayList<>();
    private boolean isBack;
    private boolean isLossDisproved;
    private final NetworkChannel channel = new NetworkChannel(new Replies(), new Links(),
            Keyring.OFF, ScriptedClient.settings(Map.of(1, "", 2, "")), Learning.FROM_LOG, 0);

    private void lose(final int member) {
        losses.add(member);
        channel.poll(reply -> {});
    }

    @Test
    void aMemberIsGoneUntilItIsConnectedAgain() {
        assertFalse(channel.isGone(2));
        lose(2);
        assertTrue(channel.isGone(2));
        assertTrue(channel.isGone(2), "still");
        assertFalse(channel.isGone(1));
    }

    @Test
    void aRestartedMemberIsReportedAsGoneOnce() {
        isBack = true;
        lose(2);
        assertTrue(channel.isGone(2));
        assertFalse(channel.isGone(2));
    }

    @Test
    void aRestartDoesNotMatterToRequestsThatFollowIt() {
        lose(2);
        channel.forgetRestart(2);
        assertTrue(channel.isGone(2), "no process has followed yet");
        isBack = true;
        channel.forgetRestart(2);
        assertFalse(channel.isGone(2));
    }

    @Test
    void aReplyBringsAMemberBackOnlyIfItDisprovesTheLoss() {
        lose(2);
        receiveReplyOf(2);
        assertTrue(channel.isGone(2), "the reply may have been under way");
        isLossDisproved = true;
        receiveReplyOf(2);
        assertFalse(channel.isGone(2));
    }

    @Test
    void theMemberThatAnswersAChangeIsAskedForTheNewMembersAtOnce() {
        final ClientRequest change = ClientRequest.allocated();
        change.kind(ClientRequest.CHANGE, 0).correlation(1);
        assertFalse(channel.send(2, change, new UnsafeBuffer(), 0, 0), "the cluster is not known");
        receiveReplyOf(2);
        sentKinds.clear();
        channel.send(2, change, new UnsafeBuffer(), 0, 0);

        receiveReplyOf(2);
        for (int poll = 0; poll < 100; poll++) {
            channel.poll(reply -> {});
        }

        assertEquals(List.of(ClientRequest.CHANGE, ClientRequest.MEMBERS), sentKinds);
    }

    private void receiveReplyOf(final int member) {
        final UnsafeBuffer body = new UnsafeBuffer(new byte[ClientReplies.lengthOf(0)]);
        ClientReplies.write(body, 0, Outcome.ANSWERED.code(), member, 1, 1, body, 0);
        final ClientReplies replies = ClientReplies.allocated();
        replies.speaker(7, member, 1);
        replies.body(body, body.capacity());
        replies.seal(body.capacity());
        final UnsafeBuffer frame =
                new UnsafeBuffer(new byte[replies.fixedLength() + body.capacity()]);
        frame.putBytes(0, replies.buffer(), 0, replies.fixedLength());
        frame.putBytes(replies.fixedLength(), body, 0, body.capacity());
        frames.add(frame);
        channel.poll(reply -> {});
    }

    private final class Links implements Liveness {
        @Override
        public int poll(final LostHandler handler) {
            final int count = losses.size();
            losses.forEach(handler::onLost);
            losses.clear();
            return count;
        }

        @Override
        public void wakeBy(final Runnable waker) {
            // the test polls
        }

        @Override
        public long endedNs() {
            return 0;
        }

        @Override
        public boolean onHeard(final int peer) {
            return isLossDisproved;
        }

        @Override
        public boolean isWatching(final int peer) {
            return isBack;
        }

        @Override
        public void peers(final List<Peer> peers) {
            throw new AssertionError("whom to watch is told before");
        }

        @Override
        public void close() {
            // nothing to close
        }
    }

    /** A transport that delivers the frames of the test. */
    private final class Replies extends InMemoryClientTransport {
        @Override
        public boolean send(final int member, final Message request,
                final DirectBuffer body, final int offset, final int length) {
            return sentKinds.add(((ClientRequest) request).kind());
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
}
