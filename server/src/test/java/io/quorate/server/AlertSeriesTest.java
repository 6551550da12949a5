package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The series in {@code alerts.test.yml} are those that real members export. {@code .ci/run} gives
 * that file to promtool.
 */
@Timeout(300)
class AlertSeriesTest {
    /** Finds the name, the labels after those of the scrape, and the last value. */
    private static final Pattern SERIES =
            Pattern.compile("'(quorate_\\w+\\{).*(group=.*})', values: .*\\b(\\d+)x\\d+'");

    @TempDir
    private Path home;
    private String tests;

    @BeforeEach
    void read() throws IOException {
        tests = Files.readString(Monitoring.DIRECTORY.resolve("alerts.test.yml"));
    }

    @Test
    void eachRuleFiresInATest() throws IOException {
        assertEquals(List.of(), Pattern.compile("alert: (\\w+)")
                .matcher(Files.readString(Monitoring.DIRECTORY.resolve("alerts.yml"))).results()
                .map(rule -> rule.group(1))
                .filter(name -> !tests.contains("alertname=\"" + name + "\"")).toList());
    }

    @Test
    void membersExportTheTestedValuesAsTheyAreCutOff() throws IOException {
        try (MonitoredKeyedCluster cluster =
                new MonitoredKeyedCluster(home, 3, "security = required")) {
            Eventually.until("a green cluster", () -> cluster.sum("cluster_health") == 0
                    && cluster.sum("leader") == 3);
            assertEachSeriesIsIn(cluster.scrape());

            cluster.listAllBut(1, "m3");
            cluster.listAllBut(2, "m3");
            awaitValuesOf("a voter is cut off", cluster);

            cluster.listAllBut(1, "m2|m3");
            awaitValuesOf("a list of keys is refused", cluster);
        }
    }

    private void assertEachSeriesIsIn(final String page) {
        final List<String> names = SERIES.matcher(tests).results()
                .map(series -> series.group(1) + series.group(2))
                .map(name -> name.replaceAll("(version=).*", "$1")).toList();

        assertEquals(tests.lines().filter(line -> line.contains("quorate_")).count(), names.size());
        assertEquals(List.of(), names.stream().filter(name -> !page.contains(name)).toList());
    }

    private void awaitValuesOf(final String name, final MonitoredKeyedCluster cluster) {
        final List<String> samples = Stream.of(tests.split("- name: "))
                .filter(test -> test.startsWith(name))
                .flatMap(test -> SERIES.matcher(test).results())
                .map(series -> series.group(1) + series.group(2) + " " + series.group(3)).toList();

        assertFalse(samples.isEmpty(), name);
        Eventually.until(name, () -> cluster.scrape().lines().toList().containsAll(samples));
    }
}
