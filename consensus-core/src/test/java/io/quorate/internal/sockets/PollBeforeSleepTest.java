package io.quorate.internal.sockets;

import static io.quorate.internal.sockets.PollBeforeSleep.POLL_NS;
import static io.quorate.internal.sockets.PollBeforeSleep.PROBATION_NS;
import static io.quorate.internal.sockets.PollBeforeSleep.SHORT_WAITS_MIN;
import static io.quorate.internal.sockets.PollBeforeSleep.SUSPENSION_NS_MAX;
import static io.quorate.internal.sockets.PollBeforeSleep.SUSPENSION_NS_MIN;
import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** When a thread polls for datagrams and when it sleeps, in virtual time. */
class PollBeforeSleepTest {
    private static final long SOON_NS = MICROSECONDS.toNanos(50);
    private static final long HEARTBEAT_NS = MILLISECONDS.toNanos(50);
    private static final long QUICK_YIELD_NS = MICROSECONDS.toNanos(1);
    private static final long TIME_SLICE_NS = MILLISECONDS.toNanos(3);

    private long nowNs = Long.MAX_VALUE - SECONDS.toNanos(1);      // the clock wraps in some tests
    private long yieldNs = QUICK_YIELD_NS;
    private long yieldedNs;
    private final PollBeforeSleep polling = new PollBeforeSleep(() -> nowNs, () -> {
        nowNs += yieldNs;
        yieldedNs += yieldNs;
    });

    /** Waits for a datagram that arrives after {@code delayNs}; true if a poll has found it. */
    private boolean await(final long delayNs) {
        final long arrivalNs = nowNs + delayNs;
        final boolean isPolled = polling.poll(() -> nowNs - arrivalNs >= 0);
        nowNs = isPolled ? nowNs : arrivalNs;
        polling.onWaitEnded(nowNs);
        return isPolled;
    }

    private void receiveCloselyFor(final long lengthNs) {
        final long endNs = nowNs + lengthNs;
        while (nowNs - endNs < 0) {
            await(SOON_NS);
        }
    }

    @Test
    void itPollsOnceDatagramsHaveFollowedEachOtherClosely() {
        for (int i = 0; i < SHORT_WAITS_MIN; i++) {
            assertFalse(await(SOON_NS));
        }
        assertTrue(await(SOON_NS));
    }

    @Test
    void theIdleLeaderOfSevenMembersNeverPolls() {
        for (int round = 0; round < 100; round++) {
            await(HEARTBEAT_NS);
            for (int follower = 0; follower < 6; follower++) {
                await(SOON_NS);
            }
        }
        assertEquals(0, yieldedNs);
    }

    @Test
    void afterALoadItPollsInVainOnlyThreeTimes() {
        receiveCloselyFor(SECONDS.toNanos(1));
        yieldedNs = 0;
        for (int round = 0; round < 100; round++) {
            assertFalse(await(HEARTBEAT_NS));
        }
        assertEquals(3 * POLL_NS, yieldedNs);
    }

    @Test
    void besideAThreadThatComputesItLosesLessThanAHundredthOfItsTime() {
        yieldNs = TIME_SLICE_NS;
        receiveCloselyFor(SECONDS.toNanos(10));
        assertTrue(yieldedNs < SECONDS.toNanos(10) / 100, yieldedNs + " ns");
    }

    @Test
    void itPollsAgainWhenThatThreadHasEnded() {
        yieldNs = TIME_SLICE_NS;
        receiveCloselyFor(SECONDS.toNanos(60));
        yieldNs = QUICK_YIELD_NS;
        receiveCloselyFor(SUSPENSION_NS_MAX);
        assertTrue(await(SOON_NS));
    }

    @Test
    void singleSlowYieldsCostOnlyTheShortestSuspension() {
        for (int i = 0; i < 10; i++) {
            receiveCloselyFor(PROBATION_NS);
            yieldNs = TIME_SLICE_NS;
            await(SOON_NS);
            yieldNs = QUICK_YIELD_NS;
            assertFalse(await(SOON_NS));
            receiveCloselyFor(SUSPENSION_NS_MIN);
            assertTrue(await(SOON_NS));
        }
    }
}
