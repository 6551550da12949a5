package io.quorate.benchmarks.input;

import io.quorate.results.network.Network;
import io.quorate.results.run.Parameters;
import io.quorate.results.run.Series;
import java.util.HexFormat;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * Converts between the parameters that a run records and those that JMH hands to a benchmark. JMH
 * needs a Java name for each, and passes on only those that a benchmark declares. So the settings
 * of members travel in the one parameter {@value #SETTINGS}.
 */
public final class JmhParamsConverter {
    /** The parameter whose value is a list such as {@code heartbeat=5ms check.interval=20ms}. */
    public static final String SETTINGS = "settings";

    private static final Map<String, String> NAME_OF_FIELD =
            Map.of("roundTrip", Network.ROUND_TRIP, "electionTimeout", Parameters.TIMEOUT);
    private static final String DIR = "dir";

    private JmhParamsConverter() {
    }

    /** Returns the parameters that are in force in a fork; each setting is one of its own. */
    public static SortedMap<String, String> of(final BenchmarkParams params) {
        return of(params.getBenchmark(), params.getParamsKeys().stream()
                .collect(Collectors.toMap(field -> field, params::getParam)));
    }

    /** Does the same for the values of a benchmark's fields. */
    public static SortedMap<String, String> of(final String benchmark,
            final Map<String, String> fields) {
        final SortedMap<String, String> params = new TreeMap<>();
        fields.forEach((field, value) -> params.put(nameOf(benchmark, field), value));
        final Declaration declared = Declaration.of(benchmark);
        if (declared.members().takeSettings() && params.containsKey(SETTINGS)) {
            params.putAll(Parameters.parse(params.remove(SETTINGS)));
        }
        return SettingsInForce.of(declared, params);
    }

    /** Returns the name of the parameter that a benchmark's field holds. */
    public static String nameOf(final String benchmark, final String field) {
        return Series.isOurs(benchmark) ? NAME_OF_FIELD.getOrDefault(field, field) : field;
    }

    /** Returns a name that differs for any two sets of parameters, and is fit for a file. */
    public static String name(final String prefix, final Map<String, String> params) {
        return prefix + new TreeMap<>(params).entrySet().stream()
                .filter(param -> !param.getValue().isEmpty())
                .map(param -> "_" + param.getKey() + "=" + inName(param.getKey(), param.getValue()))
                .collect(Collectors.joining());
    }

    /** Hashes a directory, and a value that is long or has special characters. */
    private static String inName(final String key, final String value) {
        return !key.equals(DIR) && value.matches("[A-Za-z0-9._=/-]{0,100}")
                ? value.replace('/', '-') : HexFormat.of().toHexDigits(value.hashCode(), 6);
    }
}
