package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.server.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class ClassArchiveTrainingRunTest {
    @TempDir
    private Path directory;

    @Test
    void theTrainingFailsWithoutWaitingForMembersThatCannotStart()
            throws IOException, InterruptedException {
        Files.writeString(directory.resolve("member-1"), "not a directory");
        Files.writeString(directory.resolve("member-2"), "not a directory");
        final Path log = directory.resolve("log");
        final Process training = new ProcessBuilder(Run.command(ClassArchiveTrainingRun.class,
                List.of("-XX:TieredStopAtLevel=1"), directory.toString()))
                .redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            assertTrue(training.waitFor(2, TimeUnit.MINUTES), "it still waits");
        } finally {
            training.destroyForcibly();
        }

        final String said = Files.readString(log);
        assertEquals(ExitCode.FAILED, training.exitValue(), said);
        assertTrue(said.contains(directory.resolve("member-").toString()), said);
    }
}
