package io.quorate.server.hosts;

import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValue;
import io.quorate.node.ClusterConfig;
import io.quorate.node.ReadLevel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * A client process for tests on a {@link Network}; a call that fails ends it with an error.
 * <pre>
 *   fill COUNT       writes that many values of 1 KiB
 *   check COUNT      writes that many values of up to 100 KB, and reads each back
 *   write            writes one every 20 ms and prints a line for each, for five minutes at most
 *   await ID INDEX   waits until that member has that entry
 * </pre>
 */
final class Caller {
    private static final int BATCH = 500;
    private static final long LIFE_NS = TimeUnit.MINUTES.toNanos(5);
    private static final String VALUE = "x".repeat(1024);

    private Caller() {
    }

    /** Starts it on that host; what it prints goes to the file {@code VERB.out}. */
    static Process start(final Sandbox router, final int host, final String words) {
        return router.start("exec " + Network.on(host) + " " + Sandbox.java(Caller.class) + " "
                + words + " > " + words.split(" ", 2)[0] + ".out 2>&1");
    }

    public static void main(final String[] words) {
        if (words[0].equals("await")) {
            await(Integer.parseInt(words[1]), Long.parseLong(words[2]));
            return;
        }
        try (QuorateClient client = QuorateClient.builder(ClusterConfig.load(Path.of(
                "1.properties"))).window(BATCH).callTimeout(Duration.ofMinutes(1)).connect()) {
            if (words[0].equals("fill")) {
                fill(client, Integer.parseInt(words[1]));
            } else if (words[0].equals("check")) {
                check(client, Integer.parseInt(words[1]));
            } else {
                write(client);
            }
        }
    }

    private static void fill(final QuorateClient client, final int count) {
        for (int done = 0; done < count; done += BATCH) {
            IntStream.range(0, Math.min(BATCH, count - done))
                    .mapToObj(key -> client.submit(KeyValue.put("key" + key, VALUE))).toList()
                    .forEach(CompletableFuture::join);
        }
    }

    private static void check(final QuorateClient client, final int count) {
        final SplittableRandom random = new SplittableRandom(count);
        for (int done = 0; done < count; done += BATCH) {
            final List<String> values = IntStream.range(done, done + BATCH)
                    .mapToObj(number -> (number + ",")
                            .repeat(random.nextInt(number % 20 == 0 ? 20_000 : 400)))
                    .toList();
            IntStream.range(0, BATCH)
                    .mapToObj(key -> client.submit(KeyValue.put("key" + key, values.get(key))))
                    .toList().forEach(CompletableFuture::join);
            final List<String> read = IntStream.range(0, BATCH)
                    .mapToObj(key -> client.read(ReadLevel.LINEARIZABLE, KeyValue.get("key" + key)))
                    .toList().stream().map(reply -> KeyValue.text(reply.join().bytes())).toList();
            if (!read.equals(values)) {
                throw new AssertionError("other values were read after write " + done);
            }
        }
    }

    private static void write(final QuorateClient client) {
        final long startNs = System.nanoTime();
        while (System.nanoTime() - startNs < LIFE_NS) {
            client.submit(KeyValue.put("live", VALUE)).join();
            System.out.println("written");
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }

    private static void await(final int id, final long index) {
        try (QuorateClient client = QuorateClient.builder(7)
                .member(id, "h" + id + ":" + Network.PORT).onlyListedMembers()
                .callTimeout(Duration.ofMinutes(1)).connect()) {
            while (client.status().join().positions().last() < index) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            }
        }
    }
}
