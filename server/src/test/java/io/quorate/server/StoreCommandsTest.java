package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.sockets.FreePorts;
import io.quorate.node.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The store of {@code quorate node} with two shards, as {@code quorate client} shows it. */
@Timeout(180)
class StoreCommandsTest {
    private Path file;

    @Test
    void longValuesAreListedAndCountedUntilTheFileSaysThatTheStoreIsFull(
            @TempDir final Path directory) throws IOException {
        file = Files.writeString(directory.resolve("node.properties"), "cluster.id = "
                + ThreadLocalRandom.current().nextLong(1, 1L << 42) + "\nmember.1 = 127.0.0.1:"
                + FreePorts.find(1).get(0) + "\nstorage = memory\nshards = 2\nmax-state = 64KiB\n");
        final RunningMember member = RunningMember.ofShards(NodeConfig.load(file));
        try (member) {
            final String value = "v".repeat(5_000);
            for (final String key : List.of("b2", "a", "b3", "b1", "b4")) {
                assertEquals("0 ok", client("put " + key + " " + value));
            }
            assertEquals("0 " + value, client("get b3"));
            assertEquals("0 a b1 b2 b3 b4", client("list"));
            assertEquals("0 b2 b3", client("list b --after b1 --limit 2"));
            assertEquals("0 shard 0: upgraded shard 1: upgraded", client("upgrade"));

            final String status = client("status");
            assertTrue(status.matches("0 .* keys +bytes +copies (.* [1-4] +\\d{4,5} +all){2} .*"),
                    status);
            final String refusal = client("put c " + "v".repeat(32 << 10));
            assertTrue(refusal.startsWith("1 ")
                    && refusal.contains("raise max-state on that member"), refusal);
        }
    }

    /** The exit code, then the lines that were printed, with blanks between them. */
    private String client(final String words) {
        return String.join(" ",
                Run.transcript(file, " ", (words + " --timeout 1m").split(" ")).lines().toList());
    }
}
