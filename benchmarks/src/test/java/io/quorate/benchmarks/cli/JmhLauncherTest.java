package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.JvmFlags;
import io.quorate.server.cli.BadInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openjdk.jmh.runner.options.Options;

class JmhLauncherTest {
    @Test
    void whatWasTypedReachesJmhUntouched() {
        final Options options =
                JmhLauncher.withFlags(JmhLauncher.parse("Failover", "-p", "nodes=3,5",
                        "-f", "3", "-i", "7", "-jvmArgsAppend", "-Xmx1g"), List.of()).build();

        assertEquals(List.of("Failover"), options.getIncludes());
        assertEquals(List.of("3", "5"), List.copyOf(options.getParameter("nodes").get()));
        assertEquals(3, options.getForkCount().get());
        assertEquals(7, options.getMeasurementIterations().get());
        assertEquals(List.of("-Xmx1g"), List.copyOf(options.getJvmArgsAppend().get()));
    }

    @Test
    void forksGetTheFlagsThatNobodyTyped() {
        final Options options = JmhLauncher.withFlags(JmhLauncher.parse("Failover"), List.of())
                .build();

        final List<String> expected = new ArrayList<>(JvmFlags.list());
        expected.add("-Dagrona.disable.bounds.checks=true");
        assertEquals(expected, List.copyOf(options.getJvmArgsPrepend().get()));
    }

    @Test
    void flagsThatWereTypedComeAfterOurs() {
        final List<String> expected = new ArrayList<>(JmhLauncher.flags());
        expected.addAll(List.of("-Dquorate.run=x", "-Dtyped=1"));

        final Options options =
                JmhLauncher.withFlags(JmhLauncher.parse("-jvmArgsPrepend", "-Dtyped=1"),
                        List.of("-Dquorate.run=x")).build();

        assertEquals(expected, List.copyOf(options.getJvmArgsPrepend().get()));
    }

    @Test
    void ourProfilersHaveShortNamesToo() {
        assertEquals("io.quorate.benchmarks.profile.ElectionPhasesProfiler",
                JmhLauncher.parse("Failover", "-prof", "phases").getProfilers().get(0).getKlass());
        assertEquals("gc", JmhLauncher.parse("-prof", "gc").getProfilers().get(0).getKlass());
    }

    @Test
    void questionsAreToldFromRuns() {
        assertTrue(JmhLauncher.isQuestion(JmhLauncher.parse("-l")));
        assertTrue(JmhLauncher.isQuestion(JmhLauncher.parse("-h")));
        assertTrue(JmhLauncher.isQuestion(JmhLauncher.parse("-lprof")));
    }

    @Test
    void whatJmhCannotParseIsBadInput() {
        assertThrows(BadInputException.class, () -> JmhLauncher.parse("-f", "many"));
    }

    @Test
    void aLockOfAnotherUserIsNamedWithItsOwner(@TempDir final Path folder) throws IOException {
        final Path lock = Files.createFile(folder.resolve("jmh.lock"));

        assertTrue(MachineLock.foreignLock(lock).startsWith("JMH's lock " + lock + " belongs to "
                + Files.getOwner(lock).getName() + " and cannot be opened"));
    }

    @Test
    void plainJmhGetsTheSettingsThatItWouldDropInOneParameter() {
        final List<String> words = List.of("FailoverTime", "-p", "round-trip=5ms", "-p",
                "check.interval=5ms,20ms");

        assertEquals(Map.of("roundTrip", List.of("5ms"),
                "settings", List.of("check.interval=5ms", "check.interval=20ms")),
                JmhLauncher.asFields(BenchmarkCatalogue.matching(words.subList(0, 1), List.of()),
                        JmhLauncher.params(words)));
    }

    @Test
    void plainJmhNamesAnUnknownParameterAndThePartThatCannotRun() {
        final String[] words = {"Floor", "-p", "windw=1", "-p", "window=0,1"};
        final List<String> notes = new ArrayList<>();

        assertFalse(JmhLauncher.review(Planned.asTyped(words), JmhLauncher.parse(words),
                JmhLauncher.params(List.of(words)), notes::add));
        assertEquals(List.of(
                "some cases will fail: window=0 is not valid for Floor.floor: it must be 1 or more",
                "windw has no effect in Floor.floor, which has no such parameter"), notes);
    }
}
