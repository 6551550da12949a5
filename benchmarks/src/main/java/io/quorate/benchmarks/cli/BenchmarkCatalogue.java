package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.ParameterRanges;
import io.quorate.benchmarks.input.Declaration;
import io.quorate.benchmarks.input.JmhParamsConverter;
import io.quorate.benchmarks.input.Members;
import io.quorate.results.Links;
import io.quorate.results.compare.NetworkSetup;
import io.quorate.results.run.Series;
import io.quorate.server.cli.BadInputException;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.runner.BenchmarkList;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Finds the benchmarks in this jar, and checks their parameters. */
public final class BenchmarkCatalogue {
    private static final int LONGEST_FILE_NAME = 255;
    private static final List<String> ALL = List.of(".*");

    private BenchmarkCatalogue() {
    }

    /** The benchmarks whose full names match one of the patterns; all for an empty list. */
    public static List<BenchmarkListEntry> matching(final List<String> includes,
            final List<String> excludes) {
        final Set<String> names = new HashSet<>();       // one entry stands for all modes
        try {
            return BenchmarkList.defaultList().find(
                    OutputFormatFactory.createFormatInstance(System.out, VerboseMode.SILENT),
                    includes.isEmpty() ? ALL : includes, excludes).stream()
                    .filter(entry -> names.add(entry.getUsername())).toList();
        } catch (final PatternSyntaxException e) {
            throw new BadInputException(e.getPattern() + " is not a regular expression: "
                    + e.getDescription() + "; \"quorate list\" shows the benchmarks", e);
        }
    }

    /** Returns the name of a benchmark's class for people, such as {@code FailoverTime}. */
    static String className(final BenchmarkListEntry benchmark) {
        return benchmark.getUserClassQName().replaceAll(".*\\.|Benchmark$", "");
    }

    /** A benchmark's name for people, such as {@code FailoverTime.failover}. */
    static String shortName(final BenchmarkListEntry benchmark) {
        return Series.titleOf(benchmark.getUsername());
    }

    /** The names of all parameters of all benchmarks. */
    static Set<String> paramNames() {
        final Set<String> names = new TreeSet<>();
        matching(List.of(), List.of()).forEach(each -> names.addAll(defaults(each).keySet()));
        return names;
    }

    /** A benchmark's parameters and their defaults. */
    static SortedMap<String, List<String>> defaults(final BenchmarkListEntry benchmark) {
        final SortedMap<String, List<String>> defaults = new TreeMap<>();
        benchmark.getParams().orElse(Map.of())
                .forEach((field, values) -> defaults.put(
                        JmhParamsConverter.nameOf(benchmark.getUsername(), field),
                        List.of(values)));
        if (Declaration.of(benchmark.getUsername()).members().takeSettings()) {
            defaults.remove(JmhParamsConverter.SETTINGS);
        }
        return defaults;
    }

    /**
     * Returns the settings of a run: the parameters that have the same single value in all its
     * benchmarks, and the network set-ups that they use.
     */
    static SortedMap<String, String> common(final List<? extends Map<String, String>> all) {
        final SortedMap<String, String> common = new TreeMap<>(all.getFirst());
        all.forEach(params -> common.entrySet().retainAll(params.entrySet()));
        common.putAll(NetworkSetup.settings(
                all.stream().flatMap(params -> NetworkSetup.of(params).stream()).toList()));
        if (common.containsKey("cluster")) {
            common.put(Links.KEY, "external");           // its own file has the other settings
        }
        return common;
    }

    /** Returns why a case cannot run with its parameters; empty if it can. */
    static Optional<String> whyNot(final BenchmarkCase each) {
        try {
            checkNumbers(each.benchmark(), each.params());
            ParameterRanges.check(each.benchmark().getUsername(), each.params());
            return Optional.empty();
        } catch (final IllegalArgumentException | BadInputException e) {
            return Optional.of(e.getMessage());
        }
    }

    /**
     * Refuses JMH's {@code -t} for a benchmark of ours that supports only one thread. Also refuses
     * {@code -prof async} if the name of its output directory would be too long: JMH builds that
     * name from all parameters, and would fail only after the measurement.
     */
    static void checkOptions(final BenchmarkCase each) {
        final BenchmarkListEntry benchmark = each.benchmark();
        if (each.options().getThreads().orElse(1) != 1 && benchmark.getThreadGroups().length < 2
                && each.declaration().members() != Members.UNKNOWN) {
            throw new BadInputException("-t cannot be used with "
                    + benchmark.getUsername().replaceFirst(".*\\.(\\w+\\.\\w+)$", "$1")
                    + ", which is single-threaded; leave it out, or run ProducersBenchmark with"
                    + " -p producers=1,2,4 for clients on several threads");
        }
        final String directory = each.paramsOfJmh().entrySet().stream()
                .map(param -> "-" + param.getKey() + "-" + param.getValue()).collect(Collectors
                        .joining("", benchmark.getUsername() + "-" + benchmark.getMode(), ""));
        if (directory.length() > LONGEST_FILE_NAME && each.options().getProfilers().stream()
                .anyMatch(profiler -> profiler.getKlass().equals("async"))) {
            throw new BadInputException("-prof async cannot be used with " + benchmark.getUsername()
                    + ", because JMH puts all parameters into a directory name that would be too"
                    + " long; use \"quorate run --flame\", which includes async-profiler");
        }
    }

    /** Refuses a value that the parameter's field can't take. */
    private static void checkNumbers(final BenchmarkListEntry benchmark,
            final Map<String, String> params) {
        stateFields(benchmark).filter(field -> params.containsKey(field.getName()))
                .forEach(field -> checkNumber(field, params.get(field.getName())));
    }

    private static void checkNumber(final Field field, final String value) {
        try {
            var _ = field.getType() == int.class ? Integer.parseInt(value)
                    : field.getType() == long.class ? Long.parseLong(value)
                    : field.getType() == double.class ? Double.parseDouble(value) : 0;
        } catch (final NumberFormatException e) {
            throw new IllegalArgumentException(field.getName() + "=" + value + " is not a "
                    + (field.getType() == double.class ? "number" : "whole number, or is too large")
                    + "; use only digits, such as " + field.getName() + "="
                    + field.getAnnotation(Param.class).value()[0], e);
        }
    }

    /** Returns the {@code @Param} fields of a benchmark and of its state classes. */
    private static Stream<Field> stateFields(final BenchmarkListEntry benchmark) {
        try {
            final Class<?> type = Class.forName(benchmark.getUserClassQName(), false,
                    BenchmarkCatalogue.class.getClassLoader());
            return Stream.concat(Stream.of(type), Stream.of(type.getMethods())
                    .flatMap(method -> Stream.of(method.getParameterTypes())))
                    .flatMap(state -> Stream.of(state.getFields()))
                    .filter(field -> field.isAnnotationPresent(Param.class));
        } catch (final ClassNotFoundException nested) {
            return Stream.empty();                       // JMH names nested classes with dots
        }
    }

    /** All combinations of the values, in JMH's order. */
    static List<Map<String, String>> combinations(final Map<String, List<String>> params) {
        List<Map<String, String>> combinations = List.of(new TreeMap<>());
        for (final Map.Entry<String, List<String>> param : params.entrySet()) {
            final List<Map<String, String>> longer = new ArrayList<>();
            for (final Map<String, String> combination : combinations) {
                for (final String value : param.getValue()) {
                    final Map<String, String> with = new TreeMap<>(combination);
                    with.put(param.getKey(), value);
                    longer.add(with);
                }
            }
            combinations = longer;
        }
        return combinations;
    }
}
