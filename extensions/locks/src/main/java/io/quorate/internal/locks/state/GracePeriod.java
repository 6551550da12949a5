package io.quorate.internal.locks.state;

import io.quorate.internal.abilities.HistoryAwareStateMachine.History;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * The time at the beginning of a new history in which no lock is granted, because an owner of the
 * old history may still trust its grant.
 *
 * <p>An owner trusts a grant for less than its session's timeout after the old history's last
 * answer. Session and grant may both be lost, so the state cannot tell the timeouts. The bound is
 * therefore {@code locks.max-timeout}, to which clients cut their timeouts. Older clients do not,
 * so the longest timeout that the surviving state has seen counts too.
 *
 * <p>Nothing here changes while the tables are unused, so that members agree whenever each began to
 * run a coordinator.
 */
final class GracePeriod {
    private static final long DEADLINE = -1;     // all other deadlines are above 0

    private final CoordinatorTimers deadlines;
    private final Runnable onEnd;
    private History history;
    private long longestTimeoutMs;               // of all sessions so far
    private long oldTimeoutMs;                   // of those before this history
    private long endedHistory;                   // the id of the last one whose period was ended

    GracePeriod(final CoordinatorTimers deadlines, final Runnable onEnd) {
        this.deadlines = deadlines;
        this.onEnd = onEnd;
    }

    void use(final History present) {
        history = present;
    }

    void onSessionTimeout(final long timeoutMs) {
        longestTimeoutMs = Math.max(longestTimeoutMs, timeoutMs);
    }

    /** Call it after {@link #onSessionTimeout} for the sessions that the new history ends. */
    void onNewHistory() {
        oldTimeoutMs = longestTimeoutMs;
        deadlines.cancel(DEADLINE);
    }

    /** Returns for how much longer no lock is granted; 0 if locks are granted. */
    long remainingMs() {
        return history.id() == endedHistory ? 0
                : Math.max(0, Math.max(history.lockWaitMs(), oldTimeoutMs) - history.ageMs());
    }

    /** Returns whether a grant must wait. If so, {@code onEnd} runs when the wait is over. */
    boolean delaysGrant() {
        final long remainingMs = remainingMs();
        if (remainingMs > 0) {
            deadlines.register(DEADLINE, onEnd);
            deadlines.set(DEADLINE, remainingMs);
        }
        return remainingMs > 0;
    }

    /** Ends the period early, on an operator's word. */
    void end() {
        endedHistory = history.id();
        deadlines.cancel(DEADLINE);
        onEnd.run();
    }

    /** Whether there is nothing to write, as before wire version 6. */
    boolean isBlank() {
        return longestTimeoutMs == 0 && endedHistory == 0;
    }

    void clear() {
        longestTimeoutMs = 0;
        oldTimeoutMs = 0;
        endedHistory = 0;
    }

    void write(final DataOutput out) throws IOException {
        out.writeLong(longestTimeoutMs);
        out.writeLong(oldTimeoutMs);
        out.writeLong(endedHistory);
        out.writeBoolean(deadlines.isRegistered(DEADLINE));
    }

    void read(final DataInput in) throws IOException {
        longestTimeoutMs = in.readLong();
        oldTimeoutMs = in.readLong();
        endedHistory = in.readLong();
        if (in.readBoolean()) {
            deadlines.register(DEADLINE, onEnd);
        }
    }
}
