package io.quorate.benchmarks.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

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
                && BenchmarkCatalogue.whyNot(each.benchmark(), without(each).params()).isEmpty())
                .flatMap(each -> BenchmarkCatalogue.whyNot(each.benchmark(), each.params())
                        .stream()).findFirst();
    }

    /** Returns the sentence that reports an obstacle. */
    static String note(final String obstacle) {
        return "all elections and failovers run with " + ROUND_TRIP + "=0, because " + obstacle;
    }

    /** Returns these cases, or those {@link #without} the delay if there is an obstacle. */
    static List<BenchmarkCase> fitted(final List<BenchmarkCase> cases, final List<String> typed,
            final Consumer<String> notes) {
        final Optional<String> obstacle = obstacle(cases, typed);
        obstacle.map(FailoverDelay::note).ifPresent(notes);
        return obstacle.isPresent() ? without(cases) : cases;
    }

    /** Returns the cases with no delay in any failover; those that become equal run once. */
    static List<BenchmarkCase> without(final List<BenchmarkCase> cases) {
        final Map<String, BenchmarkCase> distinct = new LinkedHashMap<>();
        cases.stream().map(each -> isDelayedFailover(each) ? without(each) : each).forEach(each ->
                distinct.putIfAbsent(each.id(), each));
        return List.copyOf(distinct.values());
    }

    private static BenchmarkCase without(final BenchmarkCase delayed) {
        final SortedMap<String, String> params = new TreeMap<>(delayed.params());
        params.put(ROUND_TRIP, "0");
        return new BenchmarkCase(delayed.title(), delayed.benchmark(), params, delayed.options(),
                delayed.forks(), delayed.iterations(), delayed.seconds());
    }

    static boolean isDelayedFailover(final BenchmarkCase each) {
        return isFailover(each) && isDelayed(each);
    }

    private static boolean isFailover(final BenchmarkCase each) {
        return each.params().containsKey(ParameterEffects.DETECTOR);
    }

    private static boolean isDelayed(final BenchmarkCase each) {
        return !each.params().getOrDefault(ROUND_TRIP, "0").equals("0");
    }
}
