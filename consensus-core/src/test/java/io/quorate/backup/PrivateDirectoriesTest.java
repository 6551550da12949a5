package io.quorate.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValueStore;
import io.quorate.node.NodeConfig;
import io.quorate.node.Recovery;
import io.quorate.shard.ShardedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Only a member's own user can enter the directories that hold its data. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
class PrivateDirectoriesTest {
    @TempDir
    private Path home;

    private BackupClusters clusters;

    @BeforeEach
    void begin() {
        clusters = new BackupClusters(home);
    }

    @AfterEach
    void close() {
        clusters.close();
    }

    private static List<Path> directoriesOf(final NodeConfig member) throws IOException {
        try (Stream<Path> files = Files.walk(member.disk().directory())) {
            return files.filter(Files::isDirectory).toList();
        }
    }

    private static String modeOf(final Path directory) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(directory));
    }

    private static void assertPrivate(final NodeConfig member) throws IOException {
        assertFalse(directoriesOf(member).isEmpty());
        for (final Path directory : directoriesOf(member)) {
            assertEquals("rwx------", modeOf(directory), directory::toString);
        }
    }

    private static void openToAll(final NodeConfig member) throws IOException {
        for (final Path directory : directoriesOf(member)) {
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    @Test
    void newAndRestoredAndRecoveredDirectoriesArePrivate() throws IOException {
        final List<NodeConfig> original = clusters.configs("original", clusters.id, 1, 1);
        final QuorateClient client = clusters.launch(original);
        BackupClusters.fill(client, 1);
        final Backup backup = Backup.at(home.resolve("out"));
        backup.save(client);
        clusters.close();
        assertPrivate(original.getFirst());

        openToAll(original.getFirst());
        Recovery.acceptLoss(original.getFirst());
        assertPrivate(original.getFirst());

        final List<NodeConfig> restored = clusters.configs("restored", clusters.id, 1, 1);
        backup.restore(restored);
        assertPrivate(restored.getFirst());
    }

    @Test
    void eachStartClosesTheDirectoriesOfShardsButNotOneThatHoldsOtherFiles() throws IOException {
        final NodeConfig member = clusters.configs("sharded", clusters.id, 2, 1).getFirst();
        ShardedNode.launch(member, shard -> new KeyValueStore()).close();
        assertPrivate(member);

        openToAll(member);
        ShardedNode.launch(member, shard -> new KeyValueStore()).close();
        assertPrivate(member);

        openToAll(member);
        Files.createFile(member.disk().directory().resolve("notes"));
        ShardedNode.launch(member, shard -> new KeyValueStore()).close();
        assertEquals("rwxr-xr-x", modeOf(member.disk().directory()));
        assertEquals("rwx------", modeOf(member.disk().directory().resolve("shard-1")));
    }
}
