package io.quorate.results.run;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The ways to write a member's setting as a parameter of JMH.
 *
 * <p>JMH hands a benchmark only the parameters that it declares. Some benchmarks declare a field
 * for a setting, such as {@code heartbeatMs}, and a run records the setting under that name. All
 * other settings travel in the one parameter {@value #SETTINGS}, and are recorded under their own.
 */
public final class Spellings {
    /** The parameter whose value is a list such as {@code heartbeat=5ms check.interval=20ms}. */
    public static final String SETTINGS = "settings";
    /** Marks a member's setting whose name also belongs to a parameter with another meaning. */
    public static final String PREFIX = "member.";
    public static final String TIMEOUT = "election-timeout";
    public static final String TIMEOUT_MIN = "electionTimeoutMinMs";
    public static final String TIMEOUT_MAX = "electionTimeoutMaxMs";

    /** Parameters with values of their own, and the setting that replaces each if it is given. */
    public static final Map<String, String> OVERRIDDEN_BY = Map.of(
            "driver", "transport.aeron.threading", "clientTransport", "transport.client");

    private static final String EVIDENCE = "evidence";
    private static final Map<String, String> SETTING_OF_FIELD = Map.of(
            "heartbeatMs", "heartbeat", TIMEOUT_MIN, TIMEOUT, TIMEOUT_MAX, TIMEOUT,
            "checkIntervalMs", "check.interval", "checkTimeoutMs", "check.timeout",
            "checkRetries", "check.retries", "phiThreshold", "phi.threshold",
            "rttLosses", "rtt.losses", EVIDENCE, "detector.link");
    private static final Map<String, String> LINK_OF_EVIDENCE =
            Map.of("timeout", "none", "connection", "tcp");
    private static final Map<String, String> EVIDENCE_OF_LINK =
            Map.of("none", "timeout", "tcp", "connection");

    private Spellings() {
    }

    /** Returns whether a parameter is a field that stands for a setting of another name. */
    public static boolean isField(final String parameter) {
        return SETTING_OF_FIELD.containsKey(parameter);
    }

    /** Returns whether one parameter replaces the other, which two ends of a range do not. */
    public static boolean isSame(final String one, final String other) {
        return one.equals(other) || other.equals(OVERRIDDEN_BY.get(one))
                || one.equals(OVERRIDDEN_BY.get(other))
                || name(one).equals(name(other)) && !(isField(one) && isField(other));
    }

    /** Returns the setting that a parameter stands for, or else the parameter's own name. */
    public static String name(final String parameter) {
        return parameter.matches("member\\.(?!(window|seed|id|\\d+)$).+")
                ? parameter.substring(PREFIX.length())
                : SETTING_OF_FIELD.getOrDefault(parameter, parameter);
    }

    /**
     * Returns the parameters with each setting as a member's file has it. A setting replaces the
     * field that stands for it.
     */
    public static SortedMap<String, String> ofMember(final Map<String, String> params) {
        final SortedMap<String, String> named = new TreeMap<>();
        params.forEach((key, value) -> {
            if (!SETTING_OF_FIELD.containsKey(key)) {
                named.put(name(key), value);
            } else if (!name(key).equals(TIMEOUT)) {
                named.putIfAbsent(name(key), key.endsWith("Ms") ? duration(value)
                        : key.equals(EVIDENCE) ? LINK_OF_EVIDENCE.getOrDefault(value, value)
                        : value);
            } else if (params.containsKey(TIMEOUT_MIN) && params.containsKey(TIMEOUT_MAX)) {
                named.putIfAbsent(TIMEOUT, duration(params.get(TIMEOUT_MIN)) + ".."
                        + duration(params.get(TIMEOUT_MAX)));
            } else {
                named.put(key, value);
            }
        });
        return named;
    }

    private static String duration(final String millis) {
        return Quantity.of(millis).filter(number -> number.unit().isEmpty()).map(number -> {
            final BigDecimal amount = number.amount().stripTrailingZeros();
            return amount.signum() == 0 ? "0"
                    : amount.scale() > 3 ? amount.movePointRight(6).toBigInteger() + "ns"
                    : amount.scale() > 0 ? amount.movePointRight(3).toBigInteger() + "us"
                    : amount.scale() > -3 ? amount.toBigInteger() + "ms"
                    : amount.movePointLeft(3).toBigInteger() + "s";
        }).orElse(millis + "ms");
    }

    /** Returns the fields that stand for a valid setting, with their values; often none. */
    public static Map<String, String> asFields(final String setting, final String value) {
        if (setting.equals(TIMEOUT)) {
            final String[] ends = value.split("\\.\\.", 2);
            return Map.of(TIMEOUT_MIN, millis(ends[0]), TIMEOUT_MAX, millis(ends[ends.length - 1]));
        }
        return SETTING_OF_FIELD.keySet().stream().filter(field -> name(field).equals(setting))
                .collect(Collectors.toMap(field -> field, field -> field.endsWith("Ms")
                        ? millis(value)
                        : field.equals(EVIDENCE) ? EVIDENCE_OF_LINK.getOrDefault(value, value)
                        : value));
    }

    private static String millis(final String duration) {
        return Quantity.of(duration).map(Quantity::digits).orElse(duration);
    }

    /** Spells {@code any(a,b)} as {@code any(a+b)}, for a text whose commas separate values. */
    public static String withoutInnerCommas(final String text) {
        return text.replaceAll("(?<=any\\([^()]{1,500}),\\s*", "+");
    }

    /** Returns the value of {@value #SETTINGS} for these settings, whose values have no blanks. */
    public static String pack(final Map<String, String> settings) {
        return Series.text(new TreeMap<>(settings));
    }

    /** Returns the settings in a value of {@value #SETTINGS}; one without a value gets "". */
    public static Map<String, String> unpack(final String packed) {
        final Map<String, String> settings = new LinkedHashMap<>();
        for (final String word : packed.split("\\s+", -1)) {
            final String[] pair = word.split("=", 2);
            if (!word.isEmpty()) {
                settings.put(pair[0].matches("window|seed") ? PREFIX + pair[0] : pair[0],
                        pair.length == 2 ? pair[1] : "");
            }
        }
        return settings;
    }

    /** Returns JMH's parameters, with each setting in its field, or else as one of its own. */
    public static SortedMap<String, String> unpacked(final Map<String, String> ofJmh) {
        final SortedMap<String, String> params = new TreeMap<>(ofJmh);
        params.remove(SETTINGS);
        unpack(ofJmh.getOrDefault(SETTINGS, "")).forEach((name, value) -> {
            final Map<String, String> fields = asFields(name, value);
            params.putAll(!fields.isEmpty() && params.keySet().containsAll(fields.keySet()) ? fields
                    : Map.of(name, value));
        });
        return params;
    }
}
