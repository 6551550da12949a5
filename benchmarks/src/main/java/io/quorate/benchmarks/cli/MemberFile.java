package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.input.MemberSettings;
import io.quorate.benchmarks.input.SettingsInForce;
import io.quorate.internal.node.config.Settings;
import io.quorate.internal.node.config.SettingsFile;
import io.quorate.node.ConfigException;
import io.quorate.results.run.Parameters;
import io.quorate.server.cli.BadInputException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads a member's own file as the parameters of benchmarks. */
final class MemberFile {
    private static final String SUFFIX = ".properties";

    private MemberFile() {
    }

    static boolean isOne(final String word) {
        return word.toLowerCase(Locale.ROOT).endsWith(SUFFIX);
    }

    /**
     * Reads a whole file, or one with only some lines. What it leaves out has the default of a
     * member, and not that of a benchmark.
     *
     * @throws BadInputException with the member's own refusal
     */
    static ParameterPreset read(final Path file) {
        final Map<String, String> settings = lines(file);
        final List<String> voters = members(settings, false);
        final int observers = members(settings, true).size();
        renumberPriorities(settings, voters);
        if (settings.containsKey("security.key")) {
            settings.putIfAbsent("security", "required");
        }
        final List<String> leftOut = settings.keySet().stream()
                .filter(key -> MemberSettings.whyNever(key).isPresent()).toList();
        settings.keySet().removeAll(leftOut);
        if ("memory".equals(settings.get("storage"))) {
            settings.putIfAbsent("durability", "memory");
        }
        final boolean hasChecks =
                MemberSettings.hasChecks(settings.getOrDefault(Parameters.DETECTOR, ""));
        SettingsInForce.defaults("heartbeat|election-timeout|detector(.link)?|storage|durability"
                + (hasChecks ? "|check.(interval|timeout)" : "")).forEach(settings::putIfAbsent);
        final SortedMap<String, List<String>> params = new TreeMap<>();
        settings.forEach((key, value) ->
                params.put(key.equals("window") ? MemberSettings.PREFIX + key : key,
                List.of(value)));
        if (!voters.isEmpty()) {
            params.put("nodes", List.of(Integer.toString(voters.size())));
        }
        if (observers > 0) {
            params.put("observers", List.of(Integer.toString(observers)));
        }
        final String name = file.getFileName().toString();
        return new ParameterPreset(
                ParameterPreset.label(name.substring(0, name.length() - SUFFIX.length())), params,
                List.of(), leftOut.isEmpty() ? List.of() : List.of(file + ": a benchmark founds its"
                        + " own cluster, so it leaves out " + String.join(", ", leftOut)));
    }

    /** Returns the ids of the voters or of the observers, in ascending order. */
    private static List<String> members(final Map<String, String> settings,
            final boolean areObservers) {
        return settings.keySet().stream().filter(key -> key.matches("member\\.\\d+")
                && settings.get(key).endsWith(Settings.OBSERVER) == areObservers)
                .map(key -> key.substring(Settings.MEMBER.length()))
                .sorted(Comparator.comparing(Long::valueOf)).toList();
    }

    /** The members of a benchmark are numbered from 1. */
    private static void renumberPriorities(final Map<String, String> settings,
            final List<String> voters) {
        final Map<String, String> renumbered = new TreeMap<>();
        for (final String id : voters) {
            Optional.ofNullable(settings.remove(Settings.PRIORITY + id)).ifPresent(priority ->
                    renumbered.put(Settings.PRIORITY + (voters.indexOf(id) + 1), priority));
        }
        settings.putAll(renumbered);
    }

    private static Map<String, String> lines(final Path file) {
        try {
            final SettingsFile read = SettingsFile.read(file);
            final Map<String, String> settings = new TreeMap<>(read.texts());
            settings.putAll(read.without(Settings.DIRECTORY).values());
            return settings;
        } catch (final ConfigException e) {
            throw new BadInputException(e.getMessage(), e);
        }
    }
}
