package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.results.host.Environment;
import io.quorate.results.run.Git;
import io.quorate.results.run.Measure;
import io.quorate.results.run.RunFolder;
import io.quorate.results.run.RunPlan;
import io.quorate.results.run.Trial;
import io.quorate.results.run.TrialsCsvFile;
import io.quorate.server.cli.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code compare} says about recorded runs. */
class CompareCommandTest {
    private final StringWriter err = new StringWriter();
    @TempDir
    private Path results;

    private String twoForks(final int trials, final long ns) throws IOException {
        final RunFolder run = RunFolder.create(results,
                new RunPlan("run" + ns, List.of("run"), Map.of(), 1, List.of()),
                new Environment(Map.of()), Git.NONE);
        for (int fork = 0; fork < 2; fork++) {
            final Path folder = Files.createDirectories(run.path().resolve("parts/0-" + fork));
            try (TrialsCsvFile.Writer part = TrialsCsvFile.append(folder.resolve("trials.csv"))) {
                for (int trial = 0; trial < trials; trial++) {
                    part.write(Trial.of("FailoverTimeBenchmark.failover", Map.of(), trial, fork)
                            .with(Measure.FAILOVER_NS, ns + fork + trial));
                }
            }
        }
        run.finish();
        return run.path().toString();
    }

    private int compare(final int trials, final String option) throws IOException {
        return new Quorate(new PrintWriter(new StringWriter()), new PrintWriter(err, true))
                .run("compare", twoForks(trials, 2_000_000), twoForks(trials, 1_000_000), option);
    }

    @Test
    void aCheckForSlowdownsPassesAFasterRun() throws IOException {
        assertEquals(ExitCode.OK, compare(10, "--fail-on=slower"), err.toString());
    }

    @Test
    void aCheckForSlowdownsFailsIfItComparedNothing() throws IOException {
        assertEquals(ExitCode.FAILED, compare(1, "--fail-on=slower"));
        assertTrue(err.toString().contains("no headline could be compared"), err.toString());
    }

    @Test
    void commaSeparatedValuesComeWithTheWarningOnFewForks() throws IOException {
        assertEquals(ExitCode.OK, compare(10, "--csv"));
        assertTrue(err.toString().contains("With so few forks"), err.toString());
    }
}
