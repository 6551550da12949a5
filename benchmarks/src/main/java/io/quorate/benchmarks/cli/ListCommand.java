package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.BenchmarkQuestion;
import io.quorate.benchmarks.input.Declaration;
import io.quorate.benchmarks.input.SettingsInForce;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Verb;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorate list}: lists the benchmarks with their questions and parameters. */
@Command(name = "list",
        header = "Lists the benchmarks, or the question and the parameters of some.",
        synopsisHeading = "%nUsage: ",
        footer = "%nEvery parameter accepts several values: window=1,64,1024 runs all three.")
final class ListCommand extends Verb {
    private static final List<String> MAIN =
            List.of("ElectionLatency", "FailoverTime", "CommitThroughput");

    @Parameters(arity = "0..*", paramLabel = "REGEX",
            description = "Describes the benchmarks whose names match.")
    private List<String> patterns = List.of();

    @Override
    public Integer call() {
        final var found = BenchmarkCatalogue.matching(patterns, List.of());
        if (found.isEmpty()) {
            throw JmhLauncher.noBenchmark(patterns);
        }
        if (patterns.isEmpty()) {
            printNames(found);
        } else {
            found.forEach(this::describe);
        }
        out().flush();
        return ExitCode.OK;
    }

    private void printNames(final List<BenchmarkListEntry> all) {
        MAIN.forEach(name -> NarrowText.print(out(), label(name), question(BenchmarkCatalogue
                .matching(List.of("\\." + name), List.of()).getFirst().getUserClassQName())));
        out().println();
        all.stream().filter(each -> !MAIN.contains(BenchmarkCatalogue.className(each)))
                .collect(Collectors.groupingBy(ListCommand::group, TreeMap::new, Collectors.mapping(
                        BenchmarkCatalogue::className, Collectors.toCollection(TreeSet::new))))
                .forEach((group, names) -> NarrowText.print(out(), label(group),
                        String.join(", ", names)));
        out().println("\n\"quorate list NAME\" shows a benchmark's question and its parameters.");
    }

    private static String label(final String name) {
        return String.format(Locale.ROOT, "%-18s", name);
    }

    private static String group(final BenchmarkListEntry benchmark) {
        return switch (Declaration.of(benchmark.getUsername()).members()) {
            case RIG, NODES -> "In one JVM";
            case PROCESSES -> "In processes";
            case SIMULATED -> "In virtual time";
            case RUNNING -> "Of your cluster";
            case NONE -> "Without a cluster";
            case UNKNOWN -> "Your own";
        };
    }

    private void describe(final BenchmarkListEntry benchmark) {
        out().println(BenchmarkCatalogue.shortName(benchmark));
        out().println("  " + question(benchmark.getUserClassQName()));
        final Declaration declared = Declaration.of(benchmark.getUsername());
        final SortedMap<String, List<String>> params = BenchmarkCatalogue.defaults(benchmark);
        SettingsInForce.of(declared, Map.of())
                .forEach((key, value) -> params.putIfAbsent(key, List.of(value)));
        params.forEach((name, values) ->
                out().println("    " + name + "=" + String.join(",", values)));
        if (declared.members().takeSettings()) {
            out().println("    and the other settings of docs/reference/settings.md");
        }
    }

    private static String question(final String type) {
        try {
            final BenchmarkQuestion answers = Class.forName(type)
                    .getAnnotation(BenchmarkQuestion.class);
            return answers == null ? "" : answers.value();
        } catch (final ClassNotFoundException e) {
            return "";                                   // JMH names nested classes with dots
        }
    }
}
