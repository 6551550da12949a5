package io.quorate.check;

import java.util.List;
import java.util.Locale;

/**
 * What a check of a history came to. Only {@link Result#LINEARIZABLE} is good news: a check that
 * ran out of steps proves nothing.
 *
 * @param result     what it came to
 * @param operations how many operations were checked
 * @param steps      how many times the model was asked
 * @param key        the key that is not linearizable, or was given up; null for none
 * @param excerpt    what can't have happened, told in lines; empty unless there is a violation
 */
public record Verdict(Result result, int operations, long steps, String key,
        List<String> excerpt) {
    /** What a check can come to. */
    public enum Result {
        /** There is an order that explains every answer. */
        LINEARIZABLE,
        /** There is none. */
        VIOLATION,
        /** The steps were used up before it was found out: counts as a failure. */
        UNDECIDED
    }

    /** Copies the excerpt. */
    public Verdict {
        excerpt = List.copyOf(excerpt);
    }

    /** Whether the history is linearizable. */
    public boolean isLinearizable() {
        return result == Result.LINEARIZABLE;
    }

    /** Formats the verdict as one sentence, with any failure excerpt below it. */
    @Override
    public String toString() {
        return switch (result) {
            case LINEARIZABLE -> String.format(Locale.ROOT,
                    "linearizable: %,d operations, %,d steps", operations, steps);
            case VIOLATION -> String.format(Locale.ROOT,
                    "not linearizable: key %s, because no order of these operations explains their"
                            + " results:%n  %s", key,
                    String.join(System.lineSeparator() + "  ", excerpt));
            case UNDECIDED -> String.format(Locale.ROOT,
                    "undecided: gave up on key %s after %,d steps", key, steps);
        };
    }
}
