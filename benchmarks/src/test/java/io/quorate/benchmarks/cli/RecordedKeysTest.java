package io.quorate.benchmarks.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.OneJmhAtATime;
import io.quorate.benchmarks.process.ProcessCluster;
import io.quorate.benchmarks.process.ProcessClusterPlan;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Records a run against a member with keys. The client's file lies beside all private keys. */
@Tag("long")
@ExtendWith(OneJmhAtATime.class)
class RecordedKeysTest {
    private static final String HOME = "quorate.home";

    private final String homeBefore = System.getProperty(HOME);
    private final StringWriter printed = new StringWriter();

    @AfterEach
    void recordAsBefore() {
        if (homeBefore == null) {
            System.clearProperty(HOME);
        } else {
            System.setProperty(HOME, homeBefore);
        }
    }

    @Test
    void noPrivateKeyStandsInARecordedRun(@TempDir final Path home, @TempDir final Path members)
            throws IOException {
        System.setProperty(HOME, home.toString());
        try (ProcessCluster cluster = new ProcessCluster(ProcessClusterPlan.ofExamples(1)
                .security("required").in(members).timeout(Duration.ofMinutes(1)))) {
            cluster.awaitLeader();
            final PrintWriter out = new PrintWriter(printed, true);
            assertEquals(0, new Quorate(out, out).run(new String[] {"run", "RemoteCommits",
                "--cluster", cluster.remote().file().toString(), "-p", "window=1", "-f", "1",
                "-wi", "0", "-i", "1", "-r", "1s"}), printed.toString());
        }

        final StringBuilder recorded = new StringBuilder();
        for (final Path file : files(home, "")) {
            recorded.append(Files.readString(file, ISO_8859_1));
        }
        assertTrue(recorded.toString().contains("remote-commit"), "the run is recorded");
        final List<Path> keys = files(members, ".key");
        assertEquals(2, keys.size(), "the member's key and the client's");
        for (final Path key : keys) {
            final String secret = Files.readString(key).replaceAll("(?s).*:", "").strip();
            assertFalse((recorded + printed.toString()).contains(secret), key.toString());
        }
    }

    private static List<Path> files(final Path below, final String suffix) throws IOException {
        try (Stream<Path> all = Files.walk(below)) {
            return all.filter(file -> Files.isRegularFile(file) && file.toString().endsWith(suffix))
                    .toList();
        }
    }
}
