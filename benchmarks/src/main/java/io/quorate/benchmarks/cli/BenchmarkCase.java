package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.deployed.DeployedCrowdBenchmark;
import io.quorate.benchmarks.deployed.DeployedFailoverBenchmark;
import io.quorate.benchmarks.deployed.RestartBenchmark;
import io.quorate.benchmarks.deployed.StartUpBenchmark;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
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
 * @param params     all of the benchmark's parameters
 * @param options    JMH's other options, such as iterations and profilers
 * @param forks      how many JVMs run it
 * @param iterations of one fork, those of the warm-up included
 * @param seconds    about how long one fork takes
 */
public record BenchmarkCase(String title, BenchmarkListEntry benchmark,
        SortedMap<String, String> params, Options options, int forks, int iterations,
        double seconds) {
    /** About how long a trial takes, if nothing better is known. */
    static final double TRIAL_SECONDS = 0.5;
    /**
     * The benchmarks whose trials take much longer, with the seconds of a trial in recorded runs on
     * two cores. These include the untimed work, such as starting members and warming them up.
     */
    private static final Map<String, Double> LONG_TRIALS = Map.of(
            RestartBenchmark.class.getName(), 28.0, StartUpBenchmark.class.getName(), 6.0,
            DeployedFailoverBenchmark.class.getName(), 14.0,
            DeployedCrowdBenchmark.class.getName(), 35.0);
    /** Of a JVM and its cluster. */
    static final double START_SECONDS = 2;

    /** Returns a case for each benchmark and each combination of parameters that JMH would run. */
    static List<BenchmarkCase> of(final Options options) {
        final Map<String, BenchmarkListEntry> byName = new LinkedHashMap<>();   // one for all modes
        BenchmarkCatalogue.matching(options.getIncludes(), options.getExcludes())
                .forEach(entry -> byName.putIfAbsent(entry.getUsername(), entry));
        return byName.values().stream().flatMap(entry -> BenchmarkCatalogue
                .combinations(BenchmarkCatalogue.params(entry, options)).stream()
                .map(params -> of(entry, new TreeMap<>(params), options))).toList();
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
                warmups + measured, START_SECONDS + seconds);
    }

    /** Estimates how long one trial of a single-shot benchmark takes. */
    static double trialSeconds(final BenchmarkListEntry entry) {
        return LONG_TRIALS.getOrDefault(entry.getUserClassQName(), TRIAL_SECONDS);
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
        params.forEach(fork::param);
        return fork.build();
    }
}
