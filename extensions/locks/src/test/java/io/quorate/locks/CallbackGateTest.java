package io.quorate.locks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Closing a watch while its callback runs. The gates' time stands still unless a test moves it. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CallbackGateTest {
    private final DirectConnection connection = new DirectConnection(new Member(new Ledger()));
    private final CallbackGate gate = new CallbackGate(connection, "the watcher");
    private final CompletableFuture<Void> mayReturn = new CompletableFuture<>();

    /** Exits from a callback, with a shutdown hook that closes its gate. */
    static final class ExitingProgram {
        private ExitingProgram() {
        }

        public static void main(final String[] args) {
            final CallbackGate gate = new CallbackGate(new DirectConnection(null), "the watcher");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> close(gate)));
            gate.run(() -> System.exit(42));
        }
    }

    private static void close(final CallbackGate closed) {
        closed.close();
        closed.awaitIdle();
    }

    private static Thread startUntil(final Thread.State state, final Runnable code) {
        final Thread thread = SystemScheduler.daemon(code, "test");
        thread.start();
        Await.until("the thread to wait", () -> thread.getState() == state);
        return thread;
    }

    @Test
    void closeWaitsForTheRunningCallback() throws InterruptedException {
        startUntil(Thread.State.WAITING, () -> gate.run(mayReturn::join));
        final Thread closer = startUntil(Thread.State.TIMED_WAITING, () -> close(gate));

        mayReturn.complete(null);
        closer.join();

        assertEquals(List.of(), connection.time.warnings);
    }

    @Test
    void aCallbackThatNeverReturnsIsInterruptedAndThenReported() throws InterruptedException {
        final AtomicBoolean isInterrupted = new AtomicBoolean();
        final Thread callback = startUntil(Thread.State.WAITING, () -> gate.run(() -> {
            mayReturn.join();
            isInterrupted.set(Thread.interrupted());
        }));
        final Thread closer = startUntil(Thread.State.TIMED_WAITING, () -> close(gate));

        Await.until("the close", () -> {
            connection.time.advance(1_000);
            return !closer.isAlive();
        });
        mayReturn.complete(null);
        callback.join();

        assertTrue(isInterrupted.get());
        assertEquals(1, connection.time.warnings.size());
    }

    @Test
    void twoCallbacksMayCloseEachOther() throws InterruptedException {
        final CallbackGate other = new CallbackGate(connection, "the other");
        final Thread first = startUntil(Thread.State.WAITING, () -> gate.run(() -> {
            mayReturn.join();
            close(other);
        }));

        other.run(() -> {
            mayReturn.complete(null);
            close(gate);
        });
        first.join();

        assertFalse(gate.isOpen() || other.isOpen());
    }

    @Test
    @Tag("ci")
    void aShutdownHookDoesNotWaitForTheCallbackThatExits() throws Exception {
        final Process process = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED", "-cp",
                System.getProperty("java.class.path"), ExitingProgram.class.getName()).start();
        try {
            assertEquals(42, process.waitFor());
        } finally {
            process.destroyForcibly();
        }
    }
}
