package io.quorate.node;

import io.quorate.internal.node.member.MemberThread;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Submits one command or read at a time to a node and waits for its reply. For embedders who prefer
 * ease to speed. Any thread may call; calls wait for one another. A call throws an
 * {@link IllegalStateException}, and submits nothing, on the thread of a member that it needs.
 */
public final class Caller implements AutoCloseable {
    /** The window of its submitter: calls that timed out keep their slot until answered. */
    static final int WINDOW = 64;

    private static final long PARK_NS = 20_000;
    private static final long OVERLOAD_PARK_NS = 1_000_000;

    private final Submitter submitter;
    private final MemberThread member;
    private final ReentrantLock lock = new ReentrantLock();      // held for a whole call
    private long correlationId;
    private Reply reply;

    Caller(final Submitter submitter, final MemberThread member) {
        this.submitter = submitter;
        this.member = member;
    }

    /**
     * Submits a command and waits. Tries again while the node refuses it for lack of room.
     *
     * @param timeout how long to wait; an accepted command then ends as
     *     {@link Outcome#INDETERMINATE}
     */
    public Reply call(final byte[] command, final Duration timeout) {
        return callInTurn(null, command, timeout);
    }

    /**
     * Runs a query and waits for the reply. Retries while the node refuses it for lack of room.
     *
     * @param level   how current the answer must be
     * @param timeout how long to wait; the read then ends as {@link Outcome#INDETERMINATE}
     */
    public Reply read(final ReadLevel level, final byte[] query, final Duration timeout) {
        return callInTurn(level, query, timeout);
    }

    private Reply callInTurn(final ReadLevel level, final byte[] bytes, final Duration timeout) {
        member.checkWaitFor(level);
        lock.lock();
        try {
            return insist(level, bytes, timeout);
        } finally {
            lock.unlock();
        }
    }

    private Reply insist(final ReadLevel level, final byte[] bytes, final Duration timeout) {
        final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        final long deadlineNs = System.nanoTime() + timeout.toNanos();
        Reply last;
        do {
            last = callOnce(level, buffer, deadlineNs);
        } while (mayTryAgain(last.outcome()) && isBefore(deadlineNs));
        return last;
    }

    private static boolean mayTryAgain(final Outcome outcome) {
        if (outcome == Outcome.OVERLOADED) {
            LockSupport.parkNanos(OVERLOAD_PARK_NS);
        }
        return outcome == Outcome.OVERLOADED || outcome == Outcome.BACK_PRESSURED;
    }

    private Reply callOnce(final ReadLevel level, final UnsafeBuffer bytes,
            final long deadlineNs) {
        reply = null;
        final Outcome taken = level == null
                ? submitter.submit(++correlationId, bytes, 0, bytes.capacity())
                : submitter.read(level, ++correlationId, bytes, 0, bytes.capacity());
        while (taken == Outcome.ACCEPTED && reply == null && isBefore(deadlineNs)) {
            submitter.poll(this::onAnswer, WINDOW);
            if (reply == null) {
                LockSupport.parkNanos(PARK_NS);
            }
        }
        if (taken == Outcome.BACK_PRESSURED) {
            submitter.poll(this::onAnswer, WINDOW);       // late answers free slots
            LockSupport.parkNanos(PARK_NS);
        }
        final Outcome otherwise = taken == Outcome.ACCEPTED ? Outcome.INDETERMINATE : taken;
        return reply == null ? Reply.of(otherwise) : reply;
    }

    private static boolean isBefore(final long deadlineNs) {
        return System.nanoTime() - deadlineNs < 0;
    }

    private void onAnswer(final Answer answer) {
        if (answer.correlationId() == correlationId) {
            reply = Reply.of(answer);
        }
    }

    /** Closes the caller, after it has waited for a call that is under way. Idempotent. */
    @Override
    public void close() {
        if (!lock.tryLock()) {
            member.checkWaitFor(null);
            lock.lock();
        }
        try {
            submitter.close();
        } finally {
            lock.unlock();
        }
    }
}
