package io.quorate.results.run;

import io.quorate.results.HistogramFiles;
import io.quorate.results.Json;
import io.quorate.results.stats.HistogramObservations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.HdrHistogram.EncodableHistogram;
import org.HdrHistogram.Histogram;

/**
 * Reads the latency logs in a run's {@code hist/} as series: a log's name holds the benchmark and
 * its parameters, and each of its intervals is an iteration of a fork.
 */
final class LatencyLogReader {
    private static final String SUFFIX = ".hlog";

    private LatencyLogReader() {
    }

    /**
     * Reads all latency logs of a run, sorted by name. If {@code quiet} is not null, leaves out the
     * samples that it marks as disturbed.
     */
    static List<Series> read(final Path run, final DisturbedSamples quiet) {
        final Path hist = run.resolve(RunPart.HIST);
        if (!Files.isDirectory(hist)) {
            return List.of();
        }
        final Map<String, IterationNoise> iterations = new HashMap<>();
        IterationNoise.read(run.resolve(IterationNoise.FILE))
                .forEach(row -> iterations.put(HistogramFiles.fileName(row.log()), row));
        try (Stream<Path> logs = Files.list(hist)) {
            return logs.filter(log -> log.toString().endsWith(SUFFIX)).sorted()
                    .map(log -> series(log, iterations, quiet)).filter(series -> series != null)
                    .toList();
        } catch (final IOException e) {
            throw Json.unreadable(hist, e);
        }
    }

    /**
     * Reads one log as a series; null if the log is empty.
     *
     * @param iterations an iteration of each log, with its full name and parameters, by file name
     */
    private static Series series(final Path log, final Map<String, IterationNoise> iterations,
            final DisturbedSamples quiet) {
        final String file = log.getFileName().toString();
        final Optional<IterationNoise> iteration = Optional.ofNullable(iterations.get(file));
        final String name = iteration.map(IterationNoise::log).orElse(file.replace(SUFFIX, ""));
        final Map<Integer, Integer> places = new HashMap<>();
        final SortedMap<Integer, List<SortedMap<Double, Long>>> forks = new TreeMap<>();
        for (final EncodableHistogram interval : HistogramFiles.intervals(log)) {
            final SortedMap<Double, Long> values = values((Histogram) interval);
            final int fork = fork(interval.getTag());
            final int place = places.merge(fork, 1, Integer::sum) - 1;
            if (!values.isEmpty()
                    && (quiet == null || !quiet.isDisturbed(name, fork, place))) {
                forks.computeIfAbsent(fork, none -> new ArrayList<>())
                        .add(values);
            }
        }
        final String[] words = name.split("_(?=[A-Za-z]+=)", -1);
        final SortedMap<String, String> params = params(words);
        iteration.ifPresent(row -> params.replaceAll(Map.copyOf(row.params())::getOrDefault));
        return forks.isEmpty() ? null : new Series(words[0], params, BenchmarkMetric.latency(),
                new HistogramObservations(List.copyOf(forks.values())));
    }

    /** Parses the parameters from a name such as {@code commit_nodes=3_window=64}. */
    static SortedMap<String, String> params(final String... words) {
        final SortedMap<String, String> params = new TreeMap<>();
        for (int i = 1; i < words.length; i++) {
            final int at = words[i].indexOf('=');
            params.put(words[i].substring(0, at), words[i].substring(at + 1));
        }
        return params;
    }

    private static int fork(final String tag) {
        final String digits = tag == null ? "" : tag.replaceFirst("^.*fork", "");
        return digits.matches("\\d{1,9}") ? Integer.parseInt(digits) : 0;
    }

    private static SortedMap<Double, Long> values(final Histogram histogram) {
        final SortedMap<Double, Long> values = new TreeMap<>();
        histogram.recordedValues().forEach(value -> values.put(
                (double) histogram.medianEquivalentValue(value.getValueIteratedTo()),
                value.getCountAtValueIteratedTo()));
        return values;
    }
}
