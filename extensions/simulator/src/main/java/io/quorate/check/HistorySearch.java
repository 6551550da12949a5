package io.quorate.check;

import java.util.List;
import java.util.Set;

/** Looks for an order of one key's operations that explains every answer. */
interface HistorySearch<S, C> {
    /** Searches until it has a result, or has taken that many steps of the model. */
    Verdict.Result run(long maxSteps);

    /** Returns how many steps of the model the search has taken. */
    long asked();

    /**
     * Returns the states that the key may be in before the operations in {@code later}. States that
     * those operations cannot tell apart may be merged. Call it after {@link #run}.
     */
    Set<S> statesBefore(List<Operation<C>> later);
}
