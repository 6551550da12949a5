package io.quorate.studies;

import io.quorate.results.TextTable;
import io.quorate.results.compare.IntervalCoverage;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.cli.Verb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate selftest}: whether the instruments measure what they say. */
@Command(name = "selftest",
        header = "Checks that the suite's measurements and statistics are correct.",
        synopsisHeading = "%nUsage: ",
        description = """

        It checks that:
          - identical set-ups are called different no more often than chance allows (on average,
            in one comparison of 20)
          - a delay injected into vote handling is found, and attributed to the vote phase
          - an injected stall shows in the open loop's p99 but, as expected, not in the closed
            loop's
          - each kind of 95 %% interval contains the known true value in 95 %% of simulated runs

        Exits with code 1 if any check fails.
        """)
final class SelfTestCommand extends Verb {
    @Option(names = "--comparisons", paramLabel = "N", defaultValue = "20",
            description = "How many times identical set-ups are compared."
            + " Default: ${DEFAULT-VALUE}.")
    private int comparisons;

    @Override
    public Integer call() throws IOException {
        if (comparisons < 0) {
            throw new BadInputException("--comparisons must be 0 or more, not " + comparisons);
        }
        final Path scratch = Files.createTempDirectory("quorate-selftest");
        try {
            final MeasurementSelfTest test = new MeasurementSelfTest(scratch);
            final List<MeasurementSelfTest.Outcome> outcomes = new ArrayList<>();
            progress("comparing identical set-ups");
            outcomes.add(test.equalThings(comparisons));
            progress("looking for injected faults");
            outcomes.addAll(List.of(test.plantedDelay(), test.plantedStall()));
            for (final IntervalCoverage.Kind kind : IntervalCoverage.Kind.values()) {
                progress("checking the interval of " + kind.description());
                outcomes.add(test.coverage(kind));
            }
            final TextTable table = new TextTable().left("control").left("found").left("");
            outcomes.forEach(outcome -> table.row(outcome.what(), outcome.found(),
                    outcome.passes() ? "as expected" : "WRONG"));
            out().println(table);
            out().flush();
            return outcomes.stream().allMatch(MeasurementSelfTest.Outcome::passes) ? ExitCode.OK
                    : ExitCode.FAILED;
        } finally {
            try (Stream<Path> tree = Files.walk(scratch)) {
                for (final Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }

    private void progress(final String step) {
        spec.commandLine().getErr().println(step);
    }
}
