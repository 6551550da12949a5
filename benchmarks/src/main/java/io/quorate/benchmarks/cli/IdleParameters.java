package io.quorate.benchmarks.cli;

import io.quorate.detector.DetectorKind;
import io.quorate.results.Links;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Knows where a parameter that a benchmark has does not reach what that benchmark times. */
final class IdleParameters {
    /** The parameters of failure detectors, and which detectors read each; the usual one first. */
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
            case "roundTripMs" -> alone();
            case "dir" -> with("storage", "memory"::equals);
            case Links.KEY -> with("transport", kind -> !kind.equals("aeron-udp"))
                    .or(() -> alone().filter(why -> params.containsKey("transport")
                            && !"network".equals(params.get("client"))));
            case "driver" -> with("transport", "loopback"::equals);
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

    /** A member without observers or spares sends nothing to another. */
    private Optional<String> alone() {
        return with("nodes", "1"::equals).filter(why -> !benchmark.startsWith("MembershipChange")
                && params.getOrDefault("observers", "0").equals("0")
                && !"observer".equals(params.get("member")));
    }

    private Optional<String> with(final String other, final Predicate<String> makesIdle) {
        return Optional.ofNullable(params.get(other)).filter(makesIdle)
                .map(value -> " with " + other + "=" + value);
    }
}
