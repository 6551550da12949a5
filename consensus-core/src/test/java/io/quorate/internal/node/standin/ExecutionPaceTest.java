package io.quorate.internal.node.standin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ExecutionPaceTest {
    private static final long MS = 1_000_000;

    private final ExecutionPace pace = new ExecutionPace();

    private void batches(final int times, final long entries, final long ns) {
        for (int i = 0; i < times; i++) {
            pace.onBatch(entries, ns);
        }
    }

    @Test
    void twoPausesLimitNothing() {
        batches(20, 1, MS / 100);
        batches(2, 1, 3_000 * MS);

        assertEquals(Long.MAX_VALUE, pace.bearable());
    }

    @Test
    void slowCommandsAreLimitedToTwoSecondsUntilTheyAreQuickAgain() {
        batches(8, 1, 50 * MS);
        assertEquals(40, pace.bearable());

        batches(8, 1, MS / 100);
        assertEquals(Long.MAX_VALUE, pace.bearable());
    }

    @Test
    void oneCommandMayAlwaysWait() {
        batches(8, 1, 60_000 * MS);

        assertEquals(1, pace.bearable());
    }
}
