package io.quorate.benchmarks.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

class ClosedLoopTest {
    private final Delay target = new Delay();

    @Test
    void theWindowIsNeverExceededAndStaysFull() {
        final ClosedLoop client = new ClosedLoop(target, 5, 16);

        client.complete(100);

        assertEquals(5, target.mostOutstanding);
        assertTrue(client.offered() >= 100);
    }

    @Test
    void aCommandThatCannotHoldItsNumberIsRefused() {
        assertEquals("payload must be 8 or more, not 7, because each command begins with its"
                + " number",
                assertThrows(IllegalArgumentException.class, () -> new ClosedLoop(target, 5, 7))
                        .getMessage());
    }

    @Test
    void everyCommandIsNumberedAndRecordedOnce() {
        final ClosedLoop client = new ClosedLoop(target, 5, 16);

        client.complete(100);
        client.drain();

        assertEquals(client.offered(), target.completed());
        assertEquals(client.offered(), client.latencyNs().getTotalCount());
        for (int i = 0; i < target.numbers.size(); i++) {
            assertEquals(i, target.numbers.get(i));
        }
    }

    @Test
    void whatAPollCompletesBeyondTheGoalCountsForTheNextCall() {
        final ClosedLoop client = new ClosedLoop(target, 5, 16);

        for (int i = 0; i < 300; i++) {
            client.complete(1);
        }

        assertEquals(300, target.completed());             // which a turn of three ends at
    }

    @Test
    void aRefusedCommandIsOfferedAgain() {
        target.room = 2;
        final ClosedLoop client = new ClosedLoop(target, 5, 16);

        client.complete(100);

        assertEquals(2, target.mostOutstanding);
    }

    @Test
    void anIntervalBeginsAfterTheCommandsThatFoundAnEmptyQueue() {
        final ClosedLoop client = new ClosedLoop(target, 29, 16);

        client.rampUp(1);
        client.beginInterval();
        client.complete(3);

        assertEquals(36, target.completed());
        assertEquals(3, client.latencyNs().getTotalCount());
    }

    @Test
    void anIntervalThatEndsWithinABatchCountsAsManyCommandsAsItHasCompleted() {
        target.batch = 64;
        final ClosedLoop client = new ClosedLoop(target, 64, 16);
        client.rampUp(8);
        final long before = target.completed();
        long counted = 0;

        while (target.completed() - before < 5 * 64) {   // time passes only in the wait for a batch
            client.complete(8);
            counted += 8;
        }

        assertEquals(5 * 64, counted);
    }

    /** Completes at most one batch of commands in a turn. */
    private static final class Delay implements LoadTarget {
        private final List<Long> numbers = new ArrayList<>();
        private int room = Integer.MAX_VALUE;
        private long completed;
        private int batch = 3;
        private long mostOutstanding;

        @Override
        public boolean offer(final DirectBuffer command, final int offset, final int length) {
            if (numbers.size() - completed == room) {
                return false;
            }
            numbers.add(command.getLong(offset));
            mostOutstanding = Math.max(mostOutstanding, numbers.size() - completed);
            return true;
        }

        @Override
        public void turn() {
            completed = Math.min(numbers.size(), completed + batch);
        }

        @Override
        public long completed() {
            return completed;
        }
    }
}
