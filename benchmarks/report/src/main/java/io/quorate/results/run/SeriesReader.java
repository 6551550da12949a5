package io.quorate.results.run;

import io.quorate.results.HistogramFiles;
import io.quorate.results.stats.HistogramObservations;
import io.quorate.results.stats.Observations;
import io.quorate.results.stats.SingleValueObservations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import org.HdrHistogram.EncodableHistogram;
import org.HdrHistogram.Histogram;

/**
 * Collects the series of a run from its records: trials, JMH's own files, and histograms. A
 * benchmark that recorded trials is read from them alone, for JMH's single shots are the same times
 * again.
 */
final class SeriesReader {
    private static final String LOG_SUFFIX = ".hlog";
    private static final Pattern NUMBER = Pattern.compile("(?<==)\\d+");

    private record Key(String benchmark, SortedMap<String, String> params, String metric) {}

    private final Map<Key, Series> byKey = new LinkedHashMap<>();

    private final Map<String, Integer> forksRead = new HashMap<>();
    private final DisturbedSamples quiet;

    private SeriesReader(final DisturbedSamples quiet) {
        this.quiet = quiet;
    }

    /** Reads a result file that JMH has written by itself. */
    static List<Series> readJmh(final Path file) {
        final SeriesReader reader = new SeriesReader(null);
        JmhJson.readPlain(file).forEach(reader::add);
        return withDistinctTitles(List.copyOf(reader.byKey.values()));
    }

    private static List<Series> withDistinctTitles(final List<Series> all) {
        return all.stream().map(series -> all.stream().noneMatch(other -> other.title()
                .equals(series.title()) && !other.benchmark().equals(series.benchmark())) ? series
                        : new Series(series.benchmark(), series.params(), series.metric(),
                                series.observations(), series.benchmark())).toList();
    }

    static List<Series> read(final Path run) {
        return read(run, null);
    }

    /**
     * Reads all series of a run. If {@code quiet} is not null, leaves out the samples that it marks
     * as disturbed.
     */
    static List<Series> read(final Path run, final DisturbedSamples quiet) {
        final SeriesReader reader = new SeriesReader(quiet);
        final Path file = run.resolve(RunPart.TRIALS);
        final List<Trial> trials = Files.exists(file) ? TrialsCsvFile.read(file) : List.of();
        reader.addTrials(trials);
        final Set<String> withTrials = new HashSet<>();
        trials.forEach(trial -> withTrials.add(trial.benchmark()));
        RecordedRun.readJmhFiles(run, JmhJson::read).stream().flatMap(List::stream)
                .filter(series -> !withTrials.contains(series.benchmark()))
                .forEach(reader::addOfJmh);
        final List<Series> logs = readLatencyLogs(run, quiet);
        final List<JmhJson.Secondary> secondaries =
                logs.stream().anyMatch(log -> log.params().containsKey("workload"))
                        ? JmhJson.secondaries(run) : List.of();
        List.copyOf(reader.byKey.values()).forEach(
                series -> PeerSeries.sustained(series, secondaries).ifPresent(reader::add));
        logs.stream().filter(log -> !PeerSeries.isOfMissedRate(log, secondaries))
                .forEach(reader::add);
        return withDistinctTitles(
                reader.byKey.values().stream().map(EarlierRuns::ofPeer).toList());
    }

    /** Adds a series from JMH's results, numbering its forks in the order in which they ran. */
    private void addOfJmh(final Series series) {
        final int forks = series.observations().forks();
        final int first =
                forksRead.merge(series.benchmark() + series.params(), forks, Integer::sum) - forks;
        final BiPredicate<Integer, Integer> isLeftOut = (fork, place) -> quiet != null
                && quiet.isDisturbed(series.benchmark(), series.params(), first + fork, place);
        final Observations kept = series.observations() instanceof SingleValueObservations values
                ? values.without(isLeftOut) : ((HistogramObservations) series.observations())
                        .without(isLeftOut);
        if (kept != null) {
            add(new Series(series.benchmark(), series.params(), series.metric(), kept));
        }
    }

    /**
     * Adds a series, merging it with earlier forks of the same benchmark, which may be in other JMH
     * files.
     */
    private void add(final Series series) {
        final Key key = new Key(series.benchmark(), series.params(), series.metric().name());
        byKey.merge(key, series, (first, second) -> new Series(
                first.benchmark(), first.params(), first.metric(),
                joined(first.observations(), second.observations())));
    }

    private static Observations joined(final Observations first, final Observations second) {
        return first instanceof SingleValueObservations values     // both are of one kind
                ? values.and((SingleValueObservations) second)
                : ((HistogramObservations) first).and((HistogramObservations) second);
    }

    private void addTrials(final List<Trial> trials) {
        final Map<Key, List<Trial>> groups = new LinkedHashMap<>();
        for (final Trial trial : trials) {
            if (trial.isMeasured() && !(quiet != null && trial.isDisturbed())) {
                final Key key = new Key(trial.benchmark(), trial.params(), "");
                groups.computeIfAbsent(key, none -> new ArrayList<>()).add(trial);
            }
        }
        groups.forEach((key, group) -> {
            for (final Measure measure : Measure.values()) {
                addMeasure(key, group, measure);
            }
        });
    }

    private void addMeasure(final Key key, final List<Trial> group, final Measure measure) {
        final BenchmarkMetric metric = switch (measure.kind()) {
            case HEADLINE -> BenchmarkMetric.headline(measure.title());
            case PHASE, AFTERMATH -> BenchmarkMetric.phase(measure.title());
            case MARK, COUNT -> null;     // they explain the times, and no ratio of them means much
        };
        final List<double[]> forks = metric == null ? List.of() : byFork(group, measure);
        if (!forks.isEmpty()) {
            add(new Series(key.benchmark(), key.params(), metric,
                    new SingleValueObservations(forks)));
        }
    }

    private static List<double[]> byFork(final List<Trial> group, final Measure measure) {
        final SortedMap<Integer, List<Double>> forks = new TreeMap<>();
        for (final Trial trial : group) {
            trial.get(measure).ifPresent(value -> forks
                    .computeIfAbsent(trial.fork(), fork -> new ArrayList<>()).add((double) value));
        }
        return forks.values().stream()
                .map(values -> values.stream().mapToDouble(Double::doubleValue).toArray())
                .toList();
    }

    /**
     * Reads all latency logs of a run, sorted by name. If {@code quiet} is not null, leaves out the
     * samples that it marks as disturbed.
     */
    static List<Series> readLatencyLogs(final Path run, final DisturbedSamples quiet) {
        final Map<String, IterationNoise> iterations = new HashMap<>();
        IterationNoise.read(run.resolve(IterationNoise.FILE))
                .forEach(row -> iterations.put(HistogramFiles.fileName(row.log()), row));
        return RawForks.read(run, RunPart.HIST, logs -> logs
                .filter(log -> log.toString().endsWith(LOG_SUFFIX))
                .sorted(Comparator.comparing(SeriesReader::withPaddedNumbers))
                .map(log -> readLatencyLog(log, iterations, quiet))
                .filter(series -> series != null).toList());
    }

    /** Returns a log's name such that {@code rate=2000} sorts before {@code rate=10000}. */
    private static String withPaddedNumbers(final Path log) {
        return NUMBER.matcher(log.getFileName().toString())
                .replaceAll(number -> String.format(Locale.ROOT, "%20s", number.group()));
    }

    /**
     * Reads one log as a series; null if the log is empty. Each of its intervals is an iteration
     * of a fork. Its benchmark and parameters are in {@code noise.csv}, or else in its name.
     *
     * @param iterations an iteration of each log, with its full name and parameters, by file name
     */
    private static Series readLatencyLog(final Path log,
            final Map<String, IterationNoise> iterations, final DisturbedSamples quiet) {
        final String file = log.getFileName().toString();
        final Optional<IterationNoise> iteration = Optional.ofNullable(iterations.get(file));
        final String name = iteration.map(IterationNoise::log).orElse(file.replace(LOG_SUFFIX, ""));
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
        if (forks.isEmpty()) {
            return null;
        }
        final String[] words = name.split("_(?=[A-Za-z][A-Za-z0-9.-]*=)", -1);
        return new Series(iteration.map(IterationNoise::benchmark).orElse(words[0]),
                iteration.map(IterationNoise::params)
                        .orElseGet(() -> EarlierRuns.params(words[0], paramsOfLogName(words))),
                BenchmarkMetric.latency(), new HistogramObservations(List.copyOf(forks.values())));
    }

    /** Parses the parameters from a name such as {@code commit_nodes=3_window=64}. */
    private static SortedMap<String, String> paramsOfLogName(final String... words) {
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
