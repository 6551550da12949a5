package io.quorate.benchmarks.input;

import io.quorate.results.run.Series;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** All that a benchmark declares by {@link Measures}; nothing if it is not on the class path. */
public final class Declaration {
    private static final Map<String, Declaration> BY_NAME = new ConcurrentHashMap<>();

    private final String benchmark;
    private final List<Measures> layers = new ArrayList<>();         // the most special one first

    private Declaration(final String benchmark) {
        this.benchmark = benchmark;
        final int dot = benchmark.lastIndexOf('.');
        try {
            final Class<?> type = Class.forName(benchmark.substring(0, Math.max(0, dot)), false,
                    Declaration.class.getClassLoader());
            Stream.concat(Stream.of(type.getMethods())
                    .filter(method -> method.getName().equals(benchmark.substring(dot + 1))),
                    Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass))
                    .map(place -> place.getAnnotation(Measures.class)).filter(Objects::nonNull)
                    .forEach(layers::add);
        } catch (final ClassNotFoundException | LinkageError foreign) {
            layers.clear();
        }
    }

    /** Returns the declaration of the benchmark with this full name, which ends in its method's. */
    public static Declaration of(final String benchmark) {
        return BY_NAME.computeIfAbsent(benchmark, Declaration::new);
    }

    /** The benchmark's name for people, such as {@code FailoverTime.failover}. */
    public String name() {
        return Series.titleOf(benchmark);
    }

    public Members members() {
        return first(Measures::members, Members.UNKNOWN);
    }

    public boolean has(final Measures.Trait trait) {
        return all(Measures::traits).anyMatch(trait::equals);
    }

    public String headline() {
        return first(Measures::headline, "");
    }

    public String histogram() {
        return first(Measures::histogram, "");
    }

    public double trialSeconds() {
        return first(Measures::trialSeconds, 0.0);
    }

    /** Returns why the benchmark cannot use {@code --hosts}; empty if it can. */
    public String whyNotOnHosts() {
        return members() == Members.PROCESSES ? first(Measures::notOnHosts, "")
                : "it starts no members as processes";
    }

    public boolean ignores(final String parameter) {
        return all(Measures::ignores).anyMatch(parameter::equals);
    }

    public Map<String, String> settings() {
        return pairs(Measures::settings);
    }

    public Map<String, String> ranges() {
        return pairs(Measures::ranges);
    }

    private <T> T first(final Function<Measures, T> element, final T unset) {
        return layers.stream().map(element).filter(value -> !value.equals(unset)).findFirst()
                .orElse(unset);
    }

    private <T> Stream<T> all(final Function<Measures, T[]> element) {
        return layers.stream().map(element).flatMap(Stream::of);
    }

    private Map<String, String> pairs(final Function<Measures, String[]> element) {
        final Map<String, String> pairs = new LinkedHashMap<>();
        all(element).map(pair -> pair.split("=", 2))
                .forEach(pair -> pairs.putIfAbsent(pair[0], pair[1]));
        return pairs;
    }
}
