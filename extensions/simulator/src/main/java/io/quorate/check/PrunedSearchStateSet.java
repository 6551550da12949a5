package io.quorate.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The ways in which a history can have gone so far, without those that are of no use: one that has
 * used more unanswered writes than another that is like it can't explain anything that the other
 * can't explain.
 */
final class PrunedSearchStateSet {
    private final Map<Integer, List<RegisterSearchState>> byHash = new HashMap<>();
    private int size;

    /**
     * Adds a state unless it is redundant; returns whether it was added. It is redundant if the set
     * has an equivalent state that uses a subset of its unanswered writes.
     */
    boolean add(final RegisterSearchState state) {
        final List<RegisterSearchState> near =
                byHash.computeIfAbsent(state.hashOfLike(), hash -> new ArrayList<>(1));
        for (final RegisterSearchState other : near) {
            if (other.isLike(state) && other.usesNoMoreThan(state)) {
                return false;
            }
        }
        final int before = near.size();
        near.removeIf(other -> other.isLike(state) && state.usesNoMoreThan(other));
        near.add(state);
        size += near.size() - before;
        return true;
    }

    int size() {
        return size;
    }

    /** All states, in a new list. */
    List<RegisterSearchState> all() {
        final List<RegisterSearchState> all = new ArrayList<>(size);
        byHash.values().forEach(all::addAll);
        return all;
    }
}
