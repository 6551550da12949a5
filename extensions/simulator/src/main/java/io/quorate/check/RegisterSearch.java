package io.quorate.check;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Looks for an order of the operations of a {@link KeyValueModel}'s key: return by return, with all
 * states that the key may be in at that time (Lowe 2017, just-in-time linearization). It keeps no
 * earlier states, so that its memory does not grow with the history.
 *
 * <p>An operation takes effect only when a return needs it. These reductions keep the states few.
 * For each, if some order explains the history, then so does one that the search tries:
 * <ul>
 * <li><b>A read takes effect as soon as the value allows it.</b> It changes nothing, and whatever
 * has returned took effect before, so in any order it can be moved to the front of what follows.
 * <li><b>An unanswered write takes effect just before an operation that is not possible without
 * it.</b> If the next operation is possible without it, there are two cases. That one writes
 * whatever it found: then the unanswered write can be left out. Or it changes nothing: then the
 * unanswered write can come after it, since it has no return that would forbid that.
 * <li><b>Equal unanswered writes are interchangeable</b> once they are called, as none has a
 * return. So only their number matters.
 * <li><b>Values on which no later return depends are one value.</b> No later answer differs when
 * one is exchanged for another. This makes lost writes equal whose values nobody saw.
 * <li><b>Of two states that differ only in the unanswered writes that took effect, one that has
 * used no more of any kind is enough.</b> It can go on as the other does.
 * </ul>
 */
final class RegisterSearch implements HistorySearch<Long, KeyValueCall> {
    private static final int STATES_MAX = 1 << 20;       // some 100 bytes each

    private final RegisterHistory history;
    private final UnansweredWrites writes = new UnansweredWrites();
    private final List<RegisterEffect> open = new ArrayList<>(); // by place; null: a free place
    private final int[] places;                                  // by operation
    private final BitSet seen = new BitSet();                    // values
    private PrunedSearchStateSet states = new PrunedSearchStateSet();
    private int returns;
    private long asked;
    private long maxSteps;
    private boolean isGivenUp;

    /** A value that an operation needs, and the one that is needed to get from it to the next. */
    private record Need(int value, Need next) {
        boolean includes(final int other) {
            return value == other || next != null && next.includes(other);
        }
    }

    RegisterSearch(final long initial, final List<Operation<KeyValueCall>> operations) {
        history = new RegisterHistory(initial, operations);
        places = new int[operations.size()];
        states.add(new RegisterSearchState(named(history.numberOf(initial))));
    }

    /**
     * Returns {@code value}, or {@link RegisterHistory#OTHER} if no later answer depends on it.
     * Marks the result as seen.
     */
    private int named(final int value) {
        final int name = history.valueAfter(returns, value);
        seen.set(name);
        return name;
    }

    @Override
    public Verdict.Result run(final long steps) {
        maxSteps = steps;
        for (final RegisterHistory.Event event : history.events()) {
            final int operation = event.operation();
            if (event.isReturn()) {
                states = onReturn(places[operation]);
                if (isGivenUp) {
                    return Verdict.Result.UNDECIDED;
                }
                if (states.size() == 0) {
                    return Verdict.Result.VIOLATION;
                }
            } else if (history.operation(operation).isAnswered()) {
                onCall(operation);
            } else {
                onUnansweredCall(history.operation(operation).call());
            }
        }
        return Verdict.Result.LINEARIZABLE;
    }

    private void onUnansweredCall(final KeyValueCall call) {
        writes.call(call.kind() == KeyValueCall.Kind.PUT ? RegisterEffect.NONE
                : history.valueAfter(returns, history.numberOf(call.expect())),
                history.valueAfter(returns, history.numberOf(call.value())));
    }

    private void onCall(final int operation) {
        int place = open.indexOf(null);
        if (place < 0) {
            place = open.size();
            open.add(null);
        }
        final RegisterEffect effect = history.effect(operation);
        open.set(place, effect);
        places[operation] = place;
        if (effect.isRead()) {
            final PrunedSearchStateSet after = new PrunedSearchStateSet();
            for (final RegisterSearchState state : states.all()) {
                after.add(withReads(state));
            }
            states = after;
        }
    }

    /** Keeps only the states in which the operation that has just returned has taken effect. */
    private PrunedSearchStateSet onReturn(final int place) {
        final PrunedSearchStateSet after = new PrunedSearchStateSet();
        final PrunedSearchStateSet visited = new PrunedSearchStateSet();
        final Deque<RegisterSearchState> left = new ArrayDeque<>(states.all());
        while (!left.isEmpty() && !isGivenUp) {
            final RegisterSearchState state = left.pop();
            if (state.isEffective(place)) {
                after.add(state.with(place, false));
            } else if (visited.add(state)) {
                addNext(state, left);
            }
            isGivenUp |= left.size() + visited.size() + after.size() > STATES_MAX;
        }
        open.set(place, null);
        returns++;
        return forget(after);
    }

    /** Merges the states that differ only in values on which no later answer depends. */
    private PrunedSearchStateSet forget(final PrunedSearchStateSet all) {
        final int[] kinds = writes.rename(value -> history.valueAfter(returns, value));
        final PrunedSearchStateSet after = new PrunedSearchStateSet();
        for (final RegisterSearchState state : all.all()) {
            final int value = named(state.value());
            after.add(kinds == null ? state.at(value) : state.rename(kinds).at(value));
        }
        return after;
    }

    /** Counts one search step; returns false once the step limit is reached. */
    private boolean ask() {
        isGivenUp |= asked == maxSteps;
        asked += isGivenUp ? 0 : 1;
        return !isGivenUp;
    }

    // ---- what can happen next -------------------------------------------------------------------

    /**
     * Lets each open operation take effect in {@code state}, and pushes the resulting states.
     * Unanswered writes are applied first where the operation needs them.
     */
    private void addNext(final RegisterSearchState state, final Deque<RegisterSearchState> to) {
        for (int place = 0; place < open.size(); place++) {
            final RegisterEffect effect = open.get(place);
            if (effect != null && !state.isEffective(place) && ask()) {
                if (effect.isPossibleAt(state.value())) {
                    to.push(take(state, place));
                } else if (effect.needs() != RegisterEffect.NONE) {
                    addWritten(state, new Need(effect.needs(), null), state, place, to);
                } else {
                    addOverwritten(state, place, to);
                }
            }
        }
    }

    private RegisterSearchState take(final RegisterSearchState state, final int place) {
        final RegisterEffect effect = open.get(place);
        final RegisterSearchState after = state.with(place, true);
        return withReads(effect.isRead() ? after : after.at(named(effect.writes())));
    }

    private RegisterSearchState withReads(final RegisterSearchState state) {
        RegisterSearchState after = state;
        for (int place = 0; place < open.size(); place++) {
            final RegisterEffect effect = open.get(place);
            if (effect != null && effect.isRead() && !after.isEffective(place)
                    && effect.isPossibleAt(after.value())) {
                after = after.with(place, true);
            }
        }
        return after;
    }

    /**
     * Pushes the states in which a chain of unanswered writes produces the value that an operation
     * needs. A chain never writes the same value twice.
     *
     * @param used the state in which the later writes of the chain are already used
     */
    private void addWritten(final RegisterSearchState from, final Need need,
            final RegisterSearchState used, final int place, final Deque<RegisterSearchState> to) {
        for (int number = 0; number < writes.size(); number++) {
            final UnansweredWrites.Kind kind = writes.kind(number);
            if (kind.writes() == need.value() && writes.isLeft(number, used) && ask()) {
                seen.set(kind.writes());
                final RegisterSearchState more = used.use(number);
                if (kind.expects() == RegisterEffect.NONE || kind.expects() == from.value()) {
                    to.push(take(more.at(open.get(place).needs()), place));
                } else if (!need.includes(kind.expects())) {
                    addWritten(from, new Need(kind.expects(), need), more, place, to);
                }
            }
        }
    }

    /**
     * Pushes the states in which an unanswered write replaces the current value, which the
     * operation must not find.
     */
    private void addOverwritten(final RegisterSearchState state, final int place,
            final Deque<RegisterSearchState> to) {
        for (int number = 0; number < writes.size(); number++) {
            final UnansweredWrites.Kind kind = writes.kind(number);
            if (kind.writes() != state.value() && writes.isLeft(number, state)
                    && (kind.expects() == RegisterEffect.NONE || kind.expects() == state.value())
                    && ask()) {
                seen.set(kind.writes());
                to.push(take(state.use(number).at(kind.writes()), place));
            }
        }
    }

    @Override
    public long asked() {
        return asked;
    }

    @Override
    public Set<Long> statesBefore(final List<Operation<KeyValueCall>> later) {
        final Set<Long> named = new HashSet<>();
        for (final Operation<KeyValueCall> operation : later) {
            named.add(operation.call().value());
            named.add(operation.call().expect());
            named.add(operation.call().result());
        }
        final Set<Long> before = new HashSet<>();
        boolean isOtherAdded = false;
        for (int value = seen.nextSetBit(0); value >= 0; value = seen.nextSetBit(value + 1)) {
            final boolean isNamed = named.contains(history.value(value));
            if (isNamed || !isOtherAdded) {
                before.add(history.value(value));
                isOtherAdded |= !isNamed;
            }
        }
        return before;
    }
}
