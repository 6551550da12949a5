package io.quorate.shard;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValueMachine;
import io.quorate.node.ConfigException;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.node.NodeCounter;
import io.quorate.node.RaftNode;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import io.quorate.port.ForwardingStateMachine;
import io.quorate.port.StorageException;
import io.quorate.raft.MemberRole;
import io.quorate.raft.Role;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShardedNodeTest {
    private static final int SHARDS = 12;

    private final long cluster = ThreadLocalRandom.current().nextLong(1, 1L << 42);
    private final List<AutoCloseable> open = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void closeAll() {
        CloseHelper.closeAll(open);
    }

    @Test
    void everyMemberLeadsAsManyShards() {
        final List<ShardedNode> nodes = launchThree();

        Await.until("each member leads 4 of 12 shards",
                () -> nodes.stream().allMatch(node -> node.led() == SHARDS / 3));
    }

    @Test
    void eachShardWaitsForItsFoundingWhichHappensOnce() {
        final ShardedNode node = ShardedNode.launch(NodeConfig.builder().cluster(cluster)
                .member(1, "").transport("loopback").directory(directory).set("shards", "2")
                .set("segment", "1MiB").build(), shard -> (index, command, at, length, reply) -> 0);
        open.add(node);
        assertTrue(node.shards().getLast().explain().toString().contains("call found()"));

        node.found().join();

        Await.until("both shards are led", () -> node.led() == 2);
        assertThrows(CompletionException.class, () -> node.found().join());
    }

    @Test
    void aShardThatHangsSilencesNoOtherOnItsThreadAndAllOfThemGiveWay() {
        final CompletableFuture<Void> mayReturn = new CompletableFuture<>();
        final ShardedNode hung = ShardedNode.launch(config(1, SHARDS),
                shard -> new ForwardingStateMachine(new KeyValueMachine()) {
                    @Override
                    public int apply(final long index, final DirectBuffer command, final int offset,
                            final int length, final MutableDirectBuffer reply) {
                        mayReturn.join();
                        return super.apply(index, command, offset, length, reply);
                    }
                }, 1);
        open.add(() -> mayReturn.complete(null));
        open.add(hung);
        launch(2);
        launch(3);
        Await.until("member 1 is ready, and leads", () -> hung.isReady() && hung.led() > 0);
        final ShardedClient client = connect();

        CompletableFuture.allOf(IntStream.range(0, 100).mapToObj(i ->
                client.submit(("key-" + i).getBytes(UTF_8), KeyValue.put("key-" + i, "" + i)))
                .toArray(CompletableFuture<?>[]::new)).join();

        Await.until("member 1 follows in all shards", () -> !hung.isReady()
                && hung.shards().stream().allMatch(group -> group.leaderId() > 1));
    }

    @Test
    void aKeyIsInItsOwnShardAndInNoOther() {
        launchThree();
        final ShardedClient client = connect();
        final byte[] key = "greeting".getBytes(UTF_8);
        client.submit(key, KeyValue.put("greeting", "hello")).join();

        for (int shard = 0; shard < SHARDS; shard++) {
            assertEquals(shard == client.shardOf(key) ? "hello" : null,
                    KeyValue.text(client.shard(shard)
                            .read(ReadLevel.LINEARIZABLE, KeyValue.getMisplaced(key)).join()
                            .bytes()),
                    "shard " + shard);
        }
    }

    @Test
    void aKeyOfAnotherShardIsRefusedAloneAmongOtherCommands() {
        launchThree();
        final QuorateClient shard = connect().shard(0);
        final List<String> keys = IntStream.range(0, 60)
                .mapToObj(i -> ShardMap.keyIn("key" + i, i % 7 == 3 ? 5 : 0, SHARDS)).toList();

        final List<CompletableFuture<Reply>> puts =
                keys.stream().map(key -> shard.submit(KeyValue.put(key, "v"))).toList();

        for (int i = 0; i < keys.size(); i++) {
            final CompletableFuture<Reply> get =
                    shard.read(ReadLevel.LOCAL, KeyValue.get(keys.get(i)));
            for (final CompletableFuture<Reply> call : List.of(puts.get(i), get)) {
                assertEquals(i % 7 == 3, call.handle((_, failure) -> failure != null
                        && failure.toString().contains("belongs to shard 5 of 12, not to shard 0"))
                        .join(), keys.get(i));
            }
            assertEquals(i % 7 == 3 ? null : "v", KeyValue.text(shard.read(ReadLevel.LINEARIZABLE,
                    KeyValue.getMisplaced(keys.get(i).getBytes(UTF_8))).join().bytes()));
        }
    }

    @Test
    @Tag("ci")
    void allShardsAnswerWhileAMemberIsAwayAndItsLeadersReturnAfterwards() {
        final List<ShardedNode> nodes = launchThree();
        final ShardedClient client = connect();
        Await.until("each member leads 4 shards",
                () -> nodes.stream().allMatch(node -> node.led() == SHARDS / 3));
        Await.until("all members have the first entries, without which two cannot elect a leader",
                () -> nodes.stream().flatMap(node -> node.shards().stream()).allMatch(
                        group -> group.counters().get(NodeCounter.COMMIT_INDEX) > 1));

        nodes.get(0).close();
        CompletableFuture.allOf(IntStream.range(0, 100)  // at once: each shard waits for a timeout
                .mapToObj(i -> client.submit(("key-" + i).getBytes(UTF_8),
                        KeyValue.put("key-" + i, "" + i)))
                .toArray(CompletableFuture<?>[]::new)).join();
        final ShardedNode returned = launch(1);

        Await.until("the returned member leads 4 shards again", () -> returned.led() == SHARDS / 3);
        for (int i = 0; i < 100; i++) {
            assertEquals("" + i, KeyValue.text(client.read(ReadLevel.LINEARIZABLE,
                    ("key-" + i).getBytes(UTF_8), KeyValue.get("key-" + i)).join().bytes()));
        }
    }

    @Test
    @Tag("long")
    void leadersAreSpreadOverTheVotersThatAreLeftAndThenOverAllAgain() {
        final List<ShardedNode> nodes = launchThree();

        changeAll(nodes, MemberRole.OBSERVER);
        Await.until("each of two voters leads 6 shards",
                () -> nodes.get(0).led() == SHARDS / 2 && nodes.get(1).led() == SHARDS / 2);
        changeAll(nodes, MemberRole.VOTER);

        Await.until("each member leads 4 shards",
                () -> nodes.stream().allMatch(node -> node.led() == SHARDS / 3));
    }

    /** Gives member 3 that role in all shards. */
    private static void changeAll(final List<ShardedNode> nodes, final MemberRole role) {
        IntStream.range(0, SHARDS).forEach(shard -> Await.until("a change of shard " + shard,
                () -> nodes.stream().map(node -> node.shards().get(shard))
                        .anyMatch(group -> group.role() == Role.LEADER && group
                                .change(group.membership().change().role(3, role)).join()
                                .isDone())));
    }

    @Test
    void aHandlerMayInterruptAndCloseItsClient() {
        launchThree();
        final ShardedClient client = connect();
        final byte[] key = "key".getBytes(UTF_8);
        final AtomicBoolean isClosed = new AtomicBoolean();

        client.submit(key, KeyValue.put("key", "1"), reply -> Thread.currentThread().interrupt());
        client.submit(key, KeyValue.put("key", "2")).join();
        client.submit(key, KeyValue.put("key", "3"), reply -> {
            client.close();
            isClosed.set(true);
        });

        Await.until("close() to return", isClosed::get);
    }

    @Test
    void anotherNumberOfShardsIsRefusedOnceTheClusterWasFounded() {
        ShardedNode.launch(config(1, SHARDS), shard -> new KeyValueMachine()).close();

        final ConfigException other = assertThrows(ConfigException.class, () -> ShardedNode
                .launch(config(1, 6), shard -> new KeyValueMachine()));
        final ConfigException none = assertThrows(ConfigException.class,
                () -> RaftNode.launch(config(1, 1), new KeyValueMachine()));

        assertTrue(other.getMessage().contains("founded with shards = 12"), other.getMessage());
        assertTrue(none.getMessage().contains("founded with shards = 12"), none.getMessage());
    }

    @ParameterizedTest
    @CsvSource({"0, shard-0", "0, shard-0 shards", "1, shard-1 shards",
        "1, shard-1/hard-state shard-1/log"})
    void aLostShardIsNotTakenForANewOne(final int lost, final String files) {
        ShardedNode.launch(config(1, 2), shard -> new KeyValueMachine()).close();
        final Path member = config(1, 2).disk().directory();
        List.of(files.split(" "))
                .forEach(file -> IoUtil.delete(member.resolve(file).toFile(), false));

        final StorageException refusal = assertThrows(StorageException.class,
                () -> ShardedNode.launch(config(1, 2), shard -> new KeyValueMachine()));

        assertTrue(refusal.getMessage().startsWith(member.resolve("shard-" + lost, "hard-state")
                + " is missing"), refusal.getMessage());
    }

    @Test
    void aFirstStartThatFailsMidwayCanBeRepeated() {
        assertThrows(IllegalStateException.class, () -> ShardedNode.launch(config(1, 2), shard -> {
            if (shard == 1) {
                throw new IllegalStateException("no state machine");
            }
            return new KeyValueMachine();
        }));

        try (ShardedNode node = ShardedNode.launch(config(1, 2), shard -> new KeyValueMachine())) {
            assertEquals(2, node.shards().size());
        }
    }

    /** A node with many shards starts with a small heap, which limits direct memory, too. */
    @Test
    void aShardReservesLessThanAMebibyteOutsideTheHeap() {
        final long before = directBytes();
        launch(1);
        final long perShard = (directBytes() - before) / SHARDS;

        assertTrue(perShard < 1 << 20, perShard + " bytes a shard");
    }

    private static long directBytes() {
        return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .filter(pool -> pool.getName().equals("direct"))
                .mapToLong(BufferPoolMXBean::getMemoryUsed).sum();
    }

    @Test
    void aNodeOfOneGroupRefusesAFileThatAsksForShards() {
        final ConfigException refusal = assertThrows(ConfigException.class,
                () -> RaftNode.launch(config(1, SHARDS), new KeyValueMachine()));

        assertNotNull(refusal.getMessage());
        assertTrue(refusal.getMessage().contains("ShardedNode"), refusal.getMessage());
    }

    private List<ShardedNode> launchThree() {
        return List.of(launch(1), launch(2), launch(3));
    }

    /** Member N runs its shards on N threads, as on a host with twice as many processors. */
    private ShardedNode launch(final int member) {
        final ShardedNode node =
                ShardedNode.launch(config(member, SHARDS), shard -> new KeyValueMachine(), member);
        open.add(node);
        return node;
    }

    private ShardedClient connect() {
        final ShardedClient client = ShardedClient.connect(config(1, SHARDS));
        open.add(client);
        return client;
    }

    private NodeConfig config(final int member, final int shards) {
        final NodeConfigBuilder config = NodeConfig.builder().cluster(cluster).self(member)
                .set("directory", directory.resolve("member-" + member).toString())
                .set("bootstrap", "true").set("storage", "mapped").set("durability", "page-cache")
                .set("transport", "loopback").set("priority.hold", "200ms")
                .set("segment", "4MiB").set("shards", "" + shards);
        for (int id = 1; id <= 3; id++) {
            config.member(id, "");
        }
        return config.build();
    }
}
