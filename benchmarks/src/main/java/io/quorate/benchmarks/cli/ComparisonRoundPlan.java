package io.quorate.benchmarks.cli;

import static java.util.Objects.requireNonNullElse;

import io.quorate.benchmarks.rig.RigConfig;
import io.quorate.server.BadInputException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.options.TimeValue;

/**
 * What a comparison runs of each side in one round: a fork for each benchmark and each combination
 * of its parameters.
 *
 * @param benchmark  a pattern of what is run; null for failover and commits
 * @param typed      parameters of all sides, which replace those of a side's preset
 * @param iterations how long each fork runs
 */
record ComparisonRoundPlan(String benchmark, Map<String, List<String>> typed,
        Iterations iterations) {
    private static final double TRIAL_SECONDS = 0.5;    // of bringing a member back, and the like
    private static final int COMMIT_TIMEOUT_MS = 1000;
    private static final int TRIALS = 40;
    private static final String REMOTE = "\\.remote\\.";
    private static final String FAILOVER = "FailoverTimeBenchmark";
    private static final String COMMITS = "CommitThroughputBenchmark";

    /**
     * JMH's options for iterations, as they were typed; each is null if it was not.
     *
     * @param trials of benchmarks that measure single trials; the other options then leave
     *               those alone
     */
    record Iterations(Integer trials, Integer warmups, Integer measured, Double warmupSeconds,
            Double seconds) {
        /** Returns a copy of {@code stage} with the command line's options applied. */
        JmhStage applyTo(final JmhStage stage, final boolean isOfTrials) {
            if (isOfTrials && trials != null) {
                return new JmhStage(stage.title(), stage.benchmark(), stage.params(), 1,
                        stage.warmups(), trials, stage.seconds());
            }
            return new JmhStage(stage.title(), stage.benchmark(), stage.params(), 1,
                    requireNonNullElse(warmups, stage.warmups()),
                    requireNonNullElse(measured, stage.iterations()),
                    isOfTrials ? stage.seconds() : requireNonNullElse(seconds, stage.seconds()),
                    isOfTrials ? stage.seconds()
                            : requireNonNullElse(warmupSeconds, stage.warmupSeconds()));
        }
    }

    /**
     * Returns the stages of one side of the comparison, each with one fork.
     *
     * @throws BadInputException for a parameter that none of the benchmarks has
     */
    List<JmhStage> of(final ParameterPreset side) {
        final Set<BenchmarkListEntry> chosen = BenchmarkCatalogue.matching(
                benchmark == null ? List.of(FAILOVER, COMMITS) : List.of(benchmark),
                List.of(REMOTE));
        if (chosen.isEmpty()) {
            throw JmhLauncher.noBenchmark(List.of(benchmark), null);
        }
        BenchmarkCatalogue.requireKnown(chosen, typed.keySet());
        final Map<String, List<String>> params = new TreeMap<>(side.params());
        params.putAll(typed);
        return benchmark == null ? failoverAndCommits(side.name(), params)
                : chosen.stream().flatMap(each -> chosen(each, side.name(), params)).toList();
    }

    /** The typed parameters that take away a difference between the sides. */
    List<String> replacedDifferences(final List<ParameterPreset> sides) {
        return typed.keySet().stream().filter(key ->
                sides.stream().map(side -> side.params().get(key)).distinct().count() > 1).toList();
    }

    private Stream<JmhStage> chosen(final BenchmarkListEntry entry, final String side,
            final Map<String, List<String>> params) {
        final String only = "^" + Pattern.quote(entry.getUsername()) + "$";
        final Map<String, List<String>> all = BenchmarkCatalogue.defaults(entry);
        all.putAll(BenchmarkCatalogue.known(params, only));
        all.values().removeIf(List.of("")::equals);      // JMH can't be given an empty value
        final boolean isOfTrials = entry.getMode() == Mode.SingleShotTime;
        final double seconds = isOfTrials ? TRIAL_SECONDS : seconds(entry.getMeasurementTime());
        return singles(all).map(one -> iterations.applyTo(new JmhStage(
                entry.getUsername().replaceFirst(".*\\.(\\w+)Benchmark", "$1") + " with " + side,
                only, one, 1, entry.getWarmupIterations().orElse(0),
                entry.getMeasurementIterations().orElse(TRIALS), seconds,
                isOfTrials ? seconds : seconds(entry.getWarmupTime())), isOfTrials));
    }

    private static double seconds(final org.openjdk.jmh.util.Optional<TimeValue> time) {
        return time.orElse(TimeValue.seconds(1)).convertTo(TimeUnit.MILLISECONDS) / 1e3;
    }

    private List<JmhStage> failoverAndCommits(final String side,
            final Map<String, List<String>> params) {
        final Map<String, List<String>> commit = new TreeMap<>(params);
        commit.putIfAbsent("window", List.of("64"));
        // a leader that a neighbour's burst deposes measures no throughput
        raise(commit, "electionTimeoutMinMs", COMMIT_TIMEOUT_MS);
        raise(commit, "electionTimeoutMaxMs", 2 * COMMIT_TIMEOUT_MS);
        return Stream.concat(
                singles(BenchmarkCatalogue.known(params, FAILOVER)).map(one -> iterations.applyTo(
                        new JmhStage("failover with " + side, FAILOVER, one, 1, 0, TRIALS,
                                TRIAL_SECONDS + detectionSeconds(side, one)), true)),
                singles(BenchmarkCatalogue.known(commit, COMMITS)).map(one -> iterations.applyTo(
                        new JmhStage("commits with " + side, COMMITS, one, 1, 2, 3, 1), false)))
                .toList();
    }

    /** Raises each numeric value of parameter {@code key} to at least {@code least}. */
    private static void raise(final Map<String, List<String>> params, final String key,
            final int least) {
        params.put(key, params.getOrDefault(key, List.of("0")).stream()
                .map(value -> value.matches("\\d{1,9}") && Integer.parseInt(value) < least
                        ? Integer.toString(least) : value)
                .distinct().toList());
    }

    private static double detectionSeconds(final String side,
            final Map<String, List<String>> params) {
        try {
            return RigConfig.of(BenchmarkCatalogue.combinations(params).get(0))
                    .detectionNsMax() / 1e9;
        } catch (final IllegalArgumentException wrong) {
            throw new BadInputException(side + ": " + wrong.getMessage(), wrong);
        }
    }

    /** Each combination of the values, with one value for each parameter. */
    private static Stream<Map<String, List<String>>> singles(
            final Map<String, List<String>> params) {
        return BenchmarkCatalogue.combinations(params).stream().map(one -> {
            final Map<String, List<String>> single = new TreeMap<>();
            one.forEach((name, value) -> single.put(name, List.of(value)));
            return single;
        });
    }
}
