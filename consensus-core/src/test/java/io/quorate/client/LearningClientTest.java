package io.quorate.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.MemberListPoller.Learning;
import io.quorate.internal.messages.ClientReplies;
import io.quorate.node.Outcome;
import io.quorate.node.Reply;
import io.quorate.port.InMemoryClientTransport;
import io.quorate.port.Liveness;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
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
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** A client finds members that are new or have moved, in virtual time. */
class LearningClientTest {
    private static final long CLUSTER = 7;
    private static final long MS = 1_000_000;

    /** Where members listen, and where their log has them. */
    private final Map<Integer, String> listening = new TreeMap<>(Map.of(1, "a:1", 2, "b:1"));
    private final Map<Integer, String> recorded = new TreeMap<>(listening);
    private final List<Integer> transferredBy = new ArrayList<>();
    private final Deque<UnsafeBuffer> replies = new ArrayDeque<>();
    private List<Peer> connected;
    private long configurationIndex = 2;
    private int leader = 1;
    private long nowNs;
    private QuorateClient client;

    /** Members that answer requests for the members and for a transfer. */
    private final class Members extends InMemoryClientTransport {
        @Override
        public boolean send(final int member, final Message message, final DirectBuffer body,
                final int offset, final int length) {
            final ClientRequest request = (ClientRequest) message;
            if (!connected.contains(new Peer(member, listening.get(member)))) {
                return true;
            }
            if (request.kind() == ClientRequest.MEMBERS) {
                reply(member, request, Outcome.ANSWERED, Configuration.of(recorded.entrySet()
                        .stream().map(known -> Configuration.Member.of(known.getKey(),
                                MemberRole.VOTER, known.getValue())).toList()).encode());
            } else if (member == leader) {
                transferredBy.add(member);
                reply(member, request, Outcome.ANSWERED, new UnsafeBuffer(new byte[0]));
            } else {
                reply(member, request, Outcome.NOT_LEADER,
                        new UnsafeBuffer(recorded.get(leader).getBytes(UTF_8)));
            }
            return true;
        }

        private void reply(final int member, final ClientRequest request, final Outcome outcome,
                final DirectBuffer answer) {
            final UnsafeBuffer body =
                    new UnsafeBuffer(new byte[ClientReplies.lengthOf(answer.capacity())]);
            ClientReplies.write(body, 0, outcome.code(), leader, request.correlation(),
                    configurationIndex, answer, answer.capacity());
            final ClientReplies message = ClientReplies.allocated();
            message.speaker(CLUSTER, member, 1);
            message.cluster(11, true);
            message.body(body, body.capacity());
            message.seal(body.capacity());
            final UnsafeBuffer frame =
                    new UnsafeBuffer(new byte[message.fixedLength() + body.capacity()]);
            frame.putBytes(0, message.buffer(), 0, message.fixedLength());
            frame.putBytes(message.fixedLength(), body, 0, body.capacity());
            replies.add(frame);
        }

        @Override
        public int poll(final Transport.FrameHandler handler, final int limit) {
            final UnsafeBuffer frame = replies.poll();
            if (frame != null) {
                handler.onFrame(frame, 0, frame.capacity());
            }
            return frame == null ? 0 : 1;
        }

        @Override
        public void members(final List<Peer> members) {
            connected = members;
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

    private void connect(final boolean isLearning, final Peer... given) {
        connected = List.of(given);
        final ClientBuilder builder = QuorateClient.builder(CLUSTER);
        connected.forEach(member -> builder.member(member.id(), member.address()));
        client = builder.connect(new NetworkChannel(new Members(), Liveness.NONE,
                Keyring.OFF, ScriptedClient.settings(connected.stream()
                        .collect(Collectors.toMap(Peer::id, Peer::address))),
                isLearning ? Learning.FROM_LOG : Learning.NOTHING, nowNs), () -> nowNs);
    }

    private void connectToBoth() {
        connect(true, new Peer(1, "a:1"), new Peer(2, "b:1"));
        transfer();
        pass(300);
        transferredBy.clear();
    }

    private void put(final int member, final String address) {
        listening.put(member, address);
        recorded.put(member, address);
        configurationIndex++;
    }

    private void pass(final int milliseconds) {
        for (int ms = 0; ms < milliseconds; ms++) {
            nowNs += MS;
            client.doWork();
        }
    }

    /** Returns how many milliseconds it took. */
    private long transfer() {
        final long beganNs = nowNs;
        final CompletableFuture<Reply> answer = client.transfer(0);
        while (!answer.isDone()) {
            pass(1);
        }
        answer.join();
        return (nowNs - beganNs) / MS;
    }

    @Test
    void aTransferReachesALeaderThatJoinedAfterTheClientConnected() {
        connectToBoth();
        put(3, "c:1");
        leader = 3;
        assertTrue(transfer() < 50);
        assertEquals(List.of(3), transferredBy);
    }

    @Test
    void aClientOfOneFollowerFindsTheLeader() {
        connect(true, new Peer(2, "b:1"));
        transfer();
        assertEquals(List.of(1), transferredBy);
    }

    @Test
    void aTransferWaitsUntilALeaderThatMovedIsFound() {
        put(1, "a:2");
        connect(true, new Peer(1, "a:1"), new Peer(2, "b:1"));
        final CompletableFuture<?> members = client.members();
        pass(2100);
        assertTrue(members.isDone(), "answered by member 2");
        transfer();
        assertEquals(List.of(1), transferredBy);
        assertEquals(List.of(new Peer(1, "a:2"), new Peer(2, "b:1")), connected);
    }

    @Test
    void anIdleClientOutlivesAllMembersThatItWasGiven() {
        connectToBoth();
        put(3, "c:1");
        pass(2100);
        listening.keySet().retainAll(List.of(3));
        leader = 3;
        final CompletableFuture<?> members = client.members();
        pass(2500);
        assertTrue(members.isDone() && !members.isCompletedExceptionally());
    }

    @Test
    void anIdleClientFollowsMembersThatMoveInTurn() {
        connectToBoth();
        put(1, "a:2");
        pass(4000);
        put(2, "b:2");
        pass(4000);
        assertEquals(List.of(new Peer(1, "a:2"), new Peer(2, "b:2")), connected);
    }

    @Test
    void aGivenAddressThatAnswersIsKeptWhateverTheLogSays() {
        recorded.replaceAll((member, address) -> "inside:" + member);
        connectToBoth();
        for (int second = 0; second < 10; second++) {
            pass(1000);
            assertEquals(List.of(new Peer(1, "a:1"), new Peer(2, "b:1")), connected);
        }
    }

    @Test
    void aLearnedMemberThatHasLeftIsForgotten() {
        connectToBoth();
        put(3, "c:1");
        leader = 3;
        transfer();
        recorded.remove(3);
        configurationIndex++;
        leader = 2;
        pass(2100);
        assertEquals(List.of(new Peer(1, "a:1"), new Peer(2, "b:1")), connected);
        transfer();
        assertEquals(List.of(3, 2), transferredBy);
    }

    @Test
    void aClientOfListedMembersAsksNoOthers() {
        connect(false, new Peer(2, "b:1"));
        assertThrows(CompletionException.class, this::transfer);
        assertEquals(List.of(new Peer(2, "b:1")), connected);
    }
}
