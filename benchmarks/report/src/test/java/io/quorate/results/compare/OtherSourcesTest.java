package io.quorate.results.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.results.ResultsException;
import io.quorate.results.host.Environment;
import io.quorate.results.page.HtmlReport;
import io.quorate.results.run.Git;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunFolder;
import io.quorate.results.run.RunPlan;
import io.quorate.results.run.Runs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs that may not come from where they seem to. */
class OtherSourcesTest {
    @TempDir
    private Path results;

    private static Environment machine(final String boot, final String mhz) {
        return new Environment(Map.of("host", Map.of("name", "runner", "boot_id", boot),
                "cpu", Map.of("nominal_mhz", mhz)));
    }

    @Test
    void clonesOfOneImageAreToldApartByTheirProcessors() {
        assertEquals(1, machine("a", "2450.0").processorDifferences(machine("b", "1200.0")).size());
        assertEquals(List.of(),
                machine("a", "2450.0").processorDifferences(machine("b", "2449.9")));
    }

    @Test
    void membersWhoseDurabilityIsNotStatedUsedThePageCache() {
        final Runs runs = new Runs(results);
        final List<Path> paths = Stream.of(Map.of("nodes", "3"),
                Map.of("nodes", "3", "durability", "page-cache"),
                Map.of("nodes", "3", "durability", "fsync")).map(params -> {
                    final RunFolder run = RunFolder.create(results, new RunPlan(
                            params.getOrDefault("durability", "usual"), List.of("run"), Map.of(), 1,
                            List.of()), new Environment(Map.of()), Git.NONE);
                    runs.throughput(run, params, 3, 1000);
                    run.finish();
                    return run.path();
                }).toList();

        assertFalse(Comparison.of(paths.get(0), paths.get(1), Comparison.Options.DEFAULT).rows()
                .isEmpty());
        assertThrows(ResultsException.class,
                () -> Comparison.of(paths.get(0), paths.get(2), Comparison.Options.DEFAULT));
    }

    @Test
    void aFileOfPlainJmhIsComparedAndReportedWithAWarning() throws IOException {
        final Path file = Files.copy(Path.of("src/test/resources/jmh/three-modes.json"),
                results.resolve("jmh-result.json"));

        final Comparison comparison = Comparison.of(file, file, Comparison.Options.DEFAULT);

        assertFalse(comparison.rows().isEmpty());
        assertTrue(comparison.caveats().toString().contains("on which machine"),
                comparison.caveats()::toString);
        final HtmlReport report = new HtmlReport(List.of(RecordedRun.open(file)));
        report.write(report.place());
        assertTrue(Files.readString(results.resolve("report.html")).contains("on which machine"));
    }
}
