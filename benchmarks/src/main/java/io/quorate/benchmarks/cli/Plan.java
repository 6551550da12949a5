package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.input.Declaration;
import io.quorate.benchmarks.input.MemberSettings;
import io.quorate.benchmarks.input.Members;
import io.quorate.benchmarks.input.TomlFiles;
import io.quorate.benchmarks.input.TomlTable;
import io.quorate.results.run.Quantity;
import io.quorate.results.run.RunView;
import io.quorate.server.cli.BadInputException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;

/**
 * What to measure, in the words of a member's file. Each word has a list of values, and the lists
 * multiply. docs/measure/run-and-compare.md has the format.
 *
 * @param name  for the run's folder
 * @param text  of the plan's file; empty if all was typed
 * @param cells the words of each group of cells
 */
public record Plan(String name, String text, List<Map<String, List<String>>> cells, RunView view) {
    /** The plans in this jar. */
    static final List<String> SHIPPED = List.of("intervals", "quick", "raft-paper");
    static final String MEASURE = "measure";
    static final String MEMBERS = "members";
    static final String FORKS = "forks";
    static final String TRIALS = "trials";
    static final String WARM_UP = "warm-up";
    static final String TIME = "time";
    /** The words that are no parameters of benchmarks. */
    static final List<String> WORDS =
            List.of(MEASURE, MEMBERS, FORKS, TRIALS, WARM_UP, TIME, "x", "lines", "metrics");

    private static final int CASES_MAX = 10_000;
    private static final Map<String, Members> KINDS = Map.of("jvm", Members.RIG,
            "processes", Members.PROCESSES, "simulated", Members.SIMULATED);
    /** The elections of processes are timed within their failovers. */
    private static final Map<String, String> MAIN = Map.of(
            "election", "ElectionLatency|DeployedFailover|SimulatedElection",
            "failover", "FailoverTime|DeployedFailover",
            "commits", "CommitThroughput|DeployedCommits");

    /**
     * Returns the plan of these words alone.
     *
     * @throws BadInputException if one of them is wrong
     */
    static Plan of(final String name, final Map<String, List<String>> words) {
        words.forEach(Plan::check);
        return new Plan(name, "", List.of(words), viewOf(words));
    }

    /** Returns whether a word names a plan's file or a shipped plan. */
    static boolean isOne(final String word) {
        return SHIPPED.contains(word) || TomlFiles.isToml(word) && !word.contains("=");
    }

    /**
     * Reads a plan. A cell's words replace those at the top, and typed ones replace both.
     *
     * @throws BadInputException naming the line that is wrong
     */
    static Plan read(final String word, final Map<String, List<String>> typed) {
        typed.forEach(Plan::check);
        final boolean isShipped = SHIPPED.contains(word);
        final String text = isShipped ? TomlFiles.shipped("plans/" + word)
                : ParameterPreset.text(Path.of(word));
        final TomlTable top = TomlTable.parse("a plan", word, text);
        final List<TomlTable> tables = top.tables("cell");
        final Map<String, List<String>> common = words(top, Path.of(word));
        final List<Map<String, List<String>>> cells = new ArrayList<>();
        for (final TomlTable table : tables) {
            final Map<String, List<String>> own = words(table, Path.of(word));
            Stream.of("x", "lines", "metrics").filter(own::containsKey).forEach(key -> {
                throw table.wrong(key, "is for the whole plan; move it above the first [[cell]]");
            });
            cells.add(GivenParameters.merged(GivenParameters.merged(common, own), typed));
        }
        final Map<String, List<String>> all = GivenParameters.merged(common, typed);
        return new Plan(isShipped ? word : TomlFiles.label(Path.of(word)), text,
                cells.isEmpty() ? List.of(all) : cells, viewOf(all));
    }

    private static Map<String, List<String>> words(final TomlTable table, final Path file) {
        final Map<String, List<String>> words = table.lists();
        words.forEach((key, values) -> {
            try {
                ParameterPreset.requireKnown(key, WORDS);
                if (values.stream().anyMatch(value -> value.matches("[^(]*,.*"))
                        && MemberSettings.keyOf(key).isPresent()) {
                    throw new BadInputException(key + " has a comma in a value; write a list, as in"
                            + " [\"a\", \"b\"]");
                }
                GivenParameters.requireValid(key, values);
                check(key, values);
            } catch (final BadInputException e) {
                throw table.wrongAt(key, e.getMessage());
            }
        });
        return ParameterPreset.withPathsBeside(file, words);
    }

    /** A user's benchmark may have a parameter of the same name. */
    private static boolean isWord(final String key) {
        return WORDS.contains(key) && !BenchmarkCatalogue.paramNames().contains(key);
    }

    private static void check(final String key, final List<String> values) {
        final String first = values.getFirst();
        final boolean isOne = values.size() == 1;
        final String wanted = !isWord(key) ? "" : switch (key) {
            case MEMBERS -> KINDS.keySet().containsAll(values) ? ""
                    : "jvm, processes or simulated; their number is nodes";
            case FORKS, TRIALS -> isOne && first.matches("[1-9]\\d{0,4}") ? ""
                    : "one number from 1 to 99999";
            case WARM_UP, TIME -> isOne && (first.matches("[1-9]\\d{0,4}(ms|s|min)")
                    || key.equals(WARM_UP) && first.matches("0(m?s)?")) ? ""
                            : "one duration, such as 3s";
            case "x" -> isOne ? "" : "one parameter; name the others in lines";
            default -> "";
        };
        if (!wanted.isEmpty()) {
            throw new BadInputException(
                    key + "=" + String.join(",", values) + " is not valid: it must be " + wanted);
        }
    }

    private static RunView viewOf(final Map<String, List<String>> words) {
        final Function<String, List<String>> values =
                key -> isWord(key) ? words.getOrDefault(key, List.of()) : List.of();
        return new RunView(values.apply("x").stream().findFirst().orElse(null),
                values.apply("lines"), values.apply("metrics"), List.of());
    }

    /** Returns the parameters of all cells, each with all its values. */
    Map<String, List<String>> given() {
        final Map<String, List<String>> given = new TreeMap<>();
        cells.forEach(cell -> cell.forEach((key, values) -> given.merge(key, values,
                (some, more) -> Stream.concat(some.stream(), more.stream()).distinct().toList())));
        given.keySet().removeIf(Plan::isWord);
        return given;
    }

    /**
     * Returns a case for each benchmark in each cell. Two cells may have the same one.
     *
     * @param typed    JMH's options, which replace the plan's forks and iterations
     * @param defaults for the parameters that the plan leaves open, as from a preset
     * @param isUsable accepts the benchmarks that a pattern may select
     * @throws BadInputException if a word reaches no benchmark
     */
    List<BenchmarkCase> cases(final Options typed, final Map<String, List<String>> defaults,
            final Predicate<BenchmarkListEntry> isUsable) {
        final List<BenchmarkCase> cases = new ArrayList<>();
        for (final Map<String, List<String>> cell : cells) {
            final Map<String, List<String>> given = GivenParameters.merged(defaults, cell);
            given.keySet().removeIf(Plan::isWord);
            if (cases.size() + given.values().stream().mapToDouble(List::size)
                    .reduce(1, (a, b) -> a * b) > CASES_MAX) {
                throw new BadInputException("the plan has more than " + CASES_MAX + " cells; give"
                        + " fewer values, or list the cells that matter");
            }
            for (final String measure : cell.getOrDefault(MEASURE, List.of(".*"))) {
                benchmarks(measure, cell.get(MEMBERS), typed, isUsable).forEach(each -> cases
                        .addAll(BenchmarkCase.of(each, options(cell, each, typed),
                                GivenParameters.merged(MAIN.containsKey(measure)
                                        ? Map.of("window", List.of("64")) : Map.of(), given))));
            }
        }
        final List<BenchmarkListEntry> chosen =
                cases.stream().map(BenchmarkCase::benchmark).distinct().toList();
        given().forEach((key, values) -> GivenParameters.requireTaken(chosen, key, values));
        requireKnownAxes(cases);
        return cases;
    }

    private void requireKnownAxes(final List<BenchmarkCase> cases) {
        final List<String> axes =
                Stream.concat(Stream.ofNullable(view.x()), view.lines().stream()).toList();
        for (final String axis : axes) {
            if (axes.indexOf(axis) != axes.lastIndexOf(axis) || !axis.equals("benchmark")
                    && cases.stream().noneMatch(each -> each.params().containsKey(axis))) {
                throw new BadInputException("x and lines name " + axis + ", but must name different"
                        + " parameters, such as: " + String.join(", ", given().keySet()));
            }
        }
    }

    private static List<BenchmarkListEntry> benchmarks(final String measure,
            final List<String> members, final Options typed,
            final Predicate<BenchmarkListEntry> isUsable) {
        final boolean isMain = MAIN.containsKey(measure);
        final List<BenchmarkListEntry> named = BenchmarkCatalogue.matching(List.of(
                isMain ? "\\.(" + MAIN.get(measure) + ")Benchmark" : measure), typed.getExcludes());
        final List<String> kinds = members == null && isMain ? List.of("jvm") : members;
        final List<BenchmarkListEntry> chosen = named.stream().filter(isUsable)
                .filter(each -> kinds == null || kinds.stream().map(KINDS::get)
                        .anyMatch(Declaration.of(each.getUsername()).members()::equals))
                .toList();
        if (named.isEmpty()) {
            throw JmhLauncher.noBenchmark(List.of(measure));
        }
        if (chosen.isEmpty()) {
            throw new BadInputException(measure + (members != null ? " cannot be measured with"
                    + " members=" + String.join(",", members) + "; election can with all, and"
                    + " failover and commits with jvm and processes"
                    : " does not fit this command: only RemoteCommits, RemoteLatency and"
                            + " RemoteReads run with --cluster FILE, and only with it"));
        }
        return chosen;
    }

    private static Options options(final Map<String, List<String>> cell,
            final BenchmarkListEntry benchmark, final Options typed) {
        final Function<String, Optional<String>> word = key -> Optional.ofNullable(cell.get(key))
                .filter(_ -> isWord(key)).map(List::getFirst);
        final ChainedOptionsBuilder own = new OptionsBuilder().parent(typed);
        word.apply(FORKS).filter(_ -> !typed.getForkCount().hasValue()).map(Integer::valueOf)
                .ifPresent(own::forks);
        if (benchmark.getMode() == Mode.SingleShotTime) {
            word.apply(TRIALS).map(Integer::valueOf).ifPresent(own::measurementIterations);
            return own.build();
        }
        word.apply(WARM_UP).ifPresent(time -> own
                .warmupIterations(typed.getWarmupIterations().orElse(iterations(time)))
                .warmupTime(typed.getWarmupTime().orElse(ofOneIteration(time))));
        word.apply(TIME).ifPresent(time -> own
                .measurementIterations(typed.getMeasurementIterations().orElse(iterations(time)))
                .measurementTime(typed.getMeasurementTime().orElse(ofOneIteration(time))));
        return own.build();
    }

    /** A duration is divided into iterations of at most a second. */
    private static int iterations(final String duration) {
        return (int) Math.ceil(Quantity.millis(duration) / 1000);
    }

    private static TimeValue ofOneIteration(final String duration) {
        return TimeValue.milliseconds(iterations(duration) == 0 ? 1000
                : Math.round(Quantity.millis(duration) / iterations(duration)));
    }

    /** Returns a sentence for each word of the plan that none of its cases uses. */
    List<String> idleWords(final List<BenchmarkCase> cases) {
        return Stream.of(TRIALS, WARM_UP, TIME)
                .filter(key -> isWord(key) && cells.stream().anyMatch(cell -> cell.containsKey(key))
                        && cases.stream()
                                .noneMatch(each -> each.isOfTrials() == key.equals(TRIALS)))
                .map(key -> key + " has no effect: trials counts elections and failovers, and"
                        + " warm-up and time are those of rates").toList();
    }
}
