package io.quorate.internal.aeron.sockets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.internal.aeron.sockets.IncomingStreams.LastingGap;
import io.quorate.internal.messages.AppendEntries;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.port.KeylessSettings;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.transport.aeron.AeronDriver;
import io.quorate.transport.aeron.AeronTransportFactory;
import io.quorate.transport.aeron.ExpectsAeronErrors;
import io.quorate.transport.aeron.NoAeronErrors;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A path that drops long datagrams does not hold back the short messages behind them for ever. */
@Tag("ci")
class LastingGapTest {
    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int HEARTBEAT = 32;
    private static final int NEVER = -1;

    private final LastingGap gap = new LastingGap(1408);
    private long nowNs;

    /** Lets frames arrive for a minute at most; returns how many it took to give up. */
    private int framesUntilGivenUp(final int length, final long everyMs, final long rttMs) {
        for (int frames = 1; frames <= 60_000 / everyMs; frames++) {
            nowNs += everyMs * MS;
            gap.onRequest();
            if (gap.onFrame(length, rttMs * MS, nowNs)) {
                return frames;
            }
        }
        return NEVER;
    }

    @Test
    void aGapIsGivenUpAfterThreeSecondsOfHeartbeatsAndTwoRoundTrips() {
        gap.onGap(1, 0, nowNs);
        assertEquals(41, framesUntilGivenUp(HEARTBEAT, 100, 500));
    }

    @Test
    void longFramesThatQueueOnASlowLinkDoNotCount() {
        gap.onGap(1, 0, nowNs);
        assertEquals(NEVER, framesUntilGivenUp(1024, 100, 0));
    }

    @Test
    void aFrameOfFullLengthBeginsTheWaitAnew() {
        gap.onGap(1, 0, nowNs);
        framesUntilGivenUp(HEARTBEAT, 100, 0);
        gap.onFrame(1408, 0, nowNs);
        assertEquals(31, framesUntilGivenUp(HEARTBEAT, 100, 0));
    }

    @Test
    void aRepairThatIsSeldomAskedForGetsTwentyRequests() {
        gap.onGap(1, 0, nowNs);
        assertEquals(20, framesUntilGivenUp(HEARTBEAT, 500, 0));
    }

    @Test
    void theTimeOfACutLinkOrASuspendedProcessDoesNotCount() {
        gap.onGap(1, 0, nowNs);
        assertEquals(NEVER, framesUntilGivenUp(HEARTBEAT, 10_000, 0));
    }

    @Test
    void eachRepairBeginsTheWaitAnew() {
        gap.onGap(1, 0, nowNs);
        framesUntilGivenUp(HEARTBEAT, 100, 0);
        gap.onGap(1, 1408, nowNs);
        assertEquals(31, framesUntilGivenUp(HEARTBEAT, 100, 0));
    }

    @Test
    @ExpectsAeronErrors
    void theReceiverNamesTheCauseAndGetsShortMessagesAgain() {
        final List<Peer> members = FreePorts.members(2);
        try (UdpRelay relay = new UdpRelay(members.get(1).address());
                AeronDriver ofSender = AeronDriver.invoked();
                AeronDriver ofReceiver = AeronDriver.invoked();
                Transport sender = open(ofSender, 1,
                        List.of(members.get(0), new Peer(2, relay.address())));
                Transport receiver = open(ofReceiver, 2, members)) {
            relay.lose(datagram -> datagram.remaining() > 1472);
            final AppendEntries entries = AppendEntries.allocated();
            final UnsafeBuffer body = new UnsafeBuffer(new byte[4_000]);
            final boolean[] hasReceived = new boolean[1];
            final Runnable pass = () -> {
                sender.poll((buffer, offset, length) -> {}, 10);
                relay.pass();
                receiver.poll((buffer, offset, length) -> hasReceived[0] = true, 10);
            };

            Await.until("the warning", () -> {
                sender.send(2, entries, body, 0, body.capacity());
                pass.run();
                return !NoAeronErrors.lines().isEmpty();
            });
            Await.until("a short message to arrive", () -> {
                sender.send(2, entries, body, 0, 0);
                pass.run();
                return hasReceived[0];
            });

            assertTrue(NoAeronErrors.lines().peek().endsWith("dropped a message from 127.0.0.1 that"
                    + " failed to arrive although short messages do; the network path probably"
                    + " drops large datagrams: check that every link and switch port carries"
                    + " packets of 8220 bytes, or lower the sender's transport.aeron.mtu"),
                    NoAeronErrors.lines()::toString);
        }
    }

    private static Transport open(final AeronDriver driver, final int self,
            final List<Peer> peers) {
        return new AeronTransportFactory(driver).open(KeylessSettings.of(AeronTransportFactory.UDP,
                5, self, peers, Map.of("aeron.mtu", "8KiB")));
    }
}
