package io.quorate.results.run;

import io.quorate.results.Json;
import io.quorate.results.ResultsException;
import io.quorate.results.stats.HistogramObservations;
import io.quorate.results.stats.Observations;
import io.quorate.results.stats.SingleValueObservations;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads what JMH 1.37 writes with {@code -rf json}, as far as a comparison needs it: name, mode,
 * parameters and every iteration of every fork; times become nanoseconds, rates operations per
 * second.
 */
public final class JmhJson {
    /**
     * The secondary metric that tells which rate an open loop achieved. It is read in the place of
     * the score, which is a sample of latencies that the run's histograms have in full.
     */
    public static final String ACHIEVED = "rate.achieved";

    private final Path file;

    /** The score of a secondary metric, such as a profiler's, in the unit that JMH gives it. */
    public record Secondary(Map<String, String> params, String name, double score) {
    }

    private JmhJson(final Path file) {
        this.file = file;
    }

    /** Every result of a file, in its order. */
    public static List<Series> read(final Path file) {
        return new JmhJson(file).results(Json.tree(file), List.of());
    }

    /**
     * Reads a file of plain JMH. Its number of threads counts as a parameter, and so does any other
     * condition in which its results differ.
     */
    static List<Series> readPlain(final Path file) {
        final JsonNode root = Json.tree(file);
        return new JmhJson(file).results(root, Stream.concat(Stream.of("threads"),
                Stream.of("jdkVersion", "jvm", "jvmArgs", "measurementBatchSize")
                        .filter(field -> root.valueStream().map(result -> List.of(
                                result.path("benchmark"), result.path(field))).distinct().count()
                                > root.valueStream().map(result -> result.path("benchmark"))
                                        .distinct().count()))
                .toList());
    }

    /** Returns the names of the secondary metrics in a file that no series has. */
    static List<String> unreadMetrics(final Path file) {
        return Json.tree(file).valueStream()
                .flatMap(result -> result.path("secondaryMetrics").propertyNames().stream())
                .filter(name -> !name.equals(ACHIEVED) && !name.matches(".*p[01]\\.\\d+"))
                .distinct().toList();
    }

    /** Replaces the parameters of each result in a file, given its benchmark and JMH's own. */
    public static void replaceParams(final Path file,
            final BiFunction<String, Map<String, String>, Map<String, String>> replacement) {
        final JsonNode root = Json.tree(file);
        for (final JsonNode result : root) {
            if (result.has("params")) {
                final Map<String, String> params =
                        replacement.apply(result.path("benchmark").asString(""), params(result));
                params.forEach(((ObjectNode) result).putObject("params")::put);
            }
        }
        Json.write(file, root);
    }

    private static SortedMap<String, String> today(final JsonNode result) {
        return EarlierRuns.params(result.path("benchmark").asString(""), params(result));
    }

    /** Returns the secondary metrics of all forks that have ended in a run's folder. */
    public static List<Secondary> secondaries(final Path run) {
        return RecordedRun.readJmhFiles(run, Json::tree).stream().flatMap(JsonNode::valueStream)
                .flatMap(result -> result.path("secondaryMetrics").propertyStream()
                        .map(metric -> new Secondary(today(result), metric.getKey(),
                                metric.getValue().path("score").asDouble(Double.NaN))))
                .toList();
    }

    /** Whether {@code file} is complete JSON and holds at least one result. */
    public static boolean isWhole(final Path file) {
        try {
            return Json.tree(file).path(0).has("primaryMetric");
        } catch (final ResultsException e) {
            return false;
        }
    }

    private List<Series> results(final JsonNode root, final List<String> fields) {
        if (!root.isArray()) {
            throw foreign("the document is not an array of results");
        }
        final List<Series> series = new ArrayList<>();
        for (final JsonNode result : root) {
            final SortedMap<String, String> params = today(result);
            fields.stream().filter(result::has).forEach(field -> params.put(
                    params.containsKey(field) ? "jmh." + field : field,
                    result.get(field).isContainer() ? result.get(field).toString()
                            : result.get(field).asString()));
            series.add(series(result, params));
        }
        return series;
    }

    private Series series(final JsonNode result, final SortedMap<String, String> params) {
        final String benchmark = text(result, "benchmark");
        final JsonNode achieved = result.path("secondaryMetrics").path(ACHIEVED);
        if (!achieved.isMissingNode()) {
            return new Series(benchmark, params, BenchmarkMetric.throughput(),
                    values(achieved.path("rawData"), 1, benchmark));
        }
        final String mode = text(result, "mode");
        final JsonNode metric = result.path("primaryMetric");
        final double factor = factor(text(metric, "scoreUnit"));
        final Observations observations = mode.equals("sample")
                ? counts(metric.path("rawDataHistogram"), factor, benchmark)
                : values(metric.path("rawData"), factor, benchmark);
        return new Series(benchmark, params, metric(mode), observations);
    }

    private BenchmarkMetric metric(final String mode) {
        return switch (mode) {
            case "thrpt" -> BenchmarkMetric.throughput();
            case "avgt" -> BenchmarkMetric.averageTime();
            case "sample" -> BenchmarkMetric.sampledTime();
            case "ss" -> BenchmarkMetric.singleShot();
            default -> throw foreign("'" + mode + "' is not a JMH mode");
        };
    }

    private static SortedMap<String, String> params(final JsonNode result) {
        final SortedMap<String, String> params = new TreeMap<>();
        result.path("params").properties().forEach(
                param -> params.put(param.getKey(), param.getValue().asString("")));
        return params;
    }

    /**
     * Returns the factor that converts a score: {@code us/op} to ns, {@code ops/us} to operations
     * per second.
     */
    private double factor(final String unit) {
        return unit.startsWith("ops/")
                ? 1e9 / nanos(unit.substring("ops/".length()))
                : nanos(unit.replaceFirst("/op$", ""));
    }

    private double nanos(final String unit) {
        return switch (unit) {
            case "ns" -> 1;
            case "us" -> 1e3;
            case "ms" -> 1e6;
            case "s" -> 1e9;
            case "min" -> 60e9;
            case "hr" -> 3600e9;
            case "day" -> 24 * 3600e9;
            default -> throw foreign("'" + unit + "' is not a JMH unit");
        };
    }

    private SingleValueObservations values(final JsonNode rawData, final double factor,
            final String benchmark) {
        final List<double[]> forks = new ArrayList<>();
        for (final JsonNode fork : rawData) {
            final double[] values = new double[fork.size()];
            for (int i = 0; i < values.length; i++) {
                values[i] = factor * number(fork.path(i), benchmark);
            }
            if (values.length > 0) {
                forks.add(values);
            }
        }
        if (forks.isEmpty()) {
            throw foreign(benchmark + " has no rawData");
        }
        return new SingleValueObservations(forks);
    }

    private HistogramObservations counts(final JsonNode rawData, final double factor,
            final String benchmark) {
        final List<List<SortedMap<Double, Long>>> forks = new ArrayList<>();
        for (final JsonNode fork : rawData) {
            final List<SortedMap<Double, Long>> iterations = new ArrayList<>();
            for (final JsonNode iteration : fork) {
                if (!iteration.isEmpty()) {
                    iterations.add(histogram(iteration, factor, benchmark));
                }
            }
            if (!iterations.isEmpty()) {
                forks.add(iterations);
            }
        }
        if (forks.isEmpty()) {
            throw foreign(benchmark + " has no rawDataHistogram");
        }
        return new HistogramObservations(forks);
    }

    /** Reads a histogram from an array of {@code [value, count]} pairs. */
    private SortedMap<Double, Long> histogram(
            final JsonNode pairs, final double factor, final String benchmark) {
        final SortedMap<Double, Long> histogram = new TreeMap<>();
        for (final JsonNode pair : pairs) {
            final double value = factor * number(pair.path(0), benchmark);
            histogram.merge(value, (long) number(pair.path(1), benchmark), Long::sum);
        }
        return histogram;
    }

    private double number(final JsonNode node, final String benchmark) {
        final double number = node.isNumber() ? node.asDouble() : Double.NaN;
        if (!Double.isFinite(number) || number < 0) {
            throw foreign(benchmark + " has " + (node.isMissingNode() ? "nothing" : node)
                    + " where a score is expected");
        }
        return number;
    }

    private String text(final JsonNode node, final String field) {
        if (!node.path(field).isString()) {
            throw foreign("a result has no " + field);
        }
        return node.path(field).asString("");
    }

    private ResultsException foreign(final String why) {
        return new ResultsException(file + " is not a JMH result file: " + why + "; "
                + Json.REMEDY);
    }
}
