package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.ParameterRanges;
import io.quorate.benchmarks.input.Declaration;
import io.quorate.benchmarks.input.Measures.Trait;
import io.quorate.benchmarks.input.MemberSettings;
import io.quorate.benchmarks.input.Members;
import io.quorate.benchmarks.input.SettingsInForce;
import io.quorate.benchmarks.network.NetworkFiles;
import io.quorate.results.Links;
import io.quorate.results.network.Network;
import io.quorate.results.run.Parameters;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Knows where a parameter that a benchmark takes does not reach what that benchmark times. */
final class IdleParameters {
    private final Declaration benchmark;
    private final Map<String, String> params;

    IdleParameters(final BenchmarkCase of) {
        benchmark = of.declaration();
        params = benchmark.members() == Members.UNKNOWN ? Map.of() : of.params();
    }

    /** Returns why a parameter with these values is idle, as words to follow the benchmark. */
    Optional<String> why(final String name, final List<String> values) {
        if (benchmark.ignores(name)) {
            return Optional.of(", whose timed part does not depend on that");
        }
        if (SettingsInForce.READERS.containsKey(name)) {
            return values.stream().allMatch(value -> value.matches("off|0"))
                    && name.equals(Parameters.CHECK_INTERVAL) ? Optional.empty() : unread(name);
        }
        if (name.startsWith("transport.aeron.")) {
            return with("transport", kind -> !kind.startsWith("aeron-"));
        }
        if (name.startsWith("election.")) {
            return with("election", kind -> !kind.equals("back-off"));
        }
        return switch (name) {
            case Parameters.DETECTOR -> withoutDetection();
            case Parameters.HEARTBEAT, Parameters.TIMEOUT -> withReportedCrash();
            case MemberSettings.LINK -> withoutCrash();
            case Network.KEY, Network.ROUND_TRIP -> alone().filter(why -> !hasDistantClient());
            case "dir", "segment", "health.probe" -> with("storage", "memory"::equals);
            case Links.KEY -> benchmark.members() == Members.PROCESSES ? Optional.empty()
                    : with("transport", kind -> !kind.equals("aeron-udp"))
                            .or(() -> alone().filter(why -> !hasNetworkClient()));
            case "transport.client" -> withOwnClients();
            case "window" -> withOwnClients().filter(why -> !values.equals(List.of("1")));
            case "payload" ->
                with("warm", "none"::equals).filter(why -> !params.containsKey("rate"));
            case "idle" -> with("threading", "inline"::equals);
            case "security.clients" -> with("security", "off"::equals);
            case "lease", "lease.trust-clock" -> params.containsKey("promise")
                    || params.containsKey("level") ? Optional.empty()
                            : Optional.of(" without a promise");
            default -> Optional.empty();
        };
    }

    private Optional<String> withOwnClients() {
        return with("clients", count -> ParameterRanges.hasIndependentClients(params))
                .map(why -> why + ", which connect by TCP and have one request each");
    }

    private Optional<String> unread(final String name) {
        return with(Parameters.DETECTOR, detector -> MemberSettings.detectors(detector)
                .noneMatch(named -> SettingsInForce.READERS.get(name).stream()
                        .anyMatch(kind -> kind.label().equals(named))))
                .or(this::withoutDetection).or(this::alone);
    }

    /** No detector decides if there is no leader, if it resigns, or if its links end first. */
    private Optional<String> withoutDetection() {
        return with("cause", "cold-start"::equals).or(() -> with("fault", "transfer"::equals))
                .or(this::withReportedCrash);
    }

    private Optional<String> withReportedCrash() {
        return with(MemberSettings.LINK, "tcp"::equals)
                .filter(why -> benchmark.has(Trait.STOPS_LEADER) && withoutCrash().isEmpty())
                .map(why -> " after a crash, which detector.link=tcp reports at once");
    }

    private Optional<String> withoutCrash() {
        return with("cause", cause -> !cause.equals("crash"))
                .or(() -> with("fault", fault -> !fault.matches("crash|kill9")));
    }

    private boolean hasNetworkClient() {
        return "network".equals(params.get("client")) || benchmark.members().areProcesses();
    }

    private boolean hasDistantClient() {
        return hasNetworkClient() && !NetworkFiles.of(params).client().isEmpty();
    }

    /** A member without observers or spares sends nothing to another. */
    private Optional<String> alone() {
        return with("nodes", "1"::equals).filter(why -> hasOnlyVoters());
    }

    boolean hasOnlyVoters() {
        return !benchmark.has(Trait.ADDS_MEMBER)
                && params.getOrDefault("observers", "0").equals("0")
                && !"observer".equals(params.get("member"));
    }

    private Optional<String> with(final String other, final Predicate<String> makesIdle) {
        return Optional.ofNullable(params.get(other)).filter(makesIdle)
                .map(value -> " with " + other + "=" + value);
    }
}
