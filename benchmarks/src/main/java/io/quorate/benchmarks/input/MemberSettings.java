package io.quorate.benchmarks.input;

import io.quorate.detector.DetectorKind;
import io.quorate.detector.DetectorSettings;
import io.quorate.internal.aeron.driver.AeronOptions;
import io.quorate.internal.node.config.Settings;
import io.quorate.node.ConfigException;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.port.TransportException;
import io.quorate.results.run.Parameters;
import io.quorate.security.Keyring;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the members' settings among a benchmark's parameters, and has a member's parser check. */
public final class MemberSettings {
    public static final String LINK = "detector.link";
    /** Marks a member's setting whose name also belongs to a parameter with another meaning. */
    public static final String PREFIX = "member.";
    /** With the value {@code shared}, Aeron's media driver has a thread of its own. */
    public static final String DRIVER = "transport.aeron.threading";

    /** The settings that belong to one member of one cluster. */
    private static final Map<String, String> OF_ONE_MEMBER = Map.of(
            "cluster\\.id|member\\.(id|\\d+)|bootstrap|join",
            "a benchmark founds its own cluster, whose size is the parameter nodes",
            "directory|transport\\.aeron\\.directory",
            "a benchmark makes a new directory for each member, under the parameter dir if it has"
                    + " one",
            "seed", "each member gets a seed of its own, from the parameter seed if there is one",
            "hold-entries", "no entry of a benchmark fails",
            "metrics\\.address|transport\\.(listen|tcp\\.(listen|connect))",
            "a benchmark chooses a free address for each member",
            "security\\.keys?", "a benchmark makes its own keys; set only security");
    private static final String OF_PROCESSES =
            "security.*|transport\\..*|max-state|detector\\.link-unshare|lease\\.trust-clock";

    private MemberSettings() {
    }

    /** Returns the member's setting that a parameter stands for; empty if it stands for none. */
    public static Optional<String> keyOf(final String parameter) {
        return parameter.matches("window|seed") ? Optional.empty()
                : Optional.of(parameter.replaceFirst("^member\\.(?=window$|seed$)", ""))
                        .filter(Settings::isKnown);
    }

    /** Returns the names under which settings are parameters; {@code N} stands for a number. */
    public static List<String> names() {
        return Settings.ALL.stream().map(setting ->
                (setting.key().matches("window|seed") ? PREFIX : "") + setting.key())
                .toList();
    }

    /** Returns why no benchmark takes this setting; empty if some do. */
    public static Optional<String> whyNever(final String key) {
        return OF_ONE_MEMBER.entrySet().stream().filter(rule -> key.matches(rule.getKey()))
                .map(Map.Entry::getValue).findFirst();
    }

    /** Returns why such members cannot get a setting that their benchmark has no field for. */
    public static Optional<String> whyNot(final Members members, final String key,
            final String value) {
        final String pair = key + "=" + value;
        final String why;
        if (key.equals("shards")) {
            why = "it measures one Raft group; run Shards or ShardsFailover";
        } else if (members == Members.SIMULATED) {
            why = key.matches("heartbeat|detector|(election|check|phi|rtt).*") ? null
                    : "simulated members have only the settings of elections";
        } else if (members == Members.RIG && pair.equals(DRIVER + "=shared")) {
            why = null;
        } else if (members == Members.PROCESSES) {
            why = pair.matches("threading=inline|transport=(loopback|aeron-ipc)")
                    ? pair + " needs members in one JVM; run CommitThroughput or FailoverTime"
                    : pair.matches("(storage|durability)=memory")
                            ? "a process needs a directory; run CommitThroughput or FailoverTime"
                    : null;
        } else if (key.matches(OF_PROCESSES)) {
            why = "only members that are processes have it; run DeployedCommits or"
                    + " DeployedFailover";
        } else {
            why = members == Members.NODES && key.matches("transport|threading")
                    ? "its members always use aeron-udp, each on its own thread" : null;
        }
        return whyNever(key).or(() -> Optional.ofNullable(why));
    }

    /** Returns the settings among the parameters in force, as a member's file has them. */
    public static SortedMap<String, String> of(final Map<String, String> inForce) {
        final SortedMap<String, String> settings = new TreeMap<>();
        inForce.forEach((name, value) -> keyOf(name).ifPresent(key -> settings.put(key, value)));
        settings.remove(Parameters.CHECK_INTERVAL, Parameters.OFF);
        return settings;
    }

    /** Returns the names in a value of {@code detector}. */
    public static Stream<String> detectors(final String detector) {
        return Stream.of(detector.replaceFirst("^any\\((.*)\\)$", "$1").split("[,+]", -1))
                .map(String::strip);
    }

    /** Returns whether a value of {@code detector} names one that sends checks. */
    public static boolean hasChecks(final String detector) {
        return detectors(detector).anyMatch(name -> name.equals(DetectorKind.LEADER_CHECK.label())
                || name.equals(DetectorKind.RTT.label()));
    }

    /** Throws an {@link IllegalArgumentException} if a setting is given a value that it lacks. */
    public static void check(final String name, final String value) {
        final String plain = SettingsInForce.plain(name, value);
        try {
            if (!SettingsInForce.isRule(name, value)
                    && !(name.equals(Parameters.CHECK_INTERVAL) && plain.equals(Parameters.OFF))) {
                keyOf(name).ifPresent(key -> Settings.check(key, plain));
            }
        } catch (final ConfigException e) {
            final String range = value.replaceFirst("^(\\d+) ?(?:-|\\.\\.) ?(\\d+)(m?s)$",
                    "$1$3..$2$3");
            throw new IllegalArgumentException(
                    e.getMessage() + (range.equals(value) ? "" : "; write " + range), e);
        }
    }

    /**
     * Returns what the first of that many voters makes of these settings; its addresses and its
     * directory are not real.
     *
     * @throws IllegalArgumentException with that member's refusal
     */
    public static NodeConfig parse(final Map<String, String> settings, final int voters) {
        try {
            final NodeConfigBuilder builder = NodeConfig.builder().cluster(1).self(1)
                    .set("directory", "unused").security(Keyring.OFF);
            IntStream.rangeClosed(1, voters).forEach(id -> builder.member(id, "localhost:" + id));
            if (settings.containsKey("transport.client")
                    && !"tcp".equals(settings.get("transport"))) {
                builder.set("transport.tcp.port-offset", "1000");        // as processes have it
            }
            settings.forEach(builder::set);
            final NodeConfig config = builder.build();
            if (!config.wire().transport().equals("tcp")) {
                AeronOptions.parse(config.wire().options());
            }
            return config;
        } catch (final ConfigException | TransportException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Returns the longest time until a silent leader is suspected, in nanoseconds. */
    public static long detectionNsMax(final NodeConfig.Timing timing) {
        return Math.max(checksNs(timing), timing.electionTimeoutNsMax());
    }

    /** Returns the longest time until checks suspect a silent leader; 0 without checks. */
    public static long checksNs(final NodeConfig.Timing timing) {
        final DetectorSettings detector = timing.detection().detector();
        return detector.hasFollowerChecks()
                ? detector.checkRetries() * (detector.checkIntervalNs() + detector.checkTimeoutNs())
                : 0;
    }
}
