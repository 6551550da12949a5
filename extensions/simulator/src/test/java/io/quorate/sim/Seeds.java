package io.quorate.sim;

import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/** Runs of many seeds, on all processors: in virtual time they do not disturb each other. */
final class Seeds {
    private Seeds() {
    }

    /** What each seed gives, in the order of the seeds. */
    static <T> List<T> from(final long first, final int count, final LongFunction<T> run) {
        return LongStream.range(first, first + count).parallel().mapToObj(run).toList();
    }
}
