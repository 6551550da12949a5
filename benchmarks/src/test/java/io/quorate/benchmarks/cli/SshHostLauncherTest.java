package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.process.ChildProcess;
import io.quorate.benchmarks.process.SshTestHosts;
import io.quorate.results.run.Measure;
import io.quorate.results.run.RecordedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the command as a user does, against hosts that have their own files and clocks. */
@Tag("long")
@Timeout(900)
class SshHostLauncherTest {
    private static final String COMMITS = "run DeployedCommits -p window=1 -wi 0 -r 1 ";
    private static final String ENDLESS = COMMITS + "-f 1 -i 9999 --verbose --hosts ";

    @TempDir
    private Path home;
    private SshTestHosts hosts;
    private Process command;

    @BeforeEach
    void startHosts() throws IOException {
        hosts = new SshTestHosts();
    }

    @AfterEach
    void stopHosts() {
        if (command != null) {
            command.destroy();
        }
        CloseHelper.close(hosts);
    }

    private void start(final String typed) throws IOException {
        command = hosts.onClient(ChildProcess.java(
                List.of("-Dquorate.home=" + home, "-Djmh.ignoreLock=true",
                        "-XX:TieredStopAtLevel=1"),
                Main.class, Stream.concat(Stream.of(typed.split(" ")),
                        Stream.of("--ssh-config", hosts.config())).toList()))
                .redirectOutput(home.resolve("output").toFile()).start();
    }

    private String output() {
        return assertDoesNotThrow(() -> Files.readString(home.resolve("output")));
    }

    private void awaitOutput(final String text) {
        SshTestHosts.await(() -> output().contains(text) || !command.isAlive(), this::output);
        assertTrue(command.isAlive(), this::output);
    }

    private void assertEnds(final int exitCode, final String text) {
        assertEquals(exitCode, command.onExit().join().exitValue(), this::output);
        assertTrue(output().contains(text), this::output);
        hosts.awaitClean();
    }

    private void assertRefused(final String typed, final String reason) throws IOException {
        start(COMMITS + typed);
        assertEnds(2, reason);
    }

    private RecordedRun latest() {
        return RecordedRun.open(home.resolve("results/runs/latest"));
    }

    @Test
    void aFailoverOnOwnHostsHasOnlyTimesOfOneClockAndLeavesNothing() throws IOException {
        start("run DeployedFailover -f 1 -wi 0 -i 1 -p touchedMib=128 -p security=required"
                + " --hosts alpha,beta,gamma=10.232.0.3 --hosts-dir .");
        assertEnds(0, "only the phases vote and establish are measured");

        assertFalse(output().contains("idle members"), "that is not measured unasked");
        assertEquals("ssh", latest().info().settings().get("links"));
        assertEquals(List.of("alpha", "beta", "gamma"), latest().environment().hosts().stream()
                .map(host -> host.fact("host", "name")).toList());
        final var times = latest().trials().get(0).measures();
        assertEquals(Set.of(Measure.FAILOVER_NS, Measure.VOTE_NS, Measure.ESTABLISH_NS,
                Measure.NEEDLESS_ELECTIONS, Measure.WATCHED_NS),
                times.keySet());
        assertTrue(times.values().stream().allMatch(ns -> ns >= 0 && ns < 600e9), times::toString);
    }

    @Test
    void aKilledCommandLeavesNothingAndIsResumedOnlyOnTheSameHosts() throws IOException {
        final String typed = COMMITS + "-f 2 -i 3 --verbose --hosts gamma";
        start(typed);
        awaitOutput("# Fork 2 of 2");
        SshTestHosts.await(() -> hosts.leftovers().toString().contains("quorate-aeron"),
                this::output);
        final List<ProcessHandle> local = command.descendants().toList();
        command.destroyForcibly();

        hosts.awaitClean();
        SshTestHosts.await(() -> local.stream().allMatch(each -> each.info().command().isEmpty()),
                local::toString);

        hosts.asRoot("gamma", "echo other > /proc/sys/kernel/hostname");
        start(typed + " --resume");
        assertEnds(2, "for member 1, A had host name 'gamma' and B had 'other'");
        hosts.asRoot("gamma", "echo gamma > /proc/sys/kernel/hostname");
        start(typed + " --resume");
        assertEnds(0, "lacks the forks from before the interruption (1)");
        assertEquals("1", latest().info().settings().get("nodes"));
    }

    @Test
    void aHostThatLosesItsConnectionCleansUpAndTheCommandFails() throws IOException {
        start(ENDLESS + "beta");
        awaitOutput("Iteration   2");
        hosts.run("ip", "link", "set", "dev", "eth0", "down");

        assertEnds(1, "has failed");
    }

    @Test
    void nothingIsLeftIfTheAgentsAreKilled() throws IOException {
        start(ENDLESS + "beta");
        awaitOutput("Iteration   2");
        hosts.processes().stream()
                .filter(each -> each.info().commandLine().orElse("").contains("-Xlog:disable"))
                .forEach(ProcessHandle::destroyForcibly);

        assertEnds(1, "the connection to host beta was lost");
    }

    @Test
    void configurationsAreComparedOnOwnHosts() throws IOException {
        start("compare transport=tcp transport=aeron-udp --benchmark DeployedCommits -p window=1"
                + " -f 2 -wi 0 -i 1 -r 1 --hosts beta");
        assertEnds(0, "throughput");

        assertEquals("beta", latest().environment().hosts().get(0).fact("host", "name"));
    }

    @Test
    void aFirewallIsNamedBeforeAnythingRuns() throws IOException {
        hosts.asRoot("beta", "nft 'add table ip wall; add chain ip wall in { type filter hook input"
                + " priority 0; }; add rule ip wall in ip saddr 10.232.0.1 udp dport 10000-31999"
                + " drop'");
        assertRefused("--hosts alpha,beta", "host alpha cannot reach host beta by UDP");

        hosts.asRoot("beta", "nft add rule ip wall in tcp dport 10000-31999 drop");
        assertRefused("--hosts beta", "this machine cannot reach host beta by TCP");
    }

    @Test
    void aHostThatCannotBeUsedIsRefusedWithTheReason() throws IOException {
        assertRefused("--hosts alpha,root@alpha", "alpha and root@alpha are the same host");
        assertRefused("--hosts beta=10.232.0.9",
                "[10.232.0.2], and 10.232.0.9 is not one of them");
        assertRefused("--hosts gamma --hosts-java /run/bin/java", "is version 11.0.2");
        assertRefused("--hosts beta --hosts-dir /nowhere", "has no writable directory /nowhere");
        assertRefused("--hosts beta --ssh-option PubkeyAuthentication=no", "Permission denied");
        hosts.asRoot("beta", "mount -o remount,size=1m /tmp");
        assertRefused("--hosts beta", "cannot store files in /tmp");
    }
}
