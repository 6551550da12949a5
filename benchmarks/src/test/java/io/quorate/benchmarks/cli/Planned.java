package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.input.MemberSettings;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import org.openjdk.jmh.runner.options.Options;
import picocli.CommandLine;

/** What commands would run, from their words. Nothing is started. */
record Planned(List<List<BenchmarkCase>> sides, List<String> notes) {
    /** Returns the cases of JMH's arguments, with nothing added and nothing checked. */
    static List<BenchmarkCase> asTyped(final String... words) {
        final Options typed = JmhLauncher.parse(words);
        return BenchmarkCatalogue.matching(typed.getIncludes(), typed.getExcludes()).stream()
                .flatMap(each -> BenchmarkCase.of(each, typed, JmhLauncher.params(List.of(words)))
                        .stream()).toList();
    }

    /** Resolves {@code run ...}, or {@code compare ...} of configurations. */
    static Planned by(final String typed) {
        final String[] words = typed.split(" ", -1);
        final PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        final CommandLine commands = new Quorate(nowhere, nowhere).commands(words[0]::equals);
        final Object verb = commands.parseArgs(words).subcommand().commandSpec().userObject();
        final PlanResolver resolver = new PlanResolver(new HostsOptions(), List.of(words));
        return new Planned(verb instanceof RunCommand run ? List.of(run.cases(run.plan(), resolver))
                : ((CompareCommand) verb).plan(resolver).sides().stream()
                        .map(MeasurementPlan.Side::cases).toList(), resolver.notes());
    }

    List<BenchmarkCase> cases() {
        return sides.stream().flatMap(List::stream).toList();
    }

    /** Returns the value of a member's setting in each case; "" where it has none. */
    List<String> setting(final String key) {
        return cases().stream().map(each -> MemberSettings.of(each.params()).getOrDefault(key, ""))
                .toList();
    }

    List<String> parameter(final String name) {
        return cases().stream().map(each -> each.params().getOrDefault(name, "")).toList();
    }
}
