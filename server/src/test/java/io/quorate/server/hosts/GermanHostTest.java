package io.quorate.server.hosts;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.OsErrorClassifier;
import io.quorate.internal.disk.Disk;
import io.quorate.port.Durability;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members whose C library words its errors in German. */
@Tag("long")
class GermanHostTest {
    private Sandbox host;
    private String german;

    @BeforeEach
    void makeTheLocale(@TempDir final Path directory) {
        host = new Sandbox(directory, "localedef");
        german = "env -u LANGUAGE LOCPATH='" + directory + "' LC_ALL=de_DE.UTF-8";
        host.assume("localedef -i de_DE -f UTF-8 ./de_DE.UTF-8 && " + german
                + " cat missing 2>&1 | grep 'nicht gefunden'");
    }

    @AfterEach
    void close() {
        if (host != null) {
            host.close();
        }
    }

    @Test
    void aKilledLeaderIsNoticedByItsLinks() {
        new Members(host, 3, "storage = memory\n" + Members.LONG_TIMEOUTS).wrapIn(german)
                .startAll().assertThatLinksNoticeAKilledLeader();
    }

    @Test
    void aMemberGoesOnWithoutRoomForItsNextFile() {
        host.run("mkdir disk && mount -t tmpfs -o size=1600k tmpfs disk");
        final Members members = new Members(host, 1, Members.onDisk("disk", "mapped", "page-cache"))
                .wrapIn(german).startAll();

        members.awaitLog(1, "the member will stop when its current log file is full", 1);

        members.awaitLog(1, "Speicherplatz", 1);
        assertEquals("ok", members.client("put key value"));
        assertFalse(members.log(1).contains("has stopped"), members::logs);
    }

    /** As a quota does, this limit has a text of its own, which nothing can learn. */
    @Test
    void aFileThatMayNotGrowCountsAsAFullDisk() {
        host.run("ulimit -f 1000 && exec " + german + " " + Sandbox.java(Filler.class));
    }

    static final class Filler {
        private Filler() {
        }

        public static void main(final String[] args) throws IOException {
            try (FileChannel file = FileChannel.open(Path.of("segment"), CREATE_NEW, WRITE)) {
                assertTrue(OsErrorClassifier.isDiskFull(assertThrows(IOException.class,
                        () -> Disk.fill(file, 4 << 20, Durability.PAGE_CACHE))));
            }
        }
    }
}
