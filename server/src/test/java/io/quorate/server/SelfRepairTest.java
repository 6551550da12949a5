package io.quorate.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real processes whose disks are damaged, replaced or left out by a recovery. */
@Tag("long")
@Timeout(600)
class SelfRepairTest {
    private static final String VALUE = "a-value-to-damage";

    @TempDir
    private Path home;
    private OperatedCluster cluster;

    @AfterEach
    void endAllProcesses() {
        cluster.close();
    }

    private void found(final List<Integer> ids, final String... lines) {
        cluster = new OperatedCluster(home, Wiring.TCP_CLIENTS);
        ids.forEach(cluster::listAtNewPort);
        ids.forEach(id -> cluster.start(id, "bootstrap = true", String.join("\n", lines)));
        cluster.client("put greeting hello");
        cluster.awaitGreen();
    }

    /** Changes one byte of the value in each file of that log that has it. */
    private static void flipAByte(final Path log) throws IOException {
        int flipped = 0;
        try (Stream<Path> files = Files.walk(log)) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                final String bytes = Files.readString(file, ISO_8859_1);
                flipped += bytes.contains(VALUE) ? 1 : 0;
                Files.writeString(file, bytes.replace(VALUE, "A" + VALUE.substring(1)), ISO_8859_1);
            }
        }
        assertTrue(flipped > 0);
    }

    @ParameterizedTest(name = "{0} members with storage = {1}")
    @CsvSource({"3, mapped", "3, chronicle", "2, mapped"})
    void aFlippedByteInAStoppedMembersLogNeedsNothingButItsStart(final int members,
            final String storage) throws IOException {
        final String line = "storage = " + storage;
        found(List.of(1, 2, 3).subList(0, members), line, "priority.1 = 2");
        cluster.client("transfer 1");
        cluster.client("put damaged " + VALUE);
        cluster.awaitGreen();
        cluster.stop(2);
        flipAByte(home.resolve("disk-2-0/log"));

        try (CheckedLoad load = new CheckedLoad(cluster.clientFile(), 0)) {
            cluster.start(2, line);
            load.awaitSteps(12);
            Eventually.until("the repair", () -> log(2).contains("has repaired its log"));
            load.end();
        }

        cluster.awaitGreen();
        cluster.client("transfer 2");
        assertEquals("0\n" + VALUE, cluster.attempt("get damaged --timeout 1m").strip());
        assertTrue(log(2).contains("it has lost the entries from") && !log(1).contains("history"),
                cluster.logs());
    }

    @Test
    void twoMembersRepairDifferentShardsAtTheSameTime() throws IOException {
        cluster = new OperatedCluster(home, Wiring.TCP_CLIENTS);
        final List<Integer> ids = List.of(1, 2, 3);
        ids.forEach(cluster::listAtNewPort);
        ids.forEach(id -> cluster.start(id, "bootstrap = true", "shards = 2"));
        for (int key = 0; key < 8; key++) {
            assertEquals(0, Run.client(home.resolve("3.properties"),
                    "put key" + key + " " + VALUE + " --timeout 2m").code());
        }
        Eventually.until("green shards", () -> !Run.client(home.resolve("3.properties"), "status")
                .toString().matches("(?si).*(yellow|red|unreachable).*"));
        List.of(1, 2).forEach(cluster::stop);
        flipAByte(home.resolve("disk-1-0/shard-0/log"));
        flipAByte(home.resolve("disk-2-0/shard-1/log"));

        List.of(1, 2).forEach(id -> cluster.start(id, "shards = 2"));

        Eventually.until("both repairs", () -> log(1).contains("has repaired its log")
                && log(2).contains("has repaired its log"));
    }

    private String log(final int id) {
        return MixedBuilds.read(home.resolve(id + ".log"));
    }

    @Test
    void aReplacedDiskKeepsItsPriority() {
        found(List.of(1, 2, 3), "priority.3 = 0");
        cluster.kill(3);
        cluster.replaceDisk(3);
        cluster.start(3, "bootstrap = true", "join = true");

        cluster.client("members replace 3");

        cluster.awaitGreen();
        assertTrue(cluster.attempt("members").matches("(?s).*\n3 +voter +0 .*"));
    }

    @Test
    void aNewClientReadsTheRecoveredValueWhileTheLeftOutMembersHaveALeader() throws IOException {
        found(List.of(1, 2, 3));
        List.of(1, 2, 3).forEach(cluster::stop);
        assertEquals(0, Run.of("recover", cluster.file(3).toString(), "--members", "3",
                "--i-may-lose-acknowledged-writes").code());
        cluster.start(3);
        cluster.client("put greeting recovered");
        Files.delete(home.resolve("1.log"));
        Files.delete(home.resolve("2.log"));
        cluster.start(1);
        cluster.start(2);
        Eventually.until("a second leader", () -> (log(1) + log(2)).contains("leader of term"));

        assertEquals("0\nrecovered", cluster.attempt("get greeting --timeout 1m").strip());
        assertTrue(cluster.attempt("status --timeout 30s").contains("member 1 was left out"));
        assertTrue(cluster.attempt("members").matches("(?s)[^\n]*\n[^\n]*\n3 +voter[^\n]*\n*"));
    }
}
