package io.quorate.benchmarks.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordedOpenLoopTest {
    private static final long STALL_NS = 200_000_000;

    @Test
    void commandsComeAtTheirRate() {
        final RecordedOpenLoop loop =
                new RecordedOpenLoop(new StallingTarget(Long.MAX_VALUE, 0), 100_000, 1024, 32);
        final long startNs = System.nanoTime();          // before the schedule begins, not after
        loop.beginInterval();
        loop.complete(5000);
        final long passedNs = System.nanoTime() - startNs;
        assertTrue(passedNs >= 49_990_000, passedNs + " ns for what takes 50 ms");
        assertTrue(loop.latencyNs().getTotalCount() >= 5000);
    }

    @Test
    void aStallHasAllItsVictims() {
        final RecordedOpenLoop open =
                new RecordedOpenLoop(new StallingTarget(1000, STALL_NS), 10_000, 1024, 32);
        open.beginInterval();
        open.complete(4000);
        open.drain();
        // 2000 commands were due in those 200 ms, and the first of them waited all the time
        assertTrue(open.latencyNs().getMaxValue() > 0.95 * STALL_NS);
        assertTrue(open.latencyNs().getCountBetweenValues(STALL_NS / 2, Long.MAX_VALUE) > 900);
    }

    @Test
    void whatIsDueBeyondItsRoomIsLateAndSaysSo() {
        final RecordedOpenLoop open =
                new RecordedOpenLoop(new StallingTarget(1000, STALL_NS), 10_000, 16, 32);
        open.beginInterval();
        open.complete(4000);
        open.drain();
        assertTrue(open.latencyNs().getCountBetweenValues(STALL_NS / 2, Long.MAX_VALUE) > 900);
    }

    @Test
    void whatWasDueUntilTheEndIsWaitedForEvenIfAStallKeptItFromBeingScheduled() {
        final RecordedOpenLoop open =
                new RecordedOpenLoop(new StallingTarget(1000, STALL_NS), 10_000, 16, 32);
        open.beginInterval();
        open.complete(1001);                             // which ends with the stall
        open.drain();

        assertTrue(open.latencyNs().getTotalCount() >= 1000 + 0.95 * STALL_NS / 100_000,
                "one was due each 100 us: " + open.latencyNs().getTotalCount());
        assertEquals(open.offered(), open.latencyNs().getTotalCount());
    }

    @Test
    @Tag("long")
    void aBacklogThatOutlastsTenSecondsIsGivenUpAndTheRateIsMissed() {
        final LoadTarget slow = new LoadTarget() {
            private long offered;

            @Override
            public boolean offer(final DirectBuffer command, final int offset, final int length) {
                offered++;
                return true;
            }

            @Override
            public void turn() {
                LockSupport.parkNanos(1_000_000);
            }

            @Override
            public long completed() {
                return offered;
            }
        };
        final RecordedOpenLoop open = new RecordedOpenLoop(slow, 10_000_000, 1, 32);
        open.beginInterval();
        open.complete(100);                              // a million are due by then
        open.endInterval();

        assertTrue(open.offered() < 20_000, open.offered() + " were offered");
        assertTrue(open.achievedPerSecond() < 2000, open.achievedPerSecond() + " a second");
    }

    @Test
    void theNextCommandIsWaitedForWhileOthersGoOn() {
        final RecordedOpenLoop open =
                new RecordedOpenLoop(new StallingTarget(Long.MAX_VALUE, 0), 10_000, 16, 32);
        final long beforeNs = System.nanoTime();
        open.beginInterval();
        final long begunNs = System.nanoTime();
        for (int i = 0; i < 100; i++) {
            open.awaitNext();
            open.completeNext();
        }
        final long leastNs = System.nanoTime() - begunNs;
        open.drain();
        final long mostNs = System.nanoTime() - beforeNs;

        final long completed = open.offered();
        assertTrue(completed >= 100 && completed >= leastNs / 100_000
                && completed <= mostNs / 100_000 + 1, completed + " in " + mostNs + " ns");
        final double perSecond = open.achievedPerSecond();
        assertTrue(perSecond >= completed * 1e9 / mostNs && perSecond <= completed * 1e9 / leastNs,
                perSecond + " for " + completed + " in " + leastNs + " to " + mostNs + " ns");
    }

    @Test
    void aRateOfNothingIsRefused() {
        assertThrows(IllegalArgumentException.class,
                () -> new RecordedOpenLoop(new StallingTarget(1, 1), 0, 16, 32));
    }

    @Test
    void eachAnswerOfABatchCountsAsOneOperation() {
        final RecordedOpenLoop open =
                new RecordedOpenLoop(new StallingTarget(1, STALL_NS), 1000, 1024, 32);
        open.beginInterval();
        open.complete(2);
        open.complete(100);                              // of the 200 that the stall held up
        final long offered = open.offered();

        open.complete(offered - 102);

        assertEquals(offered, open.offered());
    }

    @Test
    void theTimeThatEveryCommandTakesIsNotCountedAsABacklog() {
        final RecordedOpenLoop open =
                new RecordedOpenLoop(new StallingTarget(1, STALL_NS), 1, 1024, 32);
        final long startNs = System.nanoTime();
        open.beginInterval();
        open.drain();                                    // the first command takes the stall
        final long passedNs = System.nanoTime() - startNs;

        assertTrue(open.offered() * 1e9 / open.achievedPerSecond() <= passedNs - 0.99 * STALL_NS);
    }

    @ParameterizedTest
    @CsvSource({"70, 1000, 1000", "300, 1000, 1000", "2, 1, 500", "20, 19, 950"})
    void theAchievedRateFallsShortOnlyIfTheQueueGrows(final int everyMs, final int batch,
            final int achieved) {
        final Batches target = new Batches(everyMs, batch);
        final RecordedOpenLoop open =
                new RecordedOpenLoop(target, 1000, 1024, 32, () -> target.ms * 1_000_000);

        open.beginInterval();
        open.complete(2000);
        open.drain();

        assertEquals(achieved, open.achievedPerSecond(), 0.009 * achieved);
    }

    @ParameterizedTest
    @CsvSource({"70, 68", "200, 190", "300, 270", "500, 450"})
    void aBacklogOfLessThanOneBatchMissesTheRate(final int everyMs, final int batch) {
        final Batches target = new Batches(everyMs, batch);
        final RecordedOpenLoop open =
                new RecordedOpenLoop(target, 1000, 1024, 32, () -> target.ms * 1_000_000);
        open.beginInterval();

        open.complete(1900);
        open.drain();

        final double capacity = 1000.0 * batch / everyMs;
        assertEquals(capacity, open.achievedPerSecond(), (1000 - capacity) / 2);
    }

    /** Answers a batch of commands at fixed times. Each turn is a virtual millisecond. */
    private static final class Batches implements LoadTarget {
        private final int everyMs;
        private final int batch;
        private long ms;
        private long offered;
        private long completed;

        Batches(final int everyMs, final int batch) {
            this.everyMs = everyMs;
            this.batch = batch;
        }

        @Override
        public boolean offer(final DirectBuffer command, final int offset, final int length) {
            offered++;
            return true;
        }

        @Override
        public void turn() {
            if (++ms % everyMs == 0) {
                completed = Math.min(offered, completed + batch);
            }
        }

        @Override
        public long completed() {
            return completed;
        }
    }
}
