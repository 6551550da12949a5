package io.quorate.peers;

import io.quorate.benchmarks.load.SafetyViolation;
import io.quorate.peers.adapter.ConditionWaiter;
import io.quorate.peers.adapter.KeyValueClient;
import io.quorate.results.peers.WorkloadTables;
import io.quorate.results.peers.WorkloadTables.Operation;
import io.quorate.results.peers.WorkloadTables.Workload;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.HdrHistogram.Histogram;

/**
 * Gives the operations of a YCSB-like workload to many clients, from one thread. A value is random
 * but for the number of its key, by which each read is checked. Any failed operation ends the load.
 */
final class WorkloadLoad {
    /** The length of YCSB's record: ten fields of 100 bytes, here written and read whole. */
    static final int VALUE_BYTES = 1_000;

    /** A rate is missed if a backlog of this share of the time has built up: 1 % too slow. */
    private static final double BACKLOG = 0.0075;
    private static final long LIMIT_NS = TimeUnit.MILLISECONDS.toNanos(WorkloadTables.P99_LIMIT_MS);
    private static final int FOR_TAIL = 360;             // a p99 needs 299, and arrivals are random

    private final List<KeyValueClient> clients;
    private final Workload workload;
    private final ZipfianKeys keys;
    private final SplittableRandom random;
    private final Semaphore room = new Semaphore(WorkloadTables.OUTSTANDING);
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private Latencies reads = new Latencies(0);
    private Latencies updates = new Latencies(0);

    /** What became of an offered rate; the latencies are in nanoseconds. */
    record Offered(Map<Operation, Histogram> latencies, boolean isKeptUp) {
    }

    WorkloadLoad(final List<KeyValueClient> clients, final Workload workload, final int records,
            final long seed) {
        this.clients = clients;
        this.workload = workload;
        keys = new ZipfianKeys(records);
        random = new SplittableRandom(seed);
    }

    /** Stores the first value of each key. */
    void insertAll() {
        for (int key = 0; key < keys.keys(); key++) {
            enter(1);
            follow(clients.get(key % clients.size()).insert(name(key), value(key)), updates,
                    System.nanoTime());
        }
        drain();
    }

    /** Begins one more operation of the closed loop, as soon as another has ended. */
    void next() {
        begin(System.nanoTime());
    }

    /** Waits for all operations that are under way. */
    void drain() {
        enter(WorkloadTables.OUTSTANDING);
        room.release(WorkloadTables.OUTSTANDING);
    }

    /**
     * Offers operations at random moments, {@code rate} a second on average, whatever becomes of
     * earlier ones. Each latency counts from when its operation was due, also if the operation had
     * to wait for room.
     */
    Offered offer(final int rate, final long forNs) {
        return offer(rate, forNs, () -> false);
    }

    /**
     * Offers a rate, and returns whether the p99 of both reads and updates was within
     * {@link WorkloadTables#P99_LIMIT_MS}. It stops as soon as too many were slower than that.
     */
    boolean sustains(final int rate, final long forNs) {
        final double onePercent = rate * (forNs / 1e9) / 100;
        final double readShare = workload.readPercent() / 100.0;
        return offer(rate, forNs, () -> reads.slow > onePercent * readShare
                || updates.slow > onePercent * (1 - readShare)).isKeptUp()
                && reads.hasTailInLimit() && updates.hasTailInLimit();
    }

    private Offered offer(final int rate, final long forNs, final BooleanSupplier isHopeless) {
        drain();
        final long startNs = System.nanoTime();
        reads = new Latencies(startNs + forNs * 3 / 4);
        updates = new Latencies(startNs + forNs * 3 / 4);
        double atNs = 0;
        for (; atNs < forNs && System.nanoTime() - startNs < forNs + forNs / 2
                && !isHopeless.getAsBoolean(); atNs += random.nextExponential() * 1e9 / rate) {
            final long dueNs = startNs + (long) atNs;
            for (long leftNs = dueNs - System.nanoTime(); leftNs > 0;
                    leftNs = dueNs - System.nanoTime()) {
                LockSupport.parkNanos(leftNs);
            }
            begin(dueNs);
        }
        drain();
        return new Offered(Map.of(Operation.READ, reads.all, Operation.UPDATE, updates.all),
                atNs >= forNs
                        && Math.max(reads.backlogNs(), updates.backlogNs()) < BACKLOG * forNs);
    }

    /** Returns how long a rate needs for a p99 of the rarer operation. */
    long forTailNs(final int rate) {
        final int percent = workload.readPercent() == 100 ? 100 : 100 - workload.readPercent();
        return TimeUnit.SECONDS.toNanos(100 * FOR_TAIL) / percent / rate;
    }

    private void begin(final long dueNs) {
        enter(1);
        final KeyValueClient client = clients.get(random.nextInt(clients.size()));
        final int key = keys.next(random);
        if (random.nextInt(100) < workload.readPercent()) {
            follow(client.read(name(key)).thenAccept(value -> requireOf(key, value)), reads, dueNs);
        } else {
            follow(client.update(name(key), value(key)), updates, dueNs);
        }
    }

    private void follow(final CompletableFuture<?> operation, final Latencies latencies,
            final long dueNs) {
        var _ = operation.whenComplete((result, error) -> {
            if (error == null) {
                latencies.record(dueNs, System.nanoTime() - dueNs);
            } else {
                failure.compareAndSet(null,
                        error instanceof CompletionException ? error.getCause() : error);
            }
            room.release();
        });
    }

    /** Waits until so many more operations may be under way. */
    private void enter(final int operations) {
        try {
            if (!room.tryAcquire(operations, ConditionWaiter.SECONDS, TimeUnit.SECONDS)) {
                throw new IllegalStateException(WorkloadTables.OUTSTANDING - room.availablePermits()
                        + " operations have no answer after " + ConditionWaiter.SECONDS + " s");
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the load was interrupted", e);
        }
        final Throwable error = failure.get();
        if (error != null) {
            throw error instanceof SafetyViolation violation ? violation
                    : new IllegalStateException("an operation has failed: " + error, error);
        }
    }

    private static String name(final int key) {
        return "user" + key;
    }

    private byte[] value(final int key) {
        final byte[] value = new byte[VALUE_BYTES];
        random.nextBytes(value);
        return ByteBuffer.wrap(value).putInt(key).array();
    }

    private static void requireOf(final int key, final byte[] value) {
        if (value.length != VALUE_BYTES || ByteBuffer.wrap(value).getInt() != key) {
            throw new SafetyViolation("a read of " + name(key) + " returned " + value.length
                    + " bytes that were never written to that key");
        }
    }

    /** The latencies of one kind of operation in one interval. Any thread records them. */
    static final class Latencies {
        private final Histogram all = new Histogram(3);
        private final long lateFromNs;
        private long shortestNs = Long.MAX_VALUE;
        private long shortestLateNs = Long.MAX_VALUE;
        private volatile long slow;                      // operations above the limit of the p99

        /** Operations that are due from {@code lateFromNs} on are the late ones. */
        Latencies(final long lateFromNs) {
            this.lateFromNs = lateFromNs;
        }

        synchronized void record(final long dueNs, final long latencyNs) {
            all.recordValue(latencyNs);
            if (latencyNs > LIMIT_NS) {
                slow = slow + 1;
            }
            shortestNs = Math.min(shortestNs, latencyNs);
            if (dueNs - lateFromNs >= 0) {
                shortestLateNs = Math.min(shortestLateNs, latencyNs);
            }
        }

        synchronized boolean hasTailInLimit() {
            return 100 * slow <= all.getTotalCount();
        }

        /** Returns the wait that no late operation has escaped. A stall that passes leaves none. */
        synchronized long backlogNs() {
            return shortestLateNs == Long.MAX_VALUE ? 0 : shortestLateNs - shortestNs;
        }
    }
}
