package io.quorate.server;

import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValue;
import io.quorate.node.ClusterConfig;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A client process that writes short and long values in rounds, and reads them back. It uses only
 * the public API, so it runs with the libraries of a release as with today's.
 */
final class MixedLengthLoad {
    /** Lengths around a datagram and around a batch, then more than a batch of values of 1 KiB. */
    private static final List<Integer> LENGTHS = Stream.concat(
            Stream.of(32, 1_300, 1_408, 16 << 10, 32, 61 << 10, 64 << 10, 200 << 10, 32),
            Collections.nCopies(80, 1 << 10).stream()).toList();
    /** Leaves the processors to a member that starts. */
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final QuorateClient client;
    private final String name;

    /** The load whose keys begin with that name. */
    MixedLengthLoad(final QuorateClient client, final String name) {
        this.client = client;
        this.name = name;
    }

    /**
     * Runs rounds until a byte arrives on standard input, or one of them fails. The arguments are
     * the cluster's file, the load's name, and a file that grows by a byte with each round.
     */
    public static void main(final String[] arguments) throws IOException {
        try (QuorateClient client = QuorateClient.builder(ClusterConfig.load(Path.of(arguments[0])))
                .callTimeout(Duration.ofSeconds(90)).connect()) {
            final MixedLengthLoad load = new MixedLengthLoad(client, arguments[1]);
            for (int round = 1; System.in.available() == 0; round++) {
                load.write(round);
                load.requireValues(round, ReadLevel.LINEARIZABLE);
                Files.write(Path.of(arguments[2]), new byte[1], StandardOpenOption.APPEND);
                LockSupport.parkNanos(PAUSE_NS);
            }
        }
    }

    /**
     * Sends a round's commands at once. The last counts by compare-and-set, so it fails if it runs
     * twice or the one of the round before was lost.
     */
    private void write(final long round) {
        final List<CompletableFuture<Reply>> replies = new ArrayList<>();
        for (int slot = 0; slot < LENGTHS.size(); slot++) {
            replies.add(client.submit(KeyValue.put(key(slot), value(round, slot))));
        }
        replies.add(client.submit(KeyValue.cas(name, round == 1 ? null : Long.toString(round - 1),
                Long.toString(round))));
        for (final CompletableFuture<Reply> reply : replies) {
            final KeyValue.Status status = KeyValue.status(reply.join().bytes());
            if (status != KeyValue.Status.OK) {
                throw new AssertionError("a write of round " + round + " was answered " + status);
            }
        }
    }

    /** Fails unless each key has the value of that round. */
    void requireValues(final long round, final ReadLevel level) {
        final List<CompletableFuture<Reply>> replies = IntStream.range(0, LENGTHS.size())
                .mapToObj(slot -> client.read(level, KeyValue.get(key(slot)))).toList();
        for (int slot = 0; slot < LENGTHS.size(); slot++) {
            final byte[] read = KeyValue.value(replies.get(slot).join().bytes());
            if (!Arrays.equals(value(round, slot), read)) {
                throw new AssertionError(name + "/" + slot + " lacks the value of round " + round);
            }
        }
    }

    private byte[] key(final int slot) {
        return (name + "/" + slot).getBytes(StandardCharsets.UTF_8);
    }

    private byte[] value(final long round, final int slot) {
        final byte[] value = new byte[LENGTHS.get(slot)];
        new SplittableRandom((long) name.hashCode() << 32 | round << 8 | slot).nextBytes(value);
        return value;
    }
}
