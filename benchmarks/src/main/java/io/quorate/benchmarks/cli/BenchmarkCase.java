package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.input.Declaration;
import io.quorate.benchmarks.input.JmhParamsConverter;
import io.quorate.benchmarks.input.Members;
import io.quorate.benchmarks.input.SettingsInForce;
import io.quorate.results.run.ForkLedger;
import io.quorate.results.run.Parameters;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Defaults;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.ProfilerConfig;
import org.openjdk.jmh.runner.options.TimeValue;

/**
 * One benchmark with one value for each of its parameters: what a fork runs.
 *
 * @param title   what it measures, for the line of progress
 * @param params  those in force, with the settings of its members
 * @param rules   what was given in place of some of them, such as {@code 5..10 heartbeats}
 * @param given   the names of the parameters that its cell was given
 * @param options JMH's other options. They have a value for the forks and all iterations
 * @param seconds about how long one fork takes
 */
public record BenchmarkCase(String title, BenchmarkListEntry benchmark,
        SortedMap<String, String> params, Map<String, String> rules, Set<String> given,
        Options options, double seconds) {
    /** About how long a trial takes, if nothing better is known. */
    private static final double TRIAL_SECONDS = 0.5;
    /** Of a JVM and its cluster. */
    private static final double START_SECONDS = 2;
    private static final double START_SECONDS_OF_PROCESSES = 20;

    /** Returns a case for each combination of a benchmark's parameters. */
    public static List<BenchmarkCase> of(final BenchmarkListEntry entry, final Options typed,
            final Map<String, List<String>> given) {
        final Options options = new OptionsBuilder().parent(typed)
                .forks(typed.getForkCount()
                        .orElse(entry.getForks().orElse(Defaults.MEASUREMENT_FORKS)))
                .warmupIterations(typed.getWarmupIterations()
                        .orElse(entry.getWarmupIterations().orElse(Defaults.WARMUP_ITERATIONS)))
                .measurementIterations(typed.getMeasurementIterations().orElse(
                        entry.getMeasurementIterations().orElse(Defaults.MEASUREMENT_ITERATIONS)))
                .warmupTime(typed.getWarmupTime()
                        .orElse(entry.getWarmupTime().orElse(Defaults.WARMUP_TIME)))
                .measurementTime(typed.getMeasurementTime()
                        .orElse(entry.getMeasurementTime().orElse(Defaults.MEASUREMENT_TIME)))
                .build();
        final Declaration declared = Declaration.of(entry.getUsername());
        return GivenParameters.combinations(entry, given).stream().map(one -> {
            final SortedMap<String, String> params = SettingsInForce.of(declared, one);
            final Map<String, String> rules = new TreeMap<>(one);
            rules.entrySet().removeIf(each -> !params.containsKey(each.getKey())
                    || params.get(each.getKey()).equals(Parameters.OFF)
                    || !SettingsInForce.isRule(each.getKey(), each.getValue()));
            return new BenchmarkCase(declared.name(), entry, params, rules,
                    Set.copyOf(given.keySet()), options, 0).timed();
        }).toList();
    }

    private BenchmarkCase timed() {
        final double trial = declaration().trialSeconds();
        final double start = declaration().members() == Members.PROCESSES
                ? START_SECONDS_OF_PROCESSES
                : declaration().members() == Members.SIMULATED ? 0 : START_SECONDS;
        return describedAs(title, start + (isOfTrials()
                ? iterations() * (trial == 0 ? TRIAL_SECONDS : trial)
                : warmups() * seconds(options.getWarmupTime().get())
                        + (iterations() - warmups()) * seconds(options.getMeasurementTime()
                                .get())));
    }

    private static double seconds(final TimeValue time) {
        return time.convertTo(TimeUnit.MILLISECONDS) / 1e3;
    }

    /** Returns the benchmark's name with all parameters, which no other case of a side has. */
    public String id() {
        return benchmark.getUsername() + " " + params;
    }

    /** Returns how many JVMs run it. */
    public int forks() {
        return options.getForkCount().get();
    }

    /** Returns the iterations of one fork, with those of the warm-up. */
    int iterations() {
        return warmups() + options.getMeasurementIterations().get();
    }

    int warmups() {
        return options.getWarmupIterations().get();
    }

    /** Describes how a fork measures. Only forks that agree in this may be combined. */
    String method() {
        return Stream.concat(Stream.of(options.getWarmupIterations(), options.getWarmupTime(),
                options.getMeasurementIterations(), options.getMeasurementTime(),
                options.getThreads(), options.getMeasurementBatchSize(), options.getJvmArgs(),
                options.getOperationsPerInvocation(), options.getJvmArgsPrepend(),
                options.getJvmArgsAppend(), options.shouldDoGC())
                .map(option -> option.hasValue() ? option.get().toString() : "-"),
                Stream.concat(options.getBenchModes().stream().map(Mode::shortLabel),
                        options.getProfilers().stream().map(ProfilerConfig::getKlass)))
                .collect(Collectors.joining(", "));
    }

    /** Returns whether a recorded fork has measured this case. */
    boolean isMeasuredBy(final ForkLedger.Fork fork) {
        return fork.benchmark().equals(benchmark.getUsername()) && fork.params().equals(params)
                && fork.iterations().equals(method());
    }

    /** Returns a copy with another title and another estimate of a fork's time. */
    public BenchmarkCase describedAs(final String otherTitle, final double otherSeconds) {
        return new BenchmarkCase(otherTitle, benchmark, params, rules, given, options,
                otherSeconds);
    }

    Declaration declaration() {
        return Declaration.of(benchmark.getUsername());
    }

    /** Returns the parameters as they were given, with a rule in place of its result. */
    Map<String, String> shown() {
        final Map<String, String> shown = new TreeMap<>(params);
        shown.putAll(rules);
        return shown;
    }

    /** Returns the values of the benchmark's fields. */
    Map<String, String> paramsOfJmh() {
        final Map<String, String> settings = new TreeMap<>(params);
        final Map<String, String> fields = new TreeMap<>();
        benchmark.getParams().orElse(Map.of()).keySet().forEach(field -> fields.put(field,
                settings.remove(JmhParamsConverter.nameOf(benchmark.getUsername(), field))));
        if (declaration().members().takeSettings()) {
            fields.put(JmhParamsConverter.SETTINGS, Parameters.text(settings));
        }
        return fields;
    }

    /** Returns a copy with another value of a parameter; itself if it does not have that one. */
    BenchmarkCase with(final String name, final String value) {
        final SortedMap<String, String> others = new TreeMap<>(params);
        others.replace(name, value);
        return new BenchmarkCase(title, benchmark, others, rules, given, options, seconds);
    }

    BenchmarkCase with(final ChainedOptionsBuilder change) {
        return new BenchmarkCase(title, benchmark, params, rules, given, change.parent(options)
                .build(),
                seconds);
    }

    /** Returns the cases in their order, but only the first of those with equal parameters. */
    static List<BenchmarkCase> distinct(final List<BenchmarkCase> cases) {
        final Map<String, BenchmarkCase> distinct = new LinkedHashMap<>();
        cases.forEach(each -> distinct.putIfAbsent(each.id(), each));
        return List.copyOf(distinct.values());
    }

    static List<? extends Map<String, String>> params(final List<BenchmarkCase> cases) {
        return cases.stream().map(BenchmarkCase::params).toList();
    }

    /** Returns whether an iteration is a single trial, which takes as long as it takes. */
    boolean isOfTrials() {
        return options.getBenchModes().isEmpty() ? benchmark.getMode() == Mode.SingleShotTime
                : options.getBenchModes().stream().allMatch(Mode.SingleShotTime::equals);
    }

    /** Returns the options for one fork of this case alone. */
    Options ofOneFork() {
        final String name = Pattern.quote(benchmark.getUsername());
        final ChainedOptionsBuilder fork = new OptionsBuilder().parent(options).forks(1)
                .warmupForks(0).include(name).exclude("^(?!" + name + "$)");
        paramsOfJmh().forEach(fork::param);
        return fork.build();
    }
}
