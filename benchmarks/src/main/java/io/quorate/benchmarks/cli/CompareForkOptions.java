package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.input.Declaration;
import io.quorate.benchmarks.input.Members;
import io.quorate.results.run.Parameters;
import io.quorate.results.run.Quantity;
import io.quorate.server.cli.BadInputException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.options.Options;
import picocli.CommandLine.Option;

/** The options of {@code compare} that say what each fork runs; JMH's have JMH's names. */
final class CompareForkOptions {
    /** With a shorter timeout, a pause of the machine deposes a leader under full load. */
    private static final int PATIENT_MS = 500;

    @Option(names = "--benchmark", paramLabel = "WHAT",
            description = "Runs election, failover, commits or the matching benchmarks of \"quorate"
            + " list\"; default: failover and commits.")
    private String benchmark;

    @Option(names = "-p", paramLabel = "KEY=V1,V2",
            description = "Sets a parameter, or a word of a plan, for all sides. Without sides, the"
            + " values of the first -p that has several are the sides.")
    private List<String> params = List.of();

    @Option(names = "-wi", paramLabel = "N", description = "Warm-up iterations in each fork.")
    private String warmups;

    @Option(names = "-i", paramLabel = "N", description = "Measured iterations in each fork.")
    private String measured;

    @Option(names = "-w", paramLabel = "TIME", description = "The length of a warm-up iteration.")
    private String warmupTime;

    @Option(names = "-r", paramLabel = "TIME", description = "The length of a measured iteration.")
    private String time;

    @Option(names = "--trials", paramLabel = "N",
            description = "The number of failovers or other single trials in each fork.")
    private String trials;

    /** Whether benchmarks were chosen. */
    boolean hasBenchmark() {
        return benchmark != null;
    }

    /** Removes the first parameter that has several values, and returns a side for each value. */
    List<String> takeSides() {
        final var first = GivenParameters.parse(params).entrySet().stream()
                .filter(each -> each.getValue().size() > 1).findFirst()
                .orElseThrow(() -> new BadInputException("there is nothing to compare; name two"
                        + " sides, or give -p several values, as in -p storage=chronicle,mapped"));
        params = params.stream().filter(word -> !word.startsWith(first.getKey() + "=")).toList();
        return first.getValue().stream().map(value -> first.getKey() + "=" + value).toList();
    }

    /**
     * Returns the cases of each side.
     *
     * @param isDeployed whether failover and commits run with processes
     * @throws BadInputException for a wrong value, or a parameter in which the sides differ
     */
    List<PlanResolver.Side> cases(final List<ParameterPreset> sides, final boolean isDeployed,
            final int forks, final long seed, final Consumer<String> notes) {
        final Map<String, List<String>> typed = GivenParameters.parse(params);
        typed.keySet().stream().filter(key -> sides.stream().map(side -> side.params().get(key))
                .distinct().count() > 1).forEach(key -> {
                    throw new BadInputException("-p " + key + " would replace the " + key
                            + " that is being compared; leave it out");
                });
        if (trials != null) {
            typed.put(Plan.TRIALS, List.of(trials));
        }
        final Plan plan = Plan.of("", GivenParameters.merged(benchmark != null
                ? Map.of(Plan.MEASURE, List.of(benchmark))
                : GivenParameters.parse(isDeployed ? List.of("measure=failover,commits",
                        "members=processes", "time=3s") : List.of("measure=failover,commits",
                                "time=3s")), typed));
        final Options jmh = jmh(forks);
        final Map<String, List<String>> ofSeed = Map.of("seed",          // the parameter is an int
                List.of(Long.toString(seed == (int) seed ? seed : Long.hashCode(seed))));
        final List<List<BenchmarkCase>> cases = sides.stream().map(side -> plan.cases(jmh,
                GivenParameters.merged(ofSeed, side.params()),
                each -> Declaration.of(each.getUsername()).members() != Members.RUNNING).stream()
                .map(each -> each.describedAs(each.title() + " with " + side.name(),
                        each.seconds()))
                .toList()).toList();
        final boolean isImpatient = benchmark == null && !typed.containsKey(Plan.MEASURE)
                && cases.stream().flatMap(List::stream).anyMatch(CompareForkOptions::isImpatient);
        if (isImpatient) {
            notes.accept("commits are not compared, because with a timeout below " + PATIENT_MS
                    + "ms a pause of the machine deposes the leader; --benchmark commits tries it");
        }
        Plan.of("", typed).idleWords(cases.getFirst()).forEach(notes);
        ParameterEffects.notesOnOptions(cases.getFirst(), jmh).forEach(notes);
        return IntStream.range(0, sides.size()).mapToObj(i -> new PlanResolver.Side(cases.get(i)
                .stream().filter(each -> !isImpatient || each.isOfTrials()).toList(),
                GivenParameters.merged(sides.get(i).params(), plan.given()))).toList();
    }

    private static boolean isImpatient(final BenchmarkCase each) {
        return !each.isOfTrials() && Stream.of(Parameters.TIMEOUT, Parameters.CHECK_TIMEOUT)
                .map(name -> each.params().get(name)).filter(Objects::nonNull)
                .anyMatch(timeout -> Quantity.millis(timeout) < PATIENT_MS);
    }

    private Options jmh(final int forks) {
        final List<String> words = new ArrayList<>(List.of("-f", Integer.toString(forks)));
        final BiConsumer<String, String> add = (option, value) -> Optional.ofNullable(value)
                .ifPresent(_ -> words.addAll(List.of(option, value)));
        add.accept("-wi", warmups);
        add.accept("-i", measured);
        add.accept("-w", warmupTime);
        add.accept("-r", time);
        return JmhLauncher.parse(words.toArray(String[]::new));
    }
}
