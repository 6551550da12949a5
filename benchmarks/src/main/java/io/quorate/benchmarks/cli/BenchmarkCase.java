package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.input.Declaration;
import io.quorate.benchmarks.input.MemberSettings;
import io.quorate.benchmarks.input.Members;
import io.quorate.results.run.Spellings;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Defaults;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;

/**
 * One benchmark with one value for each of its parameters: what a fork runs.
 *
 * @param title      what it measures, for the line of progress
 * @param params     all of the benchmark's parameters, and further settings of its members
 * @param options    JMH's other options, such as iterations and profilers
 * @param forks      how many JVMs run it
 * @param iterations of one fork, those of the warm-up included
 * @param seconds    about how long one fork takes
 */
public record BenchmarkCase(String title, BenchmarkListEntry benchmark,
        SortedMap<String, String> params, Options options, int forks, int iterations,
        double seconds) {
    /** About how long a trial takes, if nothing better is known. */
    private static final double TRIAL_SECONDS = 0.5;
    /** Of a JVM and its cluster. */
    static final double START_SECONDS = 2;
    private static final double START_SECONDS_OF_PROCESSES = 20;

    /** Returns a case for each benchmark that the options select, and each combination. */
    static List<BenchmarkCase> of(final Options options, final GivenParameters given) {
        return of(BenchmarkCatalogue.matching(options.getIncludes(), options.getExcludes()),
                options, given);
    }

    /** Returns a case for each of these benchmarks, and each combination of its parameters. */
    static List<BenchmarkCase> of(final Collection<BenchmarkListEntry> benchmarks,
            final Options options, final GivenParameters given) {
        final Map<String, BenchmarkListEntry> byName = new LinkedHashMap<>();   // one for all modes
        benchmarks.forEach(entry -> byName.putIfAbsent(entry.getUsername(), entry));
        return byName.values().stream().flatMap(entry -> given.combinations(entry).stream()
                .map(params -> of(entry, params, options))).toList();
    }

    private static BenchmarkCase of(final BenchmarkListEntry entry,
            final SortedMap<String, String> params, final Options options) {
        final int warmups = options.getWarmupIterations()
                .orElse(entry.getWarmupIterations().orElse(Defaults.WARMUP_ITERATIONS));
        final int measured = options.getMeasurementIterations()
                .orElse(entry.getMeasurementIterations().orElse(Defaults.MEASUREMENT_ITERATIONS));
        final double seconds = entry.getMode() == Mode.SingleShotTime
                ? (warmups + measured) * trialSeconds(entry)
                : warmups * seconds(options.getWarmupTime()
                        .orElse(entry.getWarmupTime().orElse(Defaults.WARMUP_TIME)))
                        + measured * seconds(options.getMeasurementTime().orElse(
                                entry.getMeasurementTime().orElse(Defaults.MEASUREMENT_TIME)));
        return new BenchmarkCase(BenchmarkCatalogue.shortName(entry), entry, params, options,
                options.getForkCount().orElse(entry.getForks().orElse(Defaults.MEASUREMENT_FORKS)),
                warmups + measured, startSeconds(entry) + seconds);
    }

    /** Estimates how long a fork takes to start and to end its cluster. */
    static double startSeconds(final BenchmarkListEntry entry) {
        return Declaration.of(entry.getUsername()).members() == Members.PROCESSES
                ? START_SECONDS_OF_PROCESSES : START_SECONDS;
    }

    /** Estimates how long one trial of a single-shot benchmark takes. */
    static double trialSeconds(final BenchmarkListEntry entry) {
        final double declared = Declaration.of(entry.getUsername()).trialSeconds();
        return declared == 0 ? TRIAL_SECONDS : declared;
    }

    static double seconds(final TimeValue time) {
        return time.convertTo(TimeUnit.MILLISECONDS) / 1e3;
    }

    /** Returns the benchmark's name with all parameters, which no other case of a side has. */
    public String id() {
        return benchmark.getUsername() + " " + params;
    }

    /** Returns a copy with another title and another estimate of a fork's time. */
    public BenchmarkCase describedAs(final String otherTitle, final double otherSeconds) {
        return new BenchmarkCase(otherTitle, benchmark, params, options, forks, iterations,
                otherSeconds);
    }

    Declaration declaration() {
        return Declaration.of(benchmark.getUsername());
    }

    /** Returns the settings of its members, with the benchmark's defaults; none without members. */
    SortedMap<String, String> settings() {
        return declaration().members().takeSettings() ? MemberSettings.of(declaration(), params)
                : new TreeMap<>();
    }

    /** Returns the settings for which the benchmark has no field. */
    SortedMap<String, String> furtherSettings() {
        final SortedMap<String, String> further = new TreeMap<>(params);
        further.keySet().removeAll(BenchmarkCatalogue.defaults(benchmark).keySet());
        return further;
    }

    /** Returns the parameters as JMH takes them: the further settings are all in one. */
    Map<String, String> paramsOfJmh() {
        final Map<String, String> ofJmh = new TreeMap<>(params);
        if (declaration().members().takeSettings()) {
            ofJmh.keySet().removeAll(furtherSettings().keySet());
            ofJmh.put(Spellings.SETTINGS, Spellings.pack(furtherSettings()));
        }
        return ofJmh;
    }

    /** Returns a copy with another value of a parameter; itself if it does not take that one. */
    BenchmarkCase with(final String name, final String value) {
        final Map<String, List<String>> change = Map.of(name, List.of(value));
        return with(GivenParameters.of(change).over(params(List.of(this)).get(0))
                .combinations(benchmark).get(0));
    }

    BenchmarkCase with(final SortedMap<String, String> others) {
        return new BenchmarkCase(title, benchmark, others, options, forks, iterations, seconds);
    }

    BenchmarkCase with(final ChainedOptionsBuilder change) {
        return new BenchmarkCase(title, benchmark, params, change.parent(options).build(), forks,
                iterations, seconds);
    }

    /** Returns a copy that leaves out these further settings. */
    BenchmarkCase without(final Collection<String> names) {
        final SortedMap<String, String> rest = new TreeMap<>(params);
        rest.keySet().removeAll(names);
        return with(rest);
    }

    /** Returns the cases in their order, but only the first of those with equal parameters. */
    static List<BenchmarkCase> distinct(final Stream<BenchmarkCase> cases) {
        final Map<String, BenchmarkCase> distinct = new LinkedHashMap<>();
        cases.forEach(each -> distinct.putIfAbsent(each.id(), each));
        return List.copyOf(distinct.values());
    }

    int warmups() {
        return options.getWarmupIterations()
                .orElse(benchmark.getWarmupIterations().orElse(Defaults.WARMUP_ITERATIONS));
    }

    /** Returns the parameters of each case, in the form in which JMH has them. */
    static List<SortedMap<String, List<String>>> params(final List<BenchmarkCase> cases) {
        return cases.stream().map(each -> {
            final SortedMap<String, List<String>> params = new TreeMap<>();
            each.params.forEach((name, value) -> params.put(name, List.of(value)));
            return params;
        }).toList();
    }

    /** Returns whether an iteration is a single trial, which takes as long as it takes. */
    boolean isOfTrials() {
        return options.getBenchModes().isEmpty() ? benchmark.getMode() == Mode.SingleShotTime
                : options.getBenchModes().stream().allMatch(Mode.SingleShotTime::equals);
    }

    /** Returns the options for one fork of this case alone. */
    Options ofOneFork() {
        final ChainedOptionsBuilder fork = new OptionsBuilder().parent(options).forks(1)
                .warmupForks(0).exclude("^(?!" + Pattern.quote(benchmark.getUsername()) + "$)");
        paramsOfJmh().forEach(fork::param);
        return fork.build();
    }
}
