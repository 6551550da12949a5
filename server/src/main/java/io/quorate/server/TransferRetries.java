package io.quorate.server;

import io.quorate.node.Outcome;
import io.quorate.raft.Refusal;
import io.quorate.raft.TransferOutcome;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Asks for a transfer of leadership again when something passing got in its way: an election,
 * another transfer, or a change of members. A transfer that the leader aborted is not repeated, as
 * each attempt keeps commands waiting.
 */
final class TransferRetries {
    /** How the refusal of a transfer begins that its leader aborted. */
    static final String ABORTED = Outcome.REFUSED + ": " + TransferOutcome.ABORTED;

    private static final String LOST = Outcome.REFUSED + ": " + TransferOutcome.LOST;
    private static final long PAUSE_NS = 20_000_000;

    private final long endsNs;
    private final Runnable attempt;
    private final BooleanSupplier isLeader;

    /**
     * @param timeout  no attempt begins after it
     * @param attempt  asks the leader; throws {@link IllegalStateException} if refused
     * @param isLeader whether the member that is to lead does so by now
     */
    TransferRetries(final Duration timeout, final Runnable attempt,
            final BooleanSupplier isLeader) {
        this.endsNs = System.nanoTime() + timeout.toNanos();
        this.attempt = attempt;
        this.isLeader = isLeader;
    }

    /**
     * Tries the transfer until the target member leads. Throws the last attempt's exception if it
     * gives up.
     *
     * @return false if the member was already the leader
     */
    boolean run() {
        while (true) {
            try {
                attempt.run();
                return true;
            } catch (final IllegalStateException e) {
                final boolean isLost = e.getMessage().startsWith(LOST);
                if ((isLost || is(e, Refusal.NO_SUCCESSOR)) && isLeader.getAsBoolean()) {
                    return isLost;                   // a leader is not its own successor
                }
                final boolean isPassing = isLost || is(e, Refusal.TRANSFER_IN_FLIGHT)
                        || is(e, Refusal.CHANGE_IN_FLIGHT);
                if (!isPassing || System.nanoTime() - endsNs >= 0) {
                    throw e;
                }
                LockSupport.parkNanos(PAUSE_NS);
            }
        }
    }

    /** Whether a leader has refused with that {@link Refusal}. */
    static boolean is(final IllegalStateException failure, final long refusal) {
        return failure.getMessage().contains(Refusal.name(refusal));
    }
}
