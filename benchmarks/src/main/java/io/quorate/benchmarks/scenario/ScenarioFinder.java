package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.input.TomlFiles;
import io.quorate.internal.text.TypoSuggestion;
import io.quorate.node.ConfigException;
import io.quorate.server.cli.BadInputException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** Finds scenarios by name or by file. */
public final class ScenarioFinder {
    /** The names of the scenarios in this jar. */
    public static final List<String> NAMES = List.of("leader-lost", "standby-lost",
            "observer-lost", "leader-and-another-lost", "leader-and-another-lost-of-three",
            "overload", "leader-cut-off", "leader-killed",
            "leader-killed-with-link", "data-node-lost");

    private ScenarioFinder() {
    }

    /**
     * Loads a built-in scenario by name, or a scenario file whose name ends in {@code .toml}.
     *
     * @throws BadInputException if the input is invalid
     */
    public static Scenario of(final String word) {
        if (NAMES.contains(word)) {
            return ScenarioFileParser.parse(word, "the scenario " + word, text(word));
        }
        if (!TomlFiles.isToml(word)) {
            throw new BadInputException(word + " is neither a built-in scenario nor a file name"
                    + " that ends in .toml; did you mean " + TypoSuggestion.to(word, NAMES)
                    + "? Scenarios: " + String.join(", ", NAMES));
        }
        final Path file = Path.of(word);
        try {
            return ScenarioFileParser.parse(TomlFiles.label(file), word, TomlFiles.read(file));
        } catch (final ConfigException e) {
            throw new BadInputException("cannot read the scenario " + file + ": "
                    + e.getMessage(), e);
        }
    }

    /** Returns the text of a scenario that {@link #of} accepts. */
    public static String text(final String name) {
        if (!NAMES.contains(name)) {
            return TomlFiles.read(Path.of(name));
        }
        final String path = "/io/quorate/benchmarks/scenarios/" + name + ".toml";
        try (InputStream in = ScenarioFinder.class.getResourceAsStream(path)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (final IOException e) {
            throw new IllegalStateException("cannot read " + path + " from the jar", e);
        }
    }
}
