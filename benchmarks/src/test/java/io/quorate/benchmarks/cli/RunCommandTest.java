package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** With which parameters benchmarks run when nobody says. */
class RunCommandTest {
    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource({
        "Floor|CommitThroughput|CommitLatency, true",
        "Floor|Commit -f 1,                    true",
        "Floor|Commit -p window=64,            false",
        "CommitThroughput,                     false",
        "'',                                   false",
    })
    void commitsBesideTheFloorHaveWhatTheirBarsNeed(final String typed, final boolean isForBars) {
        assertEquals(isForBars,
                Planned.by(("run -e Deployed|Restart|StartUp|ShardsF " + typed).strip())
                        .parameter("client").contains("network"));
    }

    @Test
    void everyBarOfCommitsThatTouchNoDiskHasItsFiguresThere() {
        final Map<String, List<String>> params =
                new HashMap<>(ParameterPreset.of(ParameterPreset.BARS).params());
        params.putAll(Map.of("payload", List.of("32"), "transport", List.of("aeron-udp"),
                "durability", List.of("page-cache"), "driver", List.of("auto"),
                "threading", List.of("inline")));
        final List<Map<String, String>> run = BenchmarkCatalogue.combinations(params);

        final List<String> held = PerformanceGoals.ALL.stream()
                .filter(rule -> run.stream().anyMatch(one ->
                        rule.of().isOf(PerformanceGoals.COMMIT, one))
                        && rule.to().stream().allMatch(to -> run.stream().anyMatch(one ->
                                to.isOf(PerformanceGoals.FLOOR, one)
                                || to.isOf(PerformanceGoals.COMMIT, one))))
                .map(PerformanceGoals.Rule::what).toList();

        assertEquals(6, held.size(), held.toString());
        assertTrue(held.get(0).startsWith("throughput / floor"), held.toString());
    }

    @Test
    void theExamplesOfTheReadmeAndOfTheHelpAreNotRefused() throws IOException {
        final StringWriter pages = new StringWriter();
        final PrintWriter out = new PrintWriter(pages, true);
        out.println(Files.readString(Path.of("../README.md")));
        final CommandLine commands = new Quorate(out, out).commands("run"::equals);
        commands.usage(out);
        commands.getSubcommands().get("run").usage(out);
        final List<String> examples = Pattern.compile("quorate run (\\w+( -p [\\w.-]+=[\\w,.-]+)+)")
                .matcher(pages.toString()).results().map(found -> found.group(1)).toList();

        assertTrue(examples.size() >= 2, examples.toString());
        for (final String example : examples) {
            assertFalse(Planned.by("run " + example.replaceFirst(" -p links=\\S+", "")
                    + " -p links=loopback").cases().isEmpty());
        }
    }
}
