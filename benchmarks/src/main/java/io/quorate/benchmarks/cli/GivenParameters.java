package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.ParameterRanges;
import io.quorate.benchmarks.input.Declaration;
import io.quorate.benchmarks.input.MemberSettings;
import io.quorate.benchmarks.input.Members;
import io.quorate.internal.text.TypoSuggestion;
import io.quorate.results.run.Spellings;
import io.quorate.server.cli.BadInputException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.BenchmarkListEntry;

/**
 * The parameters that a command was given, in any spelling. This is the one place that works out
 * what they mean for each benchmark.
 *
 * @param layers a later one overrides an earlier one, as {@code -p} does a preset
 */
record GivenParameters(List<Map<String, List<String>>> layers) {
    static final GivenParameters NONE = new GivenParameters(List.of());

    private static final String UNKNOWN = ", which has no such parameter";

    static GivenParameters of(final Map<String, List<String>> params) {
        return NONE.over(params);
    }

    /** Returns these parameters, with further ones that they override. */
    GivenParameters over(final Map<String, List<String>> weaker) {
        return new GivenParameters(Stream.concat(Stream.of(weaker), layers.stream()).toList());
    }

    /** Returns the values under each name, as it was spelt. */
    Map<String, List<String>> merged() {
        final Map<String, List<String>> merged = new TreeMap<>();
        layers.forEach(merged::putAll);
        return merged;
    }

    /** Returns what was given, with each setting under the name that a member's file uses. */
    Set<String> names() {
        return merged().entrySet().stream().flatMap(each -> each.getValue().stream()
                .flatMap(value -> parts(each.getKey(), value).keySet().stream()))
                .map(Spellings::name).collect(Collectors.toSet());
    }

    private static Map<String, String> parts(final String name, final String value) {
        return name.equals(Spellings.SETTINGS) ? Spellings.unpack(value) : Map.of(name, value);
    }

    /** Returns all parameters of each case of a benchmark, in JMH's order. */
    List<SortedMap<String, String>> combinations(final BenchmarkListEntry benchmark) {
        final Declaration declared = Declaration.of(benchmark.getUsername());
        final SortedMap<String, List<String>> own = BenchmarkCatalogue.defaults(benchmark);
        final Map<String, List<String>> all = merged();
        all.entrySet().removeIf(
                each -> whyLeftOut(benchmark, each.getKey(), each.getValue()).isPresent());
        own.forEach(all::putIfAbsent);
        return BenchmarkCatalogue.combinations(all).stream().map(GivenParameters::oneAtATime)
                .map(one -> declared.members().takeSettings()
                        ? recorded(inOneSpelling(one), own.keySet(), declared) : new TreeMap<>(one))
                .distinct().toList();
    }

    /** Independent clients have one request each, so they need no case for each window. */
    private static Map<String, String> oneAtATime(final Map<String, String> combination) {
        final Map<String, String> params = new TreeMap<>(combination);
        if (ParameterRanges.hasIndependentClients(params)) {
            params.replace("window", "1");
        }
        return params;
    }

    /** Spells each setting as the field that stands for it, because one has two fields. */
    private Map<String, String> inOneSpelling(final Map<String, String> combination) {
        final Map<String, String> params = new TreeMap<>(combination);
        params.keySet().removeAll(merged().keySet());
        params.remove(Spellings.SETTINGS);
        for (final Map<String, List<String>> layer : layers) {
            layer.keySet().stream().filter(combination::containsKey)
                    .sorted(Comparator.comparing(Spellings.SETTINGS::equals))
                    .forEach(name -> parts(name, combination.get(name))
                            .forEach((key, value) -> params.putAll(asFields(key, value))));
        }
        return params;
    }

    private static Map<String, String> asFields(final String name, final String text) {
        final Optional<String> key = MemberSettings.keyOf(name);
        if (key.isEmpty() || Spellings.isField(name)) {
            return Map.of(name, text);
        }
        final String value = text.replaceAll("\\s", "").replace(',', '+');
        try {
            MemberSettings.check(key.get(), value);
        } catch (final IllegalArgumentException e) {
            throw new BadInputException(e.getMessage(), e);
        }
        final Map<String, String> fields = Spellings.asFields(key.get(), value);
        return fields.isEmpty() ? Map.of(Spellings.name(name), value) : fields;
    }

    /** Keeps the fields that the benchmark has, and spells the others as a member's file does. */
    private static SortedMap<String, String> recorded(final Map<String, String> params,
            final Set<String> own, final Declaration benchmark) {
        final Map<String, String> others = new TreeMap<>(params);
        others.keySet().removeAll(own);
        final SortedMap<String, String> recorded = Spellings.ofMember(
                MemberSettings.withBothTimeouts(others, MemberSettings.of(benchmark, Map.of())));
        params.keySet().stream().filter(own::contains)
                .forEach(name -> recorded.put(name, params.get(name)));
        return recorded;
    }

    /** Returns why a benchmark does not take a parameter, as words to follow its name. */
    static Optional<String> whyLeftOut(final BenchmarkListEntry benchmark, final String name,
            final Collection<String> values) {
        final Set<String> own = BenchmarkCatalogue.defaults(benchmark).keySet();
        final Members members = Declaration.of(benchmark.getUsername()).members();
        final Optional<String> key =
                MemberSettings.keyOf(name).filter(any -> members.takeSettings());
        if (own.contains(name)
                || key.isPresent()
                        && own.stream().map(MemberSettings::keyOf).anyMatch(key::equals)) {
            return Optional.empty();
        }
        return key.isEmpty() ? Optional.of(UNKNOWN) : values.stream()
                .flatMap(value -> MemberSettings.whyNot(members, key.get(), value).stream())
                .findFirst().map(why -> ", because " + why);
    }

    /**
     * Checks what was typed.
     *
     * @throws BadInputException if none of the benchmarks takes one of the parameters, or if two of
     *                           them are the same setting
     */
    static void requireTaken(final Collection<BenchmarkListEntry> benchmarks,
            final Map<String, List<String>> typed) {
        typed.forEach((name, values) -> {
            if (benchmarks.stream().allMatch(each -> whyLeftOut(each, name, values).isPresent())) {
                throw refusal(benchmarks, name, values);
            }
        });
        requireDistinct(typed);
    }

    /** Throws if two of the typed parameters are the same setting. */
    static void requireDistinct(final Map<String, List<String>> typed) {
        typed.keySet().forEach(name -> {
            for (final String other : others(typed, name)) {
                if (Spellings.isSame(name, other)) {
                    throw new BadInputException(name + " and "
                            + (other.equals(name) ? "a part of " + Spellings.SETTINGS : other)
                            + " are the same setting; leave one out");
                }
            }
        });
    }

    /** Returns the names of the other parameters, with those inside {@code settings}. */
    private static List<String> others(final Map<String, List<String>> typed, final String name) {
        return typed.entrySet().stream().filter(each -> !each.getKey().equals(name))
                .flatMap(each -> each.getValue().stream()
                        .flatMap(value -> parts(each.getKey(), value).keySet().stream())).toList();
    }

    private static BadInputException refusal(final Collection<BenchmarkListEntry> benchmarks,
            final String name, final List<String> values) {
        final Set<String> own = new TreeSet<>();
        for (final BenchmarkListEntry benchmark : benchmarks) {
            final String why = whyLeftOut(benchmark, name, values).orElseThrow();
            if (!why.equals(UNKNOWN)) {
                return new BadInputException(
                        name + " cannot be set in " + BenchmarkCatalogue.shortName(benchmark)
                                + why);
            }
            own.addAll(BenchmarkCatalogue.defaults(benchmark).keySet());
        }
        final String refusal = "no selected benchmark has a parameter " + name;
        if (!own.remove(Spellings.SETTINGS)) {
            return new BadInputException(
                    refusal + "; their parameters are " + String.join(", ", own));
        }
        final List<String> known = Stream.concat(own.stream(), MemberSettings.names().stream())
                .toList();
        return new BadInputException(refusal + "; did you mean "
                + (known.contains(Spellings.PREFIX + name) ? Spellings.PREFIX + name
                        : TypoSuggestion.to(name, known))
                + "? They take the settings of docs/reference/settings.md, and "
                + own.stream().filter(each -> MemberSettings.keyOf(each).isEmpty())
                        .collect(Collectors.joining(", ")));
    }
}
