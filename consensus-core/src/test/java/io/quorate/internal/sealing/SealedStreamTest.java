package io.quorate.internal.sealing;

import static io.quorate.security.SecurityMode.REQUIRED;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.security.ClusterKeys;
import io.quorate.security.Keyring;
import io.quorate.security.OwnKey;
import io.quorate.security.PeerKey;
import io.quorate.security.TrustedKey;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Member 1 calls member 2. */
class SealedStreamTest {
    private static final ClusterKeys KEYS = new ClusterKeys();
    private static final HandshakeParties ROUTE = new HandshakeParties(7, 1, 2, 0, 99);

    private final Keyring one = KEYS.ofMember(1, REQUIRED);
    private final Keyring two = KEYS.ofMember(2, REQUIRED);
    private final StreamEnds ends = new StreamEnds(one, two, ROUTE);

    @Test
    void eachEndLearnsTheOthersNameAndNoFrameShowsItsText() {
        ends.run(50).send("a secret of some length");

        assertEquals(List.of("a secret of some length"), ends.received);
        assertEquals("member1", ends.responder.peer().name());
        assertEquals("member2", ends.initiator.peer().name());
        assertEquals(0, ends.counters.rejected());
        ends.recorded.forEach(frame -> assertFalse(new String(frame, ISO_8859_1).contains("secr")));
    }

    @Test
    void nothingOfAHandshakeIsComputedByTheThreadOfATransport() {
        for (int i = 0; i < 100; i++) {
            ends.initiator.tend(ends.nowNs, (frame, length) -> true);
        }

        assertFalse(ends.initiator.hasCalled());
        assertEquals(1, ends.computations.size());
    }

    @Test
    void framesMayBeLostButNeitherRepeatedNorOvertaken() {
        final byte[] first = ends.run(50).seal("first");
        final byte[] lost = ends.seal("lost");
        final byte[] third = ends.seal("third");

        Stream.of(first, first, third, lost, third).forEach(ends::deliver);

        assertEquals(List.of("first", "third"), ends.received);
        assertEquals(3, ends.counters.rejected());
    }

    @Test
    void aRecordedStreamOpensNothingAtTheSameProcessOrAtALaterOne() {
        ends.run(50).send("pay");
        final StreamEnds restarted = new StreamEnds(one, KEYS.ofMember(2, REQUIRED), ROUTE);
        ends.respondAs(ROUTE);

        for (final StreamEnds victim : List.of(ends, restarted)) {
            victim.received.clear();
            for (final byte[] frame : ends.recorded) {
                victim.deliver(frame);
                victim.runResponder();
            }
            assertEquals(List.of(), victim.received);
            assertNull(victim.responder.peer());
        }
        assertEquals("it replays a handshake of member1", ends.responder.refusal());
    }

    @Test
    void theOldKeysGoOnUntilAFrameUnderTheNewOnesHasCome() {
        ends.run(50);
        final StreamEnds yesterday = new StreamEnds(one, KEYS.ofMember(2, REQUIRED), ROUTE).run(50);

        ends.deliver(yesterday.recorded.get(0));
        ends.runResponder();
        ends.send("still");

        assertTrue(ends.responder.isShakingHands());
        assertEquals(List.of("still"), ends.received);
    }

    static Stream<HandshakeParties> otherRoutes() {
        return Stream.of(new HandshakeParties(8, 1, 2, 0, 99), new HandshakeParties(7, 3, 2, 0, 99),
                new HandshakeParties(7, HandshakeParties.CLIENT, 2, 0, 99),
                new HandshakeParties(7, 1, 3, 0, 99),
                new HandshakeParties(7, 1, 2, 1, 99), new HandshakeParties(7, 1, 2, 0, 100));
    }

    @ParameterizedTest
    @MethodSource("otherRoutes")
    void aHandshakeHoldsOnlyForItsClusterItsEndsAndItsStream(final HandshakeParties other) {
        ends.respondAs(other);
        ends.run(100);

        assertNull(ends.initiator.peer());
        assertFalse(ends.responder.isShakingHands());
        assertEquals(1, ends.counters.rejected());
    }

    @Test
    void aClientsKeyAndAnotherMembersDoNotSpeakForAMember() {
        for (final Keyring other : List.of(KEYS.ofClient(REQUIRED), KEYS.ofMember(3, REQUIRED))) {
            final StreamEnds impostor = new StreamEnds(other, two, ROUTE).run(100);

            assertNull(impostor.initiator.peer());
            assertTrue(impostor.warnings.get(0).contains("is not listed for member 1"));
        }
    }

    @Test
    void anUnlistedKeyIsLoggedOnceASecondAndGetsInOnceItIsListed() {
        two.replace(KEYS.list().without(KEYS.member(1).publicKey()));
        ends.run(900);

        assertEquals(1, ends.warnings.size());
        assertTrue(ends.warnings.get(0).contains(
                "127.0.0.1:7: its key is not listed: " + KEYS.member(1).publicKey()));
        assertEquals("its security.keys lacks this end's key", ends.initiator.whyNoKeys());

        two.replace(KEYS.list());
        ends.run(1_100).send("in");
        assertEquals(List.of("in"), ends.received);
    }

    @Test
    void aWithdrawnKeyEndsItsStreamAtEitherEnd() {
        ends.run(50);
        two.replace(KEYS.list().without(KEYS.member(1).publicKey()));
        ends.run(10).send("late");
        one.replace(KEYS.list().without(KEYS.member(2).publicKey()));
        ends.run(10);

        assertEquals(List.of(), ends.received);
        assertNull(ends.responder.peer());
        assertNull(ends.initiator.peer());
    }

    @Test
    void aReplyUnderAWithdrawnKeyIsRejectedByAnEndThatIsNoLongerTended() {
        ends.run(50);
        final UnsafeBuffer reply = new UnsafeBuffer(new byte[8]);
        final int first = ends.responder.seal(reply, 8, null, 0, 0);
        assertEquals(8, ends.initiator.open(ends.called.sealed(), 0, first));

        one.replace(KEYS.list().without(KEYS.member(2).publicKey()));
        ends.calling.tend(ends.nowNs);
        final int second = ends.responder.seal(reply, 8, null, 0, 0);

        assertTrue(ends.initiator.open(ends.called.sealed(), 0, second) < 0);
    }

    @Test
    void aRecordedHelloIsAnsweredNoLongerThanAnInitiatorRepeatsIt() {
        final byte[] hello = ends.run(50).recorded.get(0);
        final StreamEnds restarted = new StreamEnds(one, KEYS.ofMember(2, REQUIRED), ROUTE);
        restarted.deliver(hello);
        restarted.runResponder();

        restarted.nowNs += SealedStreamInitiator.HELLO_LIFE_MAX_NS;
        restarted.deliver(hello);
        assertNull(restarted.responder.unanswered());
        restarted.runResponder();

        assertEquals(1, restarted.counters.rejected());
    }

    @Test
    void aFloodOfHellosForAnotherKeyIsCountedAndNotAnswered() {
        final byte[] hello = new StreamEnds(one, two, ROUTE).run(50).recorded.get(0);
        final StreamEnds other = new StreamEnds(one, KEYS.ofMember(3, REQUIRED), ROUTE);

        for (int i = 0; i < 100; i++) {
            other.deliver(hello);
        }

        assertEquals(96, other.counters.rejected());
    }

    @Test
    void aMemberIsFoundByWhicheverOfItsListedKeysItHas() {
        final OwnKey next = OwnKey.generate();
        one.replace(KEYS.list().with(TrustedKey.member(next.publicKey(), "member2", 2)));

        for (final OwnKey key : List.of(KEYS.member(2), next)) {
            final StreamEnds exchanging =
                    new StreamEnds(one, Keyring.of(REQUIRED, key, one.list()), ROUTE).run(50);

            assertEquals(key.publicKey(), exchanging.initiator.peer().key());
            assertEquals(0, exchanging.counters.rejected());
        }
    }

    @Test
    void keysAreRenewedEachHourAndNoFrameIsLostByIt() {
        final int before = ends.run(50).keyId();
        ends.nowNs += TimeUnit.MINUTES.toNanos(59);
        assertEquals(before, ends.run(50).keyId());

        ends.nowNs += TimeUnit.MINUTES.toNanos(1);
        for (int i = 0; i < 10; i++) {
            ends.run(10).send("frame");
        }

        assertNotEquals(before, ends.keyId());
        assertEquals(10, ends.received.size());
    }

    @Test
    void keysAreRenewedAfterASuspensionOfEitherEnd() {
        final int first = ends.run(500).keyId();
        ends.callerSleptMs += 2_000;
        final int second = ends.run(500).keyId();
        ends.calledSleptMs += 2_000;

        assertNotEquals(first, second);
        assertNotEquals(second, ends.run(500).keyId());
    }

    @Test
    void aResponderThatNeedsTwelveSecondsForAnAnswerIsStillReached() {
        ends.answerDelayNs = TimeUnit.SECONDS.toNanos(12);
        ends.run(60_000).send("at last");

        assertEquals(List.of("at last"), ends.received);
    }

    @Test
    void aResponderThatHasLostItsKeysAsksForNewOnes() {
        ends.run(500).respondAs(ROUTE);
        ends.send("lost");
        ends.run(100).send("again");

        assertEquals(List.of("again"), ends.received);
    }

    private List<OwnKey> listMoreKeysOfMemberTwo(final int count) {
        final List<OwnKey> more = IntStream.range(0, count).mapToObj(this::seededKey).toList();
        more.forEach(key -> listForMemberTwo(key.publicKey()));
        return more;
    }

    private OwnKey seededKey(final int seed) {
        final byte[] secret = new byte[32];
        new Random(seed).nextBytes(secret);
        return OwnKey.of(secret);
    }

    private void listForMemberTwo(final PeerKey key) {
        one.replace(one.list().with(TrustedKey.member(key, "member2", 2)));
    }

    private SealedStreamInitiator callHolderOf(final OwnKey key, final long millis) {
        return new StreamEnds(one, Keyring.of(REQUIRED, key, one.list()), ROUTE)
                .run(millis).initiator;
    }

    @Test
    void everyListedKeyIsTriedEvenBehindOneThatIsUnusable() {
        listForMemberTwo(PeerKey.of(new byte[32]));

        for (final OwnKey key : listMoreKeysOfMemberTwo(6)) {
            assertEquals(key.publicKey(), callHolderOf(key, 1_000).peer().key());
        }
    }

    @Test
    void aMemberWithNoneOfManyListedKeysIsKnownToHaveAnother() {
        listMoreKeysOfMemberTwo(12);

        assertEquals("its key is not the one that security.keys has for it",
                callHolderOf(seededKey(-1), 4_000).whyNoKeys());
    }

    @Test
    void aKeyIsTriedBehindAnotherWithTheSameHint() {
        final OwnKey key = seededKey(1);
        final byte[] similar = key.publicKey().bytes();
        similar[9] ^= 1;
        listForMemberTwo(PeerKey.of(similar));
        listForMemberTwo(key.publicKey());

        assertEquals(key.publicKey(), callHolderOf(key, 4_000).peer().key());
    }
}
