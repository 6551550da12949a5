package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.sockets.FreePorts;
import io.quorate.server.client.ClusterAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Client verbs with a file that has keys. */
class ClientKeysTest {
    @TempDir
    private Path home;

    private Path file(final String mode) throws IOException {
        if (!Files.exists(home.resolve("keys"))) {
            Files.writeString(home.resolve("keys"),
                    Run.of("keygen", home.resolve("own.key").toString(), "member", "1").out());
        }
        return Files.writeString(home.resolve(mode), "cluster.id = 1\nmember.1 = 127.0.0.1:"
                + FreePorts.find(1).get(0) + "\nsecurity = " + mode + "\nsecurity.key = "
                + home.resolve("own.key") + "\nsecurity.keys = " + home.resolve("keys"));
    }

    @ParameterizedTest
    @CsvSource({"off, 1", "required, 4"})
    void theUsualTimeoutLeavesTimeForHandshakes(final String mode, final int seconds)
            throws IOException {
        assertEquals(Duration.ofSeconds(seconds), new ClusterAccess(file(mode),
                Duration.ofSeconds(1)).withTimeForHandshakes().timeout());
    }

    @Test
    void statusSaysThatSilenceMayBeAMatterOfKeys() throws IOException {
        final Run run = Run.client(file("required"), "status --timeout 1s");

        assertTrue(run.err().contains("list each other's keys"), run.toString());
    }
}
