package io.quorate.internal.locks.state;

import io.quorate.internal.abilities.HistoryAwareStateMachine.History;

/**
 * The one rising sequence from which tokens, versions and the ids of sessions are drawn.
 *
 * <p>A number is at least the log's date in microseconds. A counter alone would give its numbers
 * again when a cluster goes on from an earlier state, and so would a count of histories when one
 * backup is restored twice. Where the date is too low, a lead is added to it. The numbers then
 * still advance with time, so the next new history can pass them too. They stay below 2^53, so JSON
 * and JavaScript hold them exactly.
 */
final class VersionSequence {
    private static final long PER_MS = 1_000;

    private History history;
    private long dateMs;
    private long last;
    private long floorLead;                      // what the operator's floors have added

    void use(final History present) {
        history = present;
    }

    void onTime(final long timeMs) {
        dateMs = timeMs;
    }

    long next() {
        last = Math.max(last + 1, byDate() + Math.max(floorLead, history.floorLeadMs() * PER_MS));
        return last;
    }

    /** The history's id chooses the last digits, so that wrong clocks rarely repeat a number. */
    private long byDate() {
        return (dateMs + history.leadMs()) * PER_MS + history.id() % PER_MS;
    }

    /** Returns the id for a new session, which no session of another history has. */
    long nextSessionId() {
        return history.id() + next();
    }

    /** Makes all later numbers higher than {@code floor}, and returns the first of them. */
    long raiseAbove(final long floor) {
        floorLead = Math.max(floorLead, floor + 1 - byDate());
        return next();
    }

    /** Returns the last number issued; 0 before the first. */
    long last() {
        return last;
    }

    long floorLead() {
        return floorLead;
    }

    void restore(final long restoredLast, final long restoredFloorLead) {
        last = restoredLast;
        floorLead = restoredFloorLead;
    }
}
