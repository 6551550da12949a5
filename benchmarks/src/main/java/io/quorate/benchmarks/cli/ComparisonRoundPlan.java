package io.quorate.benchmarks.cli;

import static java.util.Objects.requireNonNullElse;

import io.quorate.benchmarks.LoadParams;
import io.quorate.benchmarks.rig.RigConfig;
import io.quorate.server.BadInputException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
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
    private static final double TRIAL_SECONDS = BenchmarkCase.TRIAL_SECONDS;
    private static final int COMMIT_TIMEOUT_MS = 1000;
    private static final int TRIALS = 40;
    private static final String REMOTE = "\\.remote\\.";
    private static final String FAILOVER = "FailoverTimeBenchmark";
    private static final String COMMITS = "CommitThroughputBenchmark";
    private static final String CHECKED_COMMITS = "LeaderCheckCostBenchmark";

    /**
     * JMH's options for iterations, as they were typed; each is null if it was not.
     *
     * @param trials of benchmarks that measure single trials; the other options then leave
     *               those alone
     */
    record Iterations(Integer trials, Integer warmups, Integer measured, Double warmupSeconds,
            Double seconds) {
        /** Returns a copy of {@code stage} with the command line's options applied. */
        JmhStage applyTo(final JmhStage stage, final boolean isOfTrials, final int forks) {
            if (isOfTrials && trials != null) {
                return new JmhStage(stage.title(), stage.benchmark(), stage.params(), forks,
                        stage.warmups(), trials, stage.seconds());
            }
            return new JmhStage(stage.title(), stage.benchmark(), stage.params(), forks,
                    requireNonNullElse(warmups, stage.warmups()),
                    requireNonNullElse(measured, stage.iterations()),
                    isOfTrials ? stage.seconds() : requireNonNullElse(seconds, stage.seconds()),
                    isOfTrials ? stage.seconds()
                            : requireNonNullElse(warmupSeconds, stage.warmupSeconds()));
        }

        /** Returns a sentence for each of these options that is idle in these cases. */
        List<String> notes(final List<BenchmarkCase> cases) {
            final long ofTrials = cases.stream().filter(BenchmarkCase::isOfTrials).count();
            final List<String> notes = new ArrayList<>();
            if (ofTrials > 0 && (seconds != null || warmupSeconds != null)) {
                notes.add(ParameterEffects.TIMES_OF_TRIALS);
            }
            if (trials != null && ofTrials == 0) {
                notes.add("--trials has no effect: none of these benchmarks has trials; use -i");
            }
            if (trials != null && ofTrials == cases.size()
                    && (warmups != null || measured != null)) {
                notes.add("-wi and -i have no effect: --trials replaces them in these benchmarks");
            }
            return notes;
        }
    }

    /**
     * Returns the stages of one side of the comparison.
     *
     * @param all  the sides, this one among them
     * @param seed of the benchmarks that have one, unless it is given as a parameter
     * @throws BadInputException for a parameter that none of the benchmarks has
     */
    List<JmhStage> of(final ParameterPreset side, final List<ParameterPreset> all, final int forks,
            final long seed) {
        final Set<BenchmarkListEntry> chosen = BenchmarkCatalogue.matching(
                benchmark == null ? List.of(FAILOVER, COMMITS) : List.of(benchmark),
                List.of(REMOTE));
        if (chosen.isEmpty()) {
            throw JmhLauncher.noBenchmark(List.of(benchmark), null);
        }
        BenchmarkCatalogue.requireKnown(chosen, typed.keySet());
        final Map<String, List<String>> params = effective(side);
        params.putIfAbsent("seed",                       // the parameter is an int
                List.of(Long.toString(seed == (int) seed ? seed : Long.hashCode(seed))));
        final boolean hasAnyChecks =
                all.stream().map(this::effective).anyMatch(ComparisonRoundPlan::hasChecks);
        if (benchmark == null) {
            return failoverAndCommits(side.name(), params, forks, hasAnyChecks);
        }
        return chosen.stream().flatMap(each -> chosen(each, side.name(),
                hasAnyChecks && Pattern.compile(CHECKED_COMMITS).matcher(each.getUsername()).find()
                        ? forCheckedCommits(params) : params, forks)).toList();
    }

    /** Returns a copy for the benchmark that has checks by default, though this side may not. */
    private static Map<String, List<String>> forCheckedCommits(
            final Map<String, List<String>> params) {
        final Map<String, List<String>> copy = new TreeMap<>(params);
        if (!hasChecks(params)) {
            copy.put(ParameterEffects.CHECK_INTERVAL, List.of("0"));
        }
        return copy;
    }

    private Map<String, List<String>> given(final ParameterPreset side) {
        final Map<String, List<String>> params = new TreeMap<>(side.params());
        params.putAll(typed);
        return params;
    }

    private Map<String, List<String>> effective(final ParameterPreset side) {
        final Map<String, List<String>> params = given(side);
        ParameterEffects.impliedDetector(params.keySet())
                .ifPresent(detector -> params.put(ParameterEffects.DETECTOR, List.of(detector)));
        return params;
    }

    private static boolean hasChecks(final Map<String, List<String>> params) {
        return params.getOrDefault(ParameterEffects.DETECTOR, List.of()).stream()
                .anyMatch(ParameterEffects::hasChecks);
    }

    /** Returns a sentence for each thing that is run otherwise than it was given, or not at all. */
    List<String> notes(final List<ParameterPreset> sides) {
        final Set<String> notes = new LinkedHashSet<>();
        for (final ParameterPreset side : sides) {
            final Set<String> given = given(side).keySet();
            final List<BenchmarkCase> cases = JmhStage.cases(of(side, sides, 1, 0));
            if (cases.stream()
                    .anyMatch(each -> each.params().containsKey(ParameterEffects.DETECTOR))) {
                ParameterEffects.impliedDetector(given).ifPresent(detector -> notes.add(
                        side.name() + ": " + ParameterEffects.selection(given, detector)));
            }
            notes.addAll(ParameterEffects.notes(cases, given(side)));
            notes.addAll(iterations.notes(cases));
            if (benchmark == null
                    && given.stream().anyMatch(key -> key.startsWith("electionTime"))) {
                notes.add("commits are measured with election timeouts of " + COMMIT_TIMEOUT_MS
                        + " ms or more, so that a pause of the machine does not depose the leader");
            }
        }
        return List.copyOf(notes);
    }

    /** The typed parameters that take away a difference between the sides. */
    List<String> replacedDifferences(final List<ParameterPreset> sides) {
        return typed.keySet().stream().filter(key ->
                sides.stream().map(side -> side.params().get(key)).distinct().count() > 1).toList();
    }

    private Stream<JmhStage> chosen(final BenchmarkListEntry entry, final String side,
            final Map<String, List<String>> params, final int forks) {
        final String only = "^" + Pattern.quote(entry.getUsername()) + "$";
        final Map<String, List<String>> all = BenchmarkCatalogue.defaults(entry);
        all.putAll(BenchmarkCatalogue.known(params, only));
        all.values().removeIf(List.of("")::equals);      // JMH can't be given an empty value
        final boolean isOfTrials = entry.getMode() == Mode.SingleShotTime;
        final double seconds = isOfTrials ? BenchmarkCase.trialSeconds(entry)
                : seconds(entry.getMeasurementTime());
        return singles(all).map(one -> iterations.applyTo(new JmhStage(
                BenchmarkCatalogue.shortName(entry) + " with " + side,
                only, one, 1, entry.getWarmupIterations().orElse(0),
                entry.getMeasurementIterations().orElse(TRIALS), seconds,
                isOfTrials ? seconds : seconds(entry.getWarmupTime())), isOfTrials, forks));
    }

    private static double seconds(final org.openjdk.jmh.util.Optional<TimeValue> time) {
        return BenchmarkCase.seconds(time.orElse(TimeValue.seconds(1)));
    }

    /** If any side has leader checks, all measure commits with the benchmark that can have them. */
    private List<JmhStage> failoverAndCommits(final String side,
            final Map<String, List<String>> params, final int forks, final boolean hasAnyChecks) {
        final String commits = hasAnyChecks ? CHECKED_COMMITS : COMMITS;
        final Map<String, List<String>> commit = forCheckedCommits(params);
        commit.putIfAbsent("window", List.of("64"));
        // a leader that a neighbour's burst deposes measures no throughput
        raise(commit, "electionTimeoutMinMs", COMMIT_TIMEOUT_MS);
        raise(commit, "electionTimeoutMaxMs", 2 * COMMIT_TIMEOUT_MS);
        return Stream.concat(
                singles(BenchmarkCatalogue.known(params, FAILOVER)).map(one -> iterations.applyTo(
                        new JmhStage("failover with " + side, FAILOVER, one, 1, 0, TRIALS,
                                TRIAL_SECONDS + detectionSeconds(side, one)), true, forks)),
                singles(BenchmarkCatalogue.known(commit, commits)).map(one -> iterations.applyTo(
                        new JmhStage("commits with " + side, commits, one, 1,
                                LoadParams.WARMUP_SECONDS, 3, 1), false, forks)))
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
