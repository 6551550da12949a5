package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.network.NetworkFiles;
import io.quorate.benchmarks.profile.ElectionPhasesProfiler;
import io.quorate.detector.DetectorKind;
import io.quorate.results.Links;
import io.quorate.results.network.Network;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.options.Options;

/** Makes the parameters that a user gives take effect, or says where they have none. */
final class ParameterEffects {
    static final String DETECTOR = "detector";
    static final String CHECK_INTERVAL = "checkIntervalMs";
    static final String ONLY_THE_CLIENT = "JVM flags and profilers apply only to the client's JVM,"
            + " which is the one that the run records; members that run as separate processes keep"
            + " their own flags";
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
        final Stream<String> unplaced = !given.containsKey(Network.KEY) ? Stream.empty()
                : cases.stream().flatMap(each -> unusedPlaces(each).stream()).distinct();
        final Stream<String> relayed = cases.stream().filter(PlannedNetwork::isRelayed).limit(1)
                .map(any -> PlannedNetwork.LABORATORY);
        final Stream<String> general = Stream.concat(Stream.concat(unchecked, unplaced), relayed);
        return Stream.concat(general, idle.entrySet().stream().map(each ->
                String.join(", ", each.getValue())
                + (each.getValue().size() == 1 ? " has" : " have") + " no effect in "
                + each.getKey())).toList();
    }

    private static Optional<String> unusedPlaces(final BenchmarkCase in) {
        final Map<String, String> params = in.params();
        final String nodes = params.getOrDefault("nodes", "3");
        final boolean hasOnlyVoters = params.getOrDefault("observers", "0").equals("0")
                && !"observer".equals(params.get("member"))
                && !BenchmarkCatalogue.shortName(in.benchmark()).startsWith("MembershipChange");
        return !params.containsKey(Network.KEY) || !nodes.matches("[2-9]") || !hasOnlyVoters
                ? Optional.empty()
                : NetworkFiles.find(params.get(Network.KEY)).unusedPlaces(Integer.parseInt(nodes));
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
            notes.add("with -bs, JMH reports rates and times for a whole batch");
        }
        if (typed.getOperationsPerInvocation().hasValue()) {
            notes.add("-opi replaces the benchmark's own count of operations, so rates and average"
                    + " times are not per command");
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

    /** Knows where a parameter that a benchmark has does not reach what that benchmark times. */
    static final class IdleParameters {
        /**
         * The parameters of failure detectors, and which detectors read each; the usual one first.
         */
        static final Map<String, List<DetectorKind>> READERS = Map.of(
                "checkIntervalMs", List.of(DetectorKind.LEADER_CHECK, DetectorKind.RTT),
                "checkTimeoutMs", List.of(DetectorKind.LEADER_CHECK, DetectorKind.RTT),
                "checkRetries", List.of(DetectorKind.LEADER_CHECK),
                "phiThreshold", List.of(DetectorKind.PHI),
                "rttLosses", List.of(DetectorKind.RTT));

        /** By benchmark. Most are baselines, which share the parameters of their class. */
        private static final Map<String, Set<String>> UNUSED = Map.of(
                "CatchUp.baseline", Set.of("behind"),
                "CoreStep.append", Set.of("batch", "nodes"),
                "Frame.decodeHead", Set.of("payload"),
                "Frame.encodeHead", Set.of("payload"),
                "Harness.bare", Set.of("payload"),
                "Harness.recorded", Set.of("payload"),
                "Log.writeRunAndCopy", Set.of("storage"),
                "Read.read", Set.of("dir", "durability"),
                "SnapshotFile.copy", Set.of("storage"),
                "TermLookup.array", Set.of("terms"));

        private final String benchmark;
        private final Map<String, String> params;

        /** For a benchmark, by its short name, and all its parameters. */
        IdleParameters(final String benchmark, final Map<String, String> params) {
            this.benchmark = benchmark;
            this.params = params;
        }

        /** Returns why a parameter is idle, as words to follow the benchmark's name; or nothing. */
        Optional<String> why(final String name) {
            if (UNUSED.getOrDefault(benchmark, Set.of()).contains(name)) {
                return Optional.of(", whose timed part does not depend on that");
            }
            if (READERS.containsKey(name)) {
                return with("detector", detector -> READERS.get(name).stream()
                        .noneMatch(kind -> detector.contains(kind.label())))
                        .or(() -> withoutChecks().filter(why -> !name.equals("phiThreshold")))
                        .or(this::withoutDetection).or(this::alone);
            }
            return switch (name) {
                case "detector" -> withoutDetection();
                case "evidence" -> withoutCrash();
                case Network.KEY, Network.ROUND_TRIP -> alone().filter(why -> !hasDistantClient());
                case "dir" -> with("storage", "memory"::equals);
                case Links.KEY -> with("transport", kind -> !kind.equals("aeron-udp"))
                        .filter(why -> !benchmark.startsWith("Deployed"))
                        .or(() -> alone().filter(why -> params.containsKey("storage")
                                && !"network".equals(params.get("client"))));
                case "driver" -> with("transport", kind -> !kind.startsWith("aeron-"));
                case "clientTransport" -> with("transport", "tcp"::equals);
                case "payload" -> with("warm", "none"::equals)
                        .filter(why -> benchmark.startsWith("ElectionLatency"));
                default -> Optional.empty();
            };
        }

        /** No detector decides if there is no leader, if it resigns, or if its links end first. */
        private Optional<String> withoutDetection() {
            return with("cause", "cold-start"::equals).or(() -> with("fault", "transfer"::equals))
                    .or(() -> with("evidence", "connection"::equals)
                            .filter(why -> withoutCrash().isEmpty()));
        }

        private Optional<String> withoutChecks() {
            return with(ParameterEffects.CHECK_INTERVAL, "0"::equals);
        }

        private Optional<String> withoutCrash() {
            return with("cause", cause -> !cause.equals("crash"))
                    .or(() -> with("fault", fault -> !fault.equals("crash")));
        }

        private boolean hasDistantClient() {
            return ("network".equals(params.get("client")) || benchmark.startsWith("Deployed"))
                    && !NetworkFiles.of(params).client().isEmpty();
        }

        /** A member without observers or spares sends nothing to another. */
        private Optional<String> alone() {
            return with("nodes", "1"::equals)
                    .filter(why -> !benchmark.startsWith("MembershipChange")
                            && params.getOrDefault("observers", "0").equals("0")
                            && !"observer".equals(params.get("member")));
        }

        private Optional<String> with(final String other, final Predicate<String> makesIdle) {
            return Optional.ofNullable(params.get(other)).filter(makesIdle)
                    .map(value -> " with " + other + "=" + value);
        }
    }
}
