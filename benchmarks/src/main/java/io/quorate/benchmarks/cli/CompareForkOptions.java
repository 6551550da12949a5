package io.quorate.benchmarks.cli;

import io.quorate.results.run.Spellings;
import io.quorate.server.cli.BadInputException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options of {@code compare} that say what each fork runs; JMH's have JMH's names. */
final class CompareForkOptions {
    @Option(names = "--benchmark", paramLabel = "REGEX",
            description = "Runs the matching benchmarks instead of failover and commits, each with"
            + " its own iteration settings; see \"quorate list\".")
    private String benchmark;

    @Option(names = "-p", paramLabel = "KEY=V1,V2",
            description = "Sets a parameter for all sides, in each benchmark that has it.")
    private List<String> params = List.of();

    @Option(names = "-wi", paramLabel = "N", description = "Warm-up iterations in each fork.")
    private Integer warmups;

    @Option(names = "-i", paramLabel = "N", description = "Measured iterations in each fork.")
    private Integer measured;

    @Option(names = "-w", paramLabel = "TIME", description = "The length of a warm-up iteration.")
    private String warmupTime;

    @Option(names = "-r", paramLabel = "TIME", description = "The length of a measured iteration."
            + " Like -w, it is rounded up to milliseconds.")
    private String time;

    @Option(names = "--trials", paramLabel = "N",
            description = "The number of failovers or other single trials in each fork; default: 40"
            + " for failover. With this option, -wi and -i apply only to the other benchmarks.")
    private Integer trials;

    /** Whether benchmarks were chosen. */
    boolean hasBenchmark() {
        return benchmark != null;
    }

    /** The values of {@code -p}, as they were typed. */
    List<String> params() {
        return params;
    }

    /**
     * Validates the options, and returns the stages that they describe.
     *
     * @param sides the sides as given on the command line
     * @throws BadInputException for a wrong value, or a parameter that a side sets too
     */
    ComparisonRoundPlan stages(final List<String> sides) {
        if (isBelow(trials, 1) || isBelow(measured, 1) || isBelow(warmups, 0)) {
            throw new BadInputException("--trials and -i must be 1 or more, and -wi 0 or more");
        }
        final Map<String, List<String>> typed = BenchmarkCatalogue.parse(params);
        for (final String key : typed.keySet()) {
            if (sides.stream().flatMap(side -> Stream.of(side.split(",", -1))).anyMatch(pair ->
                    pair.contains("=") && Spellings.isSame(pair.replaceFirst("=.*", ""), key))) {
                throw new BadInputException("-p " + key + " would replace the " + key
                        + " that is being compared; leave it out");
            }
        }
        return new ComparisonRoundPlan(benchmark, sides.stream().anyMatch(MemberFile::isOne), typed,
                new ComparisonRoundPlan.Iterations(trials, warmups,
                        measured, seconds(warmupTime), seconds(time)));
    }

    private static boolean isBelow(final Integer typed, final int least) {
        return typed != null && typed < least;
    }

    /** Parses a duration in JMH's syntax into seconds; null for null. */
    private static Double seconds(final String typed) {
        return typed == null ? null : Math.ceil(JmhLauncher.parse("-r", typed).getMeasurementTime()
                .get().convertTo(TimeUnit.NANOSECONDS) / 1e6) / 1e3;
    }
}
