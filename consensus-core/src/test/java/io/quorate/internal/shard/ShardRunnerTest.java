package io.quorate.internal.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class ShardRunnerTest {
    private static final long DEADLINE_NS = 5_000_000;

    private int cycles;
    private int work;
    private long deadlineNs = DEADLINE_NS;
    private boolean hasInput;
    private final ShardRunner runner =
            new ShardRunner(this::cycle, () -> deadlineNs, () -> hasInput);

    private int cycle() {
        cycles++;
        return work;
    }

    private int cyclesAt(final long... roundsNs) {
        cycles = 0;
        for (final long nowNs : roundsNs) {
            runner.run(nowNs);
        }
        return cycles;
    }

    @Test
    void aGroupWithoutWorkRestsUntilItsDeadline() {
        assertEquals(1, cyclesAt(0, 1, DEADLINE_NS - 1));
        assertEquals(1, runner.idleNs(DEADLINE_NS - 1));
        assertEquals(1, cyclesAt(DEADLINE_NS));
    }

    @Test
    void aGroupThatWorksRunsInEachRound() {
        work = 1;
        assertEquals(3, cyclesAt(0, 1, 2));
        assertEquals(0, runner.idleNs(2));
    }

    @Test
    void whatArrivesEndsTheRest() {
        runner.run(0);
        hasInput = true;
        assertEquals(1, cyclesAt(1));
    }

    @Test
    void anotherThreadEndsTheRestOnce() {
        runner.run(0);
        runner.wake();
        assertEquals(0, runner.idleNs(1));
        assertEquals(1, cyclesAt(1, 2));
    }

    @Test
    void aGroupThatMustNotWaitRunsInEachRound() {
        deadlineNs = 0;
        assertEquals(3, cyclesAt(0, 1, 2));
    }

    @Test
    void aGroupWithoutADeadlineStillLooksForRequestsOfOperators() {
        deadlineNs = Long.MAX_VALUE;
        assertEquals(2, cyclesAt(0, 19_999_999, 20_000_000));
        assertTrue(runner.idleNs(20_000_000) > 1_000_000_000, "no round is due for that");
    }
}
