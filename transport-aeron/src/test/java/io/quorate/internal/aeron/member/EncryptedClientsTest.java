package io.quorate.internal.aeron.member;

import static io.quorate.security.SecurityMode.ACCEPTED;
import static io.quorate.security.SecurityMode.REQUIRED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.port.ClientTransport;
import io.quorate.port.Transport;
import io.quorate.security.ClusterKeys;
import io.quorate.security.KeyList;
import io.quorate.security.Keyring;
import io.quorate.transport.aeron.KeyedTransports;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Connections between a client and a member of which at least one has keys. */
class EncryptedClientsTest {
    private static final ClusterKeys KEYS = new ClusterKeys();
    private static final KeyList WITHOUT_CLIENT = KEYS.list().without(KEYS.client().publicKey());

    private final KeyedTransports net = new KeyedTransports();

    @AfterEach
    void close() {
        net.close();
    }

    @Test
    void aClientIsKnownByItsKeyAlsoAfterTheMemberHasRestarted() {
        net.member(1, KEYS.ofMember(1, REQUIRED));
        final ClientTransport client = net.client(KEYS.ofClient(REQUIRED));
        net.awaitServed(client, "shop");
        final String text = "long".repeat(50_000);       // needs longer terms, and pieces
        net.await("room", () -> client.connect(1) && net.send(client, text));
        net.await("the long reply", () -> net.replies.contains("shop: " + text));

        final Transport restarted = net.member(1, KEYS.ofMember(1, REQUIRED));
        net.awaitServed(client, "shop");
        assertEquals(List.of(), restarted.clearText());
    }

    @Test
    void noRequestOfAClientWithoutAListedKeyReachesTheMember() {
        final Transport member =
                net.member(1, Keyring.of(REQUIRED, KEYS.member(1), WITHOUT_CLIENT));
        final ClientTransport keyless = net.client(Keyring.OFF);
        final ClientTransport unlisted = net.client(KEYS.ofClient(ACCEPTED));

        net.await("rejected frames", () -> {
            net.send(keyless, "keyless");
            net.send(unlisted, "unlisted");
            return member.counters().rejected() >= 8;
        });

        assertEquals(List.of(), net.requests);
        assertEquals(List.of(), net.replies);
    }

    @Test
    void aWithdrawnKeyIsCutOffAndComesBackWhenItIsListedAgain() {
        final Keyring keyring = KEYS.ofMember(1, REQUIRED);
        final Transport member = net.member(1, keyring);
        final ClientTransport client = net.client(KEYS.ofClient(REQUIRED));
        net.awaitServed(client, "shop");

        keyring.replace(WITHOUT_CLIENT);
        net.await("its new handshake to be refused", () -> {
            net.send(client, "meanwhile");
            return member.counters().rejected() > 0;
        });
        final long rejected = member.counters().rejected();
        net.await("another refusal", () -> {
            net.send(client, "late");
            return member.counters().rejected() > rejected;
        });
        assertFalse(net.requests.contains("late"));

        keyring.replace(KEYS.list());
        net.awaitServed(client, "shop");
    }

    @Test
    void whereClearTextIsAcceptedOnlyClientsWithoutACommonKeyUseIt() {
        final Transport member = net.member(1, KEYS.ofMember(1, REQUIRED).withClients(ACCEPTED));
        net.awaitServed(net.client(KEYS.ofClient(ACCEPTED)), "shop");
        assertTrue(net.replies.stream().allMatch(reply -> reply.startsWith("shop")));

        net.awaitServed(net.client(Keyring.OFF), "nobody");

        assertEquals(1, member.clearText().size());
        assertEquals("it has no key for this member", member.clearText().get(0).reason());
    }

    @Test
    void aClientInClearTextIsSealedOnceItsKeyIsListedAndLosesNoReplyByIt() {
        final Keyring keyring = Keyring.of(ACCEPTED, KEYS.member(1), WITHOUT_CLIENT);
        final Transport member = net.member(1, keyring);
        final ClientTransport client = net.client(KEYS.ofClient(ACCEPTED));
        net.awaitServed(client, "nobody");
        assertEquals("its key is not listed: " + KEYS.client().publicKey(),
                member.clearText().get(0).reason());

        keyring.replace(KEYS.list());
        net.awaitServed(client, "shop");
        net.await("all replies", () -> net.replies.size() == net.requests.size());
        assertEquals(List.of(), member.clearText());

        keyring.replace(WITHOUT_CLIENT);
        net.awaitServed(client, "nobody");
    }

    @Test
    void aMemberWithoutKeysGetsRequestsOnlyOfClientsThatAcceptClearText() {
        net.member(1, Keyring.OFF);
        final ClientTransport strict = net.client(KEYS.ofClient(REQUIRED));
        final ClientTransport lenient = net.client(KEYS.ofClient(ACCEPTED));

        net.await("a reply", () -> {
            net.send(strict, "secret");
            net.send(lenient, "public");
            return net.replies.contains("nobody: public");
        });

        assertFalse(net.requests.contains("secret"));
    }
}
