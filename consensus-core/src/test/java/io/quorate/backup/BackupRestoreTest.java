package io.quorate.backup;

import static io.quorate.backup.BackupClusters.fill;
import static io.quorate.backup.BackupClusters.get;
import static io.quorate.backup.BackupClusters.value;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.client.QuorateClient;
import io.quorate.internal.checkpoint.RecordDatabase;
import io.quorate.internal.checkpoint.RecordDatabaseMachine;
import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValueStore;
import io.quorate.node.ConfigException;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeCounter;
import io.quorate.node.RaftNode;
import io.quorate.port.ForwardingStateMachine;
import io.quorate.port.HistoryListener;
import io.quorate.port.NodeState;
import io.quorate.shard.ShardedClient;
import io.quorate.shard.ShardedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Makes new clusters from the back-up of a member whose cluster has gone on since. */
@Timeout(180)
class BackupRestoreTest {
    private static final int KEYS = 20;

    @TempDir
    private Path home;

    private BackupClusters clusters;
    private Backup backup;

    @BeforeEach
    void begin() {
        clusters = new BackupClusters(home);
        backup = Backup.at(home.resolve("out"));
    }

    @AfterEach
    void close() {
        clusters.close();
    }

    /** Returns the back-up's last entry. */
    private long save(final int... ids) {
        final QuorateClient client = clusters.launch(configs("original", ids));
        fill(client, KEYS);
        final long last = backup.save(client).shards().get(0).lastIndex();
        client.submit(KeyValue.put("later", "lost")).join();
        clusters.close();
        return last;
    }

    private List<NodeConfig> configs(final String name, final int... ids) {
        return clusters.configs(name, clusters.id, 1, ids);
    }

    private static void assertHoldsTheBackup(final QuorateClient client) {
        for (int key = 0; key < KEYS; key++) {
            assertEquals(value(key), get(client, key));
        }
        assertNull(get(client, "later"));
    }

    private void assertRefused(final List<NodeConfig> members, final String words) {
        final String refusal =
                assertThrows(ConfigException.class, () -> backup.restore(members)).getMessage();
        assertTrue(refusal.contains(words), refusal);
        assertFalse(Files.exists(home.resolve("copy-1")), "a refusal changes nothing");
    }

    @Test
    void aClusterOfOtherMembersAndAnotherIdGoesOnFromTheLastEntry() {
        final long last = save(1);
        final List<NodeConfig> copy = clusters.configs("copy", clusters.id + 1, 1, 4, 5, 6);

        backup.restore(copy);

        final QuorateClient client = clusters.launch(copy);
        assertHoldsTheBackup(client);
        assertTrue(client.submit(KeyValue.put("new", "value")).join().index() > last + 1);
        Await.until("the upgrade",
                () -> clusters.leader().counters().get(NodeCounter.UPGRADED) == 1);
        assertEquals("4:voter 5:voter 6:voter",
                client.members().join().configuration().toString().replace("forced ", ""));
        clusters.close();
        assertEquals("value", get(clusters.launch(copy), "new"));
    }

    @Test
    void aStateMachineLearnsOnceThatANewHistoryBegins() {
        save(1);
        final List<NodeConfig> copy = configs("copy", 1);
        backup.restore(copy);
        final Listening machine = new Listening();

        clusters.launch(copy.get(0), machine);

        assertHoldsTheBackup(clusters.connect(copy.get(0)));
        assertEquals(1, machine.histories.get());
    }

    @Test
    void theRestoredClusterRefusesTheOriginalsDatabaseAndFillsAnEmptyOne() {
        final NodeConfig original = configs("original", 1).get(0);
        final RecordDatabase old = new RecordDatabase();
        clusters.launch(original, new Persistent(old));
        final QuorateClient client = clusters.connect(original);
        fill(client, KEYS);
        backup.save(client);
        final RecordDatabase ofBackup = new RecordDatabase();
        ofBackup.head = old.head;
        fill(client, KEYS);                              // the database is ahead of the backup
        clusters.close();
        final NodeConfig copy = configs("copy", 1).get(0);
        backup.restore(List.of(copy));

        for (final RecordDatabase each : List.of(ofBackup, old)) {
            final String refusal = assertThrows(RuntimeException.class,
                    () -> clusters.launch(copy, new Persistent(each))).getMessage();
            assertTrue(refusal.contains("a restored backup counts as another cluster"), refusal);
        }

        final RecordDatabase empty = new RecordDatabase();
        clusters.launch(copy, new Persistent(empty));
        assertHoldsTheBackup(clusters.connect(copy));
        clusters.close();
        clusters.launch(copy, new Persistent(empty));
        fill(clusters.connect(copy), 1);
        clusters.close();
        assertEquals(1, empty.clears, "the second start continues from the records");
    }

    /** A store of keys that commits the node's records at each checkpoint. */
    private static final class Persistent extends ForwardingStateMachine
            implements
                RecordDatabaseMachine {
        private final RecordDatabase database;

        Persistent(final RecordDatabase database) {
            super(new KeyValueStore());
            this.database = database;
        }

        @Override
        public RecordDatabase database() {
            return database;
        }

        @Override
        public void onCheckpoint(final long index, final NodeState state) {
            database.commit(state.writeChanges(database));
        }
    }

    /** A store of keys that counts new histories. */
    private static final class Listening extends ForwardingStateMachine
            implements
                HistoryListener {
        private final AtomicInteger histories = new AtomicInteger();

        Listening() {
            super(new KeyValueStore());
        }

        @Override
        public void onNewHistory() {
            histories.incrementAndGet();
        }
    }

    @Test
    @Tag("long")
    void aRestoredMemberNeverFollowsTheOriginalAtTheSameAddresses() {
        save(1, 2, 3);
        final List<NodeConfig> copy = configs("copy", 1, 2, 3);
        final long last = backup.restore(copy).shards().get(0).lastIndex();

        final QuorateClient client = clusters.launch(configs("original", 1, 2, 3).subList(0, 2));
        assertEquals("lost", get(client, "later"));
        final RaftNode restored = clusters.launch(copy.get(2), new KeyValueStore());

        Await.until("a word of another cluster",
                () -> restored.explain().toString().contains("another cluster"));
        assertEquals(last + 1, restored.counters().get(NodeCounter.LAST_INDEX));
        assertEquals(0, restored.leaderId());
    }

    @Test
    void membersThatAreRestoredApartFormAClusterOnlyUnderOneName() {
        save(1);
        final List<NodeConfig> copy = configs("copy", 1, 2, 3);
        assertRefused(copy.subList(0, 1), "members [2, 3] are missing");

        backup.restore(copy.subList(0, 1), "monday");
        backup.restore(copy.subList(1, 2), "monday");
        backup.restore(copy.subList(2, 3), "tuesday");

        assertHoldsTheBackup(clusters.launch(copy.subList(0, 2)));
        final RaftNode other = clusters.launch(copy.get(2), new KeyValueStore());
        Await.until("a word of another cluster",
                () -> other.explain().toString().contains("another cluster"));
    }

    @Test
    void noMemberStartsOnARestoreThatWasCutOffAndTheSameCallEndsIt() {
        save(1);
        final List<NodeConfig> copy = configs("copy", 1, 2, 3);
        assertThrows(IllegalStateException.class, () -> backup.reportingTo((step, done, total) -> {
            if (step.startsWith("member 2") && done > total / 2) {
                throw new IllegalStateException("cut off");
            }
        }).restore(copy));

        for (final NodeConfig member : copy) {
            final String refusal = assertThrows(ConfigException.class,
                    () -> RaftNode.launch(member, new KeyValueStore())).getMessage();
            assertTrue(refusal.contains("not completely restored"), refusal);
        }
        backup.restore(copy);
        assertHoldsTheBackup(clusters.launch(copy));
    }

    @Test
    void settingsAndDirectoriesThatDoNotFitAreNamed() throws IOException {
        save(1);
        final List<NodeConfig> copy = configs("copy", 1, 2);

        assertRefused(configs("original", 1), "is not empty");
        assertRefused(clusters.configs("copy", 7, 2, 1), "the backup has 1");
        assertRefused(List.of(copy.get(0), copy.get(0)), "specified twice");
        assertRefused(List.of(copy.get(0), configs("copy", 1, 2, 3).get(1)), "differ");
        final byte[] bytes = Files.readAllBytes(home.resolve("out"));
        bytes[bytes.length / 2] ^= 1;
        Files.write(home.resolve("out"), bytes);
        assertThrows(BackupException.class, () -> backup.restore(copy));
        assertFalse(Files.exists(home.resolve("copy-1")));
    }

    @Test
    void eachShardGetsItsOwnKeysBack() {
        final ShardedClient original = launchShards(clusters.configs("a", clusters.id, 3, 1));
        for (int key = 0; key < KEYS; key++) {
            original.submit(bytes(key), KeyValue.put(Integer.toString(key), value(key))).join();
        }
        assertEquals(3, backup.save(original).shards().size());
        final List<NodeConfig> copy = clusters.configs("b", clusters.id + 1, 3, 1, 2);

        backup.restore(copy);

        final ShardedClient client = launchShards(copy);
        for (int key = 0; key < KEYS; key++) {
            assertEquals(value(key), get(client.shard(client.shardOf(bytes(key))), key));
        }
    }

    private static byte[] bytes(final int key) {
        return Integer.toString(key).getBytes(UTF_8);
    }

    private ShardedClient launchShards(final List<NodeConfig> configs) {
        configs.forEach(config ->
                clusters.closedLater(ShardedNode.launch(config, shard -> new KeyValueStore())));
        return clusters.closedLater(ShardedClient.connect(configs.get(0),
                client -> client.callTimeout(Await.TIMEOUT)));
    }
}
