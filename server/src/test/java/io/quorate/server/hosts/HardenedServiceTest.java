package io.quorate.server.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members under systemd's usual filter of system calls, and with {@code ProcSubset=pid}. */
@Tag("long")
class HardenedServiceTest {
    @ParameterizedTest
    @ValueSource(strings = {"mapped", "chronicle"})
    void membersServeFailOverAndStopCleanly(final String storage, @TempDir final Path directory)
            throws IOException {
        try (Sandbox host = new Sandbox(directory, "python3", "systemd-analyze");
                InputStream script = getClass().getResourceAsStream("hardened.py")) {
            Files.copy(script, directory.resolve("hardened.py"));
            host.assume("mount -t proc -o subset=pid proc /proc && python3 hardened.py true");
            final Members members = new Members(host, 3,
                    Members.onDisk(".", storage, "fsync") + Members.LONG_TIMEOUTS)
                    .wrapIn("python3 hardened.py").startAll();

            assertEquals("ok", members.client("put key value"));
            members.assertSteadyFor(Duration.ofSeconds(5));      // followers rehearse elections
            members.assertThatLinksNoticeAKilledLeader();
            assertEquals("value", members.client("get key"));
            final int leader = members.leader();
            members.signal(leader, "TERM");
            assertEquals(0, members.awaitEnd(leader), members::logs);
        }
    }
}
