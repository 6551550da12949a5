package io.quorate.locks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.locks.protocol.CoordinatorRequest;
import io.quorate.internal.locks.protocol.Opcode;
import io.quorate.kv.KeyValue;
import io.quorate.node.NodeConfig;
import io.quorate.port.ForwardingStateMachine;
import io.quorate.port.StateMachine;
import io.quorate.shard.ShardMap;
import io.quorate.shard.ShardedClient;
import io.quorate.shard.ShardedNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Keys and locks that are sent to shard 0, although they belong to shard 1. */
@Timeout(120)
class WrongShardTest {
    private static final String OWN = ShardMap.keyIn("name", 0, 2);
    private static final String OTHER = ShardMap.keyIn("name", 1, 2);

    private final long cluster = ThreadLocalRandom.current().nextLong(1, 1L << 42);
    @TempDir
    private Path directory;
    private ShardedNode node;
    private ShardedClient client;
    private Store store;

    private void launch(final Supplier<StateMachine> machines) {
        close();
        final NodeConfig config = NodeConfig.builder().cluster(cluster).member(1, "")
                .transport("loopback").directory(directory).set("shards", "2")
                .set("bootstrap", "true").set("durability", "page-cache").set("segment", "4MiB")
                .build();
        node = ShardedNode.launch(config, _ -> machines.get());
        client = ShardedClient.connect(config);
        store = Store.of(client.shard(0));
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(client, node);
    }

    private static void assertRefused(final String what, final Executable call) {
        final String message = assertThrows(RuntimeException.class, call).toString();
        assertTrue(message.contains("the " + what + " belongs to shard 1 of 2, not to shard 0"),
                message);
    }

    @Test
    void everyCallForAKeyOfAnotherShardIsRefused() {
        launch(Coordinator::create);
        store.put(OWN, "here");

        assertRefused("key", () -> store.put(OTHER, "v"));
        assertRefused("key", () -> store.putIfAbsent(OTHER, "v"));
        assertRefused("key", () -> store.get(OTHER));
        assertRefused("key", () -> store.delete(OTHER));
        assertRefused("key", () -> store.watchKey(OTHER, _ -> {}));
        assertRefused("key", () -> client.shard(0).submit(KeyValue.put(OTHER, "v")).join());
        assertRefused("key", () -> store.read(
                CoordinatorRequest.of(Opcode.WATCH).withName("=" + OTHER).withNumber(1)));
        assertEquals(List.of(OWN), store.list(""));
    }

    @Test
    void everyCallForALockOfAnotherShardIsRefused() throws InterruptedException {
        launch(Coordinator::create);
        try (Session session = SessionTest.open(client.shard(0), "anna");
                Lock lock = session.lock(OWN)) {
            assertRefused("lock", () -> session.tryLock(OTHER));
            assertRefused("lock", () -> session.lead(OTHER, _ -> {}));
            assertRefused("lock", () -> session.observe(OTHER, _ -> {}));
            assertRefused("lock", () -> store.holder(OTHER));
            assertRefused("lock", () -> store.put(OWN, "v", new Condition(OTHER, lock.token())));
            assertRefused("lock", () -> store.write(CoordinatorRequest.of(Opcode.LOCK)
                    .withSession(session.id()).withNumber(9).withName(OTHER)));
            assertRefused("key", () -> session.put(OTHER, "v"));
            assertRefused("key", () -> lock.condition()
                    .submit(client.shard(0), KeyValue.put(OTHER, "v")).join());
            store.put(OWN, "v", lock.condition());
        }
    }

    @Test
    void aServiceChoosesTheShardsOfItsOwnCommands() {
        launch(() -> Coordinator.around((index, command, offset, length, reply) -> 0));

        client.shard(0).submit(KeyValue.put(OTHER, "v")).join();
        assertRefused("key", () -> store.put(OTHER, "v"));
    }

    @Test
    void aMisplacedKeyInTheLogReplaysAndCanBeReadAndDeleted() {
        launch(() -> new ForwardingStateMachine(Coordinator.create()) {
            @Override
            protected boolean changesCommands() {
                return true;                     // so the member takes every key
            }
        });
        store.put(OTHER, "old");

        launch(Coordinator::create);

        assertEquals(List.of(OTHER), store.list(""));
        assertRefused("key", () -> store.get(OTHER));
        assertArrayEquals("old".getBytes(UTF_8), store.getMisplaced(OTHER).orElseThrow());
        assertTrue(store.deleteMisplaced(OTHER));
        assertEquals(Optional.empty(), store.getMisplaced(OTHER));
    }
}
