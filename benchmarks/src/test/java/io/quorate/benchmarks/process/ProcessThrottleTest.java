package io.quorate.benchmarks.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.process.ChildProcess.ProcessThrottle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A process that only sleeps, as the host says that it stands still or does not. */
@Tag("ci")
@Timeout(120)
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux, for /proc")
class ProcessThrottleTest {
    private static final long STILL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(60);
    private static final int TURNS = 3;

    private Process process;
    private OrphanGuard guard;
    private ProcessThrottle pace;

    @BeforeEach
    void start() throws IOException {
        process = new ProcessBuilder("sleep", "600").start();
        guard = OrphanGuard.killing(process);
        pace = new ProcessThrottle(guard);
    }

    @AfterEach
    void end() throws InterruptedException {
        pace.close();
        process.destroyForcibly().waitFor();
        guard.close();
    }

    @Test
    void aPausedProcessIsStoppedUntilItIsResumed() {
        pace.pause(true);
        await(this::isStopped);

        pace.pause(false);
        await(() -> !isStopped());
    }

    @Test
    void aSlowedProcessIsStoppedAndResumedByTurns() {
        pace.slow(STILL_NS);
        for (int turn = 0; turn < TURNS; turn++) {
            await(this::isStopped);
            await(() -> !isStopped());
        }

        pace.slow(0);

        await(() -> !isStopped());
        pace.requireWorks();
    }

    @Test
    void aPausedProcessStaysStoppedThoughItIsAlsoSlowed() {
        pace.pause(true);
        await(this::isStopped);
        pace.slow(STILL_NS);

        final long endNs = System.nanoTime() + 5 * STILL_NS;
        while (System.nanoTime() - endNs < 0) {
            assertTrue(isStopped());
        }

        pace.pause(false);
        await(() -> !isStopped());
    }

    @Test
    void aPausedProcessIsResumedWhenTheThrottleIsClosed() {
        pace.pause(true);
        await(this::isStopped);

        pace.close();

        await(() -> !isStopped());
    }

    @Test
    void aSlowedProcessIsResumedWhenTheThrottleIsClosed() {
        pace.slow(STILL_NS);
        await(this::isStopped);

        pace.close();

        await(() -> !isStopped());
    }

    @Test
    void aProcessThatHasEndedCannotBeStopped() throws InterruptedException {
        process.destroyForcibly().waitFor();

        final String message =
                assertThrows(IllegalStateException.class, () -> pace.pause(true)).getMessage();

        assertEquals("process " + process.pid() + " cannot be sent SIGSTOP", message);
        assertFalse(process.isAlive());
    }

    @Test
    void aSlowedProcessRunsForTheRestOfEachPeriodAndForTwoMillisecondsAtLeast() {
        assertEquals(TimeUnit.MILLISECONDS.toNanos(10),
                ProcessThrottle.goingNs(TimeUnit.MILLISECONDS.toNanos(90)));
        assertEquals(TimeUnit.MILLISECONDS.toNanos(2),
                ProcessThrottle.goingNs(TimeUnit.MILLISECONDS.toNanos(5)));
    }

    /** The letter after the name in brackets, which is T for one that is stopped. */
    private boolean isStopped() {
        try {
            final String told = Files.readString(Path.of("/proc", Long.toString(process.pid()),
                    "stat"));
            return told.charAt(told.lastIndexOf(')') + 2) == 'T';
        } catch (final IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void await(final BooleanSupplier holds) {
        final long endNs = System.nanoTime() + DEADLINE_NS;
        while (!holds.getAsBoolean()) {
            assertTrue(System.nanoTime() - endNs < 0, "not within 60 s");
            Thread.onSpinWait();
        }
    }
}
