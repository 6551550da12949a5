package io.quorate.internal.sessions;

/** The range of the number that an operator may name as the floor of fencing tokens. */
public final class TokenFloor {
    /** Leaves tokens, which count microseconds, thirty years until they reach 2^53. */
    private static final long MAX = 8_000_000_000_000_000L;
    private static final long TOKENS_PER_MS = 1_000;

    private TokenFloor() {
    }

    /** Whether {@code floor} is in the range. */
    public static boolean isValid(final long floor) {
        return floor >= 0 && floor <= MAX;
    }

    /** Returns {@code floor}; throws {@link IllegalArgumentException} if it is out of range. */
    public static long check(final long floor) {
        if (!isValid(floor)) {
            throw new IllegalArgumentException("a token floor must be 0 to " + MAX + ", not "
                    + floor + "; specify the highest token that another system has seen");
        }
        return floor;
    }

    /** Returns the first millisecond whose tokens are all above {@code floor}; 0 for no floor. */
    public static long toMs(final long floor) {
        return floor == 0 ? 0 : floor / TOKENS_PER_MS + 1;
    }
}
