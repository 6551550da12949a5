package io.quorate.locks.state;

/**
 * The one rising sequence from which tokens, versions and the ids of sessions are drawn.
 *
 * <p>A number is at least the log's date in microseconds. A counter alone would give its numbers
 * again when a cluster goes on from an earlier state, and so would a count of histories when one
 * back-up is restored twice. The numbers stay below 2^53, so JSON and JavaScript hold them exactly.
 */
final class VersionSequence {
    private static final long PER_MS = 1_000;

    private long dateMs;
    private long last;

    void onTime(final long timeMs) {
        dateMs = timeMs;
    }

    long next() {
        last = Math.max(last + 1, dateMs * PER_MS);
        return last;
    }

    /** Returns the last number issued; 0 before the first. */
    long last() {
        return last;
    }

    void restore(final long restored) {
        last = restored;
    }
}
