package io.quorate.benchmarks.input;

import io.quorate.results.Links;
import io.quorate.results.network.Network;
import io.quorate.results.run.PeerSeries;
import io.quorate.results.run.Spellings;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.openjdk.jmh.infra.BenchmarkParams;

/** Converts a benchmark's JMH parameters to a map and to a file name. */
public final class JmhParamsConverter {
    /**
     * Parameters that older recorded runs don't have, with the values that those runs used. A name
     * leaves out parameters with these values, so that it stays the same as in those runs.
     */
    public static final Map<String, String> ADDED_LATER = Map.ofEntries(
            Map.entry("roundTripMs", "0"), Map.entry("client", "in-process"),
            Map.entry("legs", "2"), Map.entry("breakers", "off"),
            Map.entry("evidence", "timeout"), Map.entry("batch", "64"),
            Map.entry("driver", "auto"), Map.entry("layout", PeerSeries.ONLY_LAYOUT),
            Map.entry("clientTransport", "same"), Map.entry("idleClients", "0"),
            Map.entry("clients", "0"),
            Map.entry("calmMs", "0"),
            Map.entry(Network.KEY, Network.NONE.name()));

    private static final String DIR = "dir";

    private JmhParamsConverter() {
    }

    /** The parameters by name, in the order of their names; each setting is one of its own. */
    public static Map<String, String> of(final BenchmarkParams params) {
        final Map<String, String> map = new TreeMap<>();
        params.getParamsKeys().forEach(key -> map.put(key, params.getParam(key)));
        return Spellings.unpacked(map);
    }

    /** A file name that differs for any two sets of parameters. */
    public static String name(final String prefix, final Map<String, String> params) {
        return prefix + new TreeMap<>(params).entrySet().stream()
                .filter(param -> !param.getValue().equals(unnamed(param.getKey())))
                .map(param -> "_" + param.getKey() + "=" + inName(param.getKey(), param.getValue()))
                .collect(Collectors.joining());
    }

    /** Returns the value of a parameter that names leave out; null if there is none. */
    private static String unnamed(final String key) {
        return switch (key) {
            case DIR -> "";
            case Links.KEY -> Links.LOOPBACK.label();
            default -> ADDED_LATER.get(key);
        };
    }

    /** Returns the current and the former file name for these parameters. */
    public static List<String> recordedNames(final String prefix,
            final Map<String, String> params) {
        final Map<String, String> earlier = new TreeMap<>(params);
        earlier.remove(DIR);
        return List.of(name(prefix, params), name(prefix, earlier));
    }

    /**
     * A value as part of a file name: a hash if it is a directory, is long, or has special
     * characters.
     */
    private static String inName(final String key, final String value) {
        return !key.equals(DIR) && value.matches("[A-Za-z0-9._=/-]{0,100}")
                ? value.replace('/', '-') : HexFormat.of().toHexDigits(value.hashCode(), 6);
    }
}
