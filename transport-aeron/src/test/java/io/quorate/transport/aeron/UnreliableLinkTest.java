package io.quorate.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.internal.aeron.sockets.UdpRelay;
import io.quorate.internal.frames.MessageType;
import io.quorate.internal.messages.AppendEntries;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.port.ClientTransport;
import io.quorate.port.KeylessSettings;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.port.TransportFactory.Settings;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntSupplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * A member and three clients send from one socket to a second member, over a link that loses,
 * reorders and joins datagrams. Receive offload joins them too, but only on some devices.
 */
class UnreliableLinkTest {
    private static final Transport.FrameHandler DEAF = (buffer, offset, length) -> {};
    private static final long CLUSTER = 5;
    /** Enough for several Aeron terms of each stream, which end in padding. */
    private static final int BYTES = 3 << 20;
    private static final int TRAILER = 3 * Integer.BYTES;

    private final SplittableRandom random = new SplittableRandom(50);
    private final List<Peer> members = FreePorts.members(2);
    private final UdpRelay relay = new UdpRelay(members.get(1).address());
    private final List<Peer> relayed = List.of(members.get(0), new Peer(2, relay.address()));
    private final AeronDriver ofSenders = TestDrivers.invoked(Await.TIMEOUT.toNanos());
    private final AeronDriver ofReceiver = TestDrivers.invoked(Await.TIMEOUT.toNanos());
    private final Transport member =
            new AeronTransportFactory(ofSenders).open(settings(1, "1408B"));
    private final Transport receiver = new AeronTransportFactory(ofReceiver)
            .open(KeylessSettings.of(AeronTransportFactory.UDP, CLUSTER, 2, members, Map.of()));
    private final List<ClientTransport> clients = List.of(client("1408B"), client("1408B"),
            client("8KiB"));
    private final List<Sender> senders = new ArrayList<>();

    /** Offers one body; returns false if it was refused. */
    private interface Offer {
        boolean offer(DirectBuffer body, int length);
    }

    /** Sends numbered bodies, which end with their sender, number and length. */
    private final class Sender {
        private final int id = senders.size();
        private final UnsafeBuffer body = new UnsafeBuffer(new byte[120_000]);
        private final Offer offer;
        private final IntSupplier breaks;
        private int seenBreaks;
        private int firstOfConnection;
        private int sent;
        private int received = -1;                       // the number of the newest
        private long bytes;

        Sender(final Offer offer, final IntSupplier breaks) {
            this.offer = offer;
            this.breaks = breaks;
        }

        /**
         * A client that was paused replaces its connection, and reports that as a break. Only the
         * messages that it sent before a break may be lost.
         */
        private void noticeBreak() {
            if (breaks.getAsInt() != seenBreaks) {
                seenBreaks = breaks.getAsInt();
                firstOfConnection = sent;
                received = sent - 1;
            }
        }

        boolean isDone() {
            noticeBreak();
            return bytes >= BYTES && received == sent - 1;
        }

        void send(final int length) {
            noticeBreak();
            for (int at = 0; at < length - TRAILER; at++) {
                body.putByte(at, content(sent, at));
            }
            body.putInt(length - TRAILER, id);
            body.putInt(length - 2 * Integer.BYTES, sent);
            body.putInt(length - Integer.BYTES, length);
            if (offer.offer(body, length)) {
                sent++;
                bytes += length;
            }
        }

        void check(final DirectBuffer frame, final int end) {
            final int number = frame.getInt(end - 2 * Integer.BYTES);
            final int length = frame.getInt(end - Integer.BYTES);
            if (number >= firstOfConnection) {
                assertTrue(received == -1 || number == received + 1,
                        () -> "sender " + id + ": " + number + " came after " + received);
                received = number;
            }
            for (int at = 0; at < length - TRAILER; at++) {
                assertEquals(content(number, at), frame.getByte(end - length + at));
            }
        }

        private byte content(final int number, final int at) {
            return (byte) (id + 31 * number + at + at / 251);
        }
    }

    private Settings settings(final int self, final String mtu) {
        return KeylessSettings.of(AeronTransportFactory.UDP, CLUSTER, self, relayed,
                Map.of("aeron.mtu", mtu));
    }

    private ClientTransport client(final String mtu) {
        return new AeronTransportFactory(ofSenders).openClient(settings(0, mtu));
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(clients);
        CloseHelper.closeAll(member, receiver, ofSenders, ofReceiver, relay);
    }

    @Test
    void eachMessageArrivesOnceWholeAndInOrder() {
        final AppendEntries entries = AppendEntries.allocated();
        final ClientRequest request = ClientRequest.allocated();
        senders.add(
                new Sender((body, length) -> member.send(2, entries, body, 0, length), () -> 0));
        for (final ClientTransport client : clients) {
            final Offer offer = (body, length) -> client.connect(2)
                    && client.send(2, request.kind(ClientRequest.COMMAND, 0), body, 0, length);
            senders.add(new Sender(offer, () -> client.breaksOf(2)));
        }
        Await.until("all to be connected", () -> {
            senders.forEach(sender -> sender.send(TRAILER));
            runAll();
            return senders.stream().allMatch(sender -> sender.received >= 0);
        });

        relay.lose(datagram -> random.nextInt(100) == 0);
        relay.reorder(() -> random.nextInt(50) == 0);
        relay.join(() -> random.nextInt(10) > 0);
        Await.until("all to arrive", () -> {
            member.send(2, entries);                     // heartbeats are in between
            senders.stream().filter(sender -> sender.bytes < BYTES).forEach(sender -> sender
                    .send(TRAILER + random.nextInt(random.nextBoolean() ? 2_000 : 100_000)));
            runAll();
            return senders.stream().allMatch(Sender::isDone);
        });

        assertTrue(relay.naks() > 0, "something was lost");
    }

    private void runAll() {
        member.poll(DEAF, 100);
        clients.forEach(client -> client.poll(DEAF, 100));
        relay.pass();
        receiver.poll(this::onFrame, 1_000);
        receiver.pollClients((client, frame, offset, length) -> onFrame(frame, offset, length),
                1_000);
    }

    private void onFrame(final DirectBuffer frame, final int offset, final int length) {
        if (length > AppendEntries.allocated().fixedLength() || isRequest(frame, offset)) {
            senders.get(frame.getInt(offset + length - TRAILER)).check(frame, offset + length);
        }
    }

    private static boolean isRequest(final DirectBuffer frame, final int offset) {
        return Message.typeOf(frame, offset) == MessageType.CLIENT_REQUEST;
    }
}
