package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.QuorateClient;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.kv.KeyValue;
import io.quorate.node.ClusterConfig;
import io.quorate.node.ConfigException;
import io.quorate.node.NodeCounter;
import io.quorate.node.NodeCounters;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.agrona.BufferUtil;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Three members in processes of their own write, take snapshots, are killed and start again. It
 * needs only a JDK, so the long run uses it on other systems and processors.
 */
@Timeout(900)
@Tag("long")
class KilledMembersTest {
    private static final List<Integer> IDS = List.of(1, 2, 3);
    private static final int WRITES = 200;               // these fill several segments
    private static final int AT_A_TIME = 20;

    private final List<Integer> ports = FreePorts.find(3);
    private final Map<Integer, Process> members = new HashMap<>();

    @TempDir
    Path directory;

    @AfterEach
    void killAll() {
        IDS.forEach(this::kill);
    }

    @ParameterizedTest
    @CsvSource({"mapped, fsync", "mapped, page-cache", "chronicle, fsync", "chronicle, page-cache"})
    void theyKeepEveryWrite(final String storage, final String durability) throws IOException {
        for (final int id : IDS) {
            Files.writeString(file(id), settings(id, storage, durability));
            start(id);
        }
        try (QuorateClient client = QuorateClient.builder(ClusterConfig.load(file(1)))
                .callTimeout(Duration.ofMinutes(2)).connect()) {
            write(client, 0, WRITES);
            IDS.forEach(id -> await("a purge", () -> counter(id, NodeCounter.FIRST_INDEX) > 1));

            kill(3);
            write(client, WRITES, 2 * WRITES);
            start(3);
            await("a catch-up", () -> counter(3, NodeCounter.APPLIED_INDEX) > 2 * WRITES);

            killAll();
            IDS.forEach(this::start);
            write(client, 2 * WRITES, 3 * WRITES);
            final List<Reply> replies = all(0, 3 * WRITES,
                    key -> client.read(ReadLevel.LINEARIZABLE, KeyValue.get("key" + key)));
            for (int key = 0; key < 3 * WRITES; key++) {
                assertEquals(value(key), KeyValue.text(replies.get(key).bytes()));
            }
            IDS.forEach(id -> await("all writes",
                    () -> counter(id, NodeCounter.APPLIED_INDEX) > 3 * WRITES));
        }
        assertFalse(logs().matches("(?s).*(\tat |counters file).*"), this::logs);
    }

    private String settings(final int id, final String storage, final String durability) {
        return """
                cluster.id = 7
                member.id = %d
                member.1 = 127.0.0.1:%d
                member.2 = 127.0.0.1:%d
                member.3 = 127.0.0.1:%d
                directory = data-%1$d
                bootstrap = true
                storage = %5$s
                durability = %6$s
                segment = 256KiB
                max-command = 16KiB
                snapshot.entries = 80
                snapshot.keep = 0
                election-timeout = 2s..4s
                """.formatted(id, ports.get(0), ports.get(1), ports.get(2), storage, durability);
    }

    private void write(final QuorateClient client, final int from, final int to) {
        all(from, to, key -> client.submit(KeyValue.put("key" + key, value(key)))).forEach(
                reply -> assertEquals(KeyValue.Status.OK, KeyValue.status(reply.bytes())));
    }

    /** Makes a call for each key, some at a time, and returns the replies in order. */
    private List<Reply> all(final int from, final int to,
            final IntFunction<CompletableFuture<Reply>> call) {
        final List<Reply> replies = new ArrayList<>();
        for (int first = from; first < to; first += AT_A_TIME) {
            final List<CompletableFuture<Reply>> calls =
                    IntStream.range(first, first + AT_A_TIME).mapToObj(call).toList();
            await("replies", () -> calls.stream().allMatch(CompletableFuture::isDone));
            calls.forEach(reply -> replies.add(reply.join()));
        }
        return replies;
    }

    private static String value(final int key) {
        return String.valueOf(key % 10).repeat(4_000) + key;
    }

    private Path file(final int id) {
        return directory.resolve(id + ".properties");
    }

    private void start(final int id) {
        try {
            members.put(id, new ProcessBuilder(Run.command(
                    List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"), "node",
                    file(id).toString())).directory(directory.toFile()).redirectErrorStream(true)
                    .redirectOutput(Redirect.appendTo(directory.resolve(id + ".log").toFile()))
                    .start());
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void kill(final int id) {
        if (members.containsKey(id)) {
            members.remove(id).destroyForcibly().onExit().join();
        }
    }

    @SuppressWarnings("EnumOrdinal")
    private long counter(final int id, final NodeCounter counter) {
        try {
            final CountersReader reader = NodeCounters.read(directory.resolve("data-" + id));
            final long value = reader.getCounterValue(counter.ordinal());
            BufferUtil.free(reader.valuesBuffer());      // or Windows cannot delete the directory
            return value;
        } catch (final ConfigException isBeingMade) {
            return 0;
        }
    }

    private void await(final String what, final BooleanSupplier condition) {
        Eventually.until(what, () -> {
            assertTrue(members.values().stream().allMatch(Process::isAlive), this::logs);
            return condition.getAsBoolean();
        });
    }

    private String logs() {
        final StringBuilder logs = new StringBuilder();
        for (final int id : IDS) {
            try {
                logs.append(Files.readString(directory.resolve(id + ".log"),
                        StandardCharsets.ISO_8859_1));
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return logs.toString();
    }
}
