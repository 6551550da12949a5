package io.quorate.node.requests;

/**
 * Picks at random whether local or remote requests are polled first. Strict alternation could
 * fall into step with the capacity that frees up, and always favour the same source.
 */
final class RandomPollOrder {
    private static final long MULTIPLIER = 6364136223846793005L;     // Knuth's, from MMIX

    private long state;

    /** Draws the next order; both are equally likely. The sequence is the same in each run. */
    boolean nextIsLocalFirst() {
        state = state * MULTIPLIER + 1;
        return state < 0;
    }
}
