package io.quorate.benchmarks.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.process.SshHosts.Traffic;
import io.quorate.internal.aeron.driver.AeronDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntToLongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Uses everything that a {@link Host} offers, on hosts that share nothing with the caller. */
@Tag("long")
@Timeout(600)
class SshHostTest {
    private static final String AWKWARD = "it's \"a\" $HOME !x \\ 100%\nsecond ü";

    @Test
    void aHostRunsProgramsKeepsFilesAndShowsCounters() throws IOException {
        try (SshTestHosts hosts = new SshTestHosts()) {
            hosts.run(ChildProcess
                    .java(List.of("-ea", "-XX:TieredStopAtLevel=1"), SshHostTest.class,
                            List.of(hosts.config()))
                    .toArray(String[]::new));
            hosts.awaitClean();
        }
    }

    @Test
    void aProfileRunsOnceAndMayLeaveAProgramRunning() throws IOException {
        try (SshTestHosts hosts = new SshTestHosts()) {
            hosts.asRoot("alpha", "echo 'echo ran >> /root/runs; PATH=$PATH:/of/profile;"
                    + " sleep 900 &' > /root/.profile");
            hosts.run(ChildProcess.java(List.of("-ea", "-XX:TieredStopAtLevel=1"),
                    TwoLogins.class, List.of(hosts.config())).toArray(String[]::new));
        }
    }

    /** Logs in as a command does, and then as one of its forks. */
    static final class TwoLogins {
        private TwoLogins() {
        }

        public static void main(final String[] arguments) {
            try (SshHost command = new SshHost(
                    new SshTarget("alpha", List.of("-F", arguments[0]), "", "", "", "", ""));
                    SshHost fork = new SshHost(command.target())) {
                assertEquals("ran\n", fork.call(() -> Files.readString(Path.of("/root/runs"))));
                assertTrue(fork.call(() -> System.getenv("PATH")).endsWith(":/of/profile"));
                assertEquals(fork.call(() -> System.getProperty("user.dir")),
                        fork.call(() -> System.getenv("TMPDIR")));
            }
        }
    }

    /** Makes the checks on the client's machine; takes the configuration for ssh. */
    public static void main(final String[] arguments) throws IOException {
        try (SshHosts hosts = new SshHosts(Stream.of("alpha", "beta")
                .map(name -> new SshTarget(name, List.of("-F", arguments[0]), "", "", "", "", ""))
                .toList(), Traffic.UDP_WITH_CLIENT, step -> {})) {
            final Host beta = hosts.host(2);
            sharesNeitherFilesNorClock(beta, Path.of(arguments[0]));
            pausesKillsAndRestartsAProgram(beta);
            showsCountersOnlyWhileTheyAreRead(beta);
            passesArgumentsThroughTheLoginShell(beta);
            letsAScriptOfRootCleanUp(hosts.host(1));
        }
    }

    private static void sharesNeitherFilesNorClock(final Host host, final Path local)
            throws IOException {
        final Path checkout = Path.of("pom.xml").toAbsolutePath();
        assertEquals("10.232.0.2", host.address());
        assertFalse(host.call(() -> Files.exists(local) || Files.exists(checkout)));
        assertTrue(host.call(System::nanoTime) - System.nanoTime() > TimeUnit.HOURS.toNanos(1));

        final Path copy = host.copyOf(local);
        assertEquals(Files.readString(local), host.call(() -> Files.readString(copy)));
        host.write(copy, "kept");
        assertEquals(copy, host.copyOf(local));
        assertEquals("kept", host.call(() -> Files.readString(copy)), "it is copied once");
        host.write(host.call(() -> Files.createDirectory(Path.of(AeronDirectory.unused())))
                .resolve("file"), "goes with the run");
        assertTrue(assertThrows(IllegalStateException.class,
                () -> host.call(() -> Files.readString(local))).getMessage()
                .startsWith("on host beta: java.nio.file.NoSuchFileException"));
    }

    private static void pausesKillsAndRestartsAProgram(final Host host) {
        final Path log = host.directory(Path.of("any")).resolve("log");
        final ChildProcess child = new ChildProcess("the shell", host,
                List.of(host.find("sh").orElseThrow().toString(), "-c",
                        "echo began; while :; do sleep 0.01; done"), log);
        child.start();
        final ProcessHandle first = child.handle();
        final Path stat = Path.of("/proc/" + first.pid() + "/stat");
        SshTestHosts.await(() -> child.lastLines().equals("began"), child::lastLines);
        assertTrue(ProcessCpuTime.of(first).allNs() > 0);
        assertTrue(first.info().totalCpuDuration().isPresent());

        for (final boolean isStill : List.of(true, false, true)) {
            child.pause(isStill);
            SshTestHosts.await(
                    () -> host.call(() -> Files.readString(stat)).contains(") T ") == isStill,
                    () -> "paused: " + isStill);
        }
        child.kill();
        child.start();
        assertFalse(first.isAlive());
        assertNotEquals(first.pid(), child.pid());
        SshTestHosts.await(() -> child.lastLines().equals("began | began"), child::lastLines);
        child.pause(true);                               // and is left to the agent

        final ChildProcess failing = new ChildProcess("the shell", host,
                List.of("sh", "-c", "echo no room; exit 3"), log.resolveSibling("other"));
        failing.start();
        failing.awaitEnd();
        assertEquals("the shell exited unexpectedly with code 3: no room",
                assertThrows(IllegalStateException.class, failing::checkFailure).getMessage());
    }

    private static void showsCountersOnlyWhileTheyAreRead(final Host host) {
        assertNull(host.watch(1, () -> null));
        final IntToLongFunction reads = host.watch(1, () -> {
            final AtomicLong count = new AtomicLong();
            return index -> count.incrementAndGet();
        });
        final long beganNs = System.nanoTime();
        SshTestHosts.await(() -> System.nanoTime() - beganNs > TimeUnit.SECONDS.toNanos(1),
                () -> "the clock stands");
        assertEquals(2, reads.applyAsLong(0), "read once at first, and afresh now");
    }

    private static void passesArgumentsThroughTheLoginShell(final Host host) throws IOException {
        final String ascii = AWKWARD.replace("ü", "");   // this JVM may have no other encoding
        final Process process =
                new ProcessBuilder(host.command(List.of("printf", "<%s>", ascii))).start();
        assertEquals("Welcome!\nYou have mail.<" + ascii + ">",
                new String(process.getInputStream().readAllBytes(), UTF_8));
        assertEquals(AWKWARD, new String(host.start(new ProcessBuilder("printf", "%s", AWKWARD)
                .redirectErrorStream(true)).getInputStream().readAllBytes(), UTF_8));
    }

    /** The script is left running, and the file would be left over if it were killed. */
    private static void letsAScriptOfRootCleanUp(final Host host) throws IOException {
        final Process script = host.startAsRoot(": > \"$1\"; while read -r line; do"
                + " echo \"$(id -u) $line\"; done; sleep 1; rm \"$1\"", "/tmp/a rule");
        script.outputWriter(UTF_8).append("hello\n").flush();
        assertEquals("0 hello", script.inputReader(UTF_8).readLine());
    }
}
