package io.quorate.internal.ports;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.port.Wakeable;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.Test;

/** Where a thread with nothing to do waits, and who wakes it. */
class WaitingIdleStrategyTest {
    private static final long MS = 1_000_000;

    private final List<String> seen = new ArrayList<>();
    private boolean canWait = true;
    private long idleNs = 60_000 * MS;
    private Runnable meanwhile = () -> {};

    private final Wakeable place = new Wakeable() {
        @Override
        public boolean await(final long timeoutNs) {
            if (canWait) {
                seen.add("waits " + timeoutNs / MS + " ms");
                meanwhile.run();
            }
            return canWait;
        }

        @Override
        public void wake() {
            seen.add("woken");
        }
    };

    private final IdleStrategy sleep = new IdleStrategy() {
        @Override
        public void idle(final int workCount) {
            throw new AssertionError("it is told when to sleep, not what was done");
        }

        @Override
        public void idle() {
            seen.add("sleeps");
        }

        @Override
        public void reset() {
            seen.add("works");
        }
    };

    private final WaitingIdleStrategy idle =
            new WaitingIdleStrategy(place, () -> idleNs, sleep);

    @Test
    void aThreadWithNothingToDoWaitsForWhatArrives() {
        idle.idle(0);
        idle.idle(3);
        assertEquals(List.of("waits 20 ms", "works"), seen);
    }

    @Test
    void itWaitsNoLongerThanUntilSomethingFallsDue() {
        idleNs = 2 * MS;
        idle.idle(0);
        idleNs = MS / 2;
        idle.idle(0);
        assertEquals(List.of("waits 2 ms", "sleeps"), seen);
    }

    @Test
    void itSleepsWhereItCannotWait() {
        canWait = false;
        idle.idle(0);
        assertEquals(List.of("sleeps"), seen);
    }

    @Test
    void whoHandsSomethingOverWakesOnlyAThreadThatWaits() {
        idle.wake();
        meanwhile = idle::wake;
        idle.idle(0);
        idle.wake();
        assertEquals(List.of("waits 20 ms", "woken"), seen);
    }
}
