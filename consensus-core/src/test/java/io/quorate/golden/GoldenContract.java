package io.quorate.golden;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.NodeConfig;
import io.quorate.node.NodeCounter;
import io.quorate.node.Recovery;
import io.quorate.port.Durability;
import io.quorate.port.StorageException;
import io.quorate.storage.segment.SimulatedHostRestart;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Directories that earlier formats left behind are opened whole. Each was written by the build of
 * the commit that its folder is named after.
 */
@Timeout(300)
public abstract class GoldenContract {
    static final List<String> RELEASES = Golden.RELEASES;
    static final List<String> WITH_CLEAN_STOPS = Golden.since("0e15c26a");

    @TempDir
    private Path directory;

    private final String storage;

    /** On directories of the storage of that name. */
    protected GoldenContract(final String storage) {
        this.storage = storage;
    }

    private void unpack(final String commit, final String state) throws IOException {
        Golden.unpack(commit, storage + "-" + state, directory);
    }

    private NodeConfig config(final int id, final int listed, final Durability durability) {
        return GoldenMember.config(id, listed, storage, durability,
                directory.resolve("member-" + id)).build();
    }

    private static void assertWhole(final GoldenMember member) {
        for (int key = 1; key <= GoldenMember.KEYS; key++) {
            assertEquals(GoldenMember.value(key), member.get(key));
        }
        member.put(1, 1);
    }

    private void assertWholeTwice(final Durability durability) {
        for (int start = 0; start < 2; start++) {            // as it was, and as it is now
            try (GoldenMember member = GoldenMember.launch(config(1, 1, durability))) {
                assertWhole(member);
            }
        }
    }

    @ParameterizedTest
    @FieldSource("RELEASES")
    void aMemberThatWasStoppedHasAllItsKeys(final String commit) throws IOException {
        unpack(commit, "fsync-stopped");
        assertWholeTwice(Durability.FSYNC);
    }

    @ParameterizedTest
    @FieldSource("RELEASES")
    void aMemberThatWasKilledHasAllItsKeys(final String commit) throws IOException {
        unpack(commit, "fsync-killed");
        assertWholeTwice(Durability.FSYNC);
    }

    @ParameterizedTest
    @FieldSource("RELEASES")
    void aSnapshotAndTheLogBehindItMakeAllKeys(final String commit) throws IOException {
        unpack(commit, "snapshot");
        assertWholeTwice(Durability.FSYNC);
    }

    @ParameterizedTest
    @FieldSource("RELEASES")
    void theSessionsOfClientsAreThere(final String commit) throws IOException {
        unpack(commit, "sessions");
        try (GoldenMember member = GoldenMember.launch(config(1, 1, Durability.FSYNC))) {
            member.runUntil(() -> member.node().counters().get(NodeCounter.SESSIONS)
                    == GoldenMember.SESSIONS);
            assertWhole(member);
        }
    }

    @ParameterizedTest
    @FieldSource("RELEASES")
    void aChangeOfMembersThatWasUnderWayIsEnded(final String commit) throws IOException {
        unpack(commit, "change");
        try (GoldenMember member = GoldenMember.launch(config(1, 2, Durability.FSYNC))) {
            assertTrue(member.node().membership().configuration().isJoint());
            member.join(config(2, 2, Durability.FSYNC));
            member.runUntil(() -> !member.node().membership().configuration().isJoint());
            assertEquals("1:voter 2:voter",
                    member.node().membership().configuration().toString());
            assertWhole(member);
        }
    }

    @ParameterizedTest
    @FieldSource("WITH_CLEAN_STOPS")
    void whatWasLeftToThePageCacheOpensAfterARestartOfTheHostIfItWasStopped(final String commit)
            throws IOException {
        unpack(commit, "page-cache-stopped");
        SimulatedHostRestart.of(directory.resolve("member-1"));
        assertWholeTwice(Durability.PAGE_CACHE);
    }

    @ParameterizedTest
    @CsvSource({"d93fde2, 3", "0e15c26a, 4", "b527f619, 6", "7da6097a, 7"})
    void theFirstElectionUpgradesAnOldDirectoryWhichASnapshotRemembers(final String commit,
            final int version) throws IOException {
        unpack(commit, "snapshot");
        assertEquals(version, Golden.hardStateVersion(directory));
        try (GoldenMember member = GoldenMember.launch(config(1, 1, Durability.FSYNC))) {
            Golden.assertUpgraded(member);
            assertEquals(8, Golden.hardStateVersion(directory));

            final long upgradeIndex = member.node().counters().get(NodeCounter.COMMIT_INDEX);
            member.put(1, GoldenMember.KEYS);
            member.node().takeSnapshot();
            member.runUntil(() ->
                    member.node().counters().get(NodeCounter.FIRST_INDEX) > upgradeIndex + 1);
        }
        try (GoldenMember member = GoldenMember.launch(config(1, 1, Durability.FSYNC))) {
            assertEquals(7, member.counter(NodeCounter.FORMAT_VERSION));
            assertEquals(GoldenMember.value(1), member.get(1));
        }
    }

    @Test
    void aClusterThatWasRolledAndNeverUpgradedHasWhatBothReleasesWrote() throws IOException {
        unpack("53010455", "not-upgraded");
        assertEquals(7, Golden.hardStateVersion(directory));
        try (GoldenMember member = GoldenMember.launch(config(1, 1, Durability.FSYNC))) {
            for (int key = 1; key <= GoldenMember.KEYS + GoldenWriter.LATER_KEYS; key++) {
                assertEquals(GoldenMember.value(key), member.get(key));
            }
            assertEquals(GoldenMember.SESSIONS, member.counter(NodeCounter.SESSIONS));
        }
    }

    @ParameterizedTest
    @FieldSource("RELEASES")
    void whatWasLeftToThePageCacheOpensAfterARestartOfTheHostByTheExplicitCommand(
            final String commit) throws IOException {
        assertOpensOnlyByTheExplicitCommand(commit, "page-cache-killed");
    }

    @Test
    void aStoppedMemberOfTheFirstReleaseLooksLikeAKilledOne() throws IOException {
        assertOpensOnlyByTheExplicitCommand("d93fde2", "page-cache-stopped");
    }

    private void assertOpensOnlyByTheExplicitCommand(final String commit, final String state)
            throws IOException {
        unpack(commit, state);
        SimulatedHostRestart.of(directory.resolve("member-1"));
        final NodeConfig config = config(1, 1, Durability.PAGE_CACHE);
        final StorageException refusal =
                assertThrows(StorageException.class, () -> GoldenMember.launch(config));
        assertTrue(refusal.getMessage().contains("quorate recover"), refusal::getMessage);
        Recovery.acceptLoss(config);
        assertWholeTwice(Durability.PAGE_CACHE);
    }
}
