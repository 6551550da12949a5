package io.quorate.internal.sim.recovery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * All states that any member's state machine has had, as a tree: each follows from its parent by a
 * command, or by the beginning of a new history. Equal states have the same number.
 */
final class States {
    /**
     * A state.
     *
     * @param index   the entry that led to it
     * @param history higher for each later history; 0 for the first
     */
    record State(int number, int parent, long index, long history) {
        @Override
        public String toString() {
            return "entry " + index + " of history " + history;
        }
    }

    private record Step(int parent, long index, long command, long history) {
    }

    private final List<State> all = new ArrayList<>(List.of(new State(0, 0, 0, 0)));
    private final Map<Step, State> bySteps = new HashMap<>();

    State get(final int number) {
        return all.get(number);
    }

    /** The state that follows {@code parent} by that entry. */
    State after(final State parent, final long index, final long command, final long history) {
        return bySteps.computeIfAbsent(new Step(parent.number, index, command, history), step -> {
            all.add(new State(all.size(), parent.number, index, history));
            return all.getLast();
        });
    }

    /** Whether {@code state} is {@code earlier}, or follows from it. */
    boolean contains(final State state, final State earlier) {
        State ancestor = state;
        while (ancestor.index > earlier.index) {
            ancestor = get(ancestor.parent);
        }
        return ancestor.number == earlier.number;
    }
}
