package io.quorate.server.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.LongSummaryStatistics;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A follower that was away returns over a slow link, while a client goes on writing. */
@Tag("long")
@Timeout(400)
class SlowMemberTest {
    private static final String SETTINGS = "heartbeat = 50ms\nelection-timeout = 2s..4s\n";
    private static final int CLIENTS_HOST = 4;
    /** An entry of 1 KiB with all headers down to Ethernet, and a third for copies and replies. */
    private static final int BYTES_PER_ENTRY = 1_600;
    /** What a heartbeat may find ahead of it on average: less than the first window. */
    private static final int QUEUED_MAX = 64_000;

    @TempDir
    Path directory;

    @ParameterizedTest(name = "{0} Mbit/s with a queue of {1} bytes: {2} entries within {3} s")
    @CsvSource({"20, 100000, 20000, 20", "2, 1000000, 2000, 20"})
    void itCatchesUpAtTheSpeedOfTheLinkWithoutAnElection(final int mbits, final int queueBytes,
            final int entries, final int seconds) {
        try (Sandbox router = new Sandbox(directory, "tc")) {
            final Network network = new Network(router, CLIENTS_HOST);
            final Members members = network.startMembers(SETTINGS);
            final int slow = members.leader() % 3 + 1;
            members.kill(slow);
            assertEquals(0, Caller.start(router, CLIENTS_HOST, "fill " + entries).onExit().join()
                    .exitValue(), () -> router.read("fill.out"));
            network.limit(slow, mbits, queueBytes);
            final Process writer = Caller.start(router, CLIENTS_HOST, "write");
            members.await("live commits", () -> router.read("write.out").contains("written"));
            final int term = members.term();
            final long bytesBefore = network.bytesTo(slow);

            final Process watcher =
                    Caller.start(router, CLIENTS_HOST, "await " + slow + " " + entries);
            final int followed = members.log(slow).split("follower of member", -1).length - 1;
            Network.start(members, slow);
            members.awaitLog(slow, "follower of member", followed + 1);
            final long startNs = System.nanoTime();
            final LongSummaryStatistics queued = new LongSummaryStatistics();
            members.await("the entries", () -> {
                queued.accept(network.queuedTo(slow));
                return !watcher.isAlive();
            });

            final long ms = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
            final long bytes = network.bytesTo(slow) - bytesBefore;
            final String figures = entries + " entries in " + ms + " ms and " + bytes + " bytes;"
                    + " queued: " + queued;
            System.out.println(figures);
            assertEquals(0, watcher.exitValue(), () -> router.read("await.out"));
            assertTrue(ms < 1_000L * seconds && bytes < (long) BYTES_PER_ENTRY * entries, figures);
            assertTrue(queued.getAverage() < QUEUED_MAX, figures);
            assertTrue(writer.isAlive(), () -> router.read("write.out"));
            assertEquals(term, members.term(), members::logs);
            assertEquals(followed + 2, members.log(slow).split("follower of member", -1).length,
                    members::logs);
        }
    }
}
