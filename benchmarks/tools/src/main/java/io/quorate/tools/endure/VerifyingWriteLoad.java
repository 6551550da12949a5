package io.quorate.tools.endure;

import io.quorate.benchmarks.cluster.ClusterUnderTest;
import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValue;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import io.quorate.tools.endure.WriteLedger.Problem;
import io.quorate.tools.endure.WriteLedger.Write;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * Runs clients that write in bursts, each on a thread of its own, and checks each answer. Any
 * thread may read the figures; the ledgers are guarded by this object.
 */
final class VerifyingWriteLoad implements AutoCloseable {
    private static final int CLIENTS = 3;
    private static final int BURST = 8;                  // commands of one client at once
    /** So many more answers prove that a command that was submitted from now on was answered. */
    static final int ALL_UNDER_WAY = CLIENTS * BURST + 1;
    private static final long BETWEEN_BURSTS_NS = TimeUnit.MILLISECONDS.toNanos(25);
    private static final long LAST_ANSWERS_SECONDS = 120;

    private record Writer(QuorateClient client, WriteLedger ledger, CompletableFuture<?> ended) {
    }

    private final ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
    private final List<Writer> writers = new ArrayList<>();
    private long acknowledgedNs;                         // when the newest answer came
    private long longestGapNs;
    private volatile boolean isOver;

    /** Connects the clients, and starts to write. */
    synchronized void start(final ClusterUnderTest cluster, final long seed) {
        for (int i = 1; i <= CLIENTS; i++) {
            final QuorateClient client = cluster.connect(cluster.client());
            final WriteLedger ledger = new WriteLedger("client-" + i, seed + i);
            writers.add(new Writer(client, ledger,
                    CompletableFuture.runAsync(() -> write(client, ledger), threads)));
        }
        acknowledgedNs = System.nanoTime();
    }

    private void write(final QuorateClient client, final WriteLedger ledger) {
        while (!isOver) {
            final long nextNs = System.nanoTime() + BETWEEN_BURSTS_NS;
            final Map<Write, CompletableFuture<Reply>> burst = new LinkedHashMap<>();
            nextBurst(ledger).forEach(write -> burst.put(write, client.submit(write.command())));
            burst.forEach((write, reply) -> onReply(ledger, write, reply.join()));
            LockSupport.parkNanos(nextNs - System.nanoTime());
        }
    }

    private synchronized List<Write> nextBurst(final WriteLedger ledger) {
        return IntStream.range(0, BURST).mapToObj(i -> ledger.next()).toList();
    }

    private synchronized void onReply(final WriteLedger ledger, final Write write,
            final Reply reply) {
        ledger.answered(write, reply);
        if (reply.outcome().isDone()) {
            final long nowNs = System.nanoTime();
            longestGapNs = Math.max(longestGapNs, nowNs - acknowledgedNs);
            acknowledgedNs = nowNs;
        }
    }

    /** Sums one count over the ledgers of all clients. */
    synchronized long total(final ToLongFunction<WriteLedger> count) {
        return writers.stream().map(Writer::ledger).mapToLong(count).sum();
    }

    /** The longest time in which no command was acknowledged. */
    synchronized long longestGapNs() {
        return longestGapNs;
    }

    /** The wrong answers so far, and after {@link #finish} the wrong values. */
    synchronized List<Problem> problems() {
        return writers.stream().flatMap(writer -> writer.ledger.problems().stream()).toList();
    }

    /** Throws if a client's thread has failed. */
    void checkFailure() {
        writers.stream().filter(writer -> writer.ended.isDone())
                .forEach(VerifyingWriteLoad::awaitEnd);
    }

    private static void awaitEnd(final Writer writer) {
        try {
            writer.ended.orTimeout(LAST_ANSWERS_SECONDS, TimeUnit.SECONDS).join();
        } catch (final CompletionException e) {
            throw new IllegalStateException(e.getCause() instanceof TimeoutException
                    ? "commands were not answered within " + LAST_ANSWERS_SECONDS + " s"
                    : "a client's thread failed", e.getCause());
        }
    }

    /** Ends the load, waits for the last answers, and checks the value of every key. */
    void finish() {
        isOver = true;
        writers.forEach(VerifyingWriteLoad::awaitEnd);
        writers.forEach(writer -> writer.ledger.keys().forEach(key -> check(writer, key)));
    }

    private void check(final Writer writer, final WriteLedger.Key key) {
        final Reply reply =
                writer.client.read(ReadLevel.LINEARIZABLE, KeyValue.get(key.name())).join();
        if (!reply.outcome().isDone()) {
            throw new IllegalStateException("cannot read key " + key.name() + " for the final"
                    + " check: " + reply.outcome());
        }
        synchronized (this) {
            writer.ledger.check(key, KeyValue.text(reply.bytes()));
        }
    }

    @Override
    public void close() {
        isOver = true;
        writers.forEach(writer -> writer.client.close());
        threads.shutdown();
    }
}
