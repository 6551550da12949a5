package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunFolder;
import io.quorate.results.run.RunInfo;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ScenarioCommandTest {
    @AfterEach
    void resultsGoHomeAgain() {
        System.clearProperty("quorate.home");
        System.clearProperty(RunFolder.PROPERTY);
    }

    /** The verdict depends on the machine's speed, but the run is recorded in any case. */
    @Test
    void theRecordedCommandRepeatsTheRun(@TempDir final Path home) throws IOException {
        System.setProperty("quorate.home", home.toString());
        final Path file = Files.writeString(home.resolve("Bob's.toml"), """
                version = 1
                length = "1s"
                [cluster]
                transport = "loopback"
                storage = "memory"
                durability = "memory"
                """);
        final StringWriter said = new StringWriter();
        final PrintWriter out = new PrintWriter(said, true);

        new Quorate(out, out).run("scenario", file.toString(), "--seed", "7");

        assertTrue(said.toString().contains("recorded: "), said::toString);
        assertEquals("./quorate scenario '" + home + "/Bob'\\''s.toml' --seed 7",
                RunInfo.shellCommand(RecordedRun.open(home.resolve("results/runs/latest")).info()
                        .commandLine()));
    }
}
