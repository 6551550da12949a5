package io.quorate.benchmarks.cli;

import io.quorate.detector.DetectorKind;
import io.quorate.results.Links;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Makes the parameters that a user gives take effect, or says where they have none. */
final class ParameterEffects {
    static final String DETECTOR = "detector";

    /** The parameters that only one failure detector reads. */
    private static final Map<String, DetectorKind> OF_A_DETECTOR = Map.of(
            "checkIntervalMs", DetectorKind.LEADER_CHECK,
            "checkTimeoutMs", DetectorKind.LEADER_CHECK,
            "checkRetries", DetectorKind.LEADER_CHECK,
            "phiThreshold", DetectorKind.PHI,
            "rttLosses", DetectorKind.RTT);

    private ParameterEffects() {
    }

    /** Returns the detector that these parameters belong to, unless they name one themselves. */
    static Optional<String> impliedDetector(final Collection<String> given) {
        final List<DetectorKind> kinds = given.stream().filter(OF_A_DETECTOR::containsKey)
                .map(OF_A_DETECTOR::get).distinct().sorted().toList();
        return kinds.isEmpty() || given.contains(DETECTOR) ? Optional.empty()
                : Optional.of(DetectorKind.label(kinds).replace(',', '+'));
    }

    /** Returns the sentence that tells of an {@link #impliedDetector}. */
    static String selection(final Collection<String> given, final String detector) {
        return "running with " + DETECTOR + "=" + detector + ", as only that reads "
                + given.stream().filter(OF_A_DETECTOR::containsKey).sorted()
                        .collect(Collectors.joining(", "));
    }

    /** Returns whether a value of the parameter {@code detector} has leader checks. */
    static boolean hasChecks(final String detector) {
        return detector.contains(DetectorKind.LEADER_CHECK.label());
    }

    /** Returns a sentence for each benchmark and reason for which a given parameter is idle. */
    static List<String> notes(final List<BenchmarkCase> cases, final Collection<String> given) {
        final Map<String, Set<String>> idle = new LinkedHashMap<>();
        for (final BenchmarkCase each : cases) {
            given.forEach(name -> whyIdle(name, each.params()).ifPresent(why -> idle
                    .computeIfAbsent(BenchmarkCatalogue.shortName(each.benchmark()) + why,
                            where -> new TreeSet<>())
                    .add(name)));
        }
        return idle.entrySet().stream().map(each -> String.join(", ", each.getValue())
                + (each.getValue().size() == 1 ? " has" : " have") + " no effect in "
                + each.getKey()).toList();
    }

    private static Optional<String> whyIdle(final String name, final Map<String, String> params) {
        if (!params.containsKey(name)) {
            final boolean isImplied =
                    name.equals(DETECTOR) && params.containsKey("checkIntervalMs");
            return isImplied ? Optional.empty() : Optional.of(", which has no such parameter");
        }
        if (OF_A_DETECTOR.containsKey(name)) {
            return ifIt(params, DETECTOR, kind -> !kind.contains(OF_A_DETECTOR.get(name).label()));
        }
        return switch (name) {
            case "dir" -> ifIt(params, "storage", "memory"::equals);
            case Links.KEY -> ifIt(params, "transport", kind -> !kind.equals("aeron-udp"));
            case "driver" -> ifIt(params, "transport", "loopback"::equals);
            default -> Optional.empty();
        };
    }

    private static Optional<String> ifIt(final Map<String, String> params, final String other,
            final Predicate<String> makesIdle) {
        return Optional.ofNullable(params.get(other)).filter(makesIdle)
                .map(value -> " with " + other + "=" + value);
    }
}
