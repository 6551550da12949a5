package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.rig.RigConfig;
import io.quorate.server.cli.BadInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParameterPresetTest {
    @TempDir
    private Path temp;

    @Test
    void everyPresetDescribesAClusterThatCanRun() {
        for (final String name : ParameterPreset.NAMES) {
            final ParameterPreset preset = ParameterPreset.of(name);
            assertEquals(name, preset.name());
            assertDoesNotThrow(() -> RigConfig.of(preset.single()), name);
        }
    }

    @Test
    void everyCurveVariesWhatItIsNamedAfterInClustersThatCanRun() {
        for (final String name : ParameterPreset.CURVES) {
            final ParameterPreset curve = ParameterPreset.of(name);
            assertTrue(curve.params().values().stream().anyMatch(values -> values.size() > 1),
                    name);
            BenchmarkCatalogue.combinations(curve.params()).forEach(each ->
                    assertDoesNotThrow(() -> RigConfig.of(each), name + " " + each));
        }
    }

    @ParameterizedTest
    @CsvSource({"es-default, 33000", "es-tight, 600", "raft-fast, 60"})
    void aPresetTellsHowLateADeadLeaderIsMissed(final String name, final long ms) {
        assertEquals(ms * 1_000_000, RigConfig.of(ParameterPreset.of(name).single())
                .detectionNsMax());
    }

    @Test
    void aFileSetsTheSameKeysAsTypedParameters() throws IOException {
        final Path file = Files.writeString(temp.resolve("my own.toml"),
                "heartbeat = '10ms'   # often\nstorage = \"mapped\"\nwindow = [1.0, 64]\n");

        final ParameterPreset preset = ParameterPreset.of(file.toString());

        assertEquals("my-own", preset.name());
        assertEquals(List.of("10ms"), preset.params().get("heartbeat"));
        assertEquals(List.of("mapped"), preset.params().get("storage"));
        assertEquals(List.of("1", "64"), preset.params().get("window"));
    }

    @Test
    void aListOfKeysAndValuesIsAConfigurationToo() {
        final ParameterPreset preset = ParameterPreset.of("heartbeat=10ms,nodes=5");

        assertEquals("heartbeat-10ms-nodes-5", preset.name());
        assertEquals(List.of("5"), preset.params().get("nodes"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "raft-fats         | did you mean raft-fast?",
        "heartbeatMs=10    | there is no key heartbeatMs; did you mean heartbeat?",
        "heartbeat=        | 'heartbeat=' is not KEY=VALUES",
        "no-such-file.toml | no-such-file.toml does not exist",
    })
    void whatIsNotUnderstoodIsNamedWithTheNearestKnownWord(final String word, final String why) {
        final String said =
                assertThrows(BadInputException.class, () -> ParameterPreset.of(word)).getMessage();
        assertTrue(said.contains(why), said);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "nodes = 3 nodes         | f, line 1: invalid TOML",
        "electionTimeoutM = 150  | did you mean election-timeout?",
        "nodes = { a = 1 }       | f, line 1: there is no key nodes.a",
        "nodes = []              | f, line 1: nodes must be a value or a list of values",
    })
    void aFileIsReadStrictly(final String text, final String why) {
        final String said = assertThrows(BadInputException.class,
                () -> ParameterPreset.parse("f", text, "f")).getMessage();
        assertTrue(said.contains(why), said);
    }
}
