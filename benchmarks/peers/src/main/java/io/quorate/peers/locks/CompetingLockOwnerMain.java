package io.quorate.peers.locks;

import io.quorate.peers.locks.LockService.LockClient;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The other owner, a process of its own. It takes turns at the lock, or holds it until killed. */
public final class CompetingLockOwnerMain {
    static final String READY = "ready";
    static final String DONE = "done";
    static final String TURN = "turn ";
    /** Long enough for the other owner to be back in the queue, and waiting. */
    static final long HOLD_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /** When a lock was got and when its release began, by this host's monotonic clock. */
    record Turn(long lockedNs, long unlockingNs) {
    }

    private CompetingLockOwnerMain() {
    }

    /**
     * Competes for the lock. The arguments are the system, its address, and the seconds to take
     * turns; 0 seconds means to hold the lock.
     */
    public static void main(final String[] arguments) throws Exception {
        final PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        final int seconds = Integer.parseInt(arguments[2]);
        try (LockClient client = LockServiceKind.valueOf(arguments[0]).connect(arguments[1])) {
            client.lock();
            out.println(READY);
            if (seconds == 0) {
                TimeUnit.HOURS.sleep(1);
            }
            client.unlock();
            takeTurns(client, seconds).forEach(
                    turn -> out.println(TURN + turn.lockedNs + " " + turn.unlockingNs));
            out.println(DONE);
        }
    }

    /**
     * Spends the first half of {@code seconds} on warm-up, and the second half taking and releasing
     * the lock. Returns the times of each turn in the second half.
     */
    static List<Turn> takeTurns(final LockClient client, final int seconds) throws Exception {
        final long halfNs = TimeUnit.SECONDS.toNanos(seconds) / 2;
        final long warmNs = System.nanoTime() + halfNs;
        while (System.nanoTime() - warmNs < 0) {
            client.lock();
            client.unlock();
            client.commit();
        }
        final List<Turn> turns = new ArrayList<>();
        while (System.nanoTime() - warmNs < halfNs) {
            client.lock();
            final long lockedNs = System.nanoTime();
            LockSupport.parkNanos(HOLD_NS);
            turns.add(new Turn(lockedNs, System.nanoTime()));
            client.unlock();
        }
        return turns;
    }
}
