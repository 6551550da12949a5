package io.quorate.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.MissingRightException;
import io.quorate.client.QuorateClient;
import io.quorate.internal.node.status.SecurityLines;
import io.quorate.port.SenderListener;
import io.quorate.security.KeyList;
import io.quorate.security.Keyring;
import io.quorate.security.Right;
import io.quorate.security.SecurityMode;
import io.quorate.wire.ClientRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What each key may do, at the leader (member 1) and through a follower (member 2). */
class RightsTest {
    private static final byte[] X = "x".getBytes(UTF_8);

    private final SecurityLines log = new SecurityLines();
    private KeyedCluster cluster;

    @AfterEach
    void close() {
        cluster.close();
        log.close();
    }

    private void start(final BiFunction<Integer, Keyring, Keyring> change) {
        cluster = new KeyedCluster(change);
    }

    private void start() {
        start((id, keys) -> keys);
    }

    private MissingRightException refusalOf(final CompletableFuture<?> call) {
        return assertInstanceOf(MissingRightException.class,
                assertThrows(CompletionException.class, () -> cluster.join(call)).getCause());
    }

    private String submit(final QuorateClient client, final String command) {
        return cluster.join(client.submit(command.getBytes(UTF_8))).text();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void eachRightAllowsItsRequestsAndARefusalNamesTheMissingOne(final int member) {
        start();
        final QuorateClient viewer = cluster.connect("viewer", member);
        final QuorateClient shop = cluster.connect("shop", member);
        final QuorateClient root = cluster.connect("root", member);

        assertEquals("viewer:x", cluster.join(viewer.read(ReadLevel.LINEARIZABLE, X)).text());
        assertEquals(member, cluster.join(viewer.status()).id());
        final MissingRightException refusal = refusalOf(viewer.submit(X));
        assertEquals(Right.WRITE, refusal.right());
        assertTrue(refusal.getMessage().contains(
                "viewer needs the right write to write, and has read"), refusal.getMessage());

        assertEquals("shop:x", submit(shop, "x"));
        for (final CompletableFuture<?> order : List.of(shop.snapshot(), shop.transfer(2),
                shop.upgrade(), shop.found(), shop.skip(1), shop.report(),
                shop.change(cluster.nodes.get(1).membership().change().remove(3)))) {
            assertEquals(Right.ADMIN, refusalOf(order).right());
        }
        assertEquals("root:x", submit(root, "x"));
        cluster.join(root.snapshot());
        assertEquals(8, cluster.count(member, NodeCounter.DENIED));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aCommandForOperatorsNeedsTheRightAdminAlsoAmongOthers(final int member) {
        start();
        final QuorateClient shop = cluster.connect("shop", member);

        final List<CompletableFuture<Reply>> run = List.of(shop.submit(X),
                shop.submit("!".getBytes(UTF_8)), shop.submit(X));

        assertEquals(Right.ADMIN, refusalOf(run.get(1)).right());
        assertEquals("shop:x", cluster.join(run.get(2)).text());
        assertEquals("root:!", submit(cluster.connect("root", member), "!"));
        assertEquals(List.of("shop", "shop", "root"), cluster.machines.get(1).senders);
    }

    @Test
    void underRequiredARequestWithoutAKeyIsRefusedEvenIfTheTransportLetsItIn() {
        start();

        assertEquals(Right.READ, refusalOf(cluster.connect(null, 1).status()).right());
    }

    @Test
    void clearTextWritesButDoesNotAdministerOnceMembersRequireKeys() {
        start((id, keys) -> keys.withClients(SecurityMode.ACCEPTED));
        final QuorateClient stranger = cluster.connect(null, 2);

        assertEquals(":x", submit(stranger, "x"));
        assertEquals(Right.ADMIN, refusalOf(stranger.snapshot()).right());
    }

    @Test
    void whileSecurityIsBeingTurnedOnMembersOfBothKindsForwardToEachOther() {
        for (final int off : List.of(1, 2)) {
            start((id, keys) -> id == off ? Keyring.OFF
                    : Keyring.of(SecurityMode.ACCEPTED, keys.own(), keys.list()));
            final QuorateClient shop = cluster.connect("shop", 2);

            assertEquals(":x", submit(shop, "x"));
            cluster.join(cluster.connect(null, 3).snapshot());
            cluster.close();
        }
    }

    @Test
    void theLeaderJudgesAForwardedNameByItsOwnList() {
        start();
        final KeyList without = KeyedCluster.LIST.without(KeyedCluster.key("shop").publicKey());
        final QuorateClient shop = cluster.connect("shop", 2);
        assertEquals("shop:x", submit(shop, "x"));

        cluster.keyrings.get(1).replace(without);
        assertTrue(refusalOf(shop.submit(X)).getMessage().contains("and is not listed"));
        cluster.keyrings.get(1).replace(without.with(KeyedCluster.client("shop", Right.READ)));
        assertTrue(refusalOf(shop.submit(X)).getMessage().contains("and has read"));
        cluster.keyrings.get(1).replace(KeyedCluster.LIST);
        assertEquals("shop:y", submit(shop, "y"));
        assertEquals(List.of("shop", "shop"), cluster.machines.get(1).senders);
    }

    @Test
    void aForwardedWriteWithoutANameIsNotTakenForTheFollowersOwn() {
        start((id, keys) -> id == 2 ? keys.withClients(SecurityMode.ACCEPTED) : keys);

        assertEquals(Right.WRITE, refusalOf(cluster.connect(null, 2).submit(X)).right());
        assertEquals(1, cluster.count(1, NodeCounter.DENIED));
    }

    @Test
    void aKeyWhoseRightIsRaisedIsNotRefusedMeanwhile() {
        start();
        final QuorateClient shop = cluster.connect("shop", 1);
        submit(shop, "x");

        cluster.keyrings.get(1)
                .replace(KeyedCluster.LIST.without(KeyedCluster.key("shop").publicKey())
                        .with(KeyedCluster.client("shop", Right.ADMIN)));

        assertEquals("shop:y", submit(shop, "y"));
    }

    @Test
    void aWithdrawnKeyHasNoRightAlthoughItsConnectionLasts() {
        start();
        final QuorateClient shop = cluster.connect("shop", 1);
        submit(shop, "x");

        cluster.keyrings.get(1)
                .replace(KeyedCluster.LIST.without(KeyedCluster.key("shop").publicKey()));
        final List<CompletableFuture<Reply>> run =
                List.of(shop.submit(X), shop.submit(X), shop.submit(X));
        run.forEach(command -> assertEquals(Right.WRITE, refusalOf(command).right()));
        assertEquals(Right.READ, refusalOf(shop.read(ReadLevel.LOCAL, X)).right());
    }

    @Test
    void aClientCanNeitherWriteWithoutASessionNorSpeakForOthers() {
        start();

        assertEquals(Right.MEMBER, refusalOf(cluster
                .connect("root", 1, request -> request.session(0)).submit(X)).right());
        assertEquals(Right.MEMBER, refusalOf(cluster.connect("root", 1, request -> request
                .kind(ClientRequest.ON_BEHALF, ClientRequest.COMMAND)).status()).right());
    }

    @ParameterizedTest
    @CsvSource({"mill, 1, mill:theirs", "mill, 2, mill:theirs", "root, 1, root:theirs",
        ", 1, :theirs", ", 2, :theirs", "shop, 2, shop:secret"})
    void aSessionExistsForItsOwnerAlone(final String name, final int member, final String reply) {
        start((id, keys) -> keys.withClients(SecurityMode.ACCEPTED));
        final QuorateClient shop = cluster.connect("shop", 1);
        final long session = cluster.join(shop.submit("secret".getBytes(UTF_8))).index() - 1;
        final AtomicBoolean isFirst = new AtomicBoolean(true);
        final QuorateClient other = cluster.connect(name, member, request -> {
            if (request.kind() == ClientRequest.COMMAND && isFirst.getAndSet(false)) {
                request.session(session);
            }
        });

        assertEquals(reply, submit(other, "theirs"), "the owner gets the kept reply again");
        assertEquals("shop".equals(name) ? 0 : 1, cluster.count(1, NodeCounter.SESSION_EXPIRED));
        assertEquals("shop:next", submit(shop, "next"));
    }

    @Test
    void inANewHistoryASessionStillExistsForItsOwnerAlone(@TempDir final Path home) {
        cluster = new KeyedCluster((id, keys) -> keys, home);
        cluster.recover();
        final AtomicLong session = new AtomicLong();
        final QuorateClient shop =
                cluster.connect("shop", 1, request -> session.accumulateAndGet(request.session(),
                        Math::max));
        assertEquals("shop:secret", submit(shop, "secret"));
        assertTrue(session.get() > cluster.count(1, NodeCounter.LAST_INDEX), "it is no index");
        final AtomicBoolean isFirst = new AtomicBoolean(true);
        final QuorateClient mill = cluster.connect("mill", 1, request -> {
            if (request.kind() == ClientRequest.COMMAND && isFirst.getAndSet(false)) {
                request.session(session.get());
            }
        });

        assertEquals("mill:theirs", submit(mill, "theirs"));
        assertEquals(1, cluster.count(1, NodeCounter.SESSION_EXPIRED));
    }

    @Test
    void nobodyElseClosesASession() {
        start();
        final QuorateClient shop = cluster.connect("shop", 1);
        final long session = cluster.join(shop.submit(X)).index() - 1;
        final QuorateClient mill = cluster.connect("mill", 1, request -> {
            if (request.kind() == ClientRequest.STATUS) {
                request.kind(ClientRequest.CLOSE_SESSION, 0).session(session);
            }
        });

        assertThrows(CompletionException.class, () -> cluster.join(mill.status()));
        assertEquals(1, cluster.count(1, NodeCounter.SESSION_EXPIRED));
        assertEquals(1, cluster.count(1, NodeCounter.SESSIONS));
    }

    @Test
    @SuppressWarnings("DistinctVarargsChecker")  // each call is a request of its own
    void allMembersLearnTheSameSendersAlsoOfRunsAndOfTheirOwnSubmitters() {
        start();
        final QuorateClient shop = cluster.connect("shop", 1);
        submit(shop, "x");
        cluster.join(CompletableFuture.allOf(shop.submit(X), shop.submit(X)));
        cluster.nodes.get(3).submitter(1).submit(1, new UnsafeBuffer(X), 0, 1);
        cluster.runUntil(() -> cluster.machines.get(1).senders.size() == 4);
        submit(cluster.connect("mill", 2), "x");
        cluster.run(Duration.ofSeconds(1));

        cluster.machines.values().forEach(machine -> assertEquals(
                List.of("shop", "shop", "shop", SenderListener.MEMBER, "mill"), machine.senders));
    }

    @Test
    @SuppressWarnings("DistinctVarargsChecker")  // each call is a request of its own
    void ordersAreLoggedWithTheirNameAndRefusalsOnceASecond() {
        start();
        final QuorateClient viewer = cluster.connect("viewer", 1);
        assertThrows(CompletionException.class, () -> cluster.join(CompletableFuture
                .allOf(viewer.snapshot(), viewer.snapshot(), viewer.snapshot())));
        cluster.run(Duration.ofSeconds(1));
        refusalOf(viewer.upgrade());
        final QuorateClient root = cluster.connect("root", 1);
        assertThrows(CompletionException.class, () -> cluster.join(root.transfer(9)));

        assertEquals(List.of(
                "member 1 has refused a request: viewer at host:1 needs the right admin to take a"
                        + " snapshot, and has read",
                "member 1 has refused a request: viewer at host:1 needs the right admin to upgrade"
                        + " the cluster, and has read; 2 more were refused since the last warning",
                "member 1 is asked by root at host:2 to transfer leadership to member 9"),
                log.of(cluster.clusterId));
    }
}
