package io.quorate.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.internal.aeron.sockets.UdpRelay;
import io.quorate.internal.messages.AppendEntries;
import io.quorate.internal.messages.AppendReply;
import io.quorate.internal.messages.ClientReplies;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.port.ClientTransport;
import io.quorate.port.KeylessSettings;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.port.TransportFactory.Settings;
import io.quorate.wire.ClientRequest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The answers to a sender's socket stop arriving for good, so that only a new socket helps. */
@Tag("ci")
@Timeout(120)
class StuckSocketTest {
    private static final Transport.FrameHandler DEAF = (buffer, offset, length) -> {};
    private static final long SILENCE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final List<Peer> members = FreePorts.members(2);
    private final UdpRelay relay = new UdpRelay(members.get(1).address());
    private final List<Peer> translated = List.of(members.get(0), new Peer(2, relay.address()));
    private final AeronDriver near = TestDrivers.invoked(SILENCE_NS);
    private final AeronDriver far = TestDrivers.invoked(SILENCE_NS);
    private final Transport two = new AeronTransportFactory(far).open(settings(2, members));
    private final UnsafeBuffer body = new UnsafeBuffer(new byte[8]);

    private static Settings settings(final int self, final List<Peer> peers) {
        return KeylessSettings.of(AeronTransportFactory.UDP, 5, self, peers, Map.of());
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(two, near, far, relay);
    }

    @Test
    void aMemberReachesItsPeerAgainOnBothLanes() {
        try (Transport one = new AeronTransportFactory(near).open(settings(1, translated))) {
            awaitBothLanes(one);
            relay.breakFlows();
            final long lost = one.counters().lost();
            Await.until("the connection to fail", () -> {
                exchange(one, DEAF);
                return one.counters().lost() > lost;
            });

            Await.until("a new socket", () -> {
                exchange(one, DEAF);
                return relay.hasWorkingFlow();
            });
            awaitBothLanes(one);
        }
    }

    private void awaitBothLanes(final Transport one) {
        final int controlLength = AppendReply.allocated().fixedLength();
        final int[] frames = new int[2];
        Await.until("messages on both lanes", () -> {
            exchange(one, (buffer, offset, length) -> frames[length == controlLength ? 0 : 1]++);
            return frames[0] > 100 && frames[1] > 100;
        });
    }

    private void exchange(final Transport one, final Transport.FrameHandler atTwo) {
        one.send(2, AppendReply.allocated());
        one.send(2, AppendEntries.allocated(), body, 0, body.capacity());
        one.poll(DEAF, 10);
        relay.pass();
        two.poll(atTwo, 10);
    }

    @Test
    void aClientIsAnsweredAgain() {
        try (ClientTransport client =
                new AeronTransportFactory(near).openClient(settings(0, translated))) {
            Await.until("an answer", () -> ask(client));
            relay.breakFlows();

            Await.until("an answer over a new socket", () -> ask(client) && relay.hasWorkingFlow());
        }
    }

    private boolean ask(final ClientTransport client) {
        final ClientRequest request = ClientRequest.allocated();
        request.speaker(5, 0, 0);
        request.kind(ClientRequest.STATUS, 0).body(body, 0, body.capacity());
        client.send(2, request, body, 0, body.capacity());
        relay.pass();
        two.poll(DEAF, 10);
        two.pollClients((from, buffer, offset, length) ->
                two.reply(from, ClientReplies.allocated(), body, 0, body.capacity()), 10);
        final boolean[] isAnswered = new boolean[1];
        client.poll((buffer, offset, length) -> isAnswered[0] = true, 10);
        return isAnswered[0];
    }

    @Test
    @Tag("long")
    void aMemberThatIsHeardAndHearsNothingSaysWhereItListens() {
        relay.lose(datagram -> true);
        try (Transport one = new AeronTransportFactory(near).open(settings(1, translated))) {
            Await.until("a warning", () -> {
                exchange(one, DEAF);
                return !NoAeronErrors.lines().isEmpty();
            });
        }
        assertTrue(NoAeronErrors.lines().peek().startsWith("member 1 receives the messages of"
                + " member 2, but none of its own messages arrive at UDP "
                + members.get(1).address()),
                NoAeronErrors.lines()::toString);
    }
}
