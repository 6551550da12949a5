package io.quorate.benchmarks.cli;

import static java.util.Objects.requireNonNullElse;

import io.quorate.benchmarks.LoadParams;
import io.quorate.benchmarks.input.Declaration;
import io.quorate.benchmarks.input.MemberSettings;
import io.quorate.benchmarks.input.Members;
import io.quorate.results.run.Quantity;
import io.quorate.results.run.Spellings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
 * @param isDeployed whether those two run with processes, as they do for members' own files
 * @param typed      parameters of all sides, which replace those of a side's preset
 * @param iterations how long each fork runs
 */
record ComparisonRoundPlan(String benchmark, boolean isDeployed, Map<String, List<String>> typed,
        Iterations iterations) {
    private static final int COMMIT_TIMEOUT_MS = 1000;
    private static final int TRIALS = 40;
    private static final int DEPLOYED_TRIALS = 8;
    private static final int DEPLOYED_WARMUP_SECONDS = 30;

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
     * Returns the cases of each side.
     *
     * @param seed of the benchmarks that have one, unless it is given as a parameter
     * @throws BadInputException for a parameter that none of the benchmarks has
     */
    List<PlanResolver.Side> of(final List<ParameterPreset> sides, final int forks,
            final long seed) {
        final Map<String, List<String>> ofSeed = Map.of("seed",          // the parameter is an int
                List.of(Long.toString(seed == (int) seed ? seed : Long.hashCode(seed))));
        final boolean hasAnyChecks = sides.stream().anyMatch(this::hasChecks);
        return sides.stream().map(side -> {
            final Stream<BenchmarkCase> cases = stages(side.name(), forks).stream()
                    .flatMap(stage -> stage.cases(given(side).over(ofSeed)).stream())
                    .map(each -> benchmark == null && !isDeployed ? patient(each) : each)
                    .map(each -> hasAnyChecks && !hasChecks(side) ? withoutOwnChecks(each) : each);
            return new PlanResolver.Side(side.name(), BenchmarkCase.distinct(cases), given(side));
        }).toList();
    }

    private GivenParameters given(final ParameterPreset side) {
        return GivenParameters.of(typed).over(side.params());
    }

    private boolean hasChecks(final ParameterPreset side) {
        return Stream.concat(PlanResolver.impliedDetector(given(side).names()).stream(),
                given(side).merged().getOrDefault(MemberSettings.DETECTOR, List.of()).stream())
                .anyMatch(MemberSettings::hasChecks);
    }

    /** One benchmark has checks by default, which would hide that only another side has them. */
    private static BenchmarkCase withoutOwnChecks(final BenchmarkCase each) {
        return each.declaration().settings().containsKey(MemberSettings.DETECTOR)
                ? each.with(MemberSettings.CHECK_INTERVAL, "0") : each;
    }

    /** A leader that a neighbour's burst deposes measures no throughput. */
    private static BenchmarkCase patient(final BenchmarkCase each) {
        return each.isOfTrials() ? each : raised(
                raised(each, Spellings.TIMEOUT_MIN, COMMIT_TIMEOUT_MS),
                Spellings.TIMEOUT_MAX, 2 * COMMIT_TIMEOUT_MS)
                .without(List.of(MemberSettings.CHECK_TIMEOUT));
    }

    private static BenchmarkCase raised(final BenchmarkCase each, final String key,
            final int least) {
        return Quantity.of(each.params().get(key))
                .filter(value -> value.amount().doubleValue() < least).isPresent()
                        ? each.with(key, Integer.toString(least)) : each;
    }

    private List<JmhStage> stages(final String side, final int forks) {
        final List<BenchmarkListEntry> chosen = BenchmarkCatalogue.matching(
                List.of(benchmark != null ? benchmark : isDeployed
                        ? "\\.Deployed(Failover|Commits)Benchmark"
                        : "\\.(FailoverTime|CommitThroughput)Benchmark"), List.of()).stream()
                .filter(each -> Declaration.of(each.getUsername()).members() != Members.RUNNING)
                .sorted(Comparator.comparing(each -> benchmark == null && !isOfTrials(each)))
                .toList();
        if (chosen.isEmpty()) {
            throw JmhLauncher.noBenchmark(List.of(benchmark), null);
        }
        GivenParameters.requireTaken(chosen, typed);
        return chosen.stream().map(each -> iterations.applyTo(
                benchmark == null ? usual(each, side) : asDeclared(each, side), isOfTrials(each),
                forks)).toList();
    }

    private JmhStage usual(final BenchmarkListEntry entry, final String side) {
        return isOfTrials(entry)
                ? new JmhStage("failover with " + side, only(entry), Map.of(), 1,
                        isDeployed ? 1 : 0,
                        isDeployed ? DEPLOYED_TRIALS : TRIALS, BenchmarkCase.trialSeconds(entry))
                : new JmhStage("commits with " + side, only(entry), Map.of("window", List.of("64")),
                        1, isDeployed ? DEPLOYED_WARMUP_SECONDS : LoadParams.WARMUP_SECONDS, 3, 1);
    }

    private static JmhStage asDeclared(final BenchmarkListEntry entry, final String side) {
        final double seconds = isOfTrials(entry) ? BenchmarkCase.trialSeconds(entry)
                : seconds(entry.getMeasurementTime());
        return new JmhStage(BenchmarkCatalogue.shortName(entry) + " with " + side, only(entry),
                Map.of(), 1, entry.getWarmupIterations().orElse(0),
                entry.getMeasurementIterations().orElse(TRIALS), seconds,
                isOfTrials(entry) ? seconds : seconds(entry.getWarmupTime()));
    }

    private static boolean isOfTrials(final BenchmarkListEntry entry) {
        return entry.getMode() == Mode.SingleShotTime;
    }

    private static String only(final BenchmarkListEntry entry) {
        return "^" + Pattern.quote(entry.getUsername()) + "$";
    }

    private static double seconds(final org.openjdk.jmh.util.Optional<TimeValue> time) {
        return BenchmarkCase.seconds(time.orElse(TimeValue.seconds(1)));
    }

    /** Returns a sentence for each thing that is run otherwise than it was given, or not at all. */
    List<String> notes(final List<ParameterPreset> sides, final List<BenchmarkCase> cases) {
        final List<String> notes = new ArrayList<>(iterations.notes(cases));
        if (benchmark == null && !isDeployed && sides.stream().anyMatch(side -> given(side).names()
                .stream().anyMatch(
                        Set.of(Spellings.TIMEOUT, MemberSettings.CHECK_TIMEOUT)::contains))) {
            notes.add("commits are measured with timeouts of " + COMMIT_TIMEOUT_MS
                    + " ms or more, so that a pause of the machine does not depose the leader");
        }
        typed.keySet().stream().filter(key -> sides.stream().map(side -> side.params().entrySet()
                .stream().filter(param -> Spellings.isSame(param.getKey(), key)).toList())
                .distinct().count() > 1).forEach(key -> notes.add("the sides differ in " + key
                        + ", but -p sets the same value for all of them"));
        return notes;
    }
}
