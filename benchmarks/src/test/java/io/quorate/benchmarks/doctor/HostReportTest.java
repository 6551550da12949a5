package io.quorate.benchmarks.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.cli.Quorate;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class HostReportTest {

    @Test
    @Tag("ci")
    void aReportCoversTimersDiskAndHostAndLeavesNothingBehind(@TempDir final Path directory)
            throws IOException {
        final List<String> told = new ArrayList<>();
        final HostReport report = HostReport.of(directory, 200_000_000, told::add);
        assertEquals(3, told.size());
        final List<String> what = report.findings().stream().map(Finding::what).toList();
        assertTrue(what.containsAll(List.of("step of the clock, ns", "hiccup, us: p99.9 / max",
                "hiccup under load, us: p99.9 / max", "longest commit under load, us",
                "sync of a page, us: p50 / p99", "cores for this JVM", "governor",
                "net.core.rmem_max, MiB", "profilers")), "" + what);
        try (Stream<Path> left = Files.list(directory)) {
            assertEquals(0, left.count());
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux, for perf events")
    void whatIsScarceIsAdvisedOnAndWhatIsUnknownIsNot() {
        final List<Finding> findings = new HostSettingsChecker(Map.of(
                "cpu", Map.of("available_to_jvm", "2", "governor", "powersave"),
                "network", Map.of("rmem_max_bytes", "212992", "wmem_max_bytes", "4194304"),
                "log_directory", Map.of("file_system", "tmpfs"))).all();
        assertEquals(List.of("cores for this JVM", "governor", "net.core.rmem_max, MiB",
                "file system of the directory"), findings.stream()
                        .filter(finding -> !finding.advice().isEmpty())
                        .map(Finding::what).toList());
    }

    @Test
    @Tag("ci")
    void theVerbPrintsATableOrJson(@TempDir final Path directory) {
        assertTrue(doctor("--dir", directory.toString(), "--seconds", "1")
                .contains("heartbeat and election timeout for this host, run ./quorate tune"));
        final String json = doctor("--dir", directory.toString(), "--seconds", "1", "--json");
        assertTrue(json.startsWith("{") && json.contains("\"findings\""), json);
    }

    private static String doctor(final String... arguments) {
        final StringWriter text = new StringWriter();
        final PrintWriter out = new PrintWriter(text);
        final String[] all = Stream.concat(Stream.of("doctor"), Stream.of(arguments))
                .toArray(String[]::new);
        assertEquals(0, new Quorate(out, out).run(all), text.toString());
        return text.toString();
    }
}
