package io.quorate.results.run;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.results.ResultsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RedactedRunCopyTest {
    @TempDir
    private Path results;

    @Test
    void theFiguresAreCopiedAndThePlacesAreNot() throws IOException {
        final Runs runs = new Runs(results).fact("jvm", "arguments", "-Dhome=" + results)
                .fact("kernel", "command_line", "mitigations=auto isolcpus=1 init=/x -- --port 1");
        final Path run = runs.failoverRun("quick", 10, 70);
        final Path to = results.resolve("recorded");

        RedactedRunCopy.copy(RecordedRun.open(run), to, results);

        final String environment = Files.readString(to.resolve("env.json"));
        assertFalse(environment.contains(results.toString()), environment);
        assertTrue(environment.contains("-Dhome=."), environment);
        assertTrue(environment.contains("\"mitigations=auto isolcpus=1\""), environment);
        assertEquals(Files.readString(run.resolve("trials.csv")),
                Files.readString(to.resolve("trials.csv")));
        assertEquals(to, RecordedRun.open(to).path(), "the seal of the copy holds");
    }

    @Test
    void theRawForksAreInOneArchiveAndReadAsBefore() throws IOException {
        final Runs runs = new Runs(results);
        final RunFolder folder = runs.start("quick");
        runs.throughput(folder, Map.of("window", "64"), 2, 1000);
        runs.failovers(folder, Runs.params(10), 1, 5, 70);
        final Trial trial = folder.soFar().trials().get(0);
        try (RunPart part = RunPart.in(folder.path(), 9, 9)) {
            final Histogram interval = new Histogram(3);
            interval.recordValue(1000);
            part.record("commit_window=64_" + "long=name_".repeat(20) + "a=b", "", interval);
        }
        folder.finish();
        final Timeline timeline =
                Timeline.of(trial, List.of(new Timeline.Moment(0, 1, "crashes", 1, 1, 0)));
        timeline.append(
                Files.createDirectory(folder.path().resolve("timelines")).resolve("a.csv"));
        final RecordedRun run = RecordedRun.open(folder.path());
        final Path to = results.resolve("recorded");

        RedactedRunCopy.copy(run, to, results);

        try (Stream<Path> files = Files.list(to)) {
            assertEquals(List.of(), files.filter(Files::isDirectory).toList());
        }
        assertEquals(figures(run), figures(RecordedRun.open(to)));
        Files.writeString(to.resolve(RawForks.FILE), "damaged");
        assertTrue(assertThrows(ResultsException.class, () -> RecordedRun.open(to)).getMessage()
                .contains("raw.zip has changed"));
    }

    private static List<String> figures(final RecordedRun run) {
        return run.series().stream().map(series -> series.title() + series.params()
                + series.observations().forks() + " " + series.observations().n()).toList();
    }

    @Test
    void aHomeOnWindowsIsHiddenInTextAndInJson() {
        for (final String home : List.of("C:\\Users\\me", "C:\\\\Users\\\\me")) {
            assertEquals(".\\a \".\\\\b\"", RedactedRunCopy
                    .shown("C:\\Users\\me\\a \"C:\\\\Users\\\\me\\\\b\"", List.of(home)));
        }
    }

    @Test
    void ofOwnHostsTheFactsAreShownAndNotHowToLogIn() throws IOException {
        final Path run = new Runs(results).fact("host_1.host", "name", "alpha")
                .fact("host_1.kernel", "command_line", "nosmt token=secret")
                .fact("host_1.log_directory", "path", "/home/secret/logs")
                .fact("host_1.log_directory", "device", "/dev/sda1")
                .fact("host_2.host", "name", "beta")
                .fact("host_2.log_directory", "device", "nas:/export/secret")
                .typed("run", "--hosts", "secret@a=10.0.0.1", "--ssh-config=/secret",
                        "--ssh-option", "ProxyCommand=x \"secret\"", "-f", "2")
                .failoverRun("quick", 10, 70);
        final RecordedRun recorded = RecordedRun.open(run);
        final RunJournal.FailedFork failed = new RunJournal.FailedFork("a", "b",
                "the connection to host \"secret@a\" was lost (reset)\nby secret", false);
        new RunJournal(List.of(), null, List.of(), List.of(failed)).write(run);
        Files.writeString(run.resolve("peers.txt"), "no etcd on the PATH of secret; install it\n"
                + ("note: " + failed.note() + "\n").repeat(2));
        Files.writeString(Files.createDirectory(run.resolve("broken")).resolve("failures.txt"),
                "secret");
        final Path to = results.resolve("recorded");

        RedactedRunCopy.copy(recorded, to, results);

        try (Stream<Path> files = Files.walk(to)) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                assertFalse(Files.readString(file, ISO_8859_1).contains("secret"), file::toString);
            }
        }
        assertEquals(Long.valueOf(0), RawForks.read(to, "broken", Stream::count));
        final RecordedRun copy = RecordedRun.open(to);
        assertEquals("alpha", copy.environment().hosts().get(0).fact("host", "name"));
        assertEquals(List.of("run", "--hosts", "not-published", "--ssh-config=not-published",
                "--ssh-option", "not-published", "-f", "2"), copy.info().commandLine());
        assertEquals(1, RunJournal.read(to).failures().size());
        assertEquals("/dev/sda1", copy.environment().fact("host_1.log_directory", "device"));
        assertEquals("no etcd on the PATH of not-published; install it\n"
                + ("note: " + RunJournal.read(to).failures().get(0).note() + "\n").repeat(2),
                Files.readString(to.resolve("peers.txt")));
    }

    @Test
    void theTextForPeopleIsTreatedAlike() {
        assertEquals("  command_line   psi=1\n  path  ./logs\n",
                RedactedRunCopy.shown("  command_line   quiet psi=1 -- x\n  path  /home/me/logs\n",
                        List.of("/home/me")));
    }

    @Test
    void aRunThatWasMadeElsewhereHidesThatPlaceToo() throws IOException {
        final Runs runs = new Runs(results).fact("jvm", "arguments",
                "-Xmx1g -Dquorate.home=/elsewhere/quorate -Dquorate.run=/elsewhere/quorate/runs");
        final Path to = results.resolve("recorded");

        RedactedRunCopy.copy(RecordedRun.open(runs.failoverRun("quick", 10, 70)), to, results);

        assertTrue(Files.readString(to.resolve("env.json"))
                .contains("-Xmx1g -Dquorate.home=. -Dquorate.run=./runs"));
    }

    @Test
    void aHomeThatOnlyTheForksFlagsNameIsHiddenToo() throws IOException {
        final Path run = new Runs(results).failoverRun("peers", 50, 170);
        final RecordedRun recorded = RecordedRun.open(run);
        Files.writeString(run.resolve("jmh.json"), "-Dquorate.run=/srv/other/results/runs/a");
        final Path to = results.resolve("recorded");

        RedactedRunCopy.copy(recorded, to, results);

        assertEquals("-Dquorate.run=./results/runs/a", Files.readString(to.resolve("jmh.json")));
    }
}
