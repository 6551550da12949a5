package io.quorate.studies;

import io.quorate.results.TextTable;
import io.quorate.results.compare.IntervalCoverage;
import io.quorate.server.BadInputException;
import io.quorate.server.ExitCode;
import io.quorate.server.Verb;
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
        header = "Tests the instruments: equal things, planted faults, the intervals.",
        synopsisHeading = "%nUsage: ",
        description = """

        Equal things must not be called different more often than chance allows, which is one
        comparison in 20 on average; a delay planted in the handling of votes must be found, and
        attributed to the vote; a stall must show in the open loop's p99, and be missed by the
        closed loop's, as such loops do. Each kind of 95 %% interval must hold the known truth of
        simulated runs that often. The exit code is 1 if any of it is not so.
        """)
final class SelfTestCommand extends Verb {
    @Option(names = "--comparisons", paramLabel = "N", defaultValue = "20",
            description = "How often equal things are compared, ${DEFAULT-VALUE} unless told.")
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
            progress("comparing equal things");
            outcomes.add(test.equalThings(comparisons));
            progress("looking for planted faults");
            outcomes.addAll(List.of(test.plantedDelay(), test.plantedStall()));
            for (final IntervalCoverage.Kind kind : IntervalCoverage.Kind.values()) {
                progress("checking the interval of " + kind.description());
                outcomes.add(test.coverage(kind));
            }
            final TextTable table = new TextTable().left("control").left("found").left("");
            outcomes.forEach(outcome -> table.row(outcome.what(), outcome.found(),
                    outcome.passes() ? "as it must be" : "WRONG"));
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
