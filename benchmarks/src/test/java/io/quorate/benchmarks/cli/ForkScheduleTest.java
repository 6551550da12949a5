package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

class ForkScheduleTest {
    private static List<Options> forks(final String... typed) {
        final Options options = JmhLauncher.parse(typed);
        return ForkSchedule.of(options, chosen(options));
    }

    private static Set<BenchmarkListEntry> chosen(final Options options) {
        return BenchmarkCatalogue.matching(options.getIncludes(), options.getExcludes());
    }

    private static List<String> names(final List<Options> forks) {
        return forks.stream().map(fork -> {
            final Set<BenchmarkListEntry> one = chosen(fork);
            assertEquals(1, one.size(), "a fork is of one benchmark");
            assertEquals(1, fork.getForkCount().get());
            return one.iterator().next().getUsername().replaceFirst(".*\\.(\\w+)Bench.*", "$1");
        }).toList();
    }

    @Test
    void aForkOfEachBenchmarkComesBeforeTheSecondOfAny() {
        assertEquals(List.of("CommitThroughput", "Floor", "CommitThroughput", "Floor"),
                names(forks("FloorBenchmark|CommitThroughput", "-f", "2", "-p", "window=64")));
    }

    @Test
    void aBenchmarkOfFewerForksLeavesTheLaterOnesToTheOthers() {
        final List<String> names =
                names(forks("FloorBenchmark|FailoverTime", "-p", "window=1"));     // 2 and 5

        assertEquals(7, names.size());
        assertEquals(List.of("FailoverTime", "FailoverTime", "FailoverTime"),
                names.subList(4, 7));
    }

    @Test
    void eachCombinationOfParametersHasForksOfItsOwn() {
        final List<Options> forks = forks("CommitThroughput", "-f", "2", "-p", "window=1,64");

        assertEquals(List.of("1", "64", "1", "64"), forks.stream()
                .map(fork -> String.join(",", fork.getParameter("window").get())).toList());
    }

    @Test
    void warmUpForksComeOnce() {
        assertEquals(List.of(2, 0, 0), forks("CommitThroughput", "-f", "3", "-wf", "2", "-p",
                "window=1").stream().map(fork -> fork.getWarmupForkCount().get()).toList());
    }

    @Test
    void withoutForksThereIsNothingToDealOut() {
        final Options typed = JmhLauncher.parse("CommitThroughput", "-f", "0", "-p", "window=1,64");

        assertEquals(List.of(typed), ForkSchedule.of(typed, chosen(typed)));
    }

    @Test
    void theForksOfAllRoundsMakeOneResult() throws RunnerException {
        final ForkSchedule rounds = new ForkSchedule();
        rounds.add(measured());
        rounds.add(measured());

        final List<RunResult> all = rounds.all();

        assertEquals(2, all.size());
        for (final RunResult result : all) {
            assertEquals(2, result.getBenchmarkResults().size());
            assertEquals(2, result.getPrimaryResult().getSampleCount());
        }
    }

    private static Collection<RunResult> measured() throws RunnerException {
        return new Runner(new OptionsBuilder().include("CrcBenchmark.checksum$").forks(0)
                .warmupIterations(0).measurementIterations(1)
                .measurementTime(TimeValue.milliseconds(10)).param("bytes", "32", "64")
                .verbosity(VerboseMode.SILENT).build()).run();
    }
}
