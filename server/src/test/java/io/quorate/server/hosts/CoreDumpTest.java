package io.quorate.server.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process that dumps core keeps its sockets. Here the dump waits for a frozen file system. */
@Tag("long")
class CoreDumpTest {
    @Test
    void theElectionTimeoutReplacesALeaderWhileItDumps(@TempDir final Path directory) {
        try (Sandbox host = new Sandbox(directory, "fsfreeze", "prlimit")) {
            host.assume("! grep -q '[|/@]' /proc/sys/kernel/core_pattern && ulimit -c 64");
            host.mountDisk("ext4");
            final Members members = new Members(host, 3,
                    "storage = memory\nelection-timeout = 3s..5s\n")
                    .wrapIn("prlimit --core=65536 env --chdir=disk");
            host.run("cp *.properties disk");
            final int leader = members.startAll().leader();
            final long pid = members.process(leader).pid();
            host.run("fsfreeze --freeze disk");
            try {
                members.signal(leader, "ABRT");

                members.await("another leader", () -> members.leader() != leader);

                assertTrue(host.run("cat /proc/" + pid + "/task/*/status")
                        .contains("CoreDumping:\t1"));
                assertEquals(1, host.run("ss -Hlt sport = " + Members.port(leader)).lines().count(),
                        "its port is open");
            } finally {
                host.run("fsfreeze --unfreeze disk");
            }
        }
    }
}
