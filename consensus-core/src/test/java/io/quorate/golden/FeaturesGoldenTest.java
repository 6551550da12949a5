package io.quorate.golden;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.quorate.kv.KeyValue;
import io.quorate.kv.KeyValueStore;
import io.quorate.node.NodeCounter;
import io.quorate.node.ReadLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stores, shards, backups and databases that releases have written give the same state today. */
@Timeout(300)
class FeaturesGoldenTest {
    static final List<String> WITH_SHARDS_AND_DATABASES = Golden.since("0e15c26a");
    static final List<String> WITH_BACKUPS = Golden.since("b527f619");
    static final List<String> WITH_RECORDS = Golden.since("7da6097a");
    /** The releases that could run a cluster which was still below wire version 5. */
    static final List<String> ROLLED = List.of("b527f619", "7da6097a", "53010455");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"d93fde2", "0e15c26a"})
    void valuesThatWereTooLongStayRefused(final String commit) throws IOException {
        Golden.unpack(commit, "store-not-upgraded", folder);
        assertOnlyTheValuesThatFitted("old");
    }

    @ParameterizedTest
    @FieldSource("ROLLED")
    void valuesThatALaterReleaseRefusedBeforeAnyUpgradeStayRefused(final String commit)
            throws IOException {
        Golden.unpack(commit, "store-not-upgraded", folder);
        assertEquals(4, Golden.hardStateVersion(folder));
        assertOnlyTheValuesThatFitted("old", "rolled");
    }

    private void assertOnlyTheValuesThatFitted(final String... prefixes) {
        Golden.checkThroughAnUpgrade(folder, KeyValueStore::new, member -> {
            List.of(prefixes).forEach(prefix -> assertRefused(member, prefix));
            assertKeys(prefixes.length, member);
        });
    }

    private static void assertRefused(final GoldenMember member, final String prefix) {
        assertEquals(OldStoreWriter.longestValueOf(prefix + "/kept"), member.get(prefix + "/kept"));
        assertNull(member.get(prefix + "/long"));
    }

    private static void assertKeys(final long keys, final GoldenMember member) {
        assertEquals(keys, member.serve(client -> client.counters().join())
                .get(NodeCounter.STATE_ITEMS.label()));
    }

    @ParameterizedTest
    @FieldSource("ROLLED")
    void oneLogRefusesLongValuesBeforeItsUpgradeAndTakesThemAfterIt(final String commit)
            throws IOException {
        Golden.unpack(commit, "store-upgraded", folder);
        Golden.checkThroughAnUpgrade(folder, KeyValueStore::new, member -> {
            assertRefused(member, "old");
            assertRefused(member, "rolled");
            assertEquals(OldStoreWriter.longestValueOf("upgraded/kept") + "x",
                    member.get("upgraded/kept"));
            assertEquals("z".repeat(OldStoreWriter.BYTES_MAX), member.get("upgraded/long"));
            assertKeys(4, member);
        });
    }

    @Test
    void keysThatAFullStoreRefusedStayRefused() throws IOException {
        Golden.unpack("0e15c26a", "store-full", folder);
        Golden.checkThroughAnUpgrade(folder, KeyValueStore::new, member -> {
            assertNull(member.get("refused"));
            assertNull(member.get("aa"));
            assertEquals("x", member.get("last"));
            assertNull(member.get("refused too"));
            assertKeys(OldStoreWriter.KEYS_MAX, member);
        });
    }

    @ParameterizedTest
    @FieldSource("WITH_SHARDS_AND_DATABASES")
    void eachKeyIsInTheShardThatTodaysClientAsks(final String commit) throws IOException {
        Golden.unpack(commit, "shards", folder);
        assertShards();
    }

    @ParameterizedTest
    @FieldSource("WITH_BACKUPS")
    void aBackupOfShardsIsRestoredWhole(final String commit) throws IOException {
        Golden.unpack(commit, "backup-shards", folder);
        assertEquals(ShardsWriter.SHARDS, BackupsWriter.in(folder).check().shards().size());
        BackupsWriter.in(folder).restore(List.of(ShardsWriter.config(folder)));
        assertShards();
    }

    private void assertShards() {
        ShardsWriter.run(folder, (_, client) -> {
            for (int number = 1; number <= ShardsWriter.KEYS; number++) {
                final byte[] key = ShardsWriter.key(number);
                assertEquals(GoldenMember.value(number), KeyValue.text(client
                        .read(ReadLevel.LINEARIZABLE, key, KeyValue.get(key)).join().bytes()));
            }
        });
    }

    @ParameterizedTest
    @FieldSource("WITH_BACKUPS")
    void aBackupIsRestoredWhole(final String commit) throws IOException {
        restore(commit, "backup-sessions");
        Golden.checkThroughAnUpgrade(folder, KeyValueStore::new, member -> {
            for (int key = 1; key <= GoldenMember.KEYS; key++) {
                assertEquals(GoldenMember.value(key), member.get(key));
            }
            assertEquals("x", member.get("session"));
            assertKeys(GoldenMember.KEYS + 1, member);
        });
    }

    @ParameterizedTest
    @FieldSource("ROLLED")
    void aBackupOfAClusterThatWasNeverUpgradedIsRestoredWhole(final String commit)
            throws IOException {
        restore(commit, "backup-not-upgraded");
        assertOnlyTheValuesThatFitted("old", "rolled");
    }

    @ParameterizedTest
    @FieldSource("WITH_BACKUPS")
    void aRestoreEndsTheSessionsOfABackupOfAnyVersion(final String commit) throws IOException {
        restore(commit, "backup-sessions");
        assertEquals(8, Golden.hardStateVersion(folder));

        try (GoldenMember member = GoldenMember.launch(folder, new KeyValueStore())) {
            assertEquals("x", member.get("session"));
            member.runUntil(() -> member.counter(NodeCounter.SESSIONS) == 0);
        }
    }

    private void restore(final String commit, final String name) throws IOException {
        Golden.unpack(commit, name, folder);
        BackupsWriter.in(folder).restore(List.of(GoldenMember.alone(folder).build()));
    }

    @ParameterizedTest
    @FieldSource("WITH_SHARDS_AND_DATABASES")
    void aDatabaseResumesFromItsWholeNodeState(final String commit) throws IOException {
        Golden.unpack(commit, "database-whole", folder);
        assertResumes(new WholeDatabase(folder));
    }

    @ParameterizedTest
    @FieldSource("WITH_RECORDS")
    void aDatabaseResumesFromItsRecords(final String commit) throws IOException {
        Golden.unpack(commit, "database-incremental", folder);
        assertResumes(new IncrementalDatabase(folder));
    }

    /** Only the last command is replayed, a repeated one gets its reply, and the timer is there. */
    private void assertResumes(final WholeDatabase database) throws IOException {
        final long session =
                Long.parseLong(Files.readString(folder.resolve(WholeDatabase.SESSION_FILE)));
        try (GoldenMember member = GoldenMember.launch(folder, database)) {
            assertEquals("schedule once",
                    new String(member.submit(session, 2, "once".getBytes(US_ASCII)), US_ASCII));
            assertEquals("schedule once uncommitted cancel=true",
                    new String(member.submit(session, 3, "cancel".getBytes(US_ASCII)), US_ASCII));
            member.runUntil(() -> member.counter(NodeCounter.EXECUTED) == 2);
        }
    }
}
