package io.quorate.internal.liveness;

import static io.quorate.security.SecurityMode.REQUIRED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.internal.links.LivenessLinkTokens;
import io.quorate.internal.sockets.AddressResolver;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.security.ClusterKeys;
import io.quorate.security.Keyring;
import io.quorate.security.SecurityMode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Member 1 requires keys, and is watched. */
class KeyedLinksTest {
    private static final ClusterKeys KEYS = new ClusterKeys();
    private static final Handshake SELF = new Handshake(7, 1, 1);
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final Keyring keyring = KEYS.ofMember(1, REQUIRED);
    private final LivenessLinkTokens.Pair ofTwo =
            keyring.linkNumbers().give(KEYS.member(2).publicKey(), 2);
    private final List<Integer> closed = new ArrayList<>();
    private final ByteBuffer answer = Handshake.buffer();
    private final AtomicInteger timesUnwatched = new AtomicInteger();
    private InboundLinkSlots places =
            new InboundLinkSlots(SELF, keyring, closed::add, timesUnwatched);
    private long nowNs;

    private boolean admits(final int watcher, final long number) {
        return places.admit(places.take(++nowNs),
                new Handshake(7, watcher, 1).encode(number, Handshake.buffer()), 0, answer);
    }

    @Test
    void aWatcherMustShowItsOwnNumberAndIsShownTheMembers() {
        assertFalse(admits(2, LivenessLinkTokens.NONE));
        assertFalse(admits(2, ofTwo.ofMember()));
        assertFalse(admits(3, ofTwo.ofWatcher()));
        assertFalse(admits(Handshake.CLIENT, LivenessLinkTokens.NONE));

        assertTrue(admits(2, ofTwo.ofWatcher()));
        assertEquals(SELF, Handshake.decode(answer, 7, ofTwo.ofMember()));
        assertNull(Handshake.decode(SELF.encode(), 7, ofTwo.ofMember()));
    }

    @Test
    void clientsThatAreAcceptedInClearTextNeedNoNumberButMembersDo() {
        places = new InboundLinkSlots(SELF, keyring.withClients(SecurityMode.ACCEPTED),
                closed::add, timesUnwatched);

        assertTrue(admits(Handshake.CLIENT, LivenessLinkTokens.NONE));
        assertFalse(admits(2, LivenessLinkTokens.NONE));
    }

    @Test
    void aProcessIsUnwatchedOnlyWhenTheLastAdmittedConnectionEnds() {
        places.close(places.take(0));
        admits(2, ofTwo.ofWatcher());
        admits(2, ofTwo.ofWatcher());
        places.close(0);
        assertEquals(0, timesUnwatched.get());

        places.close(1);

        assertEquals(1, timesUnwatched.get());
    }

    @Test
    void silentConnectionsTakeNoMembersPlaceAndAreClosedAfterASecond() {
        for (int i = 0; i < 1_100; i++) {
            places.take(++nowNs);
        }
        assertTrue(admits(2, ofTwo.ofWatcher()));
        places.closeOverdue(SECOND_NS);
        assertEquals(1_101 - InboundLinkSlots.PLACES, closed.size());

        places.closeOverdue(nowNs + SECOND_NS);
        assertEquals(1_100, closed.size());
    }

    @Test
    void aRecordedNumberHoldsFourPlacesAtMost() {
        for (int i = 0; i < 1_100; i++) {
            assertTrue(admits(2, ofTwo.ofWatcher()));
        }

        assertEquals(1_100 - 4, closed.size());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void noDamagedHandshakeIsAdmitted(final long seed) {
        final Random random = new Random(seed);
        for (int i = 0; i < 1_000; i++) {
            final ByteBuffer shown =
                    new Handshake(7, 2, 1).encode(ofTwo.ofWatcher(), Handshake.buffer());
            final int at = random.nextInt(20);           // any incarnation may follow
            shown.put(at, (byte) (shown.get(at) ^ 1 + random.nextInt(255)));

            assertFalse(places.admit(places.take(++nowNs), shown, 0, answer));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLinkOpensWithTheNumbersOfTheTransportAndEndsWithItsKey(final boolean isUnshared) {
        final Peer member = FreePorts.members(1).get(0);
        final Keyring ofClient = KEYS.ofClient(REQUIRED);
        try (TcpLiveness watched = TcpLiveness.open(SELF, keyring, member.address(), isUnshared);
                TcpLiveness client = TcpLiveness.watch(7, ofClient, AddressResolver::resolveAll)) {
            client.peers(List.of(member));
            ofClient.linkNumbers().put(7, Handshake.CLIENT, 1,
                    keyring.linkNumbers().give(KEYS.client().publicKey(), Handshake.CLIENT));
            Await.until("the link", () -> client.isWatching(1));

            keyring.linkNumbers().keepIf((key, _) -> !key.equals(KEYS.client().publicKey()));
            Await.until("its end", () -> !client.isWatching(1));
            assertEquals(0, client.poll(peer -> {}));

            watched.end();
            Await.until("the loss", () -> client.poll(peer -> {}) > 0);
        }
    }
}
