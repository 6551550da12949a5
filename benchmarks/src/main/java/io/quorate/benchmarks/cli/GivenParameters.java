package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.ParameterRanges;
import io.quorate.benchmarks.input.Declaration;
import io.quorate.benchmarks.input.MemberSettings;
import io.quorate.benchmarks.input.Members;
import io.quorate.internal.text.TypoSuggestion;
import io.quorate.server.cli.BadInputException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.BenchmarkListEntry;

/** Works out what the parameters that a command was given mean for each benchmark. */
final class GivenParameters {
    static final String UNKNOWN = ", which has no such parameter";

    private GivenParameters() {
    }

    /** Returns the values of {@code weaker}, and over them those of {@code stronger}. */
    static Map<String, List<String>> merged(final Map<String, List<String>> weaker,
            final Map<String, List<String>> stronger) {
        final Map<String, List<String>> merged = new TreeMap<>(weaker);
        merged.putAll(stronger);
        return merged;
    }

    /**
     * Parses words such as {@code window=1,64}, and keeps their order.
     *
     * @throws BadInputException if one is not {@code KEY=V1,V2}, or repeats a key
     */
    static Map<String, List<String>> parse(final List<String> words) {
        final Map<String, List<String>> typed = new LinkedHashMap<>();
        for (final String word : words) {
            if (!word.matches("[\\w.-]+=[^,]+(,[^,]+)*")) {
                throw new BadInputException("'" + word + "' is not KEY=VALUES; for example:"
                        + " window=1,64");
            }
            final String[] parts = withoutInnerCommas(word).split("=", 2);
            if (typed.put(parts[0], List.of(parts[1].split(",", -1))) != null) {
                throw new BadInputException(parts[0] + " is given twice; give it once, with commas"
                        + " between its values");
            }
        }
        return typed;
    }

    /** Spells {@code any(a,b)} as {@code any(a+b)}, for a text whose commas separate values. */
    static String withoutInnerCommas(final String text) {
        return text.replaceAll("(?<=any\\([^()]{1,500}),\\s*", "+");
    }

    /** Returns each combination of a benchmark's own parameters and the given ones it takes. */
    static List<Map<String, String>> combinations(final BenchmarkListEntry benchmark,
            final Map<String, List<String>> given) {
        final Map<String, List<String>> all = new TreeMap<>(given);
        all.entrySet().removeIf(
                each -> whyLeftOut(benchmark, each.getKey(), each.getValue()).isPresent());
        final List<Map<String, String>> combinations = BenchmarkCatalogue
                .combinations(merged(BenchmarkCatalogue.defaults(benchmark), all));
        combinations.stream().filter(ParameterRanges::hasIndependentClients)
                .forEach(params -> params.replace("window", "1"));   // they have one request each
        return combinations.stream().distinct().toList();
    }

    /** Returns why a benchmark does not take a parameter, as words to follow its name. */
    static Optional<String> whyLeftOut(final BenchmarkListEntry benchmark, final String name,
            final Collection<String> values) {
        if (BenchmarkCatalogue.defaults(benchmark).containsKey(name)) {
            return Optional.empty();
        }
        final Members members = Declaration.of(benchmark.getUsername()).members();
        final Optional<String> key = MemberSettings.keyOf(name).filter(_ -> members.takeSettings());
        return key.isEmpty() ? Optional.of(UNKNOWN) : values.stream()
                .flatMap(value -> MemberSettings.whyNot(members, key.get(), value).stream())
                .findFirst().map(why -> ", because " + why);
    }

    /**
     * Checks a parameter that was given for these benchmarks.
     *
     * @throws BadInputException if none of them takes it, or if it is a setting with a wrong value
     */
    static void requireTaken(final Collection<BenchmarkListEntry> benchmarks, final String name,
            final List<String> values) {
        if (benchmarks.stream().allMatch(each -> whyLeftOut(each, name, values).isPresent())) {
            throw refusal(benchmarks, name, values);
        }
        if (benchmarks.stream()
                .anyMatch(each -> Declaration.of(each.getUsername()).members().takeSettings())) {
            requireValid(name, values);
        }
    }

    /** Throws a {@link BadInputException} if the parameter is a setting with a wrong value. */
    static void requireValid(final String name, final List<String> values) {
        try {
            values.forEach(value -> MemberSettings.check(name, value));
        } catch (final IllegalArgumentException e) {
            throw new BadInputException(e.getMessage(), e);
        }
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
        if (benchmarks.stream()
                .noneMatch(each -> Declaration.of(each.getUsername()).members().takeSettings())) {
            return new BadInputException(
                    refusal + "; their parameters are " + String.join(", ", own));
        }
        final List<String> known = Stream.of(own, MemberSettings.names(), Plan.WORDS)
                .flatMap(Collection::stream).toList();
        return new BadInputException(refusal + "; did you mean "
                + (known.contains(MemberSettings.PREFIX + name) ? MemberSettings.PREFIX + name
                        : TypoSuggestion.to(name, known))
                + "? They take the settings of docs/reference/settings.md, and "
                + String.join(", ", own));
    }
}
