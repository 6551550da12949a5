package io.quorate.benchmarks.cli;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Defaults;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/**
 * Orders the forks of a run: a fork of each benchmark with each of its parameters, then the next of
 * each. JMH by itself runs all forks of one benchmark first, and any drift of a shared machine
 * would look like a difference between benchmarks.
 *
 * <p>Each fork is an invocation of JMH of its own, with a file of results of its own. So an
 * interrupted run can go on after the last fork that ended.
 */
final class ForkSchedule {
    private final Map<BenchmarkParams, List<BenchmarkResult>> results = new LinkedHashMap<>();

    /** Returns the JMH options of each fork; only {@code typed} if the fork count is 0. */
    static List<Options> of(final Options typed, final Collection<BenchmarkListEntry> chosen) {
        final int rounds = chosen.stream().mapToInt(each -> forks(typed, each)).max().orElse(1);
        if (rounds == 0) {
            return List.of(typed);
        }
        final List<Options> all = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            for (final BenchmarkListEntry each : chosen) {
                if (round < forks(typed, each)) {
                    all.addAll(forks(typed, each, chosen, round == 0));
                }
            }
        }
        return List.copyOf(all);
    }

    private static int forks(final Options typed, final BenchmarkListEntry benchmark) {
        return typed.getForkCount()
                .orElse(benchmark.getForks().orElse(Defaults.MEASUREMENT_FORKS));
    }

    /** One fork for each combination of a benchmark's parameters. */
    private static List<Options> forks(final Options typed, final BenchmarkListEntry benchmark,
            final Collection<BenchmarkListEntry> chosen, final boolean isFirst) {
        return BenchmarkCatalogue.combinations(BenchmarkCatalogue.params(benchmark, typed)).stream()
                .map(params -> {
                    final ChainedOptionsBuilder fork = new OptionsBuilder().parent(typed).forks(1);
                    if (!isFirst) {
                        fork.warmupForks(0);             // they come once, before those that count
                    }
                    chosen.stream().map(BenchmarkListEntry::getUsername)
                            .filter(name -> !name.equals(benchmark.getUsername()))
                            .forEach(other -> fork.exclude("^" + Pattern.quote(other) + "$"));
                    params.forEach(fork::param);
                    return fork.build();
                }).toList();
    }

    /** Adds the results of a fork. */
    void add(final Collection<RunResult> fork) {
        for (final RunResult result : fork) {
            results.computeIfAbsent(result.getParams(), params -> new ArrayList<>())
                    .addAll(result.getBenchmarkResults());
        }
    }

    /** The results of all forks, as if JMH had run them at once. */
    List<RunResult> all() {
        return results.entrySet().stream()
                .map(entry -> new RunResult(entry.getKey(), entry.getValue())).toList();
    }
}
