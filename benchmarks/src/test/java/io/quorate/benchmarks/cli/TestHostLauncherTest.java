package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.benchmarks.process.ChildProcess;
import io.quorate.benchmarks.process.SshTestHosts;
import io.quorate.benchmarks.process.TestHosts;
import io.quorate.results.Links;
import io.quorate.results.run.Figure;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.view.Figures;
import io.quorate.server.cli.BadInputException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(300)
class TestHostLauncherTest {
    /** One member, because on a busy machine three can hold an election, which fails the run. */
    private static final String SHORT_RUN =
            "run DeployedCommits -p nodes=1 -p window=64 -f 1 -wi 0 -i 1 -r 1";

    @TempDir
    private Path home;
    private String output;

    private int quorate(final String typed, final String unshare)
            throws IOException, InterruptedException {
        return exitCode(start(typed, unshare));
    }

    /** Runs the suite in a JVM of its own; {@code unshare} is the script that stands in for it. */
    private Process start(final String typed, final String unshare) throws IOException {
        final ProcessBuilder builder = new ProcessBuilder(ChildProcess.java(
                List.of("-Dquorate.home=" + home, "-Djmh.ignoreLock=true"), Main.class,
                List.of(typed.split(" ")))).redirectErrorStream(true);
        if (!unshare.isEmpty()) {
            assertTrue(Files.writeString(home.resolve("unshare"), "#!/bin/sh\n" + unshare).toFile()
                    .setExecutable(true));
            builder.environment().merge("PATH", home.toString(), (path, own) -> own + ":" + path);
        }
        return builder.start();
    }

    private int exitCode(final Process process) throws IOException, InterruptedException {
        output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return process.waitFor();
    }

    private Map<String, String> recordedSettings() {
        return RecordedRun.open(home.resolve("results/runs/latest")).info().settings();
    }

    @ParameterizedTest
    @CsvSource({"DeployedCommits, true", "DeployedFailover, true", "RestartBenchmark, true",
        "StartUp, true", "ShardsFailover, true", "DeployedCommits -p links=loopback, false",
        "CommitThroughput, false", "FloorBenchmark, false"})
    void benchmarksOfProcessesNeedTestHostsByDefault(final String typed, final boolean needsHosts) {
        assertEquals(needsHosts, TestHostLauncher.needHosts(
                BenchmarkCase.params(Planned.asTyped(typed.split(" ")))));
    }

    @ParameterizedTest
    @CsvSource({"FloorBenchmark -p links=hosts, links=hosts needs a process for each member",
        "DeployedCommits -p links=wifi, links must be hosts"})
    void linksThatABenchmarkCannotHaveAreRefused(final String words, final String refusal) {
        final String message = assertThrows(BadInputException.class,
                () -> Planned.by("run " + words)).getMessage();
        assertTrue(message.startsWith(refusal), message);
    }

    @Test
    void aRunRecordsItsLinksDatagramLengthsAndThreading() {
        final Map<String, String> settings = BenchmarkCatalogue.common(BenchmarkCase.params(
                Planned.asTyped("DeployedCommits", "-p", "links=hosts,loopback-64k", "-p",
                        "transport.aeron.threading=shared")));

        assertEquals(List.of("hosts,loopback-64k", "1408,65504", "shared"),
                List.of(settings.get("links"), settings.get("datagram_bytes"),
                        settings.get("driver_threading")));
    }

    @Test
    @Tag("ci")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux, for test hosts")
    void hostsThatWereAskedForAndCannotBeMadeAreRefusedWithTheReason() throws Exception {
        assertEquals(2, quorate(SHORT_RUN + " links=hosts", "echo not permitted; exit 1"));
        assertTrue(output.startsWith("quorate: cannot create test hosts on this machine"
                + " (not permitted); "),
                output);
    }

    @Test
    @Tag("long")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux, for test hosts")
    void withoutNamespacesARunUsesLoopbackAndSaysWhy() throws Exception {
        assertEquals(0, quorate(SHORT_RUN, "echo not permitted; exit 1"), output);
        assertTrue(output.contains("(not permitted), so this run uses loopback"), output);
        assertEquals("loopback", recordedSettings().get("links"));
    }

    @Test
    @Tag("long")
    void aDeployedBenchmarkRunsBetweenTestHosts() throws Exception {
        final StringWriter why = new StringWriter();
        assumeTrue(TestHosts.orLoopback(false, new PrintWriter(why)) == Links.HOSTS, why::toString);

        assertEquals(0, quorate(SHORT_RUN, ""), output);
        assertTrue(output.contains("links hosts: "), output);
        assertEquals("hosts", recordedSettings().get("links"));
    }

    @Test
    @Tag("long")
    void aPlanOnTestHostsCrossesItsNetworkAndAnswersAllFourQuestions() throws Exception {
        final StringWriter why = new StringWriter();
        assumeTrue(TestHosts.orLoopback(false, new PrintWriter(why)) == Links.HOSTS, why::toString);

        assertEquals(0, quorate("run election failover commits members=processes links=hosts"
                + " round-trip=100ms heartbeat=100ms election-timeout=700ms..1400ms"
                + " forks=1 trials=5 calm=1s warm-up=4s time=4s", ""), output);

        final Map<String, Double> found = Figures
                .of(List.of(RecordedRun.open(home.resolve("results/runs/latest")))).stream()
                .filter(Figure::isMain)
                .collect(Collectors.toMap(Figure::label, each -> each.value().estimate()));
        assertEquals("hosts", recordedSettings().get("links"));
        assertTrue(found.get("throughput") < 64 * 11, found::toString);
        assertTrue(found.get("election") > 700e6, found::toString);
        assertTrue(found.get("failover") > 800e6, found::toString);
        assertTrue(found.containsKey("needless elections"), found::toString);
    }

    @Test
    @Tag("long")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux, for /proc")
    void aDeployedBenchmarkWaitsForItsMembersAndNamesOneThatEndsWhileItStarts() throws Exception {
        final Process suite = start(SHORT_RUN + " -p links=loopback", "");
        SshTestHosts.await(() -> !suite.isAlive() || suite.descendants()
                .filter(TestHostLauncherTest::isMember).anyMatch(ProcessHandle::destroyForcibly),
                () -> "no member was started");

        assertEquals(1, exitCode(suite), output);
        assertTrue(output.contains("member 1 exited unexpectedly with code 137"), output);
    }

    /** {@link ProcessHandle#info} cuts off a command line that is as long as a member's. */
    private static boolean isMember(final ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(process.pid()), "cmdline"))
                    .contains("member-1.properties");
        } catch (final IOException e) {
            return false;                                // it has ended
        }
    }
}
