package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.server.cli.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openjdk.jmh.annotations.Mode;

/** What commands say before their first fork. With nothing to resume, they end right there. */
class DroppedSettingsTest {
    private static final String PLANNED = "run it without --resume";

    private static String said(final String typed) {
        final StringWriter said = new StringWriter();
        final PrintWriter out = new PrintWriter(said, true);
        assertEquals(ExitCode.BAD_INPUT, new Quorate(out, out).run(typed.split(" ", -1)));
        return said.toString().replaceAll("\\s+", " ");
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "compare wan wan --json --md; --md has no effect with --json",
        "compare wan wan --csv --md; --md has no effect with --csv",
        "compare wan nodes=3,nodes=5; nodes=3 has no effect: nodes=5 replaces it",
        "compare wan wan -p rate=5 -p rate=6; rate=5 has no effect: rate=6 replaces it",
        "compare wan wan -r 2s; -r and -w have no effect where an iteration is one trial",
        "compare wan wan --benchmark Floor --trials 5; --trials has no effect",
        "compare wan wan --benchmark Election --trials 5 -wi 2; -wi and -i have no effect",
        "compare nodes=3 electionTimeoutMaxMs=200; commits are measured with timeouts of",
        "compare es-tight detector=phi,checkRetries=5; CommitThroughput.commit with detector=phi",
        "run Election|Restart -p links=loopback -p security=off; because only members that are",
        "compare roundTripMs=1 roundTripMs=50; failovers run with roundTripMs=0, because the"
                + " shortest",
        "experiment --short -p roundTripMs=10; The network is round trip 10 ms between all members",
        "run DeployedCommits -p network=three-regions; running with links=loopback, because",
        "run Restart -p roundTripMs=5 -p links=loopback-64k; is a laboratory set-up: a relay",
        "run DeployedCrowd|Restart -p network=one-rack; network has no effect in DeployedCrowd",
        "compare nodes=3 network=one-rack --benchmark DeployedFailover; running with links=loopb",
        "run Floor|CommitLatency -p network=one-rack; network has no effect in Floor.floor",
        "experiment --short -p rate=5 -p rate=6; rate=5 has no effect: rate=6 replaces it",
        "experiment --short -p cause=cold-start; --checks: check.interval has no effect in Elect",
        "run Election|CommitLatency -p roundTripMs=50; failovers run with roundTripMs=0",
        "run Election --config wan -p detector=leader-check; failovers run with roundTripMs=0",
        "run Election --config wan -p detector=rtt; roundTripMs=0, because check.timeout=30ms",
        "run Harness.*bare -p payload=0; payload has no effect",
        "compare checkIntervalMs=0 checkIntervalMs=10; 10: running with detector=leader-check",
        "run Election -p checkIntervalMs=0,10; with checkIntervalMs=0 no detector sends checks",
        "run Election -p checkIntervalMs=0 -p checkRetries=2; elect with check.interval=0",
        "run Election -p=phiThreshold=4; running with detector=phi",
        "run Crc --config bytes=1,bytes=2; bytes=1 has no effect: bytes=2 replaces it",
        "run Crc -prof phases; -prof phases has no effect",
        "run Crc -bs 10; times for a whole batch",
        "run Crc -foe false; -foe false has no effect",
        "run Crc -wm BULK; -wm warms up no other benchmark"})
    void aCommandWithAnIdlePartIsPlannedWithANote(final String typed, final String note) {
        final String said = said(typed + " --resume");

        assertTrue(said.contains(note) && said.contains(PLANNED), said);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "ElectionLatency -p heartbeatMs=100; heartbeat = 100ms must be shorter",
        "run Election -p roundTripMs=50 --resume; plus roundTripMs=50",
        "run Election -p network=three-regions --resume; the 74 ms that a round trip can take",
        "run Election -p roundTripMs=45 --resume; above heartbeat=10ms plus roundTripMs=45",
        "run Read -p network=three-region --resume; did you mean three-regions?",
        "run Restart -p network=one-rack -p links=ssh --resume; use their real network",
        "run ShardsFailover -p roundTripMs=450 --resume; heartbeat=50ms plus roundTripMs=450",
        "run DeployedCommits -p window=0 --resume; window=0 is not valid for",
        "run Detector -p weather=fog --resume; choose from calm, jitter, loss-2%",
        "compare wan wan --effect 0 --resume; the smallest effect of interest",
        "compare nodes=3 durability=fsync --resume; only with --allow-different",
        "experiment --heartbeats , --resume; --heartbeats has no value between its commas",
        "experiment --short -p rate=0 --resume; rate=0 is not valid for"})
    void aCommandThatCannotWorkIsRefusedBeforeAnyFork(final String typed, final String reason) {
        final String said = said(typed);

        assertTrue(said.contains(reason) && !said.contains(PLANNED), said);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--config wan", "--config wan --benchmark Election",
        "-p roundTripMs=5"})
    void aBuildThatCannotDelayAFailoverIsStillCompared(final String typed,
            @TempDir final Path directory) throws IOException {
        final Path jar = directory.resolve("old.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry("META-INF/BenchmarkList"));
            for (final var entry : BenchmarkCatalogue.matching(List.of(), List.of())) {
                if (entry.getMode() == Mode.SingleShotTime) {
                    entry.getParams().get().remove("roundTripMs");
                }
                out.write((entry.toLine() + "\n").getBytes(StandardCharsets.UTF_8));
            }
        }

        final String said = said("compare " + jar + " " + jar + " " + typed + " --resume");

        assertTrue(said.contains("run with roundTripMs=0, because old cannot delay them")
                && said.contains(PLANNED), said);
    }

    @Test
    @Tag("ci")
    void filesOfTheSameNameAreSidesWithDifferentNames(@TempDir final Path a, @TempDir final Path b)
            throws IOException {
        final String said = said("compare --resume "
                + Files.writeString(a.resolve("c.toml"), "checkIntervalMs = 10") + " "
                + Files.writeString(b.resolve("c.toml"), "checkIntervalMs = 20"));

        assertTrue(said.contains("note: c: ") && said.contains("note: c.2: "), said);
    }
}
