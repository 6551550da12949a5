package io.quorate.locks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.client.QuorateClient;
import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.Opcode;
import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValueStore;
import io.quorate.node.LocalCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Conditional writes and lists, beside a service's own state machine. */
@Timeout(120)
class StoreTest {
    private static final LocalCluster CLUSTER =
            LocalCluster.launch(1, id -> Coordinator.around(new Ledger()));

    private final QuorateClient client = QuorateClient.of(CLUSTER);
    private final Store store = Store.of(client);

    @AfterAll
    static void stop() {
        CLUSTER.close();
    }

    @AfterEach
    void close() {
        client.close();
    }

    @Test
    void watchesAndObserversShowTheirFailure() {
        try (Session session = SessionTest.open(client, "anna")) {
            final List<Watch> watches = List.of(store.watch("none/", _ -> {}),
                    session.watchKey("none", _ -> {}), session.observe("none", _ -> {}));

            client.close();

            watches.forEach(watch -> assertTrue(
                    watch.failure().join().endsWith(CoordinatorConnection.CLIENT_CLOSED)));
        }
    }

    @Test
    void aKeyIsSetOnlyIfItIsAsExpected() {
        assertFalse(store.compareAndSet("a", "", "never"));
        assertTrue(store.putIfAbsent("a", ""));
        assertFalse(store.putIfAbsent("a", "never"));
        assertFalse(store.compareAndSet("a", "wrong", "never"));
        assertTrue(store.compareAndSet("a", "", "set"));

        assertEquals(Optional.of("set"), store.get("a"));
        assertThrows(IllegalArgumentException.class, () -> store.putIfAbsent("", "never"));
    }

    @Test
    void aLostLockIsNoMismatch() throws InterruptedException {
        final Condition condition;
        try (Session session = SessionTest.open(client, "anna")) {
            final Lock lock = session.lock("l");
            condition = lock.condition();
            assertTrue(store.putIfAbsent("b", "1", condition));
            assertFalse(store.compareAndSet("b", "0", "2", condition));
        }

        assertThrows(LockLostException.class, () -> store.compareAndSet("b", "1", "2", condition));
        assertEquals(Optional.of("1"), store.get("b"));
    }

    @Test
    void onlyAKeyThatWasAbsentGetsTheTimeToLive() {
        store.put("c/stays", "", Duration.ofHours(1));

        assertFalse(store.putIfAbsent("c/stays", "", Duration.ofMillis(1)));
        assertTrue(store.putIfAbsent("c/goes", "", Duration.ofMillis(2)));

        Await.until("the expiry", () -> store.list("c/").equals(List.of("c/stays")));
    }

    @Test
    void aListSpansRepliesThatItsKeysFillToTheBrim() {
        final List<String> keys = IntStream.range(0, 9)  // four take 256 KiB less 4 bytes
                .mapToObj(i -> "d/" + i + "x".repeat(65_528)).toList();
        keys.forEach(key -> store.put(key, ""));
        store.put("d0", "");

        assertEquals(keys, store.list("d/"));
        assertEquals(List.of(), store.list("none"));
    }

    @Test
    void theReplyToAMismatchIsShortFromWireVersion6On() {
        final Member member = new Member(new KeyValueStore());
        final CoordinatorRequest cas =
                CoordinatorRequest.of(Opcode.WRITE).withBody(KeyValue.cas("k", null, "long"));
        member.apply(cas);
        assertEquals("long", KeyValue.text(member.apply(cas).body()));

        member.coordinator.onUpgrade(6, 1);

        assertNull(KeyValue.text(member.apply(cas).body()));
    }

    @Test
    void nestedConditionsAreRefusedBeforeTheyAreSent() {
        final byte[] inner = new Condition("inner", 1).wrap(Ledger.book(1));

        assertTrue(assertThrows(IllegalArgumentException.class,
                () -> new Condition("outer", 1).submit(client, inner)).getMessage()
                .contains("cannot be nested"));
    }

    @Test
    void aWatchOfAClusterWithoutACoordinatorFailsAndStopsNoMember() {
        final RecordingWatcher watcher = new RecordingWatcher();
        try (LocalCluster plain = LocalCluster.launch(1, id -> new Ledger());
                QuorateClient other = QuorateClient.of(plain)) {
            assertEquals(CoordinatorConnection.NO_COORDINATOR,
                    assertThrows(IllegalStateException.class,
                            () -> Store.of(other).watch("", watcher)).getMessage());
            assertEquals("booked 1", other.submit(Ledger.book(1)).join().text());
        }
    }
}
