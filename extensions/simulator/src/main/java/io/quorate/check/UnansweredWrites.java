package io.quorate.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;

/**
 * The writes whose answers are unknown, by kind: what they write, and what they expect to find.
 * Those of one kind are interchangeable once they are called, so only their count matters.
 */
final class UnansweredWrites {
    private static final int DROPPED = -1;

    /** One kind; {@code expects} is {@link RegisterEffect#NONE} for a put. */
    record Kind(int expects, int writes) {
    }

    private final Map<Kind, Integer> numbers = new HashMap<>();
    private final List<Kind> kinds = new ArrayList<>();
    private final List<Integer> called = new ArrayList<>();

    /** Adds that many unanswered writes of a kind. */
    private int add(final Kind kind, final int count) {
        final Integer known = numbers.get(kind);
        if (known != null) {
            called.set(known, called.get(known) + count);
            return known;
        }
        numbers.put(kind, kinds.size());
        kinds.add(kind);
        called.add(count);
        return kinds.size() - 1;
    }

    void call(final int expects, final int writes) {
        if (expects != RegisterHistory.OTHER) {
            add(new Kind(expects, writes), 1);
        }
    }

    int size() {
        return kinds.size();
    }

    Kind kind(final int number) {
        return kinds.get(number);
    }

    /** Returns whether a write of kind {@code number} has not yet taken effect in {@code state}. */
    boolean isLeft(final int number, final RegisterSearchState state) {
        return state.used(number) < called.get(number);
    }

    /**
     * Maps each value through {@code names}, and merges the kinds of writes that become equal.
     * Drops the kinds whose expected value no longer matters.
     *
     * @return the new numbers of all kinds, below 0 for one that is dropped; null if all stay
     */
    int[] rename(final IntUnaryOperator names) {
        boolean isSame = true;
        for (final Kind kind : kinds) {
            isSame &= kind.equals(renamed(kind, names));
        }
        if (isSame) {
            return null;
        }
        final List<Kind> oldKinds = List.copyOf(kinds);
        final List<Integer> oldCalled = List.copyOf(called);
        numbers.clear();
        kinds.clear();
        called.clear();
        final int[] renamed = new int[oldKinds.size()];
        for (int i = 0; i < renamed.length; i++) {
            final Kind kind = renamed(oldKinds.get(i), names);
            renamed[i] = kind.expects == RegisterHistory.OTHER ? DROPPED
                    : add(kind, oldCalled.get(i));
        }
        return renamed;
    }

    private static Kind renamed(final Kind kind, final IntUnaryOperator names) {
        return new Kind(kind.expects == RegisterEffect.NONE ? RegisterEffect.NONE
                : names.applyAsInt(kind.expects), names.applyAsInt(kind.writes));
    }
}
