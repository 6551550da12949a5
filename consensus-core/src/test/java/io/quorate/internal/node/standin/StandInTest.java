package io.quorate.internal.node.standin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.Await;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The hand-over of a member between real threads. */
@Timeout(120)
class StandInTest implements Loan.Member {
    private final Loan loan = new Loan(this);
    private final AtomicLong takenTimes = new AtomicLong();
    private final long[] plain = new long[64];           // all equal, unless threads overlap
    private volatile Runnable whileLent = this::count;
    private volatile Throwable failure;

    StandInTest() {
        loan.during(Loan.Call.RESTORE, () -> {});       // as a launch from a snapshot does
        loan.standIn().useThread("test", 1, true);
    }

    @Override
    public int runWhileLent(final long turnNs) {
        whileLent.run();
        takenTimes.incrementAndGet();
        return 1;
    }

    @Override
    public void stopWhileLent(final Throwable reason) {
        failure = reason;
        loan.onStopped();
    }

    @AfterEach
    void stop() {
        loan.onStopped();
    }

    private void count() {
        for (int i = 0; i < plain.length; i++) {
            plain[i]++;
        }
    }

    @Test
    @SuppressWarnings("ThreadPriorityCheck")     // the other two threads need a core
    void threeThreadsNeverHoldTheMemberAtOnceAndSeeEachOthersWrites() throws InterruptedException {
        long calls = 0;
        final Thread asking = new Thread(() -> {
            while (!Thread.interrupted()) {
                loan.duringCall(() -> runWhileLent(0));
                Thread.yield();
            }
        });
        final SplittableRandom random = new SplittableRandom(1);
        loan.onCycle();                                  // one endless turn, so it is always late
        asking.start();

        while (calls < 300_000 || takenTimes.get() < 30_000) {
            count();
            calls++;
            loan.begin(Loan.Call.COMMAND);
            for (int spins = random.nextInt(40); spins > 0; spins--) {
                Thread.onSpinWait();
            }
            loan.end();
        }
        asking.interrupt();
        asking.join();

        for (final long counted : plain) {
            assertEquals(calls + takenTimes.get(), counted);
        }
    }

    @Test
    void aFailureOfTheStandInEndsTheCycleOfTheCall() {
        final RuntimeException thrown = new IllegalStateException("the disk");
        whileLent = () -> {
            throw thrown;
        };
        loan.onCycle();

        assertThrows(Loan.Stopped.class, () -> loan.during(Loan.Call.QUERY,
                () -> Await.until("the failure", () -> failure != null)));
        assertSame(thrown, failure);
    }

    @Test
    void theFutureOfAStoppedMemberEndsWhileNobodyHoldsIt() {
        final CompletableFuture<String> source = new CompletableFuture<>();
        final CompletableFuture<Boolean> wasHeld =
                loan.onOwnThread(source).thenApply(_ -> loan.standIn().isHeldByCurrentThread());
        whileLent = () -> {
            loan.onStopped();
            source.complete("stopped");
        };
        loan.onCycle();

        assertThrows(Loan.Stopped.class, () -> loan.during(Loan.Call.QUERY,
                () -> Await.until("the callback", wasHeld::isDone)));

        assertFalse(wasHeld.join());
    }

    @Test
    void aFutureOfTheApplicationIsNotCompletedByTheStandIn() {
        final CompletableFuture<String> source = new CompletableFuture<>();
        final CompletableFuture<String> result = loan.onOwnThread(source);
        whileLent = () -> source.complete("done");
        loan.onCycle();

        loan.during(Loan.Call.QUERY, () -> Await.until("the stand-in", source::isDone));
        assertFalse(result.isDone());

        loan.completeFutures();
        assertEquals("done", result.getNow(null));
    }
}
