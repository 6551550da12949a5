package io.quorate.peers;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.load.SafetyViolation;
import io.quorate.peers.adapter.KeyValueClient;
import io.quorate.results.peers.WorkloadTables;
import io.quorate.results.peers.WorkloadTables.Workload;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkloadLoadTest {
    private static final int RECORDS = 100;
    private static final int OPERATIONS = 10_000;

    /** A store that answers at once. */
    private static class Store implements KeyValueClient {
        final Map<String, byte[]> values = new HashMap<>();
        final Set<ByteBuffer> written = new HashSet<>();
        int reads;

        @Override
        public CompletableFuture<?> update(final String key, final byte[] value) {
            written.add(ByteBuffer.wrap(value));
            return completedFuture(values.put(key, value));
        }

        @Override
        public CompletableFuture<byte[]> read(final String key) {
            reads++;
            return completedFuture(values.get(key));
        }

        @Override
        public void close() {
            // holds nothing
        }
    }

    private static WorkloadLoad filled(final Store store, final Workload workload) {
        final WorkloadLoad load = new WorkloadLoad(List.of(store), workload, RECORDS, 1);
        load.insertAll();
        return load;
    }

    private static void run(final WorkloadLoad load) {
        for (int i = 0; i < OPERATIONS; i++) {
            load.next();
        }
        load.drain();
    }

    @ParameterizedTest
    @CsvSource({"A, 0.5", "B, 0.95", "C, 1"})
    void eachWorkloadHasItsShareOfReadsAndNoValueIsWrittenTwice(final Workload workload,
            final double share) {
        final Store store = new Store();
        run(filled(store, workload));

        assertEquals(share, (double) store.reads / OPERATIONS, 0.015);
        assertEquals(RECORDS, store.values.size());
        assertEquals(RECORDS + OPERATIONS - store.reads, store.written.size());
    }

    @Test
    void aReadThatReturnsTheValueOfAnotherKeyEndsTheLoad() {
        final WorkloadLoad load = filled(new Store() {
            @Override
            public CompletableFuture<byte[]> read(final String key) {
                return super.read("user0");
            }
        }, Workload.C);

        assertThrows(SafetyViolation.class, () -> run(load));
    }

    @Test
    void aRefusedOperationEndsTheLoadWithItsReason() {
        final WorkloadLoad load = filled(new Store() {
            @Override
            public CompletableFuture<byte[]> read(final String key) {
                return CompletableFuture.failedFuture(new IllegalStateException("too busy"));
            }
        }, Workload.B);

        final String said = assertThrows(IllegalStateException.class, () -> run(load)).getMessage();
        assertTrue(said.contains("too busy"), said);
    }

    @Test
    void aGrowingQueueIsABacklogAndAStallThatHasPassedIsNone() {
        final WorkloadLoad.Latencies growing = new WorkloadLoad.Latencies(750);
        final WorkloadLoad.Latencies stalled = new WorkloadLoad.Latencies(750);
        for (int dueNs = 0; dueNs < 1_000; dueNs++) {
            growing.record(dueNs, 5 + dueNs / 50);
            stalled.record(dueNs, dueNs < 900 ? 5 : 1_300 - dueNs);
        }

        assertEquals(15, growing.backlogNs());
        assertEquals(0, stalled.backlogNs());
    }

    @Test
    void slowUpdatesEndATryAtOnceHoweverFastTheReadsAre() {
        final Store store = new Store() {
            @Override
            public CompletableFuture<?> update(final String key, final byte[] value) {
                return super.update(key, value).thenRunAsync(() -> {}, CompletableFuture
                        .delayedExecutor(WorkloadTables.P99_LIMIT_MS + 1, TimeUnit.MILLISECONDS));
            }
        };

        assertFalse(filled(store, Workload.B).sustains(10_000, TimeUnit.SECONDS.toNanos(10)));
        assertTrue(store.reads < 50_000, store.reads + " of the 95,000 reads were sent");
    }

    @ParameterizedTest
    @CsvSource({"99, true", "98, false"})
    void aTailIsWithinTheLimitIfOneOperationInAHundredExceedsIt(final int fast,
            final boolean isWithin) {
        final WorkloadLoad.Latencies latencies = new WorkloadLoad.Latencies(0);
        for (int i = 0; i < 100; i++) {
            latencies.record(i, 10_000_000 + (i < fast ? 0 : 1));
        }

        assertEquals(isWithin, latencies.hasTailInLimit());
    }

    @ParameterizedTest
    @CsvSource({"9000, 8500", "8000, 7225", "499, 0"})
    void theSustainedRateIsTheFirstStepBelowThePeakThatHolds(final int limit, final int found) {
        assertEquals(found, SustainedRate.below(10_000, rate -> rate <= limit));
    }

    @Test
    void aStallDuringTheFirstThreeTriesDoesNotLowerTheSustainedRate() {
        final int[] tries = {0};

        assertEquals(7225, SustainedRate.below(10_000, rate -> ++tries[0] > 3 && rate <= 8_000));
    }

    @Test
    void aRateThatCannotEvenBeIssuedIsMissed() {
        assertFalse(filled(new Store(), Workload.C)
                .offer(1_000_000_000, TimeUnit.MILLISECONDS.toNanos(20)).isKeptUp());
    }
}
