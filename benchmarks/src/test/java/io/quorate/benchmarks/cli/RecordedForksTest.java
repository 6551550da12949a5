package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.ForkRemark;
import io.quorate.benchmarks.OneJmhAtATime;
import io.quorate.benchmarks.load.SafetyViolation;
import io.quorate.detector.CustomDetector;
import io.quorate.results.TextTable;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunJournal;
import io.quorate.server.cli.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A run records what its forks were and did, by running a benchmark of a few milliseconds. */
@Tag("ci")
@ExtendWith(OneJmhAtATime.class)
class RecordedForksTest {
    private static final String HOME = "quorate.home";
    private static final Path LOCK = Path.of(System.getProperty("java.io.tmpdir"), "jmh.lock");

    @TempDir
    private Path home;
    private final String homeBefore = System.getProperty(HOME);
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @BeforeEach
    void recordInADirectoryOfItsOwn() throws IOException {
        System.setProperty(HOME, home.toString());
        awaitOtherRuns();
    }

    /** Only one JMH runs on a machine at a time. */
    private static void awaitOtherRuns() throws IOException {
        final long deadlineNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        try (FileChannel channel = FileChannel.open(LOCK, StandardOpenOption.CREATE,
                StandardOpenOption.WRITE)) {
            FileLock lock = channel.tryLock();
            while (lock == null && System.nanoTime() - deadlineNs < 0) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
                lock = channel.tryLock();
            }
            assertNotNull(lock, "another JMH has been running for two minutes");
        }
    }

    @AfterEach
    void recordAsBefore() {
        if (homeBefore == null) {
            System.clearProperty(HOME);
        } else {
            System.setProperty(HOME, homeBefore);
        }
    }

    private int run(final String... more) {
        return new Quorate(new PrintWriter(out, true), new PrintWriter(err, true))
                .run(words(more).toArray(String[]::new));
    }

    private static Stream<String> words(final String... more) {
        return Stream.concat(Stream.of("run", "CrcBenchmark.checksum", "-p", "bytes=32",
                "-wi", "0", "-i", "1", "-r", "20ms", "-v", "SILENT"), Stream.of(more));
    }

    private List<Path> runs() throws IOException {
        final Path runs = home.resolve("results").resolve("runs");
        try (Stream<Path> all = Files.exists(runs) ? Files.list(runs) : Stream.empty()) {
            return all.filter(Files::isDirectory).toList();
        }
    }

    @Test
    void theJvmOfTheForksIsRecordedAndWarmUpForksAreNot() throws IOException {
        assertEquals(ExitCode.OK, run("-f", "1", "-wf", "1", "-prof", "jfr", "-jvmArgsAppend",
                "-XX:+UseSerialGC"), err.toString());

        final RecordedRun recorded = RecordedRun.open(runs().get(0));
        assertEquals("Serial", recorded.environment().fact("jvm", "gc"));
        assertTrue(recorded.info().jvmFlags().contains("-XX:+UseSerialGC"));
        assertEquals(2, Files.readAllLines(recorded.path().resolve("noise.csv")).size(),
                "a head, and one iteration of the one fork that counts");
        assertTrue(Files.size(recorded.path().resolve("jfr/Crc.checksum-01.jfr")) > 0);
        assertTrue(out.toString().contains("flight recording "), out.toString());
        try (Stream<Path> here = Files.list(Path.of(""))) {
            assertTrue(here.noneMatch(file -> file.toString().endsWith(".jfr")),
                    "the warm-up fork leaves no recording");
        }
    }

    @Test
    void aRunEndsWithOneNarrowTableAndAReportWithItsCurve() throws IOException {
        assertEquals(ExitCode.OK, run("-f", "1", "-p", "bytes=4096"), err.toString());

        assertEquals(List.of("32", "4096"),
                TextTable.read(out.toString()).stream().limit(2).map(row -> row.get("bytes"))
                        .toList());
        assertTrue(out.toString().lines().filter(line -> !line.contains(home.toString()))
                .allMatch(line -> line.length() <= 100), out.toString());
        assertTrue(Files.readString(runs().get(0).resolve("report.html"))
                .contains("<svg"));
        assertTrue(Files.readString(runs().get(0).resolve("jmh.log")).contains("# JMH version"));
    }

    /** A detector that prints when it starts. */
    public static final class Talkative implements CustomDetector {
        private long heardNs;

        @Override
        public void start(final long heartbeatNs, final long electionTimeoutNs, final long nowNs) {
            System.err.println("a warning of a fork");
            ForkRemark.print("a finding of a fork");
            heardNs = nowNs;
        }

        @Override
        public void onHeard(final long nowNs) {
            heardNs = nowNs;
        }

        @Override
        public long deadlineNs() {
            return heardNs + TimeUnit.SECONDS.toNanos(1);
        }
    }

    @Test
    void whatAForkPrintsGoesToTheLogAndOnlyItsRemarksAreShown() throws IOException {
        final String typed = "run CommitThroughput -p window=1 -p transport=loopback -p nodes=1"
                + " -p storage=mapped -f 1 -wi 0 -i 1 -r 20ms -p detector="
                + Talkative.class.getName();

        assertEquals(ExitCode.OK,
                new Quorate(new PrintWriter(out, true), new PrintWriter(err, true))
                        .run(typed.split(" ", -1)), err.toString());

        assertTrue(Files.readString(runs().get(0).resolve("jmh.log")).contains("a warning of a"));
        assertEquals(List.of("also: a finding of a fork"),
                out.toString().lines().filter(line -> line.contains("of a fork")).toList());
    }

    @Test
    void aRunKeepsTheMachineBetweenItsForks() {
        final MeasurementPlan plan = MeasurementPlan.of(List.of("run"),
                new MeasurementPlan.Side("run", Planned.asTyped("Crc"), new JmhFork()));
        try (PlanRunner waiting = PlanRunner.open(plan, false)) {
            assertTrue(waiting.forksLeft() > 0);
            assertEquals(ExitCode.FAILED, run("-f", "1"));
            assertTrue(err.toString().contains("another run of JMH is under way"), err.toString());
        }
    }

    @Test
    void aMistypedFlagEndsTheRunBeforeItBegins() throws IOException {
        assertEquals(ExitCode.BAD_INPUT, run("-f", "1", "-jvmArgsAppend", "-XX:+UseSerialGCC"));

        assertTrue(err.toString().contains("UseSerialGCC"), err.toString());
        assertEquals(1, err.toString().lines().count(), err.toString());
        assertEquals(List.of(), runs());
    }

    @Test
    void severalThreadsAreRefusedWhereOneOwnsTheState() throws IOException {
        assertEquals(ExitCode.BAD_INPUT, run("-f", "1", "-t", "2"));

        assertTrue(err.toString().contains("-t cannot be used with CrcBenchmark.checksum"),
                err.toString());
        assertEquals(List.of(), runs());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh")
    void anInterruptedRunGoesOnAfterItsLastWholeFork() throws IOException {
        final Path once = home.resolve("once");
        // A JVM that fails the first time that it is the second fork.
        final Path java = Files.writeString(home.resolve("java"), "#!/bin/sh\ncase \"$*\" in"
                + " *quorate.fork=2*) mkdir " + once + " 2> /dev/null && exit 1;; esac\nexec "
                + Path.of(System.getProperty("java.home"), "bin", "java") + " \"$@\"\n");
        assertTrue(java.toFile().setExecutable(true));
        assertEquals(ExitCode.FAILED, run("-f", "2", "-jvm", java.toString()), err.toString());
        final List<Path> interrupted = runs();
        final Path first = interrupted.get(0).resolve("jmh/00.json");
        final String measured = Files.readString(first);

        final RunJournal journal = RunJournal.read(interrupted.get(0));
        new RunJournal(journal.cases(), "other", List.of(), List.of()).write(interrupted.get(0));
        assertEquals(ExitCode.BAD_INPUT, run("-f", "2", "-jvm", java.toString(), "--resume"));
        journal.write(interrupted.get(0));

        assertEquals(ExitCode.OK, run("-f", "2", "-jvm", java.toString(), "--resume"),
                err.toString());

        assertTrue(out.toString().contains("note: a fork of Crc.checksum failed (forked VM failed"),
                out.toString());
        assertEquals(interrupted, runs());
        assertEquals(measured, Files.readString(first));
        assertEquals(2, RecordedRun.open(runs().get(0)).series().get(0).observations().forks());
    }

    @Test
    void plainJmhFailsIfABenchmarkHasNoResultThoughAnotherHasOneInEachMode() {
        final String typed = "CipherBenchmark.seal -p bytes=32,2147483647 -bm avgt,thrpt -f 0"
                + " -wi 0 -i 1 -r 1ms -v SILENT";       // no array can be that long

        assertEquals(ExitCode.FAILED,
                new Quorate(new PrintWriter(out, true), new PrintWriter(err, true))
                        .run(typed.split(" ", -1)));
        assertTrue(err.toString().contains("a benchmark has failed"), err.toString());
    }

    @Test
    void thereIsNothingToResumeWhereNothingWasInterrupted() {
        assertEquals(ExitCode.BAD_INPUT, run("-f", "2", "--resume"));

        assertTrue(err.toString().contains("run it without --resume"), err.toString());
    }

    /** Returns a JVM that prints a line and fails, the first time that it is a fork. */
    private String failingOnce(final String line) throws IOException {
        final Path java = Files.writeString(home.resolve("java"), "#!/bin/sh\ncase \"$*\" in"
                + " *quorate.fork=*) mkdir " + home.resolve("once") + " 2> /dev/null && echo '"
                + line + "' && exit 1;; esac\nexec "
                + Path.of(System.getProperty("java.home"), "bin", "java") + " \"$@\"\n");
        assertTrue(java.toFile().setExecutable(true));
        return java.toString();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh")
    void aBrokenSafetyCheckIsNotMadeGoodByResuming() throws IOException {
        final String java = failingOnce(new SafetyViolation("two leaders").toString());
        assertEquals(ExitCode.FAILED, run("-f", "1", "-jvm", java));

        assertEquals(ExitCode.FAILED, run("-f", "1", "-jvm", java, "--resume"));
        assertEquals(2, err.toString().lines()
                .filter(line -> line.contains("because a safety check failed")).count());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh")
    void aRunWhoseFileOfSettingsHasChangedIsNotResumed() throws IOException {
        final Path file = Files.writeString(home.resolve("f.toml"), "bytes = 256");
        final String typed =
                "run Crc.*copy -v SILENT -jvm " + failingOnce("no") + " --config " + file;
        final Quorate quorate = new Quorate(new PrintWriter(out, true), new PrintWriter(err, true));
        assertEquals(ExitCode.FAILED, quorate.run(typed.split(" ", -1)));
        Files.writeString(file, "bytes = 32");

        assertEquals(ExitCode.BAD_INPUT, quorate.run((typed + " --resume").split(" ", -1)));
        assertTrue(err.toString().contains("started with different parameters"), err.toString());
    }
}
