package io.quorate.transport.aeron;

import static io.quorate.security.SecurityMode.ACCEPTED;
import static io.quorate.security.SecurityMode.REQUIRED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.sockets.FreePorts;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.security.ClearText;
import io.quorate.security.ClusterKeys;
import io.quorate.security.Keyring;
import io.quorate.security.OwnKey;
import io.quorate.security.TrustedKey;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Connections between members of which at least one has keys. */
class SealedMembersTest {
    private static final ClusterKeys KEYS = new ClusterKeys();

    private final KeyedTransports net = new KeyedTransports();

    @AfterEach
    void close() {
        net.close();
    }

    private static List<String> reasons(final Transport member) {
        return member.clearText().stream().map(ClearText::reason).toList();
    }

    @Test
    void theConnectionDecidesWhoSpeaks() {
        net.member(1, KEYS.ofMember(1, REQUIRED));
        final Transport two = net.member(2, KEYS.ofMember(2, REQUIRED));
        net.awaitExchange();
        assertEquals(0, two.counters().rejected());

        net.await("room", () -> net.send(1, 3, "as three"));
        net.await("room", () -> net.send(1, 1, "long".repeat(15_000)));
        net.awaitExchange();

        assertFalse(net.received.contains("as three"));
        assertTrue(net.received.contains("long".repeat(15_000)));
        assertEquals(1, two.counters().rejected());
        assertEquals(KEYS.lineOf(1), two.memberKey(1));
    }

    @Test
    void thePiecesOfALongMessageAreCountedAndHeartbeatsAreNot() {
        net.member(1, KEYS.ofMember(1, REQUIRED));
        final Transport two = net.member(2, KEYS.ofMember(2, REQUIRED));
        net.awaitExchange();
        assertEquals(0, two.piecesFrom(1));

        net.await("room", () -> net.send(1, 1, "long".repeat(16_384)));

        net.await("a piece", () -> two.piecesFrom(1) > 0);
    }

    @Test
    void clearTextIsDroppedAndLoggedWhereKeysAreRequired() {
        net.member(1, Keyring.OFF);
        final Transport two = net.member(2, KEYS.ofMember(2, REQUIRED));

        net.await("rejected frames", () -> {
            net.send(1, 1, "clear");
            net.send(2, 2, "secret");
            return two.counters().rejected() > 20;
        });

        assertFalse(net.received.contains("clear") || net.received.contains("secret"));
        assertNull(two.memberKey(1));
        assertTrue(NoAeronErrors.lines().peek().contains("it sends unencrypted messages"));
    }

    @Test
    void aMemberWithoutKeysGoesOnInClearTextUntilItRestartsWithThem() {
        final Transport one = net.member(1, KEYS.ofMember(1, ACCEPTED));
        net.member(2, Keyring.OFF);
        net.awaitExchange();
        assertEquals(List.of("it has security = off"), reasons(one));

        net.member(2, KEYS.ofMember(2, REQUIRED));
        net.awaitExchange();
        assertEquals(List.of(), reasons(one));

        net.member(2, Keyring.OFF);
        net.awaitExchange();
        assertNull(one.memberKey(2));
    }

    @Test
    void membersWithoutACommonKeyAreNamedWithTheReasonAndSealOnceTheListIsMended() {
        final Keyring mistaken = Keyring.of(ACCEPTED, KEYS.member(2),
                KEYS.list().without(KEYS.member(1).publicKey()));
        final Transport one = net.member(1, KEYS.ofMember(1, ACCEPTED));
        final Transport two = net.member(2, mistaken);
        net.awaitExchange();
        net.await("the reason",
                () -> reasons(one).contains("its security.keys lacks this end's key"));
        assertEquals(List.of("security.keys has no key for it"), reasons(two));

        mistaken.replace(KEYS.list());
        net.await("keys", () -> reasons(one).isEmpty() && reasons(two).isEmpty());
        net.awaitExchange();

        mistaken.replace(KEYS.list().without(KEYS.member(1).publicKey()));
        net.await("clear text", () -> {
            net.send(1, 1, "heartbeat");
            net.send(2, 2, "answer");
            return !reasons(one).isEmpty() && !reasons(two).isEmpty();
        });
        net.awaitExchange();
    }

    @Test
    void aMemberRestartsWithAnotherListedKeyAndIsCutOffOnceThatIsWithdrawn() {
        final OwnKey next = OwnKey.generate();
        final Keyring ofOne = KEYS.ofMember(1, REQUIRED);
        ofOne.replace(KEYS.list().with(TrustedKey.member(next.publicKey(), "member2", 2)));
        final Transport one = net.member(1, ofOne);
        net.member(2, KEYS.ofMember(2, REQUIRED));
        net.awaitExchange();

        net.member(2, Keyring.of(REQUIRED, next, ofOne.list()));
        net.awaitExchange();
        assertEquals(next.publicKey(), one.memberKey(2).key());

        ofOne.replace(KEYS.list());
        net.await("its frames to be rejected", () -> {
            net.send(2, 2, "meanwhile");
            return one.counters().rejected() > 0;
        });
        final long rejected = one.counters().rejected();
        net.await("more of them", () -> {
            net.send(1, 1, "late");
            net.send(2, 2, "late");
            return one.counters().rejected() > rejected + 20;
        });
        assertFalse(net.received.contains("late"));
    }

    @Test
    void aMemberThatHasMovedIsHeardBeforeItsNewAddressIsKnown() {
        net.member(1, KEYS.ofMember(1, REQUIRED));
        net.peers.set(1, new Peer(2, FreePorts.members(1).get(0).address()));
        net.member(2, KEYS.ofMember(2, REQUIRED));

        net.await("a message from the new address", () -> {
            net.send(2, 2, "I have moved");
            return net.received.contains("I have moved");
        });
    }

    @Test
    void aMemberIsReachableOnlyWhileItRunsAndAcceptsTheKey() {
        final Transport one = net.member(1, KEYS.ofMember(1, REQUIRED));
        assertFalse(one.isReachable(2));
        final Keyring ofTwo = KEYS.ofMember(2, REQUIRED);
        net.member(2, ofTwo);
        net.await("a connection without any message", () -> one.isReachable(2));

        ofTwo.replace(KEYS.list().without(KEYS.member(1).publicKey()));
        net.await("the refusal", () -> {
            net.send(1, 1, "heartbeat");
            return !one.isReachable(2);
        });
    }
}
