package io.quorate.server.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** SIGTERM reaches a member with {@code durability = page-cache} whose disk is slow or broken. */
@Tag("long")
class CleanStopTest {
    private static final String SETTINGS = Members.onDisk("disk", "mapped", "page-cache");

    @TempDir
    Path directory;

    @Test
    void aStopTakesAsLongAsTheDiskNeedsAndItsDirectoryOpensAfterAReboot() {
        try (Sandbox host = new Sandbox(directory, "fsfreeze")) {
            host.mountDisk("xfs");           // elsewhere a store to a mapping would stall the JVM
            final Members members = new Members(host, 1, SETTINGS).startAll();
            members.client("put key value");
            host.run("fsfreeze --freeze disk");
            try {
                members.signal(1, "TERM");
                members.awaitLog(1, "still stopping after 35 s", 1);
            } finally {
                host.run("fsfreeze --unfreeze disk");
            }
            assertEquals(0, members.awaitEnd(1), members::logs);

            host.run("cat /proc/sys/kernel/random/uuid > id && rm -f disk/data-1/boot-clock"
                    + " && mount --bind id /proc/sys/kernel/random/boot_id");
            members.start(1);
            assertEquals("value", members.client("get key"));
        }
    }

    @Test
    void aStopWhoseSyncFailsEndsWithAFailure() {
        try (Sandbox host = new Sandbox(directory, "xfs_io")) {
            host.mountDisk("xfs");
            final Members members = new Members(host, 1, SETTINGS).startAll();
            host.run("xfs_io -x -c shutdown disk");

            members.signal(1, "TERM");

            assertEquals(1, members.awaitEnd(1), members::logs);
            assertTrue(members.log(1).contains("quorate: the node has stopped: "), members::logs);
            assertFalse(members.log(1).contains("  stopped"), members::logs);
        }
    }
}
