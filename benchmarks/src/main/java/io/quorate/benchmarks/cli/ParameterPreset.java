package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.input.MemberSettings;
import io.quorate.benchmarks.input.TomlFiles;
import io.quorate.benchmarks.input.TomlTable;
import io.quorate.internal.text.TypoSuggestion;
import io.quorate.node.ConfigException;
import io.quorate.results.network.Network;
import io.quorate.server.cli.BadInputException;
import java.io.File;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A named set of values for JMH parameters. It comes from this jar, from a TOML file or from a
 * member's file, or is typed as {@code key=value,key=value} or as {@code jvm=FLAGS}.
 *
 * @param name   for folders and tables; letters, digits, dots and dashes
 * @param params values by the parameter's name; several of one multiply
 * @param jvmFlags for the forks and their members
 * @param notes  on what its source has that is left out
 */
public record ParameterPreset(String name, SortedMap<String, List<String>> params,
        List<String> jvmFlags, List<String> notes) {
    /** The presets in this jar that describe a cluster. */
    public static final List<String> NAMES = List.of(
            "raft-default", "raft-fast", "es-default", "es-tight", "wan", "aeron-defaults",
            "etcd-defaults", "zookeeper-defaults", "paper-12-24", "paper-25-50", "paper-50-100",
            "paper-100-200", "paper-150-300", "paper-150-155", "paper-150-200", "three-regions");

    /** The presets in this jar that vary one parameter, for a curve. */
    static final List<String> CURVES = List.of("curve-nodes", "curve-payload", "curve-window",
            "curve-producers", "curve-link", "curve-length", "curve-load");

    /** The presets in this jar that change one setting of members that are processes. */
    private static final List<String> VARIANTS = List.of("no-offload", "keys", "driver-thread");

    private static final List<String> SHIPPED =
            Stream.of(NAMES, CURVES, VARIANTS, List.of("floor")).flatMap(List::stream)
                    .toList();
    private static final String JVM = "jvm=";

    private static final int LABEL_MAX = 100;

    public ParameterPreset {
        params = Collections.unmodifiableSortedMap(new TreeMap<>(params));
    }

    /** A preset of parameters alone. */
    public ParameterPreset(final String name, final SortedMap<String, List<String>> params) {
        this(name, params, List.of(), List.of());
    }

    /** Returns whether a word names a preset, or is written like one. */
    static boolean isOne(final String word) {
        return SHIPPED.contains(word) || word.contains("=") || TomlFiles.isToml(word)
                || MemberFile.isOne(word);
    }

    ParameterPreset named(final String other) {
        return new ParameterPreset(other, params, jvmFlags, notes);
    }

    /**
     * Finds a preset by its name or file, or parses typed values.
     *
     * @throws BadInputException if the input is invalid
     */
    public static ParameterPreset of(final String word) {
        if (SHIPPED.contains(word)) {
            return parse(word, TomlFiles.shipped("presets/" + word), "the preset " + word);
        }
        final boolean isList = word.matches("[\\w.-]+=.*") && !new File(word).exists();
        if (isList && word.startsWith(JVM)) {
            return ofFlags(word);
        }
        if (MemberFile.isOne(word) && !isList) {
            return MemberFile.read(Path.of(word));
        }
        if (TomlFiles.isToml(word) && !isList) {
            final Path file = Path.of(word);
            return new ParameterPreset(TomlFiles.label(file),
                    withPathsBeside(file, parse("", text(file), word).params));
        }
        if (word.contains("=")) {
            return typed(GivenParameters.withoutInnerCommas(word));
        }
        throw new BadInputException(word + " is not a preset, a .toml or .properties file, or a"
                + " list such as heartbeat=10ms,nodes=5; did you mean "
                + TypoSuggestion.to(word, SHIPPED)
                + "? Presets: " + String.join(", ", SHIPPED));
    }

    /** A file names the file of its network, and a server, relative to its own folder. */
    static SortedMap<String, List<String>> withPathsBeside(final Path file,
            final Map<String, List<String>> params) {
        final SortedMap<String, List<String>> resolved = new TreeMap<>(params);
        resolved.replaceAll((key, values) -> values.stream().map(value -> key.equals("server")
                || key.equals(Network.KEY) && TomlFiles.isToml(value)
                        ? file.resolveSibling(value).toString() : value).toList());
        return resolved;
    }

    private static ParameterPreset typed(final String word) {
        final SortedMap<String, List<String>> params =
                new TreeMap<>(GivenParameters.parse(List.of(word.split(",", -1))));
        params.forEach((key, values) -> {
            requireKnown(key, List.of());
            GivenParameters.requireValid(key, values);
        });
        return new ParameterPreset(label(word), params);
    }

    private static ParameterPreset ofFlags(final String word) {
        final List<String> flags = Stream.of(word.substring(JVM.length()).split("\\s+", -1))
                .filter(flag -> !flag.isEmpty()).toList();
        flags.stream().filter(flag -> !flag.startsWith("-") || flag.matches("-X.*,\\w[\\w.-]*=.*")
                && !flag.matches("-X(log|X:StartFlight).*")).forEach(flag -> {
                    throw new BadInputException("'" + flag + "' in " + word + " is not a JVM flag;"
                            + " separate flags by spaces, and set parameters with -p");
                });
        return new ParameterPreset(flags.isEmpty() ? "jvm-default" : label(word), new TreeMap<>(),
                flags, List.of());
    }

    /** Turns a text into the part of a folder's name. */
    static String label(final String text) {
        final String label = text.replaceAll("[^A-Za-z0-9.-]+", "-").replaceAll("-+", "-");
        return label.substring(0, Math.min(label.length(), LABEL_MAX));
    }

    static String text(final Path file) {
        try {
            return TomlFiles.read(file);
        } catch (final ConfigException e) {
            throw new BadInputException(e.getMessage(), e);
        }
    }

    static ParameterPreset parse(final String name, final String text, final String where) {
        final TomlTable table = TomlTable.parse("a configuration", where, text);
        final SortedMap<String, List<String>> params = new TreeMap<>(table.lists());
        params.forEach((key, values) -> {
            try {
                requireKnown(key, List.of());
                GivenParameters.requireValid(key, values);
            } catch (final BadInputException e) {
                throw table.wrongAt(key, e.getMessage());
            }
        });
        return new ParameterPreset(name, params);
    }

    /** Refuses a key that is no parameter of any benchmark, no setting, and none of the others. */
    static void requireKnown(final String key, final List<String> others) {
        final Set<String> known = BenchmarkCatalogue.paramNames();
        known.addAll(others);
        if (!known.contains(key) && MemberSettings.keyOf(key).isEmpty()) {
            known.addAll(MemberSettings.names());
            throw new BadInputException("there is no key " + key + "; did you mean "
                    + TypoSuggestion.to(key, known) + "? Keys are the parameters that \"quorate"
                    + " list NAME\" shows, and the settings of docs/reference/settings.md");
        }
    }

    /** Returns the single value of each parameter; throws if a parameter has several. */
    public SortedMap<String, String> single() {
        final SortedMap<String, String> single = new TreeMap<>();
        params.forEach((key, values) -> {
            if (values.size() > 1) {
                throw new BadInputException(name + ": " + key + " has several values, "
                        + String.join(", ", values) + "; only one is allowed here");
            }
            single.put(key, values.get(0));
        });
        return single;
    }
}
