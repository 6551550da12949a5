package io.quorate.internal.aeron.sockets;

import static io.quorate.transport.aeron.TestDrivers.handle;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.protocol.StatusMessageFlyweight;
import io.quorate.Await;
import io.quorate.internal.aeron.sockets.IncomingStreams.NakTiming;
import io.quorate.internal.messages.AppendEntries;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.port.KeylessSettings;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.transport.aeron.AeronContract;
import io.quorate.transport.aeron.AeronDriver;
import io.quorate.transport.aeron.AeronTransportFactory;
import io.quorate.transport.aeron.TestDrivers;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A receiver that runs its own driver, and waits in the kernel, asks for what it has missed. */
@Timeout(120)
class LostDatagramsTest {
    private static final Transport.FrameHandler DEAF = (buffer, offset, length) -> {};
    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long FOREVER_NS = TimeUnit.HOURS.toNanos(1);
    private static final int BODY = 1_000;

    private final List<Peer> members = FreePorts.members(2);
    private final UdpRelay relay = new UdpRelay(members.get(1).address());
    private final AeronDriver ofSender = TestDrivers.invoked(10 * AeronContract.SILENCE_NS);
    private final AeronDriver ofReceiver = TestDrivers.invoked(10 * AeronContract.SILENCE_NS);
    private final Transport sender =
            open(ofSender, 1, List.of(members.get(0), new Peer(2, relay.address())));
    private final Transport receiver = open(ofReceiver, 2, members);
    private final AppendEntries entries = AppendEntries.allocated();
    private final UnsafeBuffer body = new UnsafeBuffer(new byte[BODY]);
    private int sent;
    private int received;                                 // the number of the newest message

    private static Transport open(final AeronDriver driver, final int self,
            final List<Peer> peers) {
        return new AeronTransportFactory(driver).open(KeylessSettings.of(AeronTransportFactory.UDP,
                5, self, peers, Map.of("aeron.mtu", "1408B")));
    }

    @BeforeEach
    void connect() {
        Await.until("entries to arrive", () -> {
            send();
            runAll();
            return received > 0 && receiver.await(MS);
        });
        awaitAll();
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(sender, receiver, ofSender, ofReceiver, relay);
    }

    private void send() {
        body.putInt(0, sent + 1);
        sent += sender.send(2, entries, body, 0, BODY) ? 1 : 0;
        sender.flush();
        relay.pass();
    }

    private int receive() {
        return receiver.poll((buffer, offset, length) ->
                received = buffer.getInt(offset + length - BODY), 10);
    }

    private void runAll() {
        sender.poll(DEAF, 10);
        relay.pass();
        receive();
    }

    private void awaitAll() {
        Await.until("all to arrive", () -> {
            runAll();
            return received == sent;
        });
    }

    /** Loses one message, and lets the next one arrive. */
    private void makeGap() {
        relay.lose(datagram -> datagram.remaining() > BODY);
        send();
        relay.lose(UdpRelay::isNak);
        send();
    }

    @Test
    void aGapIsAskedForBeforeTheReceiverWaits() {
        makeGap();
        Await.until("the gap to be seen", () -> {
            handle(ofReceiver).runner().run();
            return handle(ofReceiver).selector().hasGap();
        });
        receiver.await(MS);
        Await.until("the request to arrive, without another run of the driver", () -> {
            relay.pass();
            return relay.naks() > 0;
        });
    }

    @Test
    void aLostRequestIsRepeatedThoughNothingWakesTheReceiver() {
        makeGap();
        Await.until("a second request", () -> {
            receive();
            receiver.await(handle(ofReceiver).selector().hasGap() ? FOREVER_NS : MS);
            relay.pass();
            return relay.naks() > 1;
        });
        relay.lose(datagram -> false);
        awaitAll();
        assertEquals(sent, received);
    }

    /** Aeron alone notices it by its next heartbeat, after 100 ms. */
    @Test
    void onceALinkHasLostADatagramTheLossOfABurstsLastOneIsNoticedAtOnce() {
        loseOneAndRepairIt();
        final int naks = relay.naks();

        relay.lose(datagram -> datagram.remaining() > BODY);
        send();

        Await.until("the request, without another run of the sender", () -> {
            receive();
            relay.pass();
            return relay.naks() > naks;
        });
    }

    @Test
    void onceALinkHasLostADatagramEachStatusMessageIsSentTwice() {
        loseOneAndRepairIt();
        final List<ByteBuffer> statuses = recordStatusMessages();

        Await.until("a status message", () -> {
            runAll();
            return statuses.size() > 1;
        });

        assertEquals(statuses.get(0), statuses.get(1));
    }

    @Test
    void aLinkThatLosesNothingCarriesOneDatagramForAShortMessage() {
        final List<Integer> lengths = new ArrayList<>();
        runAll();
        relay.lose(datagram -> !lengths.add(datagram.remaining()));

        send();

        assertTrue(lengths.getLast() > BODY, lengths::toString);
    }

    /** A batch may be longer than the window, so no reply is due that would run the driver. */
    @Test
    void aReceiverReportsTheRoomThatItsReadingHasMadeBeforeItWaits() {
        final int messages = AdaptiveReceiverWindow.FIRST / 2 / BODY;
        for (int i = 0; i < messages; i++) {
            send();
        }
        Await.until("the driver to have taken all",
                () -> handle(ofReceiver).runner().run() == 0
                        && handle(ofReceiver).runner().isSettled());
        final List<ByteBuffer> statuses = recordStatusMessages();
        receiver.poll(DEAF, 2 * messages);

        receiver.await(0);

        Await.until("the status message, without another run of the driver", () -> {
            relay.pass();
            return statuses.stream().anyMatch(status -> new StatusMessageFlyweight(status)
                    .consumptionTermOffset() > messages * BODY);
        });
    }

    private void loseOneAndRepairIt() {
        makeGap();
        relay.lose(datagram -> false);
        awaitAll();
        relay.pass();
    }

    private List<ByteBuffer> recordStatusMessages() {
        final List<ByteBuffer> statuses = new ArrayList<>();
        relay.lose(datagram -> {
            if (UdpRelay.isStatus(datagram)) {
                statuses.add(ByteBuffer.allocate(datagram.remaining()).put(datagram.duplicate())
                        .flip());
            }
            return false;
        });
        return statuses;
    }

    @Test
    void aGapIsNotAskedForAgainWhileItsRepairArrives() {
        final NakTiming repairs = new NakTiming();
        final long rttNs = 40 * MS;
        assertTrue(repairs.isDue(1, 0, 5_000, rttNs, 0));
        assertFalse(repairs.isDue(1, 0, 5_000, rttNs, rttNs));
        assertFalse(repairs.isDue(1, 1_000, 4_000, rttNs, 2 * rttNs));
        assertFalse(repairs.isDue(1, 1_000, 4_000, rttNs, 3 * rttNs));
        assertTrue(repairs.isDue(1, 1_000, 4_000, rttNs, 4 * rttNs), "the repair was lost, too");
        assertTrue(repairs.isDue(1, 6_000, 1_000, rttNs, 4 * rttNs), "another gap");
    }
}
