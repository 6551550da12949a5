package io.quorate.check;

import java.math.BigInteger;

/**
 * One way in which a history can have gone so far, as {@link RegisterSearch} tells them apart: the
 * key's value, which of the open operations have taken effect, and which unanswered writes.
 */
final class RegisterSearchState {
    private static final int[] NONE = {};

    private final int value;
    private final BigInteger effective;                  // a bit for each open operation
    /** Pairs of a kind of unanswered writes and how many of it took effect, by rising kind. */
    private final int[] used;

    /** Nothing has happened yet. */
    RegisterSearchState(final int value) {
        this(value, BigInteger.ZERO, NONE);
    }

    private RegisterSearchState(final int value, final BigInteger effective, final int[] used) {
        this.value = value;
        this.effective = effective;
        this.used = used;
    }

    int value() {
        return value;
    }

    /** A copy with another value. */
    RegisterSearchState at(final int newValue) {
        return newValue == value ? this : new RegisterSearchState(newValue, effective, used);
    }

    boolean isEffective(final int place) {
        return effective.testBit(place);
    }

    /** Returns a copy that records whether the open operation at {@code place} has taken effect. */
    RegisterSearchState with(final int place, final boolean isEffective) {
        return new RegisterSearchState(value,
                isEffective ? effective.setBit(place) : effective.clearBit(place), used);
    }

    int used(final int kind) {
        for (int i = 0; i < used.length; i += 2) {
            if (used[i] == kind) {
                return used[i + 1];
            }
        }
        return 0;
    }

    /** A copy in which one more unanswered write of that kind has taken effect. */
    RegisterSearchState use(final int kind) {
        return new RegisterSearchState(value, effective, add(used, kind, 1));
    }

    /** A copy whose kinds of writes are renumbered by {@code newKinds}; negative means drop. */
    RegisterSearchState rename(final int[] newKinds) {
        int[] renamed = NONE;
        for (int i = 0; i < used.length; i += 2) {
            if (newKinds[used[i]] >= 0) {
                renamed = add(renamed, newKinds[used[i]], used[i + 1]);
            }
        }
        return new RegisterSearchState(value, effective, renamed);
    }

    private static int[] add(final int[] to, final int kind, final int count) {
        int at = 0;
        while (at < to.length && to[at] < kind) {
            at += 2;
        }
        if (at < to.length && to[at] == kind) {
            final int[] more = to.clone();
            more[at + 1] += count;
            return more;
        }
        final int[] more = new int[to.length + 2];
        System.arraycopy(to, 0, more, 0, at);
        more[at] = kind;
        more[at + 1] = count;
        System.arraycopy(to, at, more, at + 2, to.length - at);
        return more;
    }

    /** Whether the two states are equal apart from which unanswered writes took effect. */
    boolean isLike(final RegisterSearchState other) {
        return value == other.value && effective.equals(other.effective);
    }

    /**
     * Returns whether every unanswered write that took effect in this state also did in
     * {@code other}.
     */
    boolean usesNoMoreThan(final RegisterSearchState other) {
        int there = 0;
        for (int i = 0; i < used.length; i += 2) {
            while (there < other.used.length && other.used[there] < used[i]) {
                there += 2;
            }
            if (there == other.used.length || other.used[there] != used[i]
                    || other.used[there + 1] < used[i + 1]) {
                return false;
            }
        }
        return true;
    }

    /** Returns a hash that ignores the unanswered writes, as {@link #isLike} does. */
    int hashOfLike() {
        return effective.hashCode() * 31 + value;
    }
}
