package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.QuorateClient;
import io.quorate.security.KeyList;
import io.quorate.security.Keyring;
import io.quorate.security.OwnKey;
import io.quorate.security.SecurityMode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The keys under {@code security} in a member's file, and what a member refuses at its start. */
class SecuritySettingsTest {
    private static final OwnKey KEY = OwnKey.generate();
    private static final String FILES = "security.key = DIR/own.key;security.keys = DIR/keys;";

    @TempDir
    private Path directory;
    private String secret;

    @BeforeEach
    void writeKeys() throws IOException {
        KEY.store(directory.resolve("own.key"));
        secret = Files.readString(directory.resolve("own.key")).replaceAll("(?s).*:", "").strip();
        Files.writeString(directory.resolve("keys"), KEY.publicKey() + " alpha member 1\n");
    }

    private NodeConfig load(final String lines) throws IOException {
        return NodeConfig.load(Files.writeString(directory.resolve("node.properties"),
                ("cluster.id = 4101;member.1 = localhost:1;storage = memory;transport = loopback;"
                        + lines).replace("FILES", FILES).replace(";", "\n")
                        .replace("DIR", directory.toString().replace('\\', '/'))
                        .replace("SECRET", secret)));
    }

    @Test
    void clientsHaveTheModeOfMembersUnlessItIsSet() throws IOException {
        assertEquals(SecurityMode.REQUIRED, load("FILES security = required").keyring().clients());
        assertEquals(SecurityMode.ACCEPTED, load(
                "FILES security = required;security.clients = accepted").keyring().clients());
    }

    @Test
    void withSecurityOffNoFileIsRead() throws IOException {
        assertEquals(Keyring.OFF, load("security = off;security.key = DIR/none").keyring());
    }

    @Test
    void namedKeysAreRequired() throws IOException {
        assertEquals(SecurityMode.REQUIRED, load("FILES").keyring().members());
        assertEquals(SecurityMode.REQUIRED, load("FILES").keyring().clients());
    }

    @Test
    void hereIsTheFolderOfTheFile() throws IOException {
        assertEquals(KEY.publicKey(), load("security.key = ${here}/own.key;"
                + "security.keys = ${here}/keys").keyring().own().publicKey());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            security = required                                     | security.key is missing
            security = accepted;security.key = DIR/own.key          | security.keys is missing
            FILES security = accepted;security.clients = required   | cannot be combined with
            security.clients = required                             | security.key is missing
            security.keys = DIR/keys                                | security.key is missing
            FILES security = on                                     | must be off or accepted or
            security = required;security.key = DIR;security.keys = x| is not a key file
            """)
    void aContradictionIsNamed(final String lines, final String reason) {
        final String message = assertThrows(ConfigException.class, () -> load(lines)).getMessage();

        assertTrue(message.contains(reason), message);
    }

    @Test
    void aTransportThatDoesNotSealIsRefusedAtTheStart() throws IOException {
        final NodeConfig config = load("FILES security = accepted");

        for (final Executable start : List.<Executable>of(
                () -> RaftNode.launch(config, InlineCluster.ECHO),
                () -> QuorateClient.builder(config).connect())) {
            assertTrue(assertThrows(ConfigException.class, start).getMessage()
                    .startsWith("transport = loopback cannot authenticate or encrypt"));
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a path with a colon")
    void aPrivateKeyInTheWrongPlaceStandsInNoException() throws IOException {
        final Path key = directory.resolve("own.key");
        final String damaged = Files.readString(key).strip() + "=";
        for (final Executable mistake : List.<Executable>of(
                () -> NodeConfig.load(key),
                () -> load("security = required;security.key = x25519-private:SECRET"),
                () -> load("heartbeat = x25519-private:SECRET"),
                () -> load("security = required;security.key = DIR/own.key;"
                        + "security.keys = DIR/own.key"),
                () -> OwnKey.load(Path.of("x25519-private:" + secret)),
                () -> OwnKey.parse(damaged),
                () -> KeyList.parse(KEY.publicKey() + " x25519-private:" + secret + " read"),
                () -> KeyList.parse(KEY.publicKey() + " shop x25519-private:" + secret))) {
            final StringWriter trace = new StringWriter();
            assertThrows(RuntimeException.class, mistake).printStackTrace(new PrintWriter(trace));
            assertFalse(trace.toString().contains(secret), trace.toString());
        }
    }

    @Test
    void aPrivateKeyStandsInNoTextOfAConfiguration() throws IOException {
        final NodeConfig config = load("FILES security = required");

        for (final Object shown : List.of(config, config.transportSettings(), config.keyring(),
                config.keyring().own(), config.keyring().list())) {
            assertTrue(shown.toString().contains(KEY.publicKey().toString()), shown.toString());
            assertFalse(shown.toString().contains(secret), shown.toString());
        }
    }
}
