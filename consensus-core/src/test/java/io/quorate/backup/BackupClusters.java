package io.quorate.backup;

import io.quorate.Await;
import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValueStore;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.node.RaftNode;
import io.quorate.node.ReadLevel;
import io.quorate.port.Durability;
import io.quorate.port.StateMachine;
import io.quorate.raft.Role;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;

/** Clusters of one test, on directories and the loopback transport, and their clients. */
final class BackupClusters implements AutoCloseable {
    final long id = ThreadLocalRandom.current().nextLong(1, 1L << 40);
    final List<RaftNode> nodes = new ArrayList<>();

    /** Further settings, for the members that are configured from now on. */
    final Map<String, String> settings = new HashMap<>();
    private final Path home;
    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    BackupClusters(final Path home) {
        this.home = home;
    }

    /** The settings of members with those ids, whose directories begin with that name. */
    List<NodeConfig> configs(final String name, final long clusterId, final int shards,
            final int... ids) {
        return IntStream.of(ids).mapToObj(self -> {
            final NodeConfigBuilder config = NodeConfig.builder().cluster(clusterId).self(self)
                    .transport("loopback").storage("mapped", Durability.PAGE_CACHE)
                    .directory(home.resolve(name + "-" + self)).bootstrap(true)
                    .set("segment", "256KiB").set("max-command", "32KiB")
                    .set("shards", Integer.toString(shards)).heartbeat(Duration.ofMillis(20))
                    .electionTimeout(Duration.ofMillis(200), Duration.ofMillis(400));
            IntStream.of(ids).forEach(member -> config.member(member, ""));
            settings.forEach(config::set);
            return config.build();
        }).toList();
    }

    <T extends AutoCloseable> T closedLater(final T resource) {
        open.push(resource);
        return resource;
    }

    RaftNode launch(final NodeConfig config, final StateMachine machine) {
        nodes.add(closedLater(RaftNode.launch(config, machine)));
        return nodes.getLast();
    }

    /** Launches stores of keys, and connects to them. */
    QuorateClient launch(final List<NodeConfig> configs) {
        configs.forEach(config -> launch(config, new KeyValueStore()));
        return connect(configs.get(0));
    }

    QuorateClient connect(final NodeConfig config) {
        return closedLater(QuorateClient.builder(config).callTimeout(Await.TIMEOUT).connect());
    }

    RaftNode leader() {
        return Await.found("a leader", () -> nodes.stream()
                .filter(node -> node.isRunning() && node.role() == Role.LEADER).findFirst()
                .orElse(null));
    }

    /** Puts keys "0", "1" and so on, with 16 KiB each; returns the last entry. */
    static long fill(final QuorateClient client, final int keys) {
        return IntStream.range(0, keys)
                .mapToObj(key -> client.submit(KeyValue.put(Integer.toString(key), value(key))))
                .toList().stream().mapToLong(reply -> reply.join().index()).max().orElseThrow();
    }

    static String value(final int key) {
        return Integer.toString(1_000 + key).repeat(4 << 10);
    }

    static String get(final QuorateClient client, final Object key) {
        return KeyValue.text(
                client.read(ReadLevel.LINEARIZABLE, KeyValue.get(key.toString())).join().bytes());
    }

    /** Stops all that runs; more may be launched afterwards. */
    @Override
    public void close() {
        CloseHelper.closeAll(open);
        open.clear();
        nodes.clear();
    }
}
