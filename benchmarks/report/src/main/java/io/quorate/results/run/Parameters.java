package io.quorate.results.run;

import io.quorate.results.network.Network;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints and parses sets of parameters, and finds those that tell them apart. */
public final class Parameters {
    public static final String HEARTBEAT = "heartbeat";
    public static final String TIMEOUT = "election-timeout";
    public static final String DETECTOR = "detector";
    public static final String CHECK_INTERVAL = "check.interval";
    public static final String CHECK_TIMEOUT = "check.timeout";
    /** The value of {@value #CHECK_INTERVAL} without leader checks. */
    public static final String OFF = "off";

    private static final int BRIEF_LETTERS = 24;

    private Parameters() {
    }

    /** Formats parameters as {@code name=value}, separated by spaces. */
    public static String text(final Map<String, String> params) {
        return params.entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
    }

    /** Parses {@link #text}; a name without a value gets the empty one. */
    public static Map<String, String> parse(final String text) {
        final Map<String, String> params = new LinkedHashMap<>();
        Stream.of(text.split("\\s+", -1)).filter(word -> !word.isEmpty())
                .map(word -> word.split("=", 2))
                .forEach(pair -> params.put(pair[0], pair.length == 2 ? pair[1] : ""));
        return params;
    }

    /** Returns the names whose values differ among these sets of parameters. */
    public static Set<String> varying(final List<? extends Map<String, String>> params) {
        final Set<String> names = new TreeSet<>();
        params.forEach(each -> names.addAll(each.keySet()));
        names.removeIf(name -> params.stream()
                .map(each -> each.getOrDefault(name, "")).distinct().count() == 1);
        return names;
    }

    /** Returns the values of the named parameters. */
    public static SortedMap<String, String> only(final Collection<String> names,
            final Map<String, String> params) {
        final SortedMap<String, String> some = new TreeMap<>(params);
        some.keySet().retainAll(names);
        return some;
    }

    /** Shortens a long value, such as a whole network, to its name or its end. */
    public static String brief(final String value) {
        return Network.parse(value).map(Network::name).orElse(value.length() <= BRIEF_LETTERS
                ? value : ".." + value.substring(value.length() - BRIEF_LETTERS + 2));
    }
}
