package io.quorate.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * The part of a bad history that shows what is wrong with it. The history is cut after the first
 * answer that no order explains, and before the last few answers that contradict each other
 * whatever the key's value was before them.
 */
final class FailureExcerpt<S, C> {
    private static final int LONGEST = 24;

    private final Model<S, C> model;
    private final List<Operation<C>> byReturn;
    private final long maxSteps;

    FailureExcerpt(final Model<S, C> model, final List<Operation<C>> operations,
            final long maxSteps) {
        this.model = model;
        this.maxSteps = maxSteps;
        byReturn = operations.stream().sorted(Comparator.comparingLong(Operation::returnNs))
                .toList();
    }

    /**
     * Formats the excerpt's operations in call order; those still open at its end have no return.
     */
    List<String> lines() {
        final List<Operation<C>> prefix = until(firstBadReturnNs());
        final HistorySearch<S, C> search =
                Linearizability.search(model, model.initial(), prefix);
        search.run(maxSteps);
        final long answered = prefix.stream().filter(Operation::isAnswered).count();
        for (int length = 1; length <= Math.min(LONGEST, answered); length++) {
            final List<Operation<C>> last = last(prefix, length);
            if (isBadFromAll(search.statesBefore(last), last)) {
                return tell(last);
            }
        }
        return tell(last(prefix, LONGEST));
    }

    private long firstBadReturnNs() {
        int good = 0;
        int bad = (int) byReturn.stream().filter(Operation::isAnswered).count();
        while (bad - good > 1) {
            final int middle = good + bad >>> 1;
            if (isBad(model.initial(), until(byReturn.get(middle - 1).returnNs()))) {
                bad = middle;
            } else {
                good = middle;
            }
        }
        return byReturn.get(bad - 1).returnNs();
    }

    /** The history as it was known at that time; operations that returned later are still open. */
    private List<Operation<C>> until(final long nowNs) {
        final List<Operation<C>> prefix = new ArrayList<>();
        for (final Operation<C> operation : byReturn) {
            if (operation.callNs() <= nowNs) {
                prefix.add(operation.returnNs() <= nowNs ? operation
                        : new Operation<>(operation.client(), operation.key(), operation.call(),
                                operation.callNs(), Operation.NEVER));
            }
        }
        return prefix;
    }

    /** Returns the {@code answered} most recently answered operations, then all open ones. */
    private List<Operation<C>> last(final List<Operation<C>> prefix, final int answered) {
        final List<Operation<C>> returned = prefix.stream().filter(Operation::isAnswered).toList();
        final List<Operation<C>> last = new ArrayList<>(
                returned.subList(Math.max(0, returned.size() - answered), returned.size()));
        prefix.stream().filter(operation -> !operation.isAnswered()).forEach(last::add);
        return last;
    }

    private boolean isBadFromAll(final Set<S> states, final List<Operation<C>> operations) {
        return states.stream().allMatch(state -> isBad(state, operations));
    }

    private boolean isBad(final S state, final List<Operation<C>> operations) {
        return Linearizability.search(model, state, operations).run(maxSteps)
                == Verdict.Result.VIOLATION;
    }

    /**
     * Formats the operations that explain a failure. Leaves out older unanswered writes, unless a
     * listed operation may have seen their value.
     */
    private List<String> tell(final List<Operation<C>> operations) {
        final long fromNs = operations.stream().filter(Operation::isAnswered)
                .mapToLong(Operation::callNs).min().orElse(0);
        final List<Operation<C>> told = new ArrayList<>();
        final List<Operation<C>> older = new ArrayList<>();
        operations.forEach(each -> (each.callNs() >= fromNs ? told : older).add(each));
        older.sort(Comparator.comparingLong(Operation<C>::callNs).reversed());
        for (int i = 0; i < told.size(); i++) {
            final Operation<C> by = told.get(i);
            older.stream().filter(each -> isSeenBy(each, by)).limit(LONGEST).forEach(told::add);
            older.removeAll(told);
        }
        final List<String> lines = new ArrayList<>();
        told.stream().sorted(Comparator.comparingLong(Operation::callNs))
                .forEach(operation -> lines.add(operation.toString()));
        if (!older.isEmpty()) {
            lines.add("(older unanswered operations, omitted because they do not explain the"
                    + " violation: " + older.size() + ")");
        }
        return lines;
    }

    /**
     * Returns whether operation {@code by} may have seen the value of {@code write}. Always true
     * unless both are key-value calls.
     */
    private static boolean isSeenBy(final Operation<?> write, final Operation<?> by) {
        return !(write.call() instanceof KeyValueCall written)
                || !(by.call() instanceof KeyValueCall seeing) || seeing.sees(written);
    }
}
