package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.QuorateClient;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.locks.Session;
import io.quorate.node.NodeConfig;
import io.quorate.server.client.ClusterAccess;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The verbs of locks and watches, with a member in this JVM. */
@Tag("ci")
class LockCommandsTest {
    @TempDir
    static Path directory;
    private static Path file;
    private static RunningMember member;

    @BeforeAll
    static void start() throws IOException {
        file = Run.fileOfOneMember(directory);
        member = RunningMember.ofOneGroup(NodeConfig.load(file));
    }

    @AfterAll
    static void stop() {
        member.close();
    }

    private static Run run(final String verb, final String script) {
        return Run.of("client", file.toString(), verb, "job", "--session", "1m", "--timeout", "1m",
                "--", "sh", "-c", script);
    }

    @Test
    void theCommandGetsARisingTokenAndItsExitCodeIsTheVerbs() throws IOException {
        final Path tokens = directory.resolve("tokens");

        assertEquals(42, run("lock", "echo $QUORATE_TOKEN >> " + tokens + "; exit 42").code());
        assertEquals(0, run("lead", "echo $QUORATE_TOKEN >> " + tokens).code());

        final List<String> lines = Files.readAllLines(tokens);
        assertEquals(2, lines.size());
        assertTrue(Long.parseLong(lines.get(0)) < Long.parseLong(lines.get(1)), lines.toString());
    }

    @Test
    void aCommandIsNotRunWithoutItsLock() throws InterruptedException {
        final Path ran = directory.resolve("ran");
        try (QuorateClient client = new ClusterAccess(file, Duration.ofMinutes(1)).connect();
                Session session = Session.builder(client, "other").timeout(Duration.ofMinutes(1))
                        .open()) {
            session.lock("taken");

            final Run run = Run.client(file, "lock taken --wait 0s --json -- touch " + ran);

            assertEquals(9, run.code(), run.toString());
            assertEquals("not-locked", run.json().get("error").asString());
            assertFalse(Files.exists(ran));
        }
    }

    @Test
    void aWatchPrintsTheStateAndGoesOnFromAVersion() {
        Run.client(file, "put config/a 1 --timeout 1m");
        final List<String> state =
                Run.client(file, "watch config/ --limit 2").out().lines().toList();
        assertEquals("0 state 1", state.get(0));
        assertTrue(state.get(1).matches("\\d{16} put config/a 1"), state.get(1));
        Run.client(file, "delete config/a --timeout 1m");

        final Run resumed =
                Run.client(file, "watch config/ --limit 1 --from "
                        + state.get(1).substring(0, 16));

        assertTrue(resumed.out().matches("\\d{16} delete config/a\\R"), resumed.toString());
    }

    @Test
    void theLockIsKeptUntilTheWorkThatTheCommandLeftBehindIsDone() {
        final Path done = directory.resolve("done");

        assertEquals(0, run("lock", "(sleep 0.3; touch " + done + ") &").code());

        assertTrue(Files.exists(done));
    }

    @Test
    @Timeout(120)
    void whatAFailedCommandLeavesBehindIsEnded() {
        assertEquals(3, run("lead", "sleep 3000 & exit 3").code());
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "only /proc shows the other groups")
    void theLockIsKeptForWorkInAnotherProcessGroup() {
        final Path done = directory.resolve("done in a group");

        assertEquals(0, run("lock", "timeout 60 sh -c 'sleep 1; touch \"" + done + "\"' &"
                + " sleep 0.3").code());

        assertTrue(Files.exists(done));
    }

    @Test
    void aWatchThatReachesNoMemberFailsAfterItsTimeout() throws IOException {
        final Path nobody = Files.writeString(directory.resolve("nobody.properties"),
                "cluster.id = 1\nmember.1 = 127.0.0.1:" + FreePorts.find(1).get(0));

        assertEquals(5, Run.client(nobody, "watch --timeout 1s").code());
    }

    @Test
    void aWaiterThatLosesTheClusterDoesNotSayThatTheLockIsTaken(@TempDir final Path other)
            throws IOException, InterruptedException {
        final Path own = Run.fileOfOneMember(other);
        final StringWriter said = new StringWriter();
        final PrintWriter out = new PrintWriter(said, true);
        final CompletableFuture<Integer> exitCode;
        try (RunningMember _ = RunningMember.ofOneGroup(NodeConfig.load(own))) {
            sessionOfALostOwner(own);
            exitCode = CompletableFuture.supplyAsync(() -> Main.run(out, out, Run.clientWords(own,
                    "lock", "held", "--session", "4s", "--", "true")),
                    task -> new Thread(task).start());
            Eventually.until("the wait", () -> said.toString().contains("waiting for the lock"));
        }

        assertEquals(5, exitCode.join(), said.toString());
    }

    @Test
    void aProgramThatDoesNotExistIsBadInput() {
        assertEquals(2, Run.client(file, "lock job --timeout 1m -- no-such-program").code());
    }

    @Test
    void anOperatorSeesTheHolderAndEndsItsSessionAndItsCommand() {
        final CompletableFuture<Run> holder = CompletableFuture.supplyAsync(
                () -> run("lock", "exec sleep 300"), task -> new Thread(task).start());
        Eventually.until("the grant", () -> Run.client(file, "holders").out().contains("holds"));
        final String session =
                Run.client(file, "holders --json").json().at("/claims/0/session").asString();
        assertTrue(Run.client(file, "sessions").out().contains(session));

        assertEquals(0, Run.client(file, "sessions --timeout 1m --end " + session).code());

        assertTrue(holder.join().err().contains("an operator has ended it"), "" + holder.join());
        assertEquals(8, holder.join().code(), "the command has done a part of its work");
        assertEquals(1, Run.client(file, "sessions --end " + session).code());
    }

    @Test
    @Tag("long")
    void losingTheClusterAfterASessionWasEndedIsNotReportedAsNothingDone(@TempDir final Path other)
            throws IOException, InterruptedException {
        final Path own = Run.fileOfOneMember(other);
        final RunningMember doomed = RunningMember.ofOneGroup(NodeConfig.load(own));
        final StringWriter said = new StringWriter();
        final PrintWriter out = new PrintWriter(said, true);
        final CompletableFuture<Integer> exitCode;
        try (doomed) {
            final String id = sessionOfALostOwner(own);
            exitCode = CompletableFuture.supplyAsync(() -> Main.run(out, out, "client",
                    own.toString(), "sessions", "--end", id, "--json"),
                    task -> new Thread(task).start());
            Eventually.until("the wait", () -> said.toString().contains("waiting until the owner"));
        }

        assertEquals(8, exitCode.join(), said.toString());
        assertEquals(2, said.toString().lines()
                .filter(line -> line.contains("steps of this command may have taken effect"))
                .count(), "in the JSON and on standard error: " + said);
    }

    /** Returns the id of a session that holds a lock, and whose client has gone. */
    private static String sessionOfALostOwner(final Path cluster) throws InterruptedException {
        try (QuorateClient client = new ClusterAccess(cluster, Duration.ofMinutes(1)).connect()) {
            final Session session = Session.builder(client, "lost").timeout(Duration.ofMinutes(1))
                    .withoutListener().open();
            session.lock("held");
            return Long.toString(session.id());
        }
    }

    /** Its workers are orphans, one in a group of its own. It notes which others still ran. */
    private static Process owner(final String name) {
        return OperatedCluster.process(directory.resolve(name + ".log"), "client", file.toString(),
                "lead", "pool", "--session", "1m", "--timeout", "1m", "--", "sh", "-c", """
                        cd "$1"
                        for p in $(cat workers); do grep -v ') [ZX]' /proc/$p/stat; done > overlaps
                        (sleep 300 & echo $! >> workers)
                        (timeout 300 sleep 300 & echo $! >> workers)
                        echo working; sleep 300; echo never
                        """, "sh", directory.toString());
    }

    private static void awaitInLog(final String owner, final String text) {
        Eventually.until(owner + " to say " + text, () -> read(owner + ".log").contains(text));
    }

    private static String read(final String name) {
        try {
            return Files.readString(directory.resolve(name));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aStandbySurvivesAReloadAndNoWorkerOutlivesTheLockAfterKillOrTerm() {
        final List<Process> owners = new ArrayList<>(List.of(owner("first")));
        try {
            awaitInLog("first", "working");
            owners.add(owner("second"));
            awaitInLog("second", "waiting");
            OperatedCluster.signal(owners.get(1), "USR1");
            awaitInLog("second", "USR1 is ignored");
            OperatedCluster.signal(owners.get(1), "HUP");

            owners.get(0).destroyForcibly();
            awaitInLog("second", "working");
            owners.get(1).destroy();

            assertEquals(143, OperatedCluster.awaitEnd(owners.get(1)));
            assertEquals("", read("overlaps"));
            assertEquals(List.of(), read("workers").lines().filter(pid -> ProcessHandle
                    .of(Long.parseLong(pid)).flatMap(worker -> worker.info().command()).isPresent())
                    .toList());
        } finally {
            owners.forEach(Process::destroyForcibly);
        }
    }
}
