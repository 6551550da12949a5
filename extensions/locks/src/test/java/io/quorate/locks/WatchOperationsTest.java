package io.quorate.locks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.backup.Backup;
import io.quorate.client.MissingRightException;
import io.quorate.client.QuorateClient;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.node.ClusterConfig;
import io.quorate.node.NodeConfig;
import io.quorate.node.RaftNode;
import io.quorate.port.Durability;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.security.KeyList;
import io.quorate.security.Keyring;
import io.quorate.security.OwnKey;
import io.quorate.security.Right;
import io.quorate.security.SecurityMode;
import io.quorate.security.TrustedKey;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Watches on members with keys, and on members that are restored from a backup. */
@Timeout(120)
class WatchOperationsTest {
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final RecordingWatcher watcher = new RecordingWatcher();
    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        CloseHelper.closeAll(opened);
    }

    private <C extends AutoCloseable> C closing(final C resource) {
        opened.push(resource);
        return resource;
    }

    private static ClusterConfig clusterOf(final List<Peer> members) {
        return ClusterConfig.of(55, members.stream().map(Peer::address).toArray(String[]::new))
                .storage("mapped").durability(Durability.PAGE_CACHE).set("segment", "4MiB");
    }

    @Test
    void aKeyThatMayOnlyReadWatchesThroughLeaderAndFollower() {
        watchThroughEachMember("forward");
    }

    @Test
    @Tag("long")
    void aKeyThatMayOnlyReadWatchesWhereFollowersRedirectWrites() {
        watchThroughEachMember("redirect");
    }

    private void watchThroughEachMember(final String writes) {
        final List<Peer> members = FreePorts.members(2);
        final ClusterConfig cluster = clusterOf(members).set("writes", writes);
        final List<OwnKey> own = IntStream.range(0, 3).mapToObj(i -> OwnKey.generate()).toList();
        final KeyList list = KeyList.of(TrustedKey.client(own.get(0).publicKey(), "v", Right.READ),
                TrustedKey.member(own.get(1).publicKey(), "one", 1),
                TrustedKey.member(own.get(2).publicKey(), "two", 2));
        final Map<Integer, RaftNode> nodes = new HashMap<>();
        for (int id = 1; id <= 2; id++) {
            nodes.put(id, closing(RaftNode.launch(cluster.node(id).bootstrap(true)
                    .security(Keyring.of(SecurityMode.REQUIRED, own.get(id), list))
                    .directory(directory.resolve("member" + id)).build(), Coordinator.create())));
        }
        final Store writer = Store.of(closing(QuorateClient.builder(55).connect(nodes)));
        writer.put("k", "old");

        for (final Peer member : members) {
            final Store viewer = Store.of(closing(QuorateClient.builder(55)
                    .member(member.id(), member.address())
                    .security(Keyring.of(SecurityMode.REQUIRED, own.get(0), list)).connect()));
            closing(viewer.watch("k", watcher));
            Await.until("the state", () -> watcher.states.size() == member.id());
            assertThrows(MissingRightException.class, () -> viewer.put("k", "never"));
        }
        writer.put("k", "new");

        Await.until("the changes", () -> watcher.changes.size() == 2);
        assertEquals("[k = new, k = new]", watcher.changes.toString());
    }

    @Test
    void aWatchFailsWhenARestoreHasReplacedItsCluster() {
        final ClusterConfig cluster = clusterOf(FreePorts.members(1));
        final RaftNode old = closing(RaftNode.launch(cluster.node(1).bootstrap(true)
                .directory(directory.resolve("old")).build(), Coordinator.create()));
        final Backup backup = Backup.at(directory.resolve("backup"));
        try (QuorateClient client = QuorateClient.connect(cluster)) {
            Store.of(client).put("k", "saved");
            backup.save(client);
        }
        Store.of(closing(QuorateClient.builder(cluster).responseTimeout(Duration.ofMillis(200))
                .callTimeout(Duration.ofMillis(500)).connect())).watch("k", watcher);
        Await.until("the state", () -> !watcher.states.isEmpty());

        old.close();
        final NodeConfig restored = cluster.node(1).directory(directory.resolve("new")).build();
        backup.restore(List.of(restored));
        closing(RaftNode.launch(restored, Coordinator.create()));

        Await.until("the failure", () -> !watcher.failures.isEmpty());
        assertTrue(watcher.failures.get(0).endsWith(CoordinatorConnection.REPLACED));
    }
}
