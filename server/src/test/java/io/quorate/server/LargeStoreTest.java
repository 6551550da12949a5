package io.quorate.server;

import static io.quorate.server.MixedBuilds.FOUNDERS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValue;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.server.MixedBuilds.Build;
import io.quorate.server.client.RemoteCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Processes of {@code quorate node} hold values of 1 to 60 KiB: 10,000, or as many as the property
 * {@code quorate.values} says. Each member needs 31 KiB of memory for a value.
 */
@Tag("long")
@Timeout(3600)
class LargeStoreTest {
    private static final int VALUES = Integer.getInteger("quorate.values", 10_000);
    private static final int WINDOW = 16;
    private static final String SETTINGS = """
            storage = mapped
            durability = page-cache
            segment = 16MiB
            max-state = 8GiB
            snapshot.keep = 0
            election-timeout = 3s..5s
            """;

    @TempDir
    Path directory;

    @Test
    void eachMemberHasAllValuesAlsoAfterARestartFromItsSnapshot() throws Exception {
        try (MixedBuilds members = new MixedBuilds(null, directory, SETTINGS)) {
            for (int id = 1; id <= FOUNDERS; id++) {
                members.start(id, Build.TODAY);
            }
            final RemoteCluster cluster = RemoteCluster.of(members.file(1));
            try (QuorateClient client = connect(cluster, cluster.members())) {
                forEachKey(key -> client.submit(KeyValue.put(key(key), value(key))), (reply, key) ->
                        assertEquals(KeyValue.Status.OK, KeyValue.status(reply.bytes())));
            }
            final String taken = members.client("snapshot 3 --timeout 10m");
            assertTrue(taken.matches("0 (waiting for .*\\R)*member 3: snapshot of entry \\d+"),
                    taken);
            members.stop(3);
            members.start(3, Build.TODAY);

            cluster.members().forEach(member -> readAll(cluster, member));
            assertEquals("0 " + String.join(System.lineSeparator(), IntStream.range(0, VALUES)
                    .mapToObj(key -> "key" + key).sorted().toList()), members.client("list key"));
            final String status = members.client("status");
            assertEquals(FOUNDERS, status.lines()
                    .filter(row -> row.matches(".* " + VALUES + " +\\d{8,} .*")).count(), status);
        }
    }

    private static void readAll(final RemoteCluster cluster, final Peer member) {
        try (QuorateClient client = connect(cluster, List.of(member))) {
            forEachKey(key -> client.read(ReadLevel.LINEARIZABLE, KeyValue.get(key(key))),
                    (reply, key) -> assertArrayEquals(value(key), KeyValue.value(reply.bytes())));
            assertEquals(member.id(), client.status().join().id());
        }
    }

    private static QuorateClient connect(final RemoteCluster cluster, final List<Peer> members) {
        return RemoteCluster.connect(
                cluster.client().onlyListedMembers().callTimeout(Duration.ofMinutes(5)), members);
    }

    /** Makes a call for each key, with some of them in flight at a time. */
    private static void forEachKey(final IntFunction<CompletableFuture<Reply>> call,
            final ObjIntConsumer<Reply> check) {
        final Queue<CompletableFuture<Reply>> inFlight = new ArrayDeque<>();
        for (int key = 0; key < VALUES + WINDOW; key++) {
            if (key >= WINDOW) {
                check.accept(inFlight.remove().join(), key - WINDOW);
            }
            if (key < VALUES) {
                inFlight.add(call.apply(key));
            }
        }
    }

    private static byte[] key(final int key) {
        return ("key" + key).getBytes(UTF_8);
    }

    private static byte[] value(final int key) {
        final SplittableRandom random = new SplittableRandom(key);
        final byte[] value = new byte[random.nextInt(1 << 10, (60 << 10) + 1)];
        random.nextBytes(value);
        return value;
    }
}
