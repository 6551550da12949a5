package io.quorate.internal.aeron.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory.Peer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Look-ups of members that are added while the duty cycle runs. */
@Timeout(60)
class PeerAddressLookupsTest {
    private static final Peer NAMED = new Peer(4, "new.example:9100");
    private static final Peer NUMBERED = new Peer(5, "10.0.0.5:9100");

    private final CountDownLatch answer = new CountDownLatch(1);
    private final AtomicInteger asked = new AtomicInteger();
    private final List<String> known = new ArrayList<>();
    private final List<Throwable> errors = new ArrayList<>();

    private PeerAddressLookups lookups(final int failures) {
        return new PeerAddressLookups(peer -> {
            asked.incrementAndGet();
            await(peer);
            if (asked.get() <= failures) {
                throw new TransportException("unknown host", null);
            }
            return "at " + peer.address();
        }, NUMBERED::equals, errors::add);
    }

    private void await(final Peer peer) {
        try {
            assertTrue(peer.equals(NUMBERED) || answer.await(30, TimeUnit.SECONDS));
        } catch (final InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void settle(final PeerAddressLookups lookups) {
        lookups.pollResolved(System.nanoTime(), (peer, endpoint) -> known.add(endpoint));
    }

    private void settleAll(final PeerAddressLookups lookups) {
        while (lookups.underWay() > 0) {
            settle(lookups);
            Thread.onSpinWait();
        }
    }

    @Test
    void anIpAddressIsKnownAtOnce() {
        final PeerAddressLookups lookups = lookups(0);
        lookups.expect(NUMBERED, System.nanoTime());
        settle(lookups);
        assertEquals(List.of("at 10.0.0.5:9100"), known);
        assertEquals(0, lookups.underWay());
    }

    @Test
    void aSlowNameServiceDoesNotBlock() {
        final PeerAddressLookups lookups = lookups(0);
        lookups.expect(NAMED, System.nanoTime());
        lookups.expect(NAMED, System.nanoTime());       // a second time: looked up once
        settle(lookups);
        assertEquals(List.of(), known);
        answer.countDown();
        settleAll(lookups);
        assertEquals(List.of("at new.example:9100"), known);
        assertEquals(1, asked.get());
    }

    @Test
    void anUnknownHostIsLookedUpAgain() {
        final PeerAddressLookups lookups = lookups(1);
        answer.countDown();
        lookups.expect(NAMED, System.nanoTime());
        settleAll(lookups);
        assertEquals(List.of("at new.example:9100"), known);
        assertEquals(2, asked.get());
    }

    @Test
    void aMemberRemovedDuringItsLookUpIsDropped() {
        final PeerAddressLookups lookups = lookups(0);
        lookups.expect(NAMED, System.nanoTime());
        lookups.keep(List.of());
        answer.countDown();
        settleAll(lookups);
        assertEquals(List.of(), known);
    }
}
