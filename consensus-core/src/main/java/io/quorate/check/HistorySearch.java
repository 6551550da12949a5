package io.quorate.check;

import java.util.List;
import java.util.Set;

/** Looks for an order of one key's operations that explains every answer. */
interface HistorySearch<S, C> {
    /** Searches until it has a result, or has taken that many steps of the model. */
    Verdict.Result run(long maxSteps);

    /** How often the model was asked. */
    long asked();

    /**
     * States that the key may have had, as far as those operations can tell them apart. After
     * {@link #run}.
     */
    Set<S> statesBefore(List<Operation<C>> later);
}
