package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.sockets.FreePorts;
import io.quorate.node.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator restores a backup with a token floor, and ends the wait for locks. */
@Tag("ci")
class LockRecoveryCommandTest {
    private static final long FLOOR = 3_000_000_000_000_000L;
    private static final long HIGHER_FLOOR = 4_000_000_000_000_000L;

    @TempDir
    private Path home;

    private Path member(final String name) throws IOException {
        return Files.writeString(home.resolve(name + ".properties"), "cluster.id = "
                + ThreadLocalRandom.current().nextLong(1, 1L << 42) + "\nmember.1 = 127.0.0.1:"
                + FreePorts.find(1).get(0) + "\nbootstrap = true\nsegment = 1MiB"
                + "\nmax-command = 4KiB\nlocks.max-timeout = 60min\ndirectory = "
                + home.resolve(name));
    }

    private static Run client(final Path file, final String arguments) {
        return Run.client(file, "--timeout 1m " + arguments);
    }

    private static long token(final Path file) {
        return client(file, "lock job --wait 0s --json -- true").json().get("token").asLong();
    }

    @Test
    @SuppressWarnings("try")
    void aRestoredClusterExplainsItsWaitAndGivesTokensAboveTheFloor() throws IOException {
        final Path old = member("old");
        final Path restored = member("restored");
        final String backup = home.resolve("backup").toString();
        try (RunningMember running = RunningMember.ofOneGroup(NodeConfig.load(old))) {
            assertEquals("locks are granted", client(old, "locks").out().strip());
            assertEquals(0, client(old, "backup save " + backup).code());
        }
        assertEquals(2, Run.of("backup", "restore", backup, restored.toString(),
                "--token-floor", Long.toString(Long.MAX_VALUE)).code());
        assertEquals(0, Run.of("backup", "restore", backup, restored.toString(),
                "--token-floor", Long.toString(FLOOR)).code());

        try (RunningMember running = RunningMember.ofOneGroup(NodeConfig.load(restored))) {
            assertEquals(0, client(restored, "put key value").code());
            final Run refused = client(restored, "lock job --wait 0s -- true");
            assertEquals(9, refused.code(), refused.toString());
            assertTrue(client(restored, "locks").out().contains("grants no lock for another 3"));

            assertEquals("locks are granted", client(restored, "locks --end-wait").out().strip());
            assertTrue(token(restored) > FLOOR);
            assertEquals(0, client(restored, "locks --token-floor " + HIGHER_FLOOR).code());
            assertTrue(token(restored) > HIGHER_FLOOR);
            assertEquals(2, client(restored, "locks --token-floor=-1").code());
        }
    }
}
