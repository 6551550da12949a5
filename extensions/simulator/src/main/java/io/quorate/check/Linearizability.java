package io.quorate.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Whether there is one order of all operations that explains every answer and has each operation
 * between its call and its return (Herlihy and Wing 1990). Keys are independent of each other, so
 * each is checked for itself.
 *
 * <pre>
 *   final Verdict verdict =
 *           Linearizability.check(history.operations(), new KeyValueModel(), 10_000_000);
 * </pre>
 * The worst case is exponential in how many operations overlap; the bound on steps turns it into
 * a verdict of {@link Verdict.Result#UNDECIDED}, which is never to be taken for a good one. With a
 * {@link KeyValueModel}, what 8 clients do in 300,000 operations on 5 keys takes 1 to 2 steps an
 * operation if up to one answer in fifty is unknown, and 8 if one in ten is.
 */
public final class Linearizability {
    private Linearizability() {
    }

    /**
     * Checks whether a history is linearizable; {@code operations} may be in any order.
     *
     * @param model    what is expected of each key
     * @param maxSteps how many times the model may be asked for each key; each takes about a
     *                 microsecond as a rule, and some 100 bytes of heap unless the model is a
     *                 {@link KeyValueModel}
     * @return the verdict; if several keys fail, it is about the first in alphabetical order
     */
    public static <S, C> Verdict check(final List<Operation<C>> operations,
            final Model<S, C> model, final long maxSteps) {
        final Map<String, List<Operation<C>>> byKey = new TreeMap<>();
        operations.forEach(operation -> byKey
                .computeIfAbsent(operation.key(), key -> new ArrayList<>()).add(operation));
        long steps = 0;
        for (final Map.Entry<String, List<Operation<C>>> of : byKey.entrySet()) {
            final HistorySearch<S, C> search = search(model, model.initial(), of.getValue());
            final Verdict.Result result = search.run(maxSteps);
            steps += search.asked();
            if (result != Verdict.Result.LINEARIZABLE) {
                return new Verdict(result, operations.size(), steps, of.getKey(),
                        result == Verdict.Result.UNDECIDED ? List.of()
                                : new FailureExcerpt<>(model, of.getValue(), maxSteps).lines());
            }
        }
        return new Verdict(Verdict.Result.LINEARIZABLE, operations.size(), steps, null, List.of());
    }

    /** The search for that model: more is known of a {@link KeyValueModel} than of any. */
    @SuppressWarnings("unchecked")       // its states are Long, its calls KeyValueCall
    static <S, C> HistorySearch<S, C> search(final Model<S, C> model, final S initial,
            final List<Operation<C>> operations) {
        return model instanceof KeyValueModel
                ? (HistorySearch<S, C>) new RegisterSearch((Long) initial,
                        (List<Operation<KeyValueCall>>) (List<?>) operations)
                : new DepthFirstSearch<>(model, initial, operations);
    }
}
