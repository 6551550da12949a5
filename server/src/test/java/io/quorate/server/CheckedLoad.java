package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValue;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import io.quorate.server.client.RemoteCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes of one {@link QuorateClient} that check themselves. Each step counts one key up and flips
 * another, both by compare-and-set. A write that is lost fails the next one of the counter; one
 * that runs twice fails itself, or flips the second key under the next step.
 */
final class CheckedLoad implements AutoCloseable {
    private static final int STEPS_IN_FLIGHT = 4;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(25);

    private final QuorateClient client;
    private final Thread thread = new Thread(this::run, "load");
    private volatile long steps;
    private volatile long longestGapNs;
    private volatile Throwable failure;
    private volatile boolean isEnding;

    /** Goes on after that many steps of earlier loads, at the members that the file names. */
    CheckedLoad(final Path file, final long stepsBefore) {
        final RemoteCluster cluster = RemoteCluster.of(file);
        client = RemoteCluster.connect(cluster.client().callTimeout(Duration.ofMinutes(2)),
                cluster.members());
        steps = stepsBefore;
        thread.start();
    }

    private static String count(final long step) {
        return step == 0 ? null : Long.toString(step);
    }

    private static String side(final long step) {
        return step == 0 ? null : Long.toString(step % 2);
    }

    private void run() {
        try {
            write();
            while (!isEnding) {
                LockSupport.parkNanos(PAUSE_NS);
                final long beganNs = System.nanoTime();
                write();
                longestGapNs = Math.max(longestGapNs, System.nanoTime() - beganNs);
            }
        } catch (final CompletionException | AssertionError e) {
            failure = e;
        }
    }

    private void write() {
        final long first = steps;
        final List<CompletableFuture<Reply>> replies = new ArrayList<>();
        for (long step = first; step < first + STEPS_IN_FLIGHT; step++) {
            replies.add(client.submit(KeyValue.cas("count", count(step), count(step + 1))));
            replies.add(client.submit(KeyValue.cas("side", side(step), side(step + 1))));
        }
        for (final CompletableFuture<Reply> reply : replies) {
            assertEquals(KeyValue.Status.OK, KeyValue.status(reply.join().bytes()),
                    () -> "after step " + first + ": " + KeyValue.text(reply.join().bytes()));
        }
        steps = first + STEPS_IN_FLIGHT;
    }

    private void requireNoFailure() {
        if (failure != null) {
            throw new AssertionError("the client saw an error after " + steps + " steps", failure);
        }
    }

    /** Waits for so many further steps. */
    void awaitSteps(final int more) {
        final long wanted = steps + more;
        Eventually.until(more + " more steps of the load", () -> {
            requireNoFailure();
            return steps >= wanted;
        });
    }

    /** The longest wait for an answer since the last call, in milliseconds. */
    long takeLongestGapMs() {
        final long gapNs = longestGapNs;
        longestGapNs = 0;
        return TimeUnit.NANOSECONDS.toMillis(gapNs);
    }

    /** Ends the writes, checks what the cluster holds, and returns the number of steps. */
    long end() {
        isEnding = true;
        Eventually.until("the end of the load", () -> !thread.isAlive());
        requireNoFailure();
        assertEquals(count(steps), read("count"));
        assertEquals(side(steps), read("side"));
        return steps;
    }

    private String read(final String key) {
        return KeyValue.text(client.read(ReadLevel.LINEARIZABLE, KeyValue.get(key)).join().bytes());
    }

    @Override
    public void close() {
        isEnding = true;
        client.close();
    }
}
