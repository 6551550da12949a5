package io.quorate.benchmarks.input;

import io.quorate.detector.DetectorKind;
import io.quorate.detector.DetectorSettings;
import io.quorate.internal.aeron.driver.AeronOptions;
import io.quorate.internal.node.config.Settings;
import io.quorate.node.ConfigException;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.port.TransportException;
import io.quorate.results.run.Spellings;
import io.quorate.security.Keyring;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the members' settings among a benchmark's parameters, and has a member's parser check. */
public final class MemberSettings {
    public static final String HEARTBEAT = "heartbeat";
    public static final String DETECTOR = "detector";
    public static final String CHECK_INTERVAL = "check.interval";
    public static final String CHECK_TIMEOUT = "check.timeout";
    public static final String LINK = "detector.link";
    public static final String USUAL_CHECK_INTERVAL = "10ms";

    /** The settings of {@code examples/cluster-N.properties}. */
    public static final Map<String, String> OF_EXAMPLES = Map.of(HEARTBEAT, "50ms",
            Spellings.TIMEOUT, "500ms..1s", LINK, "tcp", "transport.tcp.port-offset", "1000");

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
        final String name = Spellings.name(parameter);
        return name.matches("window|seed") ? Optional.empty()
                : Optional.of(name.replaceFirst("^member\\.(?=window$|seed$)", ""))
                        .filter(Settings::isKnown);
    }

    /** Returns the names under which settings are parameters; {@code N} stands for a number. */
    public static List<String> names() {
        return Settings.ALL.stream().map(setting ->
                (setting.key().matches("window|seed") ? Spellings.PREFIX : "") + setting.key())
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

    /** Returns the settings of a benchmark's members: its defaults, and what is given. */
    public static SortedMap<String, String> of(final Declaration benchmark,
            final Map<String, String> params) {
        final Map<String, String> defaults =
                new TreeMap<>(benchmark.members() == Members.PROCESSES ? OF_EXAMPLES : Map.of());
        defaults.putAll(benchmark.settings());
        return of(defaults, params);
    }

    /**
     * Returns these defaults, and over them the settings among the parameters. A member's own
     * intervals of checks would make a trial last 33 s, so they have other defaults here. With a
     * check interval of 0, the detectors that send checks are left out.
     */
    public static SortedMap<String, String> of(final Map<String, String> defaults,
            final Map<String, String> params) {
        final SortedMap<String, String> settings = new TreeMap<>(defaults);
        Spellings.ofMember(withBothTimeouts(params, defaults)).forEach((name, value) ->
                keyOf(name).ifPresent(key -> settings.put(key, value)));
        if (settings.remove(CHECK_INTERVAL, "0")) {
            settings.computeIfPresent(DETECTOR, (key, named) -> withoutChecks(named));
        }
        if (hasChecks(settings.getOrDefault(DETECTOR, ""))) {
            settings.putIfAbsent(CHECK_INTERVAL, USUAL_CHECK_INTERVAL);
            settings.putIfAbsent(CHECK_TIMEOUT, timeoutIn(settings).replaceFirst("\\.\\..*", ""));
        }
        return settings;
    }

    /** Returns the parameters; if they have one end of the election timeout, with the other. */
    public static Map<String, String> withBothTimeouts(final Map<String, String> params,
            final Map<String, String> defaults) {
        final Map<String, String> whole = new TreeMap<>(params);
        if (whole.containsKey(Spellings.TIMEOUT_MIN) || whole.containsKey(Spellings.TIMEOUT_MAX)) {
            Spellings.asFields(Spellings.TIMEOUT, timeoutIn(defaults)).forEach(whole::putIfAbsent);
        }
        return whole;
    }

    /** Returns the election timeout of members with these settings. */
    public static String timeoutIn(final Map<String, String> settings) {
        return settings.getOrDefault(Spellings.TIMEOUT, Settings.ELECTION_TIMEOUT.defaultText());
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

    private static String withoutChecks(final String detector) {
        final String others = detectors(detector).filter(name -> !hasChecks(name))
                .collect(Collectors.joining(","));
        return others.isEmpty() ? DetectorKind.ELECTION_TIMEOUT.label() : "any(" + others + ")";
    }

    /** Returns whether a check interval turns the checks off. */
    public static boolean isNoInterval(final String value) {
        return value.matches("0([num]?s|m|min|h)?");
    }

    /** Throws an {@link IllegalArgumentException} if the value is out of the setting's range. */
    public static void check(final String key, final String value) {
        try {
            if (!key.equals(CHECK_INTERVAL) || !isNoInterval(value)) {
                Settings.check(key, value);
            }
        } catch (final ConfigException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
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
        final DetectorSettings detector = timing.detection().detector();
        final long checksNs = detector.hasFollowerChecks()
                ? detector.checkRetries() * (detector.checkIntervalNs() + detector.checkTimeoutNs())
                : 0;
        return Math.max(checksNs, timing.electionTimeoutNsMax());
    }
}
