package io.quorate.results.run;

import io.quorate.results.Json;
import java.nio.file.Path;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.apache.commons.statistics.distribution.TDistribution;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * All results of a run as if JMH had run them at once: {@code jmh.json}, in JMH's own schema, for
 * viewers that take one file. A run deals its forks out in rounds, each with a file of its own in
 * {@code jmh/}; here the forks of a benchmark are together, and its score is that of all of them.
 */
final class MergedJmhJson {
    static final String FILE = "jmh.json";
    private static final double CONFIDENCE = 0.999;          // JMH's
    private static final double[] PERCENTILES = {
        0, 50, 90, 95, 99, 99.9, 99.99, 99.999, 99.9999, 100};
    private static final String RAW = "rawData";
    private static final String HISTOGRAM = "rawDataHistogram";

    private MergedJmhJson() {
    }

    /** Writes the run's {@code jmh.json}, unless JMH wrote no results. */
    static void write(final Path run) {
        final Map<String, ObjectNode> merged = new LinkedHashMap<>();
        for (final JsonNode file : RecordedRun.readJmhFiles(run, each -> each.toFile().length() > 0
                ? Json.tree(each) : JsonNodeFactory.instance.arrayNode())) {
            for (final JsonNode result : file) {
                if (result instanceof ObjectNode one) {
                    merged.merge(key(one), one.deepCopy(), MergedJmhJson::merge);
                }
            }
        }
        if (!merged.isEmpty()) {
            final ArrayNode all = JsonNodeFactory.instance.arrayNode();
            merged.values().forEach(all::add);
            Json.write(run.resolve(FILE), all);
        }
    }

    private static String key(final JsonNode result) {
        return result.path("benchmark") + " " + result.path("mode") + " " + result.path("threads")
                + " " + result.path("params");
    }

    private static ObjectNode merge(final ObjectNode all, final ObjectNode more) {
        all.put("forks", all.path("forks").asInt() + more.path("forks").asInt());
        mergeMetric("", all.path("primaryMetric"), more.path("primaryMetric"));
        more.path("secondaryMetrics").properties().forEach(metric -> {
            final JsonNode of = all.path("secondaryMetrics").path(metric.getKey());
            if (of.isMissingNode() && all.path("secondaryMetrics") instanceof ObjectNode metrics) {
                metrics.set(metric.getKey(), metric.getValue());
            } else {
                mergeMetric(metric.getKey(), of, metric.getValue());
            }
        });
        if (all.path("primaryMetric").has(HISTOGRAM)) {
            scoreQuantiles(all);
        }
        return all;
    }

    /** Recomputes the secondary metrics of sample mode, such as {@code p0.99}, over all samples. */
    private static void scoreQuantiles(final ObjectNode result) {
        final SortedMap<Double, Long> samples = values(result.path("primaryMetric"));
        final long n = samples.values().stream().mapToLong(Long::longValue).sum();
        result.path("secondaryMetrics").properties().forEach(metric -> {
            if (metric.getKey().matches("p[01]\\.\\d+") && n > 0
                    && metric.getValue() instanceof ObjectNode quantile) {
                scoreWithoutError(quantile, percentile(samples, n,
                        100 * Double.parseDouble(metric.getKey().substring(1))));
            }
        });
    }

    private static void scoreWithoutError(final ObjectNode metric, final double score) {
        metric.put("score", score);
        put(metric, "scoreError", Double.NaN);
        metric.putArray("scoreConfidence").add(score).add(score);
    }

    private static void mergeMetric(final String name, final JsonNode all, final JsonNode more) {
        if (!(all instanceof ObjectNode metric)) {
            return;
        }
        final JmhAggregation aggregation = JmhAggregation.of(name, List.of(all, more));
        for (final String raw : List.of(RAW, HISTOGRAM)) {
            if (metric.path(raw) instanceof ArrayNode forks) {
                more.path(raw).forEach(forks::add);
            }
        }
        final SortedMap<Double, Long> values = values(metric);
        if (!values.isEmpty()) {
            score(metric, values);
            if (aggregation != JmhAggregation.MEAN) {
                scoreWithoutError(metric, aggregation.scoreOf(metric));
            }
        }
    }

    private static SortedMap<Double, Long> values(final JsonNode metric) {
        final SortedMap<Double, Long> values = new TreeMap<>();
        metric.path(RAW).forEach(fork -> fork.forEach(score -> {
            if (score.isNumber()) {
                values.merge(score.asDouble(), 1L, Long::sum);
            }
        }));
        metric.path(HISTOGRAM).forEach(fork -> fork.forEach(iteration -> iteration.forEach(pair ->
            values.merge(pair.path(0).asDouble(Double.NaN), pair.path(1).asLong(), Long::sum))));
        return values;
    }

    private static void score(final ObjectNode metric, final SortedMap<Double, Long> values) {
        final long n = values.values().stream().mapToLong(Long::longValue).sum();
        double sum = 0;
        for (final Map.Entry<Double, Long> value : values.entrySet()) {
            sum += value.getKey() * value.getValue();
        }
        final double mean = sum / n;
        double squares = 0;
        for (final Map.Entry<Double, Long> value : values.entrySet()) {
            squares += Math.pow(value.getKey() - mean, 2) * value.getValue();
        }
        final double error = n <= 2 ? Double.NaN : TDistribution.of(n - 1.0)
                .inverseSurvivalProbability((1 - CONFIDENCE) / 2)
                * Math.sqrt(squares / (n - 1) / n);
        metric.put("score", mean);
        put(metric, "scoreError", error);
        final ArrayNode confidence = metric.putArray("scoreConfidence");
        for (final double end : new double[] {mean - error, mean + error}) {
            if (Double.isNaN(end)) {
                confidence.add("NaN");
            } else {
                confidence.add(end);
            }
        }
        final ObjectNode percentiles = metric.putObject("scorePercentiles");
        for (final double percentile : PERCENTILES) {
            percentiles.put(Double.toString(percentile), percentile(values, n, percentile));
        }
    }

    /** Adds a number; writes NaN as a string, as JMH does. */
    private static void put(final ObjectNode node, final String name, final double value) {
        if (Double.isNaN(value)) {
            node.put(name, "NaN");
        } else {
            node.put(name, value);
        }
    }

    /** A percentile, interpolated between neighbours as JMH does. */
    private static double percentile(final SortedMap<Double, Long> values, final long n,
            final double percentile) {
        final double rank = Math.min((double) n, Math.max(1, percentile / 100 * (n + 1)));
        final double low = at(values, (long) rank);
        return low + (rank - (long) rank) * (at(values, Math.min(n, (long) rank + 1)) - low);
    }

    /** Returns the value at {@code rank}, counted from 1, in a map of values to their counts. */
    private static double at(final SortedMap<Double, Long> values, final long rank) {
        long left = rank;
        for (final Map.Entry<Double, Long> value : values.entrySet()) {
            left -= value.getValue();
            if (left <= 0) {
                return value.getKey();
            }
        }
        return values.lastKey();
    }

    /**
     * How JMH makes one score of a metric's iterations. Its JSON does not say, so the scores that
     * it wrote tell. Where a single iteration fits every aggregation, the metric's name and unit
     * decide.
     */
    private enum JmhAggregation {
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

        /**
         * Finds how JMH aggregated metric {@code name}, by testing which way reproduces its scores.
         */
        static JmhAggregation of(final String name, final List<JsonNode> results) {
            return Stream.concat(
                    Stream.of(usual(name, results.get(0).path("scoreUnit").asString(""))),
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
            final double written = result.path("score").asDouble(Double.NaN);
            return result.has("rawData")
                    && Math.abs(scoreOf(result) - written) <= ROUNDING * Math.abs(written);
        }

        /** Aggregates the iterations of {@code result} into one score. */
        double scoreOf(final JsonNode result) {
            final DoubleSummaryStatistics iterations = new DoubleSummaryStatistics();
            result.path("rawData")
                    .forEach(fork -> fork.forEach(
                            value -> iterations.accept(value.asDouble(Double.NaN))));
            return score.applyAsDouble(iterations);
        }
    }
}
