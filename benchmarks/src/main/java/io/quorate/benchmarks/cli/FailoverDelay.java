package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.input.Measures.Trait;
import io.quorate.benchmarks.input.Members;
import java.util.List;
import java.util.Optional;

/**
 * Takes {@code roundTripMs} away from elections and failovers that cannot have it, so that the
 * commits of the same command are still measured with it.
 */
final class FailoverDelay {
    static final String ROUND_TRIP = "roundTripMs";

    private FailoverDelay() {
    }

    /**
     * Returns why the failovers among these cases must run without their round trip. Returns
     * nothing if they can bear it. The same holds if it was typed and no other case has it,
     * because such a command is refused.
     */
    static Optional<String> obstacle(final List<BenchmarkCase> cases, final List<String> typed) {
        if (typed.stream().anyMatch(word -> word.contains(ROUND_TRIP + "="))
                && cases.stream().noneMatch(each -> isDelayed(each) && !isFailover(each))) {
            return Optional.empty();
        }
        return cases.stream().filter(each -> isDelayedFailover(each)
                && BenchmarkCatalogue.whyNot(without(each)).isEmpty())
                .flatMap(each -> BenchmarkCatalogue.whyNot(each).stream()).findFirst();
    }

    /** Returns the sentence that reports an obstacle. */
    static String note(final String obstacle) {
        return "all elections and failovers run with " + ROUND_TRIP + "=0, because " + obstacle;
    }

    /** Returns the case without its delay, if it is a failover. */
    static BenchmarkCase without(final BenchmarkCase each) {
        return isDelayedFailover(each) ? each.with(ROUND_TRIP, "0") : each;
    }

    static boolean isDelayedFailover(final BenchmarkCase each) {
        return isFailover(each) && isDelayed(each);
    }

    private static boolean isFailover(final BenchmarkCase each) {
        return each.declaration().members() == Members.RIG
                && each.declaration().has(Trait.STOPS_LEADER);
    }

    private static boolean isDelayed(final BenchmarkCase each) {
        return !each.params().getOrDefault(ROUND_TRIP, "0").equals("0");
    }
}
