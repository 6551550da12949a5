package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.profile.ElectionPhasesProfiler;
import io.quorate.detector.DetectorKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.options.Options;

/** Makes the parameters that a user gives take effect, or says where they have none. */
final class ParameterEffects {
    static final String DETECTOR = "detector";
    static final String CHECK_INTERVAL = "checkIntervalMs";
    static final String ONLY_THE_CLIENT = "JVM flags and profilers reach only the client's JVM,"
            + " which the run records; members in processes of their own keep their flags";
    static final String TIMES_OF_TRIALS =
            "-r and -w have no effect where an iteration is one trial";

    private ParameterEffects() {
    }

    /** Returns the detector that these parameters belong to, unless they name one themselves. */
    static Optional<String> impliedDetector(final Collection<String> given) {
        final List<List<DetectorKind>> readers = given.stream()
                .filter(IdleParameters.READERS::containsKey).map(IdleParameters.READERS::get)
                .toList();
        final List<DetectorKind> kinds = readers.stream()    // one that is needed anyway will do
                .map(each -> each.stream().filter(kind -> readers.contains(List.of(kind)))
                        .findFirst().orElse(each.get(0)))
                .distinct().sorted().toList();
        return kinds.isEmpty() || given.contains(DETECTOR) ? Optional.empty()
                : Optional.of(DetectorKind.label(kinds).replace(',', '+'));
    }

    /** Returns the sentence that tells of an {@link #impliedDetector}. */
    static String selection(final Collection<String> given, final String detector) {
        return "running with " + DETECTOR + "=" + detector + ", which reads "
                + given.stream().filter(IdleParameters.READERS::containsKey).sorted()
                        .collect(Collectors.joining(", "));
    }

    /** Returns whether a value of the parameter {@code detector} has leader checks. */
    static boolean hasChecks(final String detector) {
        return detector.contains(DetectorKind.LEADER_CHECK.label());
    }

    /** Returns a sentence for each benchmark and reason for which a given parameter is idle. */
    static List<String> notes(final List<BenchmarkCase> cases,
            final Map<String, List<String>> given) {
        final Map<String, Set<String>> idle = new LinkedHashMap<>();
        for (final BenchmarkCase each : cases) {
            given.forEach((name, values) -> whyIdle(name, values, each).ifPresent(why -> idle
                    .computeIfAbsent(BenchmarkCatalogue.shortName(each.benchmark()) + why,
                            where -> new TreeSet<>())
                    .add(name)));
        }
        final Stream<String> unchecked = given.getOrDefault(CHECK_INTERVAL, List.of()).stream()
                .filter("0"::equals)
                .map(zero -> "with " + CHECK_INTERVAL + "=0 no detector sends checks");
        return Stream.concat(unchecked, idle.entrySet().stream().map(each ->
                String.join(", ", each.getValue())
                + (each.getValue().size() == 1 ? " has" : " have") + " no effect in "
                + each.getKey())).toList();
    }

    private static Optional<String> whyIdle(final String name, final List<String> values,
            final BenchmarkCase in) {
        final Map<String, String> params = in.params();
        final boolean hasChecks = !params.getOrDefault(CHECK_INTERVAL, "0").equals("0");
        if (!params.containsKey(name)) {
            final DetectorKind own =
                    hasChecks ? DetectorKind.LEADER_CHECK : DetectorKind.ELECTION_TIMEOUT;
            final boolean isSoAnyway = name.equals(DETECTOR) && params.containsKey(CHECK_INTERVAL)
                    && values.equals(List.of(own.label()));
            return isSoAnyway ? Optional.empty() : Optional.of(", which has no such parameter");
        }
        if (name.equals(CHECK_INTERVAL) && !hasChecks) {
            return values.contains("0") ? Optional.empty()
                    : Optional.of(" on a side without leader checks");
        }
        return new IdleParameters(BenchmarkCatalogue.shortName(in.benchmark()), params).why(name);
    }

    /** Returns a sentence for each {@code KEY=VALUE} that a later one of its key replaces. */
    static List<String> replaced(final List<String> pairs) {
        final Map<String, String> last = new HashMap<>();
        pairs.forEach(pair -> last.put(pair.replaceFirst("=.*", ""), pair));
        return pairs.stream().filter(pair -> !last.containsValue(pair)).map(pair -> pair
                + " has no effect: " + last.get(pair.replaceFirst("=.*", "")) + " replaces it")
                .toList();
    }

    /** Returns a sentence for each of JMH's typed options that is idle in some of these cases. */
    static List<String> notesOnOptions(final List<BenchmarkCase> cases, final Options typed) {
        final List<String> notes = new ArrayList<>();
        if ((typed.getMeasurementTime().hasValue() || typed.getWarmupTime().hasValue())
                && cases.stream().anyMatch(BenchmarkCase::isOfTrials)) {
            notes.add(TIMES_OF_TRIALS);
        }
        if (cases.stream().anyMatch(each -> !each.isOfTrials()) && typed.getProfilers().stream()
                .anyMatch(each -> each.getKlass().equals(ElectionPhasesProfiler.class.getName()))) {
            notes.add("-prof phases has no effect where no election or failover is timed");
        }
        if (concernsTheJvm(typed) && hasMemberProcesses(cases)) {
            notes.add(ONLY_THE_CLIENT);
        }
        if (typed.getMeasurementBatchSize().orElse(1) != 1) {
            notes.add("with -bs, JMH's rates and times are those of a whole batch");
        }
        if (typed.getOperationsPerInvocation().hasValue()) {
            notes.add("-opi replaces the benchmark's own count of operations, so rates and average"
                    + " times are not those of a command");
        }
        return notes;
    }

    static boolean hasMemberProcesses(final List<BenchmarkCase> cases) {
        return cases.stream().anyMatch(each -> each.benchmark().getUsername()
                .matches(".*\\.(deployed|remote|ShardsFailoverBenchmark)\\..*"));
    }

    private static boolean concernsTheJvm(final Options typed) {
        return typed.getJvmArgs().hasValue() || typed.getJvmArgsAppend().hasValue()
                || typed.getJvmArgsPrepend().hasValue() || typed.getProfilers().stream()
                        .anyMatch(each -> !each.getKlass()
                                .equals(ElectionPhasesProfiler.class.getName()));
    }
}
