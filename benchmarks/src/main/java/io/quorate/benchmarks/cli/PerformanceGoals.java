package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.input.JmhParamsConverter;
import io.quorate.results.run.Series;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.toml.TomlMapper;

/** Reads the authors' goals from {@code goals.toml}, which describes its own format. */
final class PerformanceGoals {
    static final String COMMIT = "CommitThroughput.commit";
    static final String FLOOR = "Floor.floor";
    private static final String FILE = "/io/quorate/benchmarks/goals.toml";
    private static final Set<String> KEYS = Set.of("name", "of", "to", "at_least", "at_most");

    /** What is compared: of each figure the median score, or a percentile of its latency. */
    enum Statistic {
        /** The median of what JMH scored. */
        SCORE,
        /** The median latency. */
        P50,
        /** The 99th percentile of the latency. */
        P99,
        /** Entries by the median time that it took to catch up with them. */
        CAUGHT_UP
    }

    /** A benchmark's, with these parameters, as far as it had them when it was recorded. */
    record Figure(String title, Map<String, String> params, Statistic statistic) {
        boolean isOf(final Series one) {
            return isOf(one.title(), one.params());
        }

        boolean isOf(final String ofTitle, final Map<String, String> recorded) {
            return ofTitle.equals(title) && params.entrySet().stream().allMatch(param ->
                    param.getValue().equals(recorded.getOrDefault(param.getKey(),
                    JmhParamsConverter.ADDED_LATER.getOrDefault(param.getKey(),
                            param.getValue()))));
        }
    }

    /**
     * A bar.
     *
     * @param what      names what is divided by what
     * @param of        what is divided
     * @param to        the sum of these is what it is divided by; a time in seconds if there is
     *                  none
     * @param isAtLeast whether the ratio must not be lower than the bound; else not higher
     */
    record Rule(String what, Figure of, List<Figure> to, boolean isAtLeast, double bound) {
    }

    static final List<Rule> ALL = parse(shipped());

    private PerformanceGoals() {
    }

    private static String shipped() {
        try (InputStream in = PerformanceGoals.class.getResourceAsStream(FILE)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (final IOException e) {
            throw new IllegalStateException("cannot read " + FILE + " from the jar", e);
        }
    }

    /** Parses goals, in their order; throws {@link IllegalArgumentException} if one is invalid. */
    static List<Rule> parse(final String toml) {
        try {
            final JsonNode file = new TomlMapper().readTree(toml);
            return file.path("goal").valueStream().map(goal -> rule(goal, file.path("figure")))
                    .toList();
        } catch (final JacksonException e) {
            throw new IllegalArgumentException(FILE + " is not valid TOML: "
                    + e.getOriginalMessage(), e);
        }
    }

    private static Rule rule(final JsonNode goal, final JsonNode figures) {
        final boolean isAtLeast = goal.has("at_least");
        final JsonNode bound = goal.path(isAtLeast ? "at_least" : "at_most");
        if (!goal.has("name") || !bound.isNumber() || isAtLeast == goal.has("at_most")
                || !goal.propertyStream().allMatch(key -> KEYS.contains(key.getKey()))) {
            throw new IllegalArgumentException(FILE + ": a goal needs a name and a number for"
                    + " either at_least or at_most, and its only other keys are 'of' and 'to': "
                    + goal);
        }
        return new Rule(goal.get("name").asString(""), figure(goal.path("of"), figures),
                goal.path("to").valueStream().map(to -> figure(to, figures)).toList(), isAtLeast,
                bound.asDouble());
    }

    /** Resolves a figure: the keys of the named one, if any, and then its own. */
    private static Figure figure(final JsonNode own, final JsonNode figures) {
        final JsonNode named = figures.path(own.path("figure").asString(""));
        final Map<String, String> params = new HashMap<>();
        Stream.of(named, own).flatMap(JsonNode::propertyStream)
                .forEach(key -> params.put(key.getKey(), key.getValue().asString("")));
        final boolean isUnknown = params.remove("figure") != null && named.isMissingNode();
        final String title = params.remove("benchmark");
        if (isUnknown || title == null) {
            throw new IllegalArgumentException(FILE + ": " + own
                    + " names an unknown figure or no benchmark");
        }
        final String statistic = Objects.requireNonNullElse(params.remove("statistic"), "score");
        return new Figure(title, Map.copyOf(params),
                Statistic.valueOf(statistic.toUpperCase(Locale.ROOT)));
    }
}
