package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.quorate.check.History;
import io.quorate.check.KeyValueCall;
import io.quorate.check.KeyValueModel;
import io.quorate.check.Linearizability;
import io.quorate.check.Verdict;
import io.quorate.client.ClientException;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.kv.KeyValue;
import io.quorate.node.ClusterHealth;
import io.quorate.node.NodeConfig;
import io.quorate.node.ReadLevel;
import io.quorate.shard.ShardMap;
import io.quorate.shard.ShardedClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three processes with the settings of {@code examples/shards-N.properties}, killed in turn. */
@Timeout(600)
@Tag("long")
class KilledShardLeadersTest {
    private static final int MEMBERS = 3;
    private static final int SHARDS = 12;
    private static final int KEYS_OF_A_SHARD = 2;
    private static final int CLIENTS = 4;
    private static final long DEADLINE_S = 120;

    private final List<Integer> ports = FreePorts.find(MEMBERS);
    private final Process[] processes = new Process[MEMBERS + 1];
    private final List<String> keys = keys();
    private final History<KeyValueCall> history = new History<>();
    private final AtomicLong nextValue = new AtomicLong();
    /** Keys that the test waits for the load to write. */
    private final Set<String> unwritten = ConcurrentHashMap.newKeySet();
    private volatile boolean isOver;

    @TempDir
    private Path directory;

    @Test
    void eachMemberIsKilledInTurnAndEveryShardStaysLinearizable() throws Exception {
        try (ShardedClient client = start()) {
            final List<CompletableFuture<Void>> load = IntStream.range(0, CLIENTS)
                    .mapToObj(id -> CompletableFuture.runAsync(() -> load(client, id),
                            task -> new Thread(task, "client-" + id).start()))
                    .toList();

            for (int member = 1; member <= MEMBERS; member++) {
                awaitHealth(client, ClusterHealth.GREEN);
                awaitWriteOfEachKey();
                processes[member].destroyForcibly().waitFor();
                processes[member] = null;
                for (int shard = 0; shard < SHARDS; shard++) {
                    final int asked = shard;
                    await("shard " + shard + " answers without member " + member,
                            () -> read(client, asked, "any") != null);
                }
                awaitWriteOfEachKey();
                awaitHealth(client, ClusterHealth.YELLOW);
                launch(member);
            }
            awaitHealth(client, ClusterHealth.GREEN);
            isOver = true;
            load.forEach(CompletableFuture::join);
            keys.forEach(key -> assertIsInItsShardAlone(client, key));
        } finally {
            isOver = true;
            for (final Process process : processes) {
                if (process != null) {
                    process.destroyForcibly().waitFor();
                }
            }
        }

        final Verdict verdict =
                Linearizability.check(history.operations(), new KeyValueModel(), 10_000_000);
        assertEquals(Verdict.Result.LINEARIZABLE, verdict.result(), verdict::toString);
    }

    /** The keys of the load, as many of each shard. */
    private static List<String> keys() {
        final int[] found = new int[SHARDS];
        return IntStream.iterate(0, i -> i + 1).mapToObj(i -> "key-" + i)
                .filter(key -> found[ShardMap.shardOf(bytes(key), SHARDS)]++ < KEYS_OF_A_SHARD)
                .limit(SHARDS * KEYS_OF_A_SHARD).toList();
    }

    private static byte[] bytes(final String key) {
        return key.getBytes(StandardCharsets.UTF_8);
    }

    private void assertIsInItsShardAlone(final ShardedClient client, final String key) {
        for (int shard = 0; shard < SHARDS; shard++) {
            final int asked = shard;
            final byte[][] reply = new byte[1][];
            await("shard " + shard + " answers in the end",
                    () -> (reply[0] = read(client, asked, key)) != null);
            assertEquals(shard == client.shardOf(bytes(key)), KeyValue.text(reply[0]) != null,
                    () -> key + " in shard " + asked + ": " + Arrays.toString(reply[0]) + "\n"
                            + newestOf(key));
        }
    }

    /** The end of what clients did with a key. */
    private String newestOf(final String key) {
        final List<String> all = history.operations().stream()
                .filter(operation -> operation.key().equals(key)).map(String::valueOf).toList();
        return all.size() + " operations\n" + String.join("\n",
                all.subList(Math.max(0, all.size() - 20), all.size()));
    }

    private ShardedClient start() throws IOException {
        for (int member = 1; member <= MEMBERS; member++) {
            launch(member);
        }
        assertEquals(0, Run.client(file(1), "found --timeout 2m").code());
        return ShardedClient.connect(NodeConfig.loadCluster(file(1)), settings -> settings
                .responseTimeout(Duration.ofMillis(500))
                .deadTimeout(Duration.ofMillis(500), Duration.ofSeconds(2)));
    }

    private void launch(final int member) throws IOException {
        final List<String> command =
                Run.command(List.of("-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"),
                        "node", file(member).toString());
        processes[member] = new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve(member + ".log").toFile())).start();
    }

    private Path file(final int member) throws IOException {
        String text = Files.readString(
                Path.of("..", "examples", "shards-" + member + ".properties"));
        for (int id = 1; id <= MEMBERS; id++) {
            text = text.replace("localhost:910" + id, "127.0.0.1:" + ports.get(id - 1));
        }
        return Files.writeString(directory.resolve(member + ".properties"),
                text.replace("= data/", "= " + directory + "/"));
    }

    private void load(final ShardedClient client, final int id) {
        final Random random = new Random(id);
        while (!isOver) {
            final String key = keys.get(random.nextInt(keys.size()));
            final boolean isWrite = random.nextBoolean();
            final long value = nextValue.incrementAndGet();
            final KeyValueCall call = isWrite ? KeyValueCall.put(value) : KeyValueCall.get();
            final int number;
            synchronized (history) {
                number = history.called(id, key, call, System.nanoTime());
            }
            try {
                final byte[] reply = (isWrite
                        ? client.submit(bytes(key), KeyValue.put(key, Long.toString(value)))
                        : client.read(ReadLevel.LINEARIZABLE, bytes(key), KeyValue.get(key)))
                        .join().bytes();
                final String found = KeyValue.text(reply);
                synchronized (history) {
                    history.answered(number, call.answered(isWrite ? 0
                            : found == null ? KeyValueCall.ABSENT : Long.parseLong(found)),
                            System.nanoTime());
                }
                if (isWrite) {
                    unwritten.remove(key);
                }
            } catch (final CompletionException e) {
                assertTrue(e.getCause() instanceof ClientException, e::toString);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
        }
    }

    /** What a shard answers to the question for a key; null if it does not answer. */
    private static byte[] read(final ShardedClient client, final int shard, final String key) {
        try {
            return client.shard(shard)
                    .read(ReadLevel.LINEARIZABLE, KeyValue.getMisplaced(bytes(key))).join().bytes();
        } catch (final CompletionException notYet) {
            return null;
        }
    }

    private void awaitWriteOfEachKey() {
        unwritten.addAll(keys);
        await("a write of each of " + unwritten, unwritten::isEmpty);
    }

    private void awaitHealth(final ShardedClient client, final ClusterHealth health) {
        for (int shard = 0; shard < SHARDS; shard++) {
            final int asked = shard;
            await("shard " + shard + " is " + health, () -> {
                try {
                    return client.shard(asked).status().join().cluster() == health;
                } catch (final CompletionException notYet) {
                    return false;
                }
            });
        }
    }

    private void await(final String what, final BooleanSupplier isSo) {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(DEADLINE_S);
        while (!isSo.getAsBoolean()) {
            assertTrue(System.nanoTime() - deadlineNs < 0, "not in time: " + what);
            requireNoneEndedByItself();
            LockSupport.parkNanos(5_000_000);
        }
    }

    private void requireNoneEndedByItself() {
        for (int member = 1; member <= MEMBERS; member++) {
            if (processes[member] != null && !processes[member].isAlive()) {
                fail("member " + member + " ended by itself: " + log(member));
            }
        }
    }

    private String log(final int member) {
        try {
            return Files.readString(directory.resolve(member + ".log"));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
