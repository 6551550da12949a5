package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.node.config.Adapters;
import io.quorate.node.NodeConfig;
import io.quorate.port.Storage;
import io.quorate.server.cli.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code quorate recover} on the directory of a stopped member, whose log has 20 entries. */
class RecoverCommandTest {
    private static final String MEANT = "--i-may-lose-acknowledged-writes";

    @TempDir
    private Path home;
    private Path directory;
    private String file;

    @BeforeEach
    void writeLog() throws IOException {
        final Path path = Files.writeString(home.resolve("1.properties"), """
                cluster.id = 7
                member.id = 1
                member.1 = 127.0.0.1:1
                segment = 1MiB
                bootstrap = true
                directory =\s""" + home.resolve("data"));
        file = path.toString();
        final NodeConfig config = NodeConfig.load(path);
        directory = config.disk().directory();
        try (Storage storage =
                Adapters.storage(config.disk().storage()).open(config.storageSettings())) {
            storage.votes().store(3, 1, 0);
            for (int index = 1; index <= 20; index++) {
                final byte[] command = ("command " + index + ".").getBytes(StandardCharsets.UTF_8);
                storage.log().append(3, EntryType.COMMAND, new UnsafeBuffer(command), 0,
                        command.length);
                storage.log().endBatch();
            }
        }
    }

    /** The content of each file, a character for a byte. */
    private Map<Path, String> files() throws IOException {
        final Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> all = Files.walk(directory)) {
            for (final Path each : all.filter(Files::isRegularFile).toList()) {
                contents.put(each, Files.readString(each, StandardCharsets.ISO_8859_1));
            }
        }
        return contents;
    }

    private Run withoutChange(final String... words) throws IOException {
        final Map<Path, String> before = files();
        final Run run = Run.of(words);
        assertTrue(before.equals(files()), "the directory has changed");
        return run;
    }

    @Test
    void aDryRunOfASoundDirectoryNamesItsLastEntryAndNoLoss() throws IOException {
        final Run run = withoutChange("recover", file, "--dry-run");

        assertEquals(List.of("would keep entries 1 to 20 of the log",
                "the log would end with entry 20 of term 3",
                "would lose nothing that this directory holds",
                "the member can open its log and snapshots as they are", "nothing was changed"),
                run.out().lines().toList(), run.toString());
    }

    @Test
    void aDryRunChangesNothingEvenWithTheFlagThatAllowsIt() throws IOException {
        final Run run = withoutChange("recover", file, "--members", "1", "--dry-run", MEANT);

        assertEquals(0, run.code(), run.toString());
        assertTrue(run.out().contains("would make members [1] the only voters"), run.toString());
    }

    @Test
    void aMemberThatHasDivergedIsNotMadeTheOnlyVoter() throws IOException {
        final Path diverged = Files.writeString(directory.resolve("diverged"), "2 5 9\n");

        final Run run = withoutChange("recover", file, "--members", "1", MEANT);

        assertEquals(ExitCode.BAD_INPUT, run.code(), run.toString());
        assertTrue(run.err().contains("or delete " + diverged), run.toString());
    }

    @Test
    void aRecoverNamesTheVotersInWords() {
        final Run run = Run.of("recover", file, "--members", "1", MEANT);

        assertEquals("from now on, this member's log has members [1] as the only voters",
                run.out().lines().findFirst().orElse(""), run.toString());
    }

    @Test
    void anEarlierRecoverMakesTheLogNoMoreComplete() throws IOException {
        assertEquals(0, Run.of("recover", file, "--members", "1", MEANT).code());

        final Run run = withoutChange("recover", file, "--members", "1", "--dry-run");

        assertTrue(run.out().contains("end with entry 20 of term 3, not counting"), run.toString());
    }

    @Test
    void aSurvivorThatIsNoMemberIsRefusedBeforeAnyLossIsAccepted() {
        final Run run = Run.of("recover", file, "--members", "1,9", MEANT);

        assertEquals(ExitCode.BAD_INPUT, run.code(), run.toString());
        assertFalse(Files.exists(directory.resolve("loss-term")));
    }

    @Test
    void aDryRunForetellsWhatRecoverKeepsOfADamagedLog() throws IOException {
        for (final Map.Entry<Path, String> each : files().entrySet()) {
            Files.writeString(each.getKey(), each.getValue().replace("command 12.", "commanD 12."),
                    StandardCharsets.ISO_8859_1);
        }

        final Run run = withoutChange("recover", file, "--dry-run");

        assertTrue(run.out().contains("would keep entries 1 to 11 of the log")
                && run.out().contains("would lose entries 12 to 20"), run.toString());
        assertTrue(Run.of("recover", file, MEANT).out().contains("entries 1 to 11 of the log"));
    }

    @Test
    void eachRepeatedRecoverReplacesTheEntryOfTheOneBefore() throws IOException {
        for (int i = 0; i < 4; i++) {
            final Run run = Run.of("recover", file, "--members", "1", MEANT);
            assertEquals(0, run.code(), run.toString());
        }

        assertTrue(withoutChange("recover", file, "--dry-run").out().contains("entries 1 to 21 "));
    }

    @Test
    void recoverNamesTheVotersOfTheLogAndNotThoseOfTheFile() throws IOException {
        assertEquals(0, Run.of("recover", file, "--members", "1", MEANT).code());
        Files.writeString(Path.of(file), "\nmember.2 = 127.0.0.1:2", StandardOpenOption.APPEND);

        final Run run = Run.of("recover", file, MEANT);

        assertTrue(run.out().contains("with the voters [1]"), run.toString());
    }

    @Test
    void aDirectoryOfALostHistoryIsRefusedWithBothWaysOut() throws IOException {
        Files.writeString(directory.resolve("lost-history"), "");

        final Run run = withoutChange("recover", file, MEANT);

        assertEquals(ExitCode.BAD_INPUT, run.code());
        assertTrue(run.err().contains("replace this member's disk")
                && run.err().contains("--members 1"), run.toString());
    }
}
