package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.BenchmarkQuestion;
import io.quorate.benchmarks.input.Declaration;
import io.quorate.benchmarks.input.MemberSettings;
import io.quorate.detector.DetectorKind;
import io.quorate.internal.node.config.Settings;
import io.quorate.results.run.Spellings;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Verb;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorate list}: lists the benchmarks with their questions and parameters. */
@Command(name = "list",
        header = "Lists the benchmarks, with the question that each answers and its parameters.",
        synopsisHeading = "%nUsage: ",
        footer = "%nEvery parameter accepts several values: -p window=1,64,1024 runs all three.")
final class ListCommand extends Verb {
    @Parameters(arity = "0..*", paramLabel = "REGEX",
            description = "Lists only the benchmarks whose names match.")
    private List<String> patterns = List.of();

    @Override
    public Integer call() {
        final var found = BenchmarkCatalogue.matching(patterns, List.of());
        if (found.isEmpty()) {
            throw JmhLauncher.noBenchmark(patterns, null);
        }
        found.forEach(benchmark -> print(benchmark, out()));
        return ExitCode.OK;
    }

    private static void print(final BenchmarkListEntry benchmark, final PrintWriter out) {
        final String type = benchmark.getUserClassQName();
        out.println(type.substring(type.lastIndexOf('.') + 1));
        out.println("  " + question(type));
        final Declaration declared = Declaration.of(benchmark.getUsername());
        final SortedMap<String, List<String>> params = BenchmarkCatalogue.defaults(benchmark);
        if (declared.members().takeSettings()) {
            final Map<String, String> first = GivenParameters.NONE.combinations(benchmark).get(0);
            final Map<String, String> settings = MemberSettings.of(declared, first);
            params.keySet()
                    .removeIf(name -> Spellings.isField(name) || name.equals(Spellings.SETTINGS));
            settings.putIfAbsent(MemberSettings.HEARTBEAT, Settings.HEARTBEAT.defaultText());
            settings.putIfAbsent(MemberSettings.DETECTOR, DetectorKind.ELECTION_TIMEOUT.label());
            settings.putIfAbsent(MemberSettings.CHECK_INTERVAL,
                    MemberSettings.USUAL_CHECK_INTERVAL);
            settings.forEach((key, value) -> params.putIfAbsent(key, List.of(value)));
        }
        params.forEach((name, values) ->
                out.println("    -p " + name + "=" + String.join(",", values)));
        if (declared.members().takeSettings()) {
            out.println("    and the other settings of docs/reference/settings.md");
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
