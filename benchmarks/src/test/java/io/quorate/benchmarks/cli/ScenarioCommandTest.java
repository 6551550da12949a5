package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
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
        final Path file = scenarioIn(home, "1s");
        final StringWriter said = new StringWriter();
        final PrintWriter out = new PrintWriter(said, true);

        new Quorate(out, out).run("scenario", file.toString(), "--seed", "7");

        assertTrue(said.toString().contains("recorded: "), said::toString);
        assertEquals("./quorate scenario '" + home + "/Bob'\\''s.toml' --seed 7",
                RunInfo.shellCommand(RecordedRun.open(home.resolve("results/runs/latest")).info()
                        .commandLine()));
    }

    @Test
    void aLongRunShowsItsProgressApartFromItsResult(@TempDir final Path home) throws IOException {
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();

        new Quorate(new PrintWriter(out, true), new PrintWriter(err, true))
                .run("scenario", scenarioIn(home, "8s").toString());

        assertTrue(err.toString().contains(" s: running the scenario's load"), err::toString);
        assertFalse(out.toString().contains("running the scenario's load"), out::toString);
    }

    private static Path scenarioIn(final Path home, final String length) throws IOException {
        System.setProperty("quorate.home", home.toString());
        return Files.writeString(home.resolve("Bob's.toml"), """
                version = 1
                length = "LENGTH"
                [cluster]
                transport = "loopback"
                storage = "memory"
                durability = "memory"
                """.replace("LENGTH", length));
    }
}
