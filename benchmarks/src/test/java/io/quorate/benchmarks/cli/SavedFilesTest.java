package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.benchmarks.scenario.ScenarioFinder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scenarios and presets as editors save them. */
class SavedFilesTest {
    @TempDir
    private Path folder;

    private String save(final String name, final String text) throws IOException {
        final String saved = "\uFEFF" + text.replace("\n", "\r\n");
        return Files.writeString(folder.resolve(name + ".toml"), saved).toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r", "\r\n"})
    void theSuffixMayBeInCapitalsAndLinesMayEndInAnyWay(final String end) throws IOException {
        final Path scenario = Files.writeString(folder.resolve("leader-lost.TOML"),
                ScenarioFinder.text("leader-lost").replace("\n", end));
        final Path preset = Files.writeString(folder.resolve("MINE.TOML"),
                String.join(end, "# mine", "nodes = 5", "heartbeat = '10ms'"));

        assertEquals(ScenarioFinder.of("leader-lost"), ScenarioFinder.of(scenario.toString()));
        assertEquals(
                new ParameterPreset("MINE", ParameterPreset.of("nodes=5,heartbeat=10ms").params()),
                ParameterPreset.of(preset.toString()));
    }

    @Test
    void aScenarioMeansTheSameWithAByteOrderMark() throws IOException {
        assertEquals(ScenarioFinder.of("leader-lost"),
                ScenarioFinder.of(save("leader-lost", ScenarioFinder.text("leader-lost"))));
    }

    @Test
    void aPresetMeansTheSameWithAByteOrderMark() throws IOException {
        final String text;
        try (InputStream in = ParameterPreset.class.getResourceAsStream(
                "/io/quorate/benchmarks/presets/raft-fast.toml")) {
            text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        assertEquals(ParameterPreset.of("raft-fast"),
                ParameterPreset.of(save("raft-fast", text)));
    }
}
