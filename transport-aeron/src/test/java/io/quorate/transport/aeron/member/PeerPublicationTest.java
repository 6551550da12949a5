package io.quorate.transport.aeron.member;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.quorate.Await;
import io.quorate.node.FreePorts;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.port.TransportFactory.Settings;
import io.quorate.transport.aeron.AeronContract;
import io.quorate.transport.aeron.AeronDriver;
import io.quorate.transport.aeron.AeronTransportFactory;
import io.quorate.transport.aeron.TestDrivers;
import io.quorate.wire.AppendEntries;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(240)
class PeerPublicationTest {
    private static final Transport.FrameHandler DEAF = (buffer, offset, length) -> {};

    private final List<Peer> members = FreePorts.members(2);
    private final AeronDriver near = TestDrivers.invoked(AeronContract.SILENCE_NS);
    private final AeronDriver far = TestDrivers.invoked(AeronContract.SILENCE_NS);
    private final AppendEntries entries = AppendEntries.allocated();
    private final UnsafeBuffer body = new UnsafeBuffer(new byte[8]);

    @AfterEach
    void closeDrivers() {
        far.close();
        near.close();
    }

    private Transport open(final AeronDriver driver, final int self) {
        return new AeronTransportFactory(driver)
                .open(new Settings(AeronTransportFactory.UDP, 5, self, members, Map.of()));
    }

    /**
     * After the second attempt to connect, which a busy host needs, entries were accepted and lost.
     */
    @Test
    void entriesAreRefusedWhileReconnectingToALivePeer() {
        try (Transport one = open(near, 1)) {
            try (Transport before = open(far, 2)) {
                awaitHeard(one, before);
            }
            try (Transport two = open(far, 2)) {
                awaitCalls(one, 1, () -> two.poll(DEAF, 10));
                awaitCalls(one, 3, () -> assertFalse(one.send(2, entries, body, 0, 8)));

                Await.until("it to be taken", () -> {
                    two.poll(DEAF, 10);
                    one.poll(DEAF, 10);
                    return one.send(2, entries, body, 0, 8);
                });
                awaitFrame(one, two);
            }
        }
    }

    private void awaitHeard(final Transport speaker, final Transport listener) {
        Await.until("a body to be taken", () -> {
            listener.poll(DEAF, 10);
            speaker.poll(DEAF, 10);
            final long lost = speaker.counters().lost();
            return speaker.send(2, entries, body, 0, 8) && speaker.counters().lost() == lost;
        });
        awaitFrame(speaker, listener);
    }

    private static void awaitFrame(final Transport speaker, final Transport listener) {
        final int[] heard = new int[1];
        Await.until("it to be heard", () -> {
            speaker.poll(DEAF, 10);
            listener.poll((buffer, offset, length) -> heard[0]++, 10);
            return heard[0] > 0;
        });
    }

    /** Each attempt is one publication on each lane. */
    private static void awaitCalls(final Transport caller, final int calls, final Runnable turn) {
        final long before = caller.counters().reconnects();
        Await.until("calls to a new incarnation", () -> {
            turn.run();
            caller.poll(DEAF, 10);
            return caller.counters().reconnects() - before >= 2L * calls;
        });
    }
}
