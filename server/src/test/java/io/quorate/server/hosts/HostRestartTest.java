package io.quorate.server.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.server.Main;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member with {@code durability = page-cache} is killed where the kernel's boot id is unseen. */
@Tag("long")
class HostRestartTest {
    private static final String HIDDEN = "mount -t proc -o subset=pid proc /proc";
    /** As LXC and systemd-nspawn do at each start of a container. */
    private static final String DRAWN_ANEW = "cat /proc/sys/kernel/random/uuid > id.$$"
            + " && mount --bind id.$$ /proc/sys/kernel/random/boot_id";
    /** The monotonic clock begins elsewhere, as after a boot. */
    private static final String REBOOTED = "unshare --time --monotonic 100";

    /** Runs {@code quorate} in a JVM that says it is on a Mac. */
    static final class OnMac {
        private OnMac() {
        }

        public static void main(final String[] arguments) {
            System.setProperty("os.name", "Mac OS X");
            Main.main(arguments);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {HIDDEN, DRAWN_ANEW})
    void itReturnsInTheSameBootAndRefusesItsDirectoryInAnother(final String newContainer,
            @TempDir final Path directory) {
        try (Sandbox host = new Sandbox(directory)) {
            host.assume(REBOOTED + " true && " + newContainer);
            final Members members =
                    new Members(host, 1, Members.onDisk(".", "mapped", "page-cache")).startAll();
            members.client("put key value");
            members.kill(1);

            host.run(newContainer);
            members.start(1);
            assertEquals("value", members.client("get key"));
            members.kill(1);

            host.run(newContainer);
            members.wrapIn(REBOOTED).start(1);
            assertEquals(2, members.awaitEnd(1), members::logs);
            assertTrue(members.log(1).contains("neither boot id nor clocks rule out a restart"),
                    members::logs);
        }
    }

    /** The clocks jump between the runs, as they do when a laptop sleeps. */
    @Test
    void onMacOsTheBootIdOfSysctlDecidesAndTheClocksDoNot(@TempDir final Path directory) {
        try (Sandbox host = new Sandbox(directory)) {
            host.write("sysctl", "#!/bin/sh\n[ \"$*\" = '-n kern.bootsessionuuid' ] && cat boot\n");
            host.assume(REBOOTED + " true && chmod +x sysctl"
                    + " && mount --bind sysctl /usr/sbin/sysctl");
            host.write("boot", "5E6FFEBE-0000-4000-8000-000000000001\n");
            final Members members = new Members(host, 1,
                    Members.onDisk(".", "mapped", "page-cache")).runWith(OnMac.class).startAll();
            members.client("put key value");
            members.kill(1);

            members.wrapIn(REBOOTED).start(1);
            assertEquals("value", members.wrapIn("").client("get key"));
            members.kill(1);

            host.write("boot", "5E6FFEBE-0000-4000-8000-000000000002\n");
            members.wrapIn(REBOOTED).start(1);
            assertEquals(2, members.awaitEnd(1), members::logs);
            assertTrue(members.log(1).contains("before the host was restarted"), members::logs);
        }
    }
}
