package io.quorate.shard;

import static io.quorate.internal.waits.TaskMachine.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.Await;
import io.quorate.internal.waits.TaskMachine;
import io.quorate.node.ClusterConfig;
import io.quorate.node.ClusterHealth;
import io.quorate.node.NodeConfig;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Waits on threads that several shards share: shards 0 and 2 have one, shard 1 has another. */
@Timeout(120)
class WaitOnShardThreadTest {
    private static final byte[] BYTE = {0};

    private final NodeConfig config = ClusterConfig
            .of(ThreadLocalRandom.current().nextLong(1, 1L << 42), "").transport("loopback")
            .storage("memory").set("shards", "3").node(1).bootstrap(true).build();
    private final List<TaskMachine> machines =
            List.of(new TaskMachine(), new TaskMachine(), new TaskMachine());
    private final ShardedNode node = ShardedNode.launch(config, machines::get, 2);
    private final ShardedClient client = ShardedClient.connect(config);

    @AfterEach
    void close() {
        CloseHelper.closeAll(client, node);
    }

    private CompletableFuture<Void> startOn(final int shard, final Runnable code) {
        return machines.get(shard).start(node.shards().get(shard), code);
    }

    @Test
    void aShardMayWaitOnlyForShardsOfOtherThreads() {
        startOn(0, () -> {
            assertRefused("member 1 of shard 0", () -> client.shard(0).submit(BYTE).join());
            assertRefused("member 1 of shard 2", () -> client.shard(2).submit(BYTE).join());
            assertRefused("in a state machine", () -> node.shards().get(2).transfer(0).join());
            client.shard(1).submit(BYTE).join();
        }).join();
    }

    @Test
    void aCallbackOfOneShardsClientCannotWaitForAnotherShard() throws Exception {
        CompletableFuture.runAsync(() -> assertRefused("client's own thread",
                () -> client.shard(1).submit(BYTE).join()),
                task -> client.shard(0).submit(BYTE, reply -> task.run())).get();
    }

    @Test
    void shardsThatCloseTheirNodeTogetherDoNotWaitForEachOtherAndEndRed() {
        Await.until("all leaders", () -> node.led() == 3);
        final AtomicInteger arrived = new AtomicInteger();
        final Runnable close = () -> {
            arrived.incrementAndGet();
            Await.until("the other thread", () -> arrived.get() == 2);
            node.close();
        };

        CompletableFuture.allOf(startOn(0, close), startOn(1, close)).join();

        Await.until("the end", () -> !node.isRunning());
        assertEquals(0, node.led());
        assertEquals(ClusterHealth.RED, node.health());
    }
}
