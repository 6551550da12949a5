package io.quorate.transport.aeron;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.Await;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.port.Durability;
import io.quorate.port.StateMachine;
import io.quorate.raft.Configuration;
import io.quorate.shard.ShardedClient;
import io.quorate.shard.ShardedNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three members with three shards get other ports, and keep their directories. */
@Tag("long")
@Timeout(400)
class MovingClusterTest {
    private static final int SHARDS = 3;

    private final long clusterId = ThreadLocalRandom.current().nextLong(1, 1L << 40);
    private final List<String> free =
            FreePorts.find(6).stream().map(port -> "127.0.0.1:" + port).toList();
    private final List<String> before = free.subList(0, 3);
    private final List<String> after = free.subList(3, 6);
    private final Map<Integer, ShardedNode> nodes = new TreeMap<>();
    @TempDir
    private Path directory;

    @AfterEach
    void stopAll() {
        nodes.values().forEach(ShardedNode::close);
        nodes.clear();
    }

    private NodeConfig file(final int self, final List<String> addresses) {
        final NodeConfigBuilder config = NodeConfig.builder().cluster(clusterId).self(self)
                .storage("mapped", Durability.PAGE_CACHE).transport(AeronTransportFactory.UDP)
                .directory(directory.resolve("member-" + self)).bootstrap(true)
                .electionTimeout(Duration.ofSeconds(1), Duration.ofSeconds(2))
                .set("shards", Integer.toString(SHARDS)).set("segment", "1MiB")
                .set("max-command", "4KiB").set("detector.link", "tcp");
        for (int id = 1; id <= 3; id++) {
            config.member(id, addresses.get(id - 1));
        }
        return config.build();
    }

    private void start(final int id, final List<String> addresses) {
        nodes.put(id, ShardedNode.launch(file(id, addresses), shard -> counter()));
    }

    private void startAll(final List<String> addresses) {
        for (int id = 1; id <= 3; id++) {
            start(id, addresses);
        }
    }

    private static StateMachine counter() {
        final long[] count = new long[1];
        return (index, command, offset, length, reply) -> reply.putLongAscii(0, ++count[0]);
    }

    private ShardedClient connect(final List<String> addresses) {
        return ShardedClient.connect(file(1, addresses),
                client -> client.callTimeout(Duration.ofMinutes(1)));
    }

    private static void assertEachShardCounts(final ShardedClient client, final int count) {
        for (int shard = 0; shard < SHARDS; shard++) {
            assertEquals(Integer.toString(count),
                    new String(client.shard(shard).submit(new byte[1]).join().bytes(), UTF_8));
        }
    }

    private void awaitRecorded(final List<String> addresses) {
        Await.until("every log to have " + addresses, () -> nodes.values().stream()
                .flatMap(node -> node.shards().stream()).allMatch(shard -> shard.membership()
                        .configuration().members().stream().map(Configuration.Member::address)
                        .toList().equals(addresses)));
    }

    @Test
    void allMoveAtOnceAndTheLeaderOfEachShardRecordsTheNewAddresses() {
        startAll(before);
        try (ShardedClient client = connect(before)) {
            assertEachShardCounts(client, 1);
        }
        stopAll();
        startAll(after);
        try (ShardedClient client = connect(after)) {
            assertEachShardCounts(client, 2);
        }
        awaitRecorded(after);
    }

    /** No other file is edited, and in the end none of the client's addresses is right. */
    @Test
    void aClientGoesOnWhileEachMemberMovesInTurn() {
        startAll(before);
        try (ShardedClient client = connect(before)) {
            assertEachShardCounts(client, 1);
            final List<String> now = new ArrayList<>(before);
            for (int id = 1; id <= 3; id++) {
                nodes.remove(id).close();
                now.set(id - 1, after.get(id - 1));
                start(id, now);
                moveInEachShard(id);
                awaitRecorded(now);
                assertEachShardCounts(client, 1 + id);
                awaitConnected(client, id);
            }
        }
    }

    private void moveInEachShard(final int id) {
        for (int next = 0; next < SHARDS; next++) {
            final int shard = next;
            Await.until("a leader to move member " + id, () -> nodes.values().stream()
                    .map(node -> node.shards().get(shard))
                    .anyMatch(node -> node.change(node.membership().change()
                            .move(id, after.get(id - 1))).join().isDone()));
        }
    }

    /** Makes the member lead a shard, and waits until the client asks it there. */
    private void awaitConnected(final ShardedClient client, final int id) {
        Await.until("the client to reach member " + id, () -> client.shard(0).transfer(id)
                .handle((done, refused) -> client.shard(0)).join().status().join().id() == id);
    }
}
