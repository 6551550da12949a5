package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.network.NetworkFiles;
import io.quorate.benchmarks.profile.ElectionPhasesProfiler;
import io.quorate.results.network.Network;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.options.Options;

/** Says where the parameters and options that a user gives have no effect. */
final class ParameterEffects {
    static final String ONLY_THE_CLIENT = "JVM flags and profilers apply only to the client's JVM,"
            + " which is the one that the run records; members that run as separate processes keep"
            + " their own flags";
    static final String TIMES_OF_TRIALS =
            "-r and -w have no effect where an iteration is one trial";

    private ParameterEffects() {
    }

    /** Returns a sentence for each given parameter that is idle in all cases of a benchmark. */
    static List<String> notes(final List<BenchmarkCase> cases,
            final Map<String, List<String>> given) {
        final Map<String, Set<String>> idle = new LinkedHashMap<>();
        cases.stream().map(BenchmarkCase::benchmark).distinct().forEach(benchmark -> given
                .forEach((name, values) -> why(benchmark, name, values, cases).ifPresent(why -> idle
                        .computeIfAbsent(BenchmarkCatalogue.shortName(benchmark) + why,
                                _ -> new TreeSet<>()).add(name))));
        final Stream<String> unplaced = !given.containsKey(Network.KEY) ? Stream.empty()
                : cases.stream().flatMap(each -> unusedPlaces(each).stream()).distinct();
        final Stream<String> relayed = cases.stream().filter(PlannedNetwork::isRelayed).limit(1)
                .map(any -> PlannedNetwork.LABORATORY);
        final Stream<String> general = Stream.concat(unplaced, relayed);
        return Stream.concat(general, idle.entrySet().stream().map(each ->
                String.join(", ", each.getValue())
                + (each.getValue().size() == 1 ? " has" : " have") + " no effect in "
                + each.getKey())).toList();
    }

    /** A parameter that a benchmark lacks needs no note if another one has it. */
    private static Optional<String> why(final BenchmarkListEntry benchmark, final String name,
            final List<String> values, final List<BenchmarkCase> cases) {
        final List<Optional<String>> reasons = cases.stream()
                .filter(each -> each.benchmark().equals(benchmark) && each.given().contains(name))
                .map(each -> GivenParameters.whyLeftOut(benchmark, name, values)
                        .or(() -> new IdleParameters(each).why(name, values))).toList();
        return reasons.isEmpty() || reasons.contains(Optional.empty()) ? Optional.empty()
                : reasons.getFirst().filter(why -> !why.equals(GivenParameters.UNKNOWN)
                        || cases.stream().noneMatch(each -> each.params().containsKey(name)));
    }

    private static Optional<String> unusedPlaces(final BenchmarkCase in) {
        final Map<String, String> params = in.params();
        final String nodes = params.getOrDefault("nodes", "3");
        return !params.containsKey(Network.KEY) || !nodes.matches("[2-9]")
                || !new IdleParameters(in).hasOnlyVoters()
                        ? Optional.empty()
                        : NetworkFiles.find(params.get(Network.KEY))
                                .unusedPlaces(Integer.parseInt(nodes));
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
            notes.add("with -bs, JMH reports rates and times for a whole batch");
        }
        if (typed.getOperationsPerInvocation().hasValue()) {
            notes.add("-opi replaces the benchmark's own count of operations, so rates and average"
                    + " times are not per command");
        }
        return notes;
    }

    static boolean hasMemberProcesses(final List<BenchmarkCase> cases) {
        return cases.stream().anyMatch(each -> each.declaration().members().areProcesses());
    }

    static boolean concernsTheJvm(final Options typed) {
        return typed.getJvmArgs().hasValue() || typed.getJvmArgsAppend().hasValue()
                || typed.getJvmArgsPrepend().hasValue() || typed.getProfilers().stream()
                        .anyMatch(each -> !each.getKlass()
                                .equals(ElectionPhasesProfiler.class.getName()));
    }
}
