package io.quorate.internal.raft;

import java.util.Arrays;

/**
 * Computes what a majority of the voters has reached, or both majorities while a configuration is
 * joint (§6). Applied to match indexes this is the commit index, to acknowledged rounds the
 * confirmed reads, to send times the leader's contact with its followers, to votes the result of an
 * election.
 */
final class Quorum {
    private final int[] before;      // slots of the voters before the change
    private final int[] after;       // the same array unless joint
    private final long[] ranked;     // the highest positions, in falling order

    /**
     * Takes the slots of the voters before and after a change, which are equal if there is none.
     */
    Quorum(final int[] before, final int[] after) {
        this.before = before;
        this.after = Arrays.equals(before, after) ? before : after;
        ranked = new long[Math.max(before.length, after.length) / 2 + 1];
    }

    /**
     * Returns the highest position that a majority of the voters has reached, or both majorities in
     * a joint configuration. {@code positions} is indexed by slot.
     */
    @SuppressWarnings("ReferenceEquality")       // identity is meant
    long reached(final long[] positions) {
        final long reached = reached(before, positions);
        return before == after ? reached : Math.min(reached, reached(after, positions));
    }

    private long reached(final int[] voters, final long[] positions) {
        final int majority = voters.length / 2 + 1;
        Arrays.fill(ranked, 0, majority, Long.MIN_VALUE);
        for (final int voter : voters) {
            long position = positions[voter];
            for (int i = 0; i < majority; i++) {
                if (position > ranked[i]) {
                    final long lower = ranked[i];
                    ranked[i] = position;
                    position = lower;
                }
            }
        }
        return ranked[majority - 1];
    }

    /** Whether the member with that slot is a voter, before or after the change. */
    @SuppressWarnings("ReferenceEquality")       // identity is meant
    boolean includes(final int slot) {
        return contains(before, slot) || before != after && contains(after, slot);
    }

    private static boolean contains(final int[] voters, final int slot) {
        for (final int voter : voters) {
            if (voter == slot) {
                return true;
            }
        }
        return false;
    }
}
