package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlannedNetworkTest {
    @TempDir
    private Path folder;

    private static MeasurementPlan.Side side(final String... words) {
        return new MeasurementPlan.Side("a", Planned.asTyped(words), new JmhFork());
    }

    private String file(final String roundTrip) throws IOException {
        return Files.writeString(folder.resolve("mine.toml"),
                "sites = ['a', 'b']\n[between]\nround-trip = '" + roundTrip + "'").toString();
    }

    /** A run is resumed only if its journal has the same ids. */
    @Test
    void aCaseHoldsTheContentOfItsFileAndIsAnotherAfterAChange() throws IOException {
        final MeasurementPlan.Side before = side("FailoverTime", "-p", "network=" + file("5ms"));

        assertEquals(List.of("mine:a+b:5/0/0:0/0/0"),
                List.copyOf(before.cases().get(0).ofOneFork().getParameter("network").get()));
        assertNotEquals(before.caseIds(),
                side("FailoverTime", "-p", "network=" + file("6ms")).caseIds());
    }

    @ParameterizedTest
    @ValueSource(strings = {"CommitThroughput", "Producers", "ShardsBenchmark"})
    void overANetworkACallCompletesOneWindow(final String benchmark) {
        assertEquals(Set.of(8, 1024), side(benchmark, "-p", "round-trip=70ms", "-p",
                "window=8,4096").cases().stream()
                .map(each -> each.ofOneFork().getOperationsPerInvocation().get())
                .collect(Collectors.toSet()));
    }

    @Test
    void anotherBuildIsToldOfTheWindowOnlyOverANetwork() {
        final Path result = Path.of("00.json");

        assertTrue(String.join(" ", JmhProcess.arguments(distant("Producers"), List.of(), result))
                .contains(" -opi 8 "));
        assertFalse(JmhProcess.arguments(side("Producers").cases().get(0), List.of(), result)
                .contains("-opi"));
    }

    private static BenchmarkCase distant(final String benchmark) {
        return side(benchmark, "-p", "round-trip=5ms", "-p", "window=8").cases().get(0);
    }

    @Test
    void aNetworkSelectsLoopbackForAllProcessesOfARun() {
        assertEquals(List.of("loopback", "loopback"),
                Planned.by("run Restart -p round-trip=0,5ms").parameter("links"));
        assertFalse(PlannedNetwork.needsLoopback(Planned.asTyped("Restart")));
        assertFalse(PlannedNetwork.needsLoopback(
                Planned.asTyped("StartUp|CommitLatency", "-p", "round-trip=5ms")));
    }

    @Test
    void aSideOfAComparisonCanNameTheFileOfANetwork() throws IOException {
        final String file = file("5ms");
        final Path config = Files.writeString(folder.resolve("c.toml"), "network = 'mine.toml'");

        assertEquals(List.of(file), ParameterPreset.of("network=" + file).params().get("network"));
        assertEquals(List.of(file), ParameterPreset.of(config.toString()).params().get("network"));
    }
}
