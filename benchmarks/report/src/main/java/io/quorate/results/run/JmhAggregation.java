package io.quorate.results.run;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * How JMH makes one score of a metric's iterations. Its JSON does not say, so the scores that it
 * wrote tell. Where a single iteration fits every aggregation, the metric's name and unit decide.
 */
enum JmhAggregation {
    MEAN(DoubleSummaryStatistics::getAverage),
    SUM(DoubleSummaryStatistics::getSum),
    MAX(DoubleSummaryStatistics::getMax),
    MIN(DoubleSummaryStatistics::getMin);

    private static final double ROUNDING = 1e-9;

    @SuppressWarnings("ImmutableEnumChecker")            // method references have no state
    private final ToDoubleFunction<DoubleSummaryStatistics> score;

    JmhAggregation(final ToDoubleFunction<DoubleSummaryStatistics> score) {
        this.score = score;
    }

    /** Finds how JMH aggregated metric {@code name}, by testing which way reproduces its scores. */
    static JmhAggregation of(final String name, final List<JsonNode> results) {
        return Stream.concat(Stream.of(usual(name, results.get(0).path("scoreUnit").asText())),
                Stream.of(values()))
                .filter(each -> results.stream().allMatch(each::explains))
                .findFirst().orElse(MEAN);
    }

    private static JmhAggregation usual(final String name, final String unit) {
        if (name.endsWith(".max") || name.equals("compiler.time.total")) {
            return MAX;
        }
        return unit.equals("#") || unit.equals("counts") || name.equals("gc.time")
                || name.equals("compiler.time.profiled") ? SUM : MEAN;
    }

    private boolean explains(final JsonNode result) {
        final double written = result.path("score").asDouble();
        return result.has("rawData")
                && Math.abs(scoreOf(result) - written) <= ROUNDING * Math.abs(written);
    }

    /** Aggregates the iterations of {@code result} into one score. */
    double scoreOf(final JsonNode result) {
        final DoubleSummaryStatistics iterations = new DoubleSummaryStatistics();
        result.path("rawData")
                .forEach(fork -> fork.forEach(value -> iterations.accept(value.asDouble())));
        return score.applyAsDouble(iterations);
    }
}
