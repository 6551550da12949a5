package io.quorate.backup;

import static io.quorate.backup.BackupClusters.fill;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumingThat;

import io.quorate.Await;
import io.quorate.Quorate;
import io.quorate.client.ClientException;
import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValue;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeCounter;
import io.quorate.raft.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Saves running clusters, and reads the files again. */
@Timeout(180)
class BackupSaveTest {
    private static final int KEYS = 60;

    @TempDir
    private Path home;

    private BackupClusters clusters;
    private Path file;

    @BeforeEach
    void begin() {
        clusters = new BackupClusters(home);
        file = home.resolve("out");
    }

    @AfterEach
    void close() {
        clusters.close();
    }

    private QuorateClient launch(final int... ids) {
        return clusters.launch(clusters.configs("original", clusters.id, 1, ids));
    }

    private void assertRefused(final byte[] bytes) throws IOException {
        final Path other = Files.write(home.resolve("damaged"), bytes);
        final String refusal =
                assertThrows(BackupException.class, Backup.at(other)::check).getMessage();
        assertTrue(refusal.startsWith(other.toString()), refusal);
    }

    @Test
    void eachBackupHasWhatWasAcknowledgedBeforeItWithTimeAndVersion() throws IOException {
        final QuorateClient client = launch(1);
        for (int round = 0; round < 2; round++) {
            final long last = fill(client, 2);
            final Instant before = Instant.now().truncatedTo(ChronoUnit.MILLIS);

            final BackupInfo info = Backup.at(file).save(client);

            assertTrue(info.shards().get(0).lastIndex() >= last, info + " lacks entry " + last);
            assertFalse(info.time().isBefore(before));
            assertEquals(Quorate.version(), info.shards().get(0).version());
            assertEquals(info, Backup.at(file).check());
        }
        assumingThat(!OS.WINDOWS.isCurrentOs(), () -> assertEquals("rw-------",
                PosixFilePermissions.toString(Files.getPosixFilePermissions(file))));
    }

    @Test
    void aLeaderThatStopsInTheMiddleOnlyDelaysTheBackup() {
        final QuorateClient client = launch(1, 2, 3);
        final long last = fill(client, KEYS);
        final AtomicBoolean isStopped = new AtomicBoolean();

        final BackupInfo info = Backup.at(file).reportingTo((step, done, total) -> {
            if (done > 0 && !isStopped.getAndSet(true)) {
                clusters.leader().close();
            }
        }).save(client);

        assertTrue(isStopped.get() && info.shards().get(0).lastIndex() >= last);
        assertEquals(info, Backup.at(file).check());
    }

    @Test
    void aSnapshotIsFetchedToItsEndWhileNewerOnesReplaceIt() {
        final QuorateClient client = launch(1);
        fill(client, KEYS);
        final List<Long> newer = new ArrayList<>();

        final BackupInfo info = Backup.at(file).reportingTo((step, done, total) -> {
            if (done > 0 && newer.isEmpty()) {
                newer.add(fill(client, 1));
                clusters.leader().takeSnapshot();
                Await.until("a newer snapshot", () -> clusters.leader().counters()
                        .get(NodeCounter.SNAPSHOT_INDEX) >= newer.get(0));
            }
        }).save(client);

        assertTrue(info.shards().get(0).lastIndex() < newer.get(0));
        assertEquals(info, Backup.at(file).check());
    }

    @Test
    void aBackupThatIsCutOffLeavesTheEarlierOneAndNothingThatPassesForOne() throws IOException {
        final QuorateClient client = launch(1);
        fill(client, KEYS);
        final BackupInfo earlier = Backup.at(file).save(client);
        final Path unfinished = home.resolve("out.unfinished");
        fill(client, 1);

        assertThrows(IllegalStateException.class, () -> Backup.at(file)
                .reportingTo((step, done, total) -> {
                    if (step.equals("syncing")) {
                        assertThrows(BackupException.class, Backup.at(unfinished)::check);
                        assertThrows(BackupException.class, () -> Backup.at(file).save(client));
                        throw new IllegalStateException("cut off");
                    }
                }).save(client));

        assertEquals(earlier, Backup.at(file).check());
        assertFalse(Files.exists(unfinished));
        Files.write(unfinished, new byte[4 << 20]);      // as a kill leaves it
        assertEquals(Backup.at(file).save(client), Backup.at(file).check());
    }

    @Test
    void everyChangedByteAndEveryCutIsFound() throws IOException {
        final QuorateClient client = launch(1);
        client.submit(KeyValue.put("key", "value")).join();
        Backup.at(file).save(client);
        final byte[] whole = Files.readAllBytes(file);

        for (int at = 0; at < whole.length; at++) {
            final byte[] changed = whole.clone();
            changed[at] ^= 4;
            assertRefused(changed);
            assertRefused(Arrays.copyOf(whole, at));
        }
        assertRefused(Arrays.copyOf(whole, whole.length + 1));
    }

    @Test
    void aFileThatIsNoBackupIsNotReplaced() throws IOException {
        Files.writeString(file, "cluster.id = 1 and so on");
        final QuorateClient client = launch(1);

        final String refusal = assertThrows(BackupException.class,
                () -> Backup.at(file).save(client)).getMessage();

        assertTrue(refusal.contains("exists and is not a backup"), refusal);
        assertEquals("cluster.id = 1 and so on", Files.readString(file));
    }

    @Test
    void aStateMachineWithoutSnapshotsIsNamedAsTheReason() {
        final NodeConfig config = clusters.configs("original", clusters.id, 1, 1).get(0);
        clusters.launch(config, (index, command, offset, length, reply) -> 0);
        final QuorateClient client = clusters.connect(config);

        final String refusal = assertThrows(ClientException.class,
                () -> Backup.at(file).save(client)).getMessage();

        assertTrue(refusal.contains("does not take snapshots"), refusal);
    }

    @Test
    void aMemberWithoutAMajorityGivesNoBackupAsItMayBeBehind() {
        final QuorateClient client = launch(1, 2);
        fill(client, 1);
        Backup.at(file).save(client);
        clusters.nodes.stream().filter(node -> node.role() != Role.LEADER).findFirst().orElseThrow()
                .close();

        final String refusal = assertThrows(BackupException.class, () -> Backup.at(file)
                .withTimeout(Duration.ofMillis(100)).save(client)).getMessage();

        assertTrue(refusal.contains("no leader"), refusal);
    }

    @Test
    void aClientInTheMembersProcessGetsPiecesThatFitIt() {
        fill(launch(1), KEYS);
        final QuorateClient local = clusters.closedLater(
                QuorateClient.builder(clusters.id).connect(Map.of(1, clusters.leader())));

        assertEquals(Backup.at(file).save(local), Backup.at(file).check());
    }
}
