package io.quorate.benchmarks.input;

import io.quorate.detector.DetectorKind;
import io.quorate.internal.node.config.Setting;
import io.quorate.internal.node.config.Settings;
import io.quorate.results.network.Network;
import io.quorate.results.run.Parameters;
import io.quorate.results.run.Quantity;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Completes the parameters of a benchmark to those that its members run with. It adds the
 * benchmark's defaults and a member's main ones, works out rules such as {@code 5..10 heartbeats},
 * and drops the settings of detectors that do not run. Its result passes through it unchanged.
 */
public final class SettingsInForce {
    /** The settings of failure detectors, and which detectors read each; the usual one first. */
    public static final Map<String, List<DetectorKind>> READERS = Map.of(
            Parameters.CHECK_INTERVAL, List.of(DetectorKind.LEADER_CHECK, DetectorKind.RTT),
            Parameters.CHECK_TIMEOUT, List.of(DetectorKind.LEADER_CHECK, DetectorKind.RTT),
            "check.retries", List.of(DetectorKind.LEADER_CHECK),
            "phi.threshold", List.of(DetectorKind.PHI),
            "phi.pause", List.of(DetectorKind.PHI),
            "rtt.losses", List.of(DetectorKind.RTT));

    private static final String OF_ELECTIONS = "heartbeat|election-timeout|detector|election";
    private static final String OF_MACHINES = "|detector.link|storage|durability|transport";
    private static final String NUMBER = "(\\d{1,6}(?:\\.\\d{1,3})?)";
    private static final Pattern RULE = Pattern.compile(NUMBER + "(?:\\.\\." + NUMBER
            + ")?(heartbeat|interval)s?(?:\\+(\\d{1,6}[mu]?s))?");
    /** With a member's own intervals of checks, a trial would last 33 s. */
    private static final String USUAL_CHECK_INTERVAL = "10ms";

    private final NavigableMap<String, String> params;

    private SettingsInForce(final Map<String, String> given) {
        params = new TreeMap<>(given);
        params.replaceAll((name, value) -> MemberSettings.keyOf(name).isPresent()
                || name.equals(Network.ROUND_TRIP) || name.equals("calm") ? plain(name, value)
                        : value);
    }

    /** Returns the parameters in force; unchanged if the benchmark starts no members. */
    public static SortedMap<String, String> of(final Declaration benchmark,
            final Map<String, String> given) {
        if (!benchmark.members().takeSettings()) {
            return new TreeMap<>(given);
        }
        final Map<String, String> defaults = new TreeMap<>(defaults(OF_ELECTIONS
                + (benchmark.members() == Members.SIMULATED ? "" : OF_MACHINES)));
        defaults.putAll(benchmark.settings());
        final SortedMap<String, String> params = of(defaults, given);
        if (benchmark.members() == Members.PROCESSES) {
            params.putIfAbsent("security", "off");
            params.putIfAbsent("transport.client", params.getOrDefault("clients", "0").equals("0")
                    || !params.containsKey("window") ? params.get("transport") : "tcp");
        }
        return params;
    }

    /** Returns the parameters in force where these are the defaults. */
    public static SortedMap<String, String> of(final Map<String, String> defaults,
            final Map<String, String> given) {
        final SettingsInForce all = new SettingsInForce(given);
        all.params.computeIfAbsent(Parameters.DETECTOR, _ -> impliedDetector(given.keySet()));
        defaults.forEach(all.params::putIfAbsent);
        all.settleDetectors();
        Stream.concat(Stream.of(Parameters.CHECK_INTERVAL), all.params.keySet().stream()).toList()
                .forEach(name -> all.params.computeIfPresent(name, all::workedOut));
        if (MemberSettings.hasChecks(all.params.get(Parameters.DETECTOR))) {
            all.params.putIfAbsent(Parameters.CHECK_TIMEOUT,
                    all.params.get(Parameters.TIMEOUT).replaceFirst("\\.\\..*", ""));
        }
        return all.params;
    }

    /** Returns a member's defaults of the settings whose keys match. */
    public static Map<String, String> defaults(final String keys) {
        return Settings.ALL.stream().filter(setting -> setting.key().matches(keys))
                .collect(Collectors.toMap(Setting::key, Setting::defaultText));
    }

    /** Returns whether a setting is given as a multiple of the heartbeat or the check interval. */
    public static boolean isRule(final String name, final String value) {
        return MemberSettings.keyOf(name).isPresent() && !name.equals(Parameters.HEARTBEAT)
                && RULE.matcher(value.replaceAll("\\s", "")).matches();
    }

    /** Spells a value without blanks and commas, and each duration in one way. */
    static String plain(final String name, final String value) {
        final String plain = Stream
                .of(value.replaceAll("\\s", "").replace(',', '+').split("\\.\\.", -1))
                .map(end -> Quantity.of(end)
                        .filter(time -> time.unit().equals(Quantity.MILLISECONDS))
                        .map(Quantity::toString).orElse(end))
                .collect(Collectors.joining(".."));
        return name.equals(Parameters.CHECK_INTERVAL) && plain.equals("0") ? Parameters.OFF : plain;
    }

    /** Returns the detector that reads these settings; null if they are none of a detector's. */
    private static String impliedDetector(final Set<String> given) {
        final List<List<DetectorKind>> readers =
                given.stream().filter(READERS::containsKey).map(READERS::get).toList();
        final List<DetectorKind> kinds = readers.stream()    // one that is needed anyway will do
                .map(each -> each.stream().filter(kind -> readers.contains(List.of(kind)))
                        .findFirst().orElse(each.getFirst()))
                .distinct().sorted().toList();
        return kinds.isEmpty() ? null : DetectorKind.label(kinds).replace(',', '+');
    }

    private void settleDetectors() {
        final boolean isOff = Parameters.OFF.equals(params.get(Parameters.CHECK_INTERVAL));
        final List<String> running = MemberSettings.detectors(params.getOrDefault(
                Parameters.DETECTOR, "")).filter(name -> !name.isEmpty()
                        && !(isOff && MemberSettings.hasChecks(name))).toList();
        params.put(Parameters.DETECTOR, running.isEmpty() ? DetectorKind.ELECTION_TIMEOUT.label()
                : running.size() == 1 ? running.getFirst()
                : "any(" + String.join("+", running) + ")");
        params.putIfAbsent(Parameters.CHECK_INTERVAL, USUAL_CHECK_INTERVAL);
        defaults("check.retries|phi.threshold|rtt.losses").forEach(params::putIfAbsent);
        READERS.forEach((name, readers) -> params.computeIfPresent(name, (_, value) ->
                readers.stream().anyMatch(kind -> running.contains(kind.label())) ? value : null));
        params.putIfAbsent(Parameters.CHECK_INTERVAL, Parameters.OFF);
    }

    /** Leaves a rule as it is if it has no duration to go by, so that it is refused later. */
    private String workedOut(final String name, final String value) {
        final Matcher rule = RULE.matcher(value);
        if (!isRule(name, value) || !rule.matches()) {
            return value;
        }
        final BigDecimal more = Quantity.of(Objects.requireNonNullElse(rule.group(4), "0"))
                .orElseThrow().amount();
        return Quantity.of(params.get(rule.group(3).equals(Parameters.HEARTBEAT)
                ? Parameters.HEARTBEAT : Parameters.CHECK_INTERVAL))
                .map(unit -> Stream.of(rule.group(1), rule.group(2)).filter(Objects::nonNull)
                        .map(times -> new Quantity(unit.amount().multiply(new BigDecimal(times))
                                .add(more), Quantity.MILLISECONDS).toString())
                        .collect(Collectors.joining("..")))
                .orElse(value);
    }
}
