package io.quorate.internal.aeron.member;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.quorate.Await;
import io.quorate.internal.aeron.sockets.UdpRelay;
import io.quorate.internal.messages.AppendEntries;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.port.KeylessSettings;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.transport.aeron.AeronDriver;
import io.quorate.transport.aeron.AeronTransportFactory;
import io.quorate.transport.aeron.TestDrivers;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Member 1 sends to member 2 through a relay, and hears it directly. */
@Timeout(240)
class PeerPublicationTest {
    private static final int LANES = 2;

    private final List<Peer> members = FreePorts.members(2);
    private final UdpRelay relay = new UdpRelay(members.get(1).address());
    private final AeronDriver near = TestDrivers.invoked(Await.TIMEOUT.toNanos());
    private final AeronDriver far = TestDrivers.invoked(Await.TIMEOUT.toNanos());
    private final Transport one =
            open(near, 1, List.of(members.get(0), new Peer(2, relay.address())));
    private final AppendEntries entries = AppendEntries.allocated();
    private final UnsafeBuffer body = new UnsafeBuffer(new byte[8]);
    private Transport two = open(far, 2, members);
    private int heardByOne;
    private int heardByTwo;

    @AfterEach
    void closeAll() {
        CloseHelper.closeAll(two, one, far, near, relay);
    }

    private static Transport open(final AeronDriver driver, final int self,
            final List<Peer> peers) {
        return new AeronTransportFactory(driver)
                .open(KeylessSettings.of(AeronTransportFactory.UDP, 5, self, peers, Map.of()));
    }

    /** A busy host needs several attempts to connect. Entries accepted meanwhile would be lost. */
    @Test
    void entriesAreRefusedWhileReconnectingToALivePeer() {
        runUntil("member 2 to be reached", () -> one.isReachable(2));
        two.close();
        relay.lose(any -> true);
        two = open(far, 2, members);
        runUntil("the new member 2 to be heard", () -> sendsEntries(two, 1) && heardByOne > 0);
        runUntil("entries to be refused", () -> !sendsEntries(one, 2));

        final long before = one.counters().reconnects();
        runUntil("three more attempts to connect", () -> {
            assertFalse(sendsEntries(one, 2));
            return one.counters().reconnects() - before >= 3 * LANES;
        });

        relay.lose(any -> false);
        runUntil("entries to be taken", () -> sendsEntries(one, 2));
        runUntil("them to be heard", () -> heardByTwo > 0);
    }

    private boolean sendsEntries(final Transport from, final int to) {
        return from.send(to, entries, body, 0, body.capacity());
    }

    private void runUntil(final String what, final BooleanSupplier condition) {
        Await.until(what, () -> {
            one.poll((buffer, offset, length) -> heardByOne++, 10);
            relay.pass();
            two.poll((buffer, offset, length) -> heardByTwo++, 10);
            return condition.getAsBoolean();
        });
    }
}
