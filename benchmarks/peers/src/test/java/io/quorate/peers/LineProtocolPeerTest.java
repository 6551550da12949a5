package io.quorate.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.peers.adapter.ConditionWaiter;
import io.quorate.peers.adapter.PeerSetup;
import io.quorate.port.Durability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The example program for users' own systems, as a user would start it. */
@Tag("ci")
class LineProtocolPeerTest extends PeerContract {
    private static final Path EXAMPLES = Path.of("examples").toAbsolutePath();

    LineProtocolPeerTest() {
        super(UserSuppliedPeers.of(List.of(), List.of("mine=" + java() + " " + program())).kinds()
                .get(0));
    }

    static Path java() {
        return Path.of(System.getProperty("java.home"), "bin", "java");
    }

    static Path program() {
        return EXAMPLES.resolve("Mine.java");
    }

    @Test
    void aProgramThatIsWrittenWronglyIsRefusedInWords() {
        final IllegalArgumentException refusal = assertThrows(IllegalArgumentException.class,
                () -> UserSuppliedPeers.of(List.of(), List.of("./mine.py")));
        assertTrue(refusal.getMessage().contains("must be NAME=COMMAND"), refusal.getMessage());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh")
    void aProgramThatEndsAtOnceIsNotWaitedFor(@TempDir final Path directory) {
        final IllegalStateException failure = assertThrows(IllegalStateException.class,
                () -> new LineProtocolPeer(List.of("false"),
                        PeerSetup.ofLoad(Durability.PAGE_CACHE, 32, 1, directory)));
        assertFalse(failure.getMessage().contains("'null'"), failure.getMessage());
    }

    @Test
    void aMissingAnswerIsReportedAsATimeout() {
        assertEquals("the program did not answer 'kill 1' with 'ok' within 180 s (check that it"
                + " flushes its output)", LineProtocolPeer.describe("kill 1", "ok", null));
    }

    @Test
    void aJarWithoutAPeerIsRefusedInWords() throws IOException {
        final Path jar = Files.createTempFile("mine", ".jar");
        jar.toFile().deleteOnExit();
        final IllegalArgumentException refusal = assertThrows(IllegalArgumentException.class,
                () -> UserSuppliedPeers.of(List.of(jar), List.of()));
        assertTrue(refusal.getMessage().contains("does not declare a peer"), refusal.getMessage());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh")
    void aProgramThatRefusesToStartIsNotLeftRunning(@TempDir final Path directory)
            throws IOException {
        final Path pid = directory.resolve("pid");
        assertThrows(IllegalStateException.class, () -> new LineProtocolPeer(
                List.of("sh", "-c", "echo $$ > " + pid + "; echo no; exec sleep 600"),
                PeerSetup.ofLoad(Durability.PAGE_CACHE, 32, 1, directory)));

        final long number = Long.parseLong(Files.readString(pid).strip());
        assertTrue(ConditionWaiter.holdsInTime(() -> ProcessHandle.of(number).isEmpty()));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh")
    void aLineWithoutItsNumberIsNamed(@TempDir final Path directory) {
        final String message = assertThrows(IllegalStateException.class, () -> new LineProtocolPeer(
                List.of("sh", "-c", "echo ok; echo leader x; exec sleep 600"),
                PeerSetup.ofLoad(Durability.PAGE_CACHE, 32, 1, directory))).getMessage();

        assertTrue(message.contains("must write one number") && message.contains("\"x\""), message);
    }
}
