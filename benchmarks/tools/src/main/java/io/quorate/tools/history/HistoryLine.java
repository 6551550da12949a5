package io.quorate.tools.history;

import io.quorate.check.KeyValueCall;
import io.quorate.check.Operation;

/**
 * One operation of a history, with its outcome.
 *
 * @param operation with its answer, if it has one; without a return if its outcome is unknown
 * @param outcome   what became of it
 */
record HistoryLine(Operation<KeyValueCall> operation, Outcome outcome) {
    /** The outcome of an operation. */
    public enum Outcome {
        /** It was answered. */
        OK,
        /** It was refused, and is never executed. */
        FAIL,
        /** It may have been executed, may still be, or never. */
        UNKNOWN
    }
}
