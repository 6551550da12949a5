package io.quorate.check;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Looks for an order of one key's operations that explains every answer: depth first, one operation
 * after the other (Wing and Gong 1993), each node once (Lowe 2017).
 *
 * <p>An operation whose answer is unknown may be left out, so it is taken only where it is of use,
 * and then as late as possible: not when what comes next would have gone the same way without it,
 * or before it. Whatever order there is, there is one like that, so nothing is missed; and hundreds
 * of unknown writes do not make the search explode.
 *
 * <p>Of equal calls whose answers are unknown, the oldest that is left is taken. Since none of them
 * has a return, it can take the place of any other in an order that explains the history.
 */
final class DepthFirstSearch<S, C> implements HistorySearch<S, C> {
    /** One operation in its place, and the states before and after it. */
    private record Step<S>(int operation, S before, S after) {
    }

    /**
     * How far the search has come. Orders that reach the same node have the same continuations.
     *
     * @param first   the first answered operation that is not in order
     * @param later   the answered operations after that one that are in order
     * @param used    the unknown operations that are in order
     * @param unknown the last step if its answer is unknown, else null
     */
    private record Node<S>(int first, BitSet later, BitSet used, S state, Step<S> unknown) {
    }

    private static final int NONE = -1;

    private final Model<S, C> model;
    private final S initial;
    private final List<Operation<C>> operations;         // the answered first, each kind by call
    private final int answered;                          // how many are
    private final int[] olderEqual;                      // of the unknown: the next older, or NONE
    private final BitSet ordered = new BitSet();         // of the answered
    private final BitSet used = new BitSet();            // of the unknown, counted from 0
    private final Set<Node<S>> visited = new HashSet<>();
    private final Set<S> states = new HashSet<>();
    private final Deque<Step<S>> steps = new ArrayDeque<>();
    private int first;                                   // of the answered that are not in order
    private long asked;

    DepthFirstSearch(final Model<S, C> model, final S initial, final List<Operation<C>> all) {
        this.model = model;
        this.initial = initial;
        operations = all.stream().sorted(Comparator.comparing(Operation<C>::isAnswered).reversed()
                .thenComparingLong(Operation::callNs)).toList();
        answered = (int) all.stream().filter(Operation::isAnswered).count();
        olderEqual = new int[all.size()];
        final Map<C, Integer> newest = new HashMap<>();
        for (int i = answered; i < olderEqual.length; i++) {
            final Integer older = newest.put(operations.get(i).call(), i);
            olderEqual[i] = older == null ? NONE : older;
        }
        states.add(initial);
    }

    @Override
    public Verdict.Result run(final long maxSteps) {
        int candidate = nextCandidate(first);
        while (first < answered) {
            if (candidate == NONE && steps.isEmpty()) {
                return Verdict.Result.VIOLATION;
            } else if (candidate == NONE) {
                candidate = nextCandidate(undo() + 1);
            } else if (asked >= maxSteps) {
                return Verdict.Result.UNDECIDED;
            } else {
                candidate = nextCandidate(attempt(candidate) ? first : candidate + 1);
            }
        }
        return Verdict.Result.LINEARIZABLE;
    }

    /** Returns the next operation from {@code from} on that may be linearized now, or NONE. */
    private int nextCandidate(final int from) {
        final long limitNs = firstReturnNs();
        final int next = ordered.nextClearBit(from);
        if (next < answered && isCalledBy(next, limitNs)) {
            return next;
        }
        for (int i = Math.max(from, answered); isCalledBy(i, limitNs); i++) {
            if (!isUsed(i) && (olderEqual[i] == NONE || isUsed(olderEqual[i]))) {
                return i;
            }
        }
        return NONE;
    }

    /** When the first remaining operation returns. None that is called later can precede it. */
    private long firstReturnNs() {
        long returnNs = Operation.NEVER;
        for (int i = first; isCalledBy(i, returnNs); i = ordered.nextClearBit(i + 1)) {
            returnNs = Math.min(returnNs, operations.get(i).returnNs());
        }
        return returnNs;
    }

    private boolean isCalledBy(final int operation, final long timeNs) {
        return operation < operations.size() && operations.get(operation).callNs() <= timeNs;
    }

    private boolean isUsed(final int operation) {
        return used.get(operation - answered);
    }

    /** Tries to linearize {@code candidate} next; false if that cannot lead to anything new. */
    private boolean attempt(final int candidate) {
        final S state = steps.isEmpty() ? initial : steps.peek().after;
        final S next = step(state, candidate);
        if (next == null || candidate >= answered && next.equals(state)
                || isLastStepIdle(candidate, next)) {
            return false;
        }
        steps.push(new Step<>(candidate, state, next));
        states.add(next);
        flip(candidate);
        if (visited.add(new Node<>(first, ordered.get(first, Math.max(first, ordered.length())),
                (BitSet) used.clone(), next, candidate < answered ? null : steps.peek()))) {
            return true;
        }
        undo();
        return false;
    }

    /**
     * Returns whether the search can skip {@code candidate} here. That is so if the previous,
     * unanswered operation could be left out or moved after {@code candidate} with the same result.
     */
    private boolean isLastStepIdle(final int candidate, final S next) {
        final Step<S> last = steps.peek();
        if (last == null || last.operation < answered) {
            return false;
        }
        final S without = step(last.before, candidate);
        return without != null && (next.equals(without)
                || candidate < last.operation && next.equals(step(without, last.operation)));
    }

    private S step(final S from, final int operation) {
        asked++;
        return model.step(from, operations.get(operation).call(), operation < answered);
    }

    /** Removes the last linearized operation, and returns it. */
    private int undo() {
        final int operation = steps.pop().operation;
        flip(operation);
        return operation;
    }

    /** Toggles whether an operation is part of the linearization. */
    private void flip(final int operation) {
        if (operation < answered) {
            ordered.flip(operation);
            first = ordered.nextClearBit(Math.min(first, operation));
        } else {
            used.flip(operation - answered);
        }
    }

    @Override
    public long asked() {
        return asked;
    }

    @Override
    public Set<S> statesBefore(final List<Operation<C>> later) {
        return states;
    }
}
