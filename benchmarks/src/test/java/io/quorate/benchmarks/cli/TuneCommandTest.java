package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.virtual.VirtualClusterSettings;
import io.quorate.benchmarks.virtual.VirtualElectionRunner;
import io.quorate.results.election.HostPauseLog;
import io.quorate.results.election.PauseTolerance;
import io.quorate.server.cli.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TuneCommandTest {
    private final LocalDate yesterday = LocalDate.now(ZoneOffset.UTC).minusDays(1);

    @TempDir
    Path folder;

    private String tune(final int exitCode, final String... more) {
        final StringWriter text = new StringWriter();
        final PrintWriter out = new PrintWriter(text);
        final String[] all = Stream.concat(Stream.of("tune", "--pauses", folder.toString(),
                "--elections", "30"), Stream.of(more)).toArray(String[]::new);
        assertEquals(exitCode, new Quorate(out, out).run(all), text.toString());
        return text.toString().replace(System.lineSeparator(), "\n");
    }

    private void sampled(final int minutes, final int pauseMs) {
        sampled(minutes, pauseMs, yesterday);
    }

    private void sampled(final int minutes, final int pauseMs, final LocalDate day) {
        final long startMs = day.atStartOfDay(ZoneOffset.UTC).toInstant().toEpochMilli();
        for (int i = 0; i < minutes; i++) {
            final Histogram minute = new Histogram(TimeUnit.HOURS.toNanos(1), 2);
            minute.recordValue(TimeUnit.MILLISECONDS.toNanos(pauseMs));
            minute.setStartTimeStamp(startMs + 60_000L * i);
            minute.setEndTimeStamp(startMs + 60_000L * (i + 1));
            HostPauseLog.append(folder.resolve(TuneCommand.QUIET), minute);
        }
    }

    private static int timeoutOf(final String answer) {
        return Integer.parseInt(answer.replaceFirst("(?s).*, timeout (\\d+) to .*", "$1"));
    }

    @Test
    void theSameSampleGivesTheSameAnswerInOneSentence() {
        sampled(60, 4);
        final String answer = tune(ExitCode.OK);
        assertEquals(answer, tune(ExitCode.OK));
        assertTrue(answer.contains("from 60 minutes of this host's pauses (" + yesterday
                + "), at most 72 needless elections a day (95 % bound)"), answer);
        assertTrue(answer.contains("A sample of 12 hours without a pause that causes an election"
                + " would prove at most 6.00 needless elections a day: ./quorate tune"
                + " --sample 12h"), answer);
        assertTrue(answer.matches("(?s).*replaced in \\S+ \\(\\S+ to \\S+\\) ms at the median.*"),
                answer);
        assertFalse(answer.contains("provisional"), answer);
    }

    @Test
    void aSampleProvesOnlyWhatTheLossesLeaveOfTheLimit() {
        assertEquals(12, TuneCommand.hoursToProve(6, 0));
        assertEquals(36, TuneCommand.hoursToProve(6, 4));
        assertEquals(Double.POSITIVE_INFINITY, TuneCommand.hoursToProve(6, 7));
    }

    @ParameterizedTest
    @CsvSource({"30000, none, Use a host with shorter pauses",
        "4, n:a+b+c:900/0/5:0/0/0, losses alone cause"})
    void aLimitThatNoTimeoutMeetsIsReportedWithItsCause(final int pauseMs, final String network,
            final String cause) {
        sampled(60, pauseMs);

        final String answer = tune(ExitCode.OK, "--network", network, "--needless", "0.001");

        assertTrue(answer.contains("No timeout of up to 10000 ms meets the limit"), answer);
        assertTrue(answer.contains(cause) && answer.contains("this one, above the limit"), answer);
        assertFalse(answer.contains("would prove"), answer);
    }

    @Test
    void aHostWithLongerPausesIsGivenLongerTimeouts() {
        sampled(60, 4);
        final int calm = timeoutOf(tune(ExitCode.OK));
        sampled(10, 400);
        assertTrue(timeoutOf(tune(ExitCode.OK)) > Math.max(400, calm));
    }

    @ParameterizedTest
    @CsvSource({"1, 150", "900, 1000"})
    void theAnswerOfOneMinuteIsProvisionalAndStaysWithinUsualTimeouts(final int pauseMs,
            final int timeoutMs) {
        sampled(1, pauseMs);
        final String answer = tune(ExitCode.OK);
        assertEquals(timeoutMs, timeoutOf(answer));
        assertTrue(answer.contains("This is provisional"), answer);
        assertTrue(answer.contains("The sample alone suggests a timeout of"), answer);
        assertTrue(answer.contains("election-timeout = " + timeoutMs + "ms.."), answer);
    }

    @Test
    void threeRegionsGetATimeoutThatClearsRoundTripJitterAndARepair() {
        sampled(60, 4);

        final String answer = tune(ExitCode.OK, "--network", "three-regions");

        assertEquals(200, timeoutOf(answer));            // 20 + 74, and 90 for the repair
        assertTrue(answer.contains("round trip 70 ms") && answer.contains("of those by loss"),
                answer);
        assertTrue(answer.contains(" --network=three-regions\n"), answer);
    }

    @Test
    void theAnswerNamesTheLongestPauseAndACommandThatAsksTheSameQuestion() throws IOException {
        sampled(1, 4);
        Files.move(folder.resolve(TuneCommand.QUIET), folder.resolve("pauses-busy.hlog"));

        final String answer =
                tune(ExitCode.OK, "--busy", "--sample", "1s", "--nodes", "5", "--needless", "2");

        assertTrue(answer.contains("\nThe longest sampled pause was 4.014 ms.\n"), answer);
        final String quote = OS.WINDOWS.isCurrentOs() ? "'" : "";        // around backslashes
        assertTrue(answer.contains("./quorate tune --sample 1h --background " + quote + "--pauses="
                + folder + quote + " --elections=30 --busy --nodes=5 --needless=2\n"), answer);
    }

    @Test
    @Tag("long")
    void aProvisionalAnswerGrowsWithTheRoundTripAndWithTheLosses() {
        sampled(1, 1);

        assertEquals(1500, timeoutOf(tune(ExitCode.OK, "--round-trip", "900ms")));
        assertTrue(timeoutOf(tune(ExitCode.OK, "--network", "n:a+b+c:200/0/5:0/0/0")) > 1200);
    }

    @Test
    void aSampleOfLongAgoCountsNoMore() {
        sampled(60, 900, LocalDate.of(2020, 1, 1));
        final String answer = tune(ExitCode.OK, "--sample", "1s");
        assertTrue(answer.contains("the existing sample (2020-01-01) is too old"), answer);
        assertTrue(answer.contains("This is provisional"), answer);
    }

    @Test
    @Tag("long")
    @Timeout(120)
    void aSampleInTheBackgroundLeavesItsAnswerInAFile() throws IOException {
        final String said = tune(ExitCode.OK, "--sample", "1s", "--background", "--measured", "10");
        assertTrue(said.contains("note: --measured has no effect with --background"), said);
        assertTrue(said.contains("run: ./quorate tune --pauses=" + folder + " --elections=30\n"),
                said);
        ProcessHandle.of(Long.parseLong(said.replaceFirst("(?s).*Process (\\d+) .*", "$1")))
                .ifPresent(sampler -> sampler.onExit().join());
        assertTrue(Files.readString(folder.resolve("tune.txt")).contains("Heartbeat "));
    }

    @Test
    void whatTheSampleLacksIsSampledFirst() {
        final String answer = tune(ExitCode.OK, "--sample", "1s", "--needless", "1000000");
        assertTrue(answer.contains("sampling this host's pauses for 1"), answer);
        assertTrue(HostPauseLog.read(folder.resolve(TuneCommand.QUIET)).hours() > 0.9 / 3600);
    }

    @Test
    void whatCannotBeIsRefused() {
        assertTrue(tune(ExitCode.BAD_INPUT, "--needless", "0").contains("must be above 0"));
        assertTrue(tune(ExitCode.BAD_INPUT, "--sample", "long").contains("is not a duration"));
        assertTrue(tune(ExitCode.BAD_INPUT, "--round-trip", "0.5").contains("whole milliseconds"));
        assertTrue(tune(ExitCode.BAD_INPUT, "--network", "three-regions", "--round-trip", "0ms")
                .contains("--round-trip 0 cannot replace"));
        assertTrue(tune(ExitCode.BAD_INPUT, "--nodes", "9", "--measured", "10")
                .contains("nodes must be 1 to 7"));
    }

    /** The formula by which needless elections are counted, against the node's own code. */
    @ParameterizedTest
    @ValueSource(longs = {45, 60, 75, 90, 120})
    @Tag("long")
    void virtualTimeHasAsManyNeedlessElectionsAsTheModel(final long pauseMs) {
        final int seconds = 4000;
        final VirtualClusterSettings settings = VirtualClusterSettings.of(3, 50, 100,
                VirtualClusterSettings.Wire.of(0.05)).heartbeatMs(10);
        final int counted = new VirtualElectionRunner(settings).falseElections(
                new long[] {TimeUnit.MILLISECONDS.toNanos(pauseMs)}, 0.1, seconds);
        final double expected = 0.1 * seconds
                * new PauseTolerance(3, 10, 50, 0).deposed((double) pauseMs);
        assertEquals(expected, counted, 0.15 * expected + 8, "pauses of " + pauseMs + " ms");
    }
}
