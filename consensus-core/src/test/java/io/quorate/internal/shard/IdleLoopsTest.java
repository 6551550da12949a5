package io.quorate.internal.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.port.Wakeable;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Four loops that wait without a timeout, so that a lost wake-up would hang. */
@Timeout(60)
class IdleLoopsTest {
    private final Semaphore transportLock = new Semaphore(1);
    private final Semaphore wakeUps = new Semaphore(0);
    private final Semaphore done = new Semaphore(0);
    private final AtomicInteger atTransport = new AtomicInteger();
    private final IdleLoops idleLoops = new IdleLoops(new Wakeable() {
        @Override
        public boolean await(final long timeoutNs) {
            if (!transportLock.tryAcquire()) {
                return false;
            }
            atTransport.incrementAndGet();
            wakeUps.acquireUninterruptibly();
            wakeUps.drainPermits();
            atTransport.decrementAndGet();
            transportLock.release();
            return true;
        }

        @Override
        public void wake() {
            wakeUps.release();
        }
    });
    private final Semaphore blocker = new Semaphore(0);
    private volatile boolean isBlocking;
    private final List<Worker> workers = Stream.generate(Worker::new).limit(4).toList();

    /** A loop whose jobs need the transport. */
    private final class Worker {
        private final Thread thread = new Thread(this::run);
        private final IdleLoops.Loop place = idleLoops.add(thread);
        private final Semaphore jobs = new Semaphore(0);
        private final AtomicInteger rounds = new AtomicInteger();
        private volatile boolean isClosed;

        Worker() {
            thread.setDaemon(true);
        }

        private void run() {
            while (!isClosed) {
                rounds.incrementAndGet();
                if (jobs.tryAcquire()) {
                    if (isBlocking) {
                        blocker.acquireUninterruptibly();
                    }
                    transportLock.acquireUninterruptibly();
                    transportLock.release();
                    done.release();
                } else {
                    place.await(TimeUnit.HOURS.toNanos(1));
                }
            }
            place.leave();
        }

        void give() {
            jobs.release();
            place.wake();
        }
    }

    @AfterEach
    void close() throws InterruptedException {
        for (final Worker worker : workers) {
            worker.isClosed = true;
            worker.place.wake();
            worker.thread.join();
        }
    }

    @Test
    void oneIdleLoopWaitsForTheTransportAndTheOthersPark() {
        workers.forEach(worker -> worker.thread.start());

        Await.until("three to park, and one to wait", () -> atTransport.get() == 1 && workers
                .stream().filter(worker -> worker.thread.getState() == Thread.State.TIMED_WAITING)
                .count() == 3);
        assertEquals(0, done.availablePermits());
    }

    @Test
    void whileAllLoopsButOneAreBusyThatOneKeepsReading() {
        workers.forEach(worker -> worker.thread.start());
        Await.until("one to wait", () -> atTransport.get() == 1);
        final Worker idle = workers.get(3);

        isBlocking = true;
        workers.subList(0, 3).forEach(Worker::give);
        Await.until("three to be busy", () -> blocker.getQueueLength() == 3);
        final int rounds = idle.rounds.get();

        try {
            Await.until("the idle one to go on", () -> idle.rounds.get() > rounds + 10);
        } finally {
            blocker.release(3);
        }
    }

    @Test
    void aLoopThatIsWokenGetsTheTransportWhicheverLoopWaitsForIt() throws InterruptedException {
        workers.forEach(worker -> worker.thread.start());
        final SplittableRandom random = new SplittableRandom(50);

        for (int round = 0; round < 2_000; round++) {
            final int jobs = random.nextInt(1, 4);
            for (int i = 0; i < jobs; i++) {
                workers.get(random.nextInt(workers.size())).give();
            }
            assertTrue(done.tryAcquire(jobs, 30, TimeUnit.SECONDS), "round " + round);
        }
    }
}
