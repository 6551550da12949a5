package io.quorate.golden;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Typed logs and snapshots that releases have written, with the state that they gave them. */
class TypedGoldenTest {
    static final List<String> RELEASES = Golden.since("b527f619");
    static final List<String> WITH_STORED_REFUSALS = Golden.since("7da6097a");

    private static final String TWO_TEXTS =
            TypedLedger.text("before") + "\n" + TypedLedger.text("after") + "\n";
    private static final TypedLedger.Nested NULLS =
            new TypedLedger.Nested(null, null, null, Optional.empty());
    private static final TypedLedger.Sent ZEROS = new TypedLedger.Sent(0, 0, List.of(), 0, 0);
    private static final String LAST_OF_FORMAT_1 = "b527f619";
    /** How a record of two entries begins in format 2. */
    private static final String FORMAT_2 =
            new String(HexFormat.of().parseHex("d9d9f7a2"), StandardCharsets.ISO_8859_1);

    @TempDir
    private Path directory;

    private String unpack(final String commit, final String state) throws IOException {
        Golden.unpack(commit, "typed-" + state, directory);
        return Files.readString(directory.resolve("state.txt"));
    }

    @ParameterizedTest
    @FieldSource("RELEASES")
    void aLogGivesTheSameState(final String commit) throws IOException {
        assertStateThroughAnUpgrade(unpack(commit, "log"));
    }

    @ParameterizedTest
    @FieldSource("RELEASES")
    void aSnapshotAndTheLogBehindItGiveTheSameState(final String commit) throws IOException {
        assertStateThroughAnUpgrade(unpack(commit, "snapshot"));
    }

    @Test
    void aClusterThatWasRolledAndNeverUpgradedHasTheSameState() throws IOException {
        final String expected = unpack("53010455", "not-upgraded");
        assertEquals(6, Golden.hardStateVersion(directory));
        assertTrue(expected.endsWith(TWO_TEXTS), expected);
        assertStateThroughAnUpgrade(expected);
    }

    @ParameterizedTest
    @FieldSource("RELEASES")
    void foreignBytesInTheLogChangeNothing(final String commit) throws IOException {
        unpack(commit, "foreign");
        assertStateThroughAnUpgrade("draft=null\n" + TWO_TEXTS);
    }

    @ParameterizedTest
    @FieldSource("WITH_STORED_REFUSALS")
    void aCommandThatTheLeaderCouldNotDecodeStaysRefused(final String commit) throws IOException {
        unpack(commit, "unknown");
        assertStateThroughAnUpgrade("draft=null\n" + TWO_TEXTS);
    }

    private void assertStateThroughAnUpgrade(final String expected) throws IOException {
        assertEquals(expected, TypedLedger.run(directory, client -> {}));
        assertEquals(expected, TypedLedger.run(directory, TypedLedger::takeSnapshot));
        assertEquals(expected, TypedLedger.run(directory, client -> {}));
        assertTrue(hasFormat2());
    }

    @Test
    void theFirstCommandsAfterALogOfFormat1AreStoredExactly() throws IOException {
        final String before = unpack(LAST_OF_FORMAT_1, "log");
        assertFalse(hasFormat2());

        final String after = TypedLedger.run(directory, client -> {
            client.submit(ZEROS).join();
            client.submit(NULLS).join();
        });

        assertEquals(before + new TypedLedger.Changed(Optional.of(0L), 0, Set.of(), 0, 0) + "\n"
                + NULLS + "\n", after);
    }

    private boolean hasFormat2() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(FORMAT_2)) {
                    return true;
                }
            }
        }
        return false;
    }
}
