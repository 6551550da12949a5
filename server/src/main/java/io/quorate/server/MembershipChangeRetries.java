package io.quorate.server;

import io.quorate.node.MembershipView;
import io.quorate.node.Outcome;
import io.quorate.raft.ChangeState;
import io.quorate.raft.MembershipChange;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Sees one change of members through, also if an election comes between. The next leader may have
 * finished the change, be finishing it, or know nothing of it; its log tells which.
 */
final class MembershipChangeRetries {
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final String REFUSED = Outcome.REFUSED + ": ";

    /** Finds the leader, and sends it the change that the function makes of its members. */
    @FunctionalInterface
    interface Sender {
        /**
         * Sends the change that {@code change} computes, and waits until it is done. Returns at
         * once if that change is null.
         *
         * @throws IllegalStateException if it is not done; the message begins with the outcome
         */
        void send(Function<MembershipView, MembershipChange> change);
    }

    private final UnaryOperator<MembershipChange> difference;
    private MembershipChange sent;
    private boolean wasInterrupted;      // a change that was sent may have taken effect
    private boolean isFinishing;

    /** @param difference returns its argument itself if the members are as wanted */
    MembershipChangeRetries(final UnaryOperator<MembershipChange> difference) {
        this.difference = difference;
    }

    /**
     * Sends the change, with retries, until the membership is as wanted.
     *
     * @param timeout the time after which no new attempt begins
     * @return false if no change was needed
     * @throws BadInputException     if the change does not fit the current members
     * @throws IllegalStateException if the change was refused, or has not ended in time
     */
    boolean run(final Sender leader, final Duration timeout) {
        final long beganNs = System.nanoTime();
        while (true) {
            IllegalStateException failure;
            try {
                leader.send(this::next);
                if (!isFinishing) {
                    return sent != null;
                }
                failure = new IllegalStateException("the change has not ended in time, and goes"
                        + " on; see \"members\"");
            } catch (final IllegalStateException e) {
                if (!isWorthAnotherAttempt(e.getMessage())) {
                    throw e;
                }
                failure = e;
            }
            if (System.nanoTime() - beganNs >= timeout.toNanos()) {
                throw failure;
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    private MembershipChange next(final MembershipView view) {
        final boolean isTakenOver = wasInterrupted
                && Set.copyOf(view.change().members()).equals(Set.copyOf(sent.members()));
        isFinishing = isTakenOver && view.configuration().isJoint();
        if (isTakenOver) {
            return null;
        }
        try {
            final MembershipChange members = view.change();
            final MembershipChange wanted = difference.apply(members);
            if (wanted.equals(members)) {
                isFinishing = view.configuration().isJoint();
                return null;
            }
            sent = wanted;
            return sent;
        } catch (final IllegalArgumentException e) {
            throw new BadInputException(e.getMessage(), e);
        }
    }

    private boolean isWorthAnotherAttempt(final String failure) {
        final boolean isInterrupted = failure.startsWith(REFUSED + ChangeState.LOST)
                || failure.startsWith(Outcome.INDETERMINATE + ":");
        wasInterrupted |= isInterrupted;
        return isInterrupted || failure.startsWith(REFUSED + "STALE_CONFIGURATION")
                || failure.startsWith(REFUSED + "CHANGE_IN_FLIGHT");
    }
}
