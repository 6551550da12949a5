package io.quorate.golden;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.Await;
import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValueMachine;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeCounter;
import io.quorate.node.RaftNode;
import io.quorate.node.Threading;
import io.quorate.shard.ShardedClient;
import io.quorate.shard.ShardedNode;
import java.nio.file.Path;
import java.util.function.BiConsumer;

/** Writes a member with three shards. One has a snapshot, and the others have only logs. */
final class ShardsWriter {
    static final int SHARDS = 3;
    static final int KEYS = 30;

    private ShardsWriter() {
    }

    static NodeConfig config(final Path folder) {
        return GoldenMember.alone(folder).threading(Threading.THREAD_PER_NODE)
                .set("shards", Integer.toString(SHARDS)).build();
    }

    /** Runs the member of that folder for some calls. */
    static void run(final Path folder, final BiConsumer<ShardedNode, ShardedClient> calls) {
        final NodeConfig config = config(folder);
        try (ShardedNode node = ShardedNode.launch(config, shard -> new KeyValueMachine(64, 256));
                ShardedClient client = ShardedClient.connect(config)) {
            calls.accept(node, client);
        }
    }

    static byte[] key(final int number) {
        return ("key" + number).getBytes(UTF_8);
    }

    /** Takes a name and a folder. */
    public static void main(final String[] arguments) {
        run(Path.of(arguments[1]), (node, client) -> {
            for (int key = 1; key <= KEYS; key++) {
                client.submit(key(key), KeyValue.put("key" + key, GoldenMember.value(key))).join();
                if (key == KEYS / 2) {
                    final RaftNode shard = node.shards().get(1);
                    shard.takeSnapshot();
                    Await.until("the snapshot",
                            () -> shard.counters().get(NodeCounter.SNAPSHOT_INDEX) > 0);
                }
            }
        });
    }
}
