package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.server.cli.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
        "compare wan wan -r 2s; -r and -w have no effect where an iteration is one trial",
        "compare wan wan --benchmark Floor --trials 5; trials has no effect",
        "compare raft-default raft-fast; commits are not compared, because with a timeout below",
        "compare es-tight detector=phi,check.retries=5; FailoverTime.failover with detector=phi",
        "run ElectionL|Restart -p links=loopback -p security=off; because only members that are",
        "run DeployedCommits -p network=three-regions; running with links=loopback, because",
        "run Restart -p round-trip=5ms -p links=loopback-64k; is a laboratory set-up: a relay",
        "compare nodes=3 network=one-rack --benchmark DeployedFailover; running with links=loopb",
        "run Harness.*bare -p payload=0; payload has no effect",
        "run election check.interval=off check.retries=2; elect with detector=election-timeout",
        "run election heartbeat=5ms,50ms election-timeout=40ms..80ms,1s..2s; 1 of the cells cannot",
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
        "ElectionLatency -p heartbeat=1s; heartbeat = 1s must be shorter",
        "run ElectionL -p round-trip=450ms --resume; above heartbeat=50ms plus round-trip=450ms",
        "run election --config raft-fast network=three-regions; the 74 ms that a round trip can",
        "run election --config wan detector=rtt; check.timeout=30ms must be above",
        "compare wan nodes=3,nodes=5; nodes is given twice",
        "compare wan wan -p rate=5 -p rate=6; rate is given twice",
        "run Read -p network=three-region --resume; did you mean three-regions?",
        "run Restart -p network=one-rack -p links=ssh --resume; use their real network",
        "run ShardsFailover -p round-trip=450ms --resume; heartbeat=50ms plus round-trip=450ms",
        "run DeployedCommits -p window=0 --resume; window=0 is not valid for",
        "run Detector -p weather=fog --resume; choose from calm, jitter, loss-2%",
        "compare wan wan --effect 0 --resume; the smallest effect of interest",
        "compare nodes=3 durability=fsync --resume; only with --allow-different"})
    void aCommandThatCannotWorkIsRefusedBeforeAnyFork(final String typed, final String reason) {
        final String said = said(typed);

        assertTrue(said.contains(reason) && !said.contains(PLANNED), said);
    }

    @Test
    void filesOfTheSameNameAreSidesWithDifferentNames(@TempDir final Path a, @TempDir final Path b)
            throws IOException {
        final Planned plan = Planned.by("compare --benchmark failover "
                + Files.writeString(a.resolve("c.toml"), "check.interval = '10ms'") + " "
                + Files.writeString(b.resolve("c.toml"), "check.interval = '20ms'"));

        assertEquals(List.of("FailoverTime.failover with c", "FailoverTime.failover with c.2"),
                plan.cases().stream().map(BenchmarkCase::title).toList());
    }
}
