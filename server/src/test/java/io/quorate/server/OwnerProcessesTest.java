package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.QuorateClient;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.locks.Change;
import io.quorate.locks.Condition;
import io.quorate.locks.Holder;
import io.quorate.locks.Lock;
import io.quorate.locks.LockLostException;
import io.quorate.locks.Session;
import io.quorate.locks.SessionLostException;
import io.quorate.locks.Store;
import io.quorate.server.client.ClusterAccess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three members and the owners of locks as processes, which are killed, stopped and cut off. */
@Tag("long")
class OwnerProcessesTest {
    private static final Duration LONG = Duration.ofHours(1);    // no test waits for this timeout
    private static final String ALLOW_LONG = "locks.max-timeout = 60min";

    @TempDir
    Path home;
    private final List<Process> owners = new ArrayList<>();
    private OperatedCluster cluster;
    private QuorateClient client;
    private Store store;

    @BeforeEach
    void start() {
        cluster = new OperatedCluster(home);
        List.of(1, 2, 3).forEach(cluster::listAtNewPort);
        List.of(1, 2, 3).forEach(id -> cluster.start(id, "bootstrap = true", ALLOW_LONG));
        cluster.awaitGreen();
        client = connect();
        store = Store.of(client);
    }

    private QuorateClient connect() {
        return new ClusterAccess(cluster.clientFile(), Duration.ofMinutes(2)).connect();
    }

    @AfterEach
    void stop() {
        owners.forEach(Process::destroyForcibly);
        client.close();
        cluster.close();
    }

    private Session open(final String owner) {
        return Session.builder(client, owner).timeout(LONG).open();
    }

    /** Runs a verb whose command notes its token and process id in a file, then runs a script. */
    private Process owner(final String verb, final String name, final String session,
            final String script) {
        final Process process = OperatedCluster.process(home.resolve(name + ".log"), "client",
                cluster.clientFile().toString(), verb, "job", "--owner", name, "--session", session,
                "--timeout", "2m", "--", "sh", "-c",
                "echo $QUORATE_TOKEN $$ >> " + home.resolve(name) + "; " + script);
        owners.add(process);
        return process;
    }

    /** The token and the command's process in a term of an owner, from 0, once it has begun. */
    private long[] awaitTerm(final String name, final int term) {
        Eventually.until("term " + term + " of " + name, () -> linesOf(name).size() > term);
        final String[] words = linesOf(name).get(term).split(" ", -1);
        return new long[] {Long.parseLong(words[0]), Long.parseLong(words[1])};
    }

    private List<String> linesOf(final String name) {
        try {
            return Files.readAllLines(home.resolve(name));
        } catch (final IOException notYetThere) {
            return List.of();
        }
    }

    private static void awaitEnd(final long pid) {
        Eventually.until("the end of a command", () -> ProcessHandle.of(pid)
                .flatMap(process -> process.info().command()).isEmpty());
    }

    @Test
    void aKilledOwnerFreesItsLockWithoutATimeoutAndItsCommandEnds() throws Exception {
        final Process first = owner("lock", "first", "1h", "sleep 300");
        final long[] term = awaitTerm("first", 0);
        final Process second = owner("lock", "second", "1h", "trap 'exit 7' TERM; echo >> "
                + home.resolve("ready") + "; while sleep .1; do :; done");
        Eventually.until("the second to wait", () -> !linesOf("second.log").isEmpty());

        first.destroyForcibly();

        assertTrue(awaitTerm("second", 0)[0] > term[0]);
        awaitEnd(term[1]);
        Eventually.until("the trap", () -> !linesOf("ready").isEmpty());
        second.destroy();
        assertEquals(7, OperatedCluster.awaitEnd(second));
        assertEquals(Optional.empty(), store.holder("job"));
    }

    @Test
    void anOwnerThatIsStoppedForLongerThanItsSessionIsRefusedEndsItsCommandAndLeadsAgain()
            throws Exception {
        final Process stopped = owner("lead", "stopped", "5s", "sleep 300");
        final long[] term = awaitTerm("stopped", 0);
        try (Session session = open("next")) {
            OperatedCluster.signal(stopped, "STOP");
            final Lock lock = session.lock("job");
            final long token = lock.token();
            assertThrows(LockLostException.class,
                    () -> store.put("key", "late", new Condition("job", term[0])));

            OperatedCluster.signal(stopped, "CONT");
            awaitEnd(term[1]);
            assertEquals(1, linesOf("stopped").size());
            lock.close();

            assertTrue(token > term[0] && awaitTerm("stopped", 1)[0] > token);
        }
    }

    @Test
    void connectionsThatAreResetOrClosedWhileTheOwnerLivesProveNothing() throws Exception {
        final InetSocketAddress own =
                new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.find(1).get(0));
        try (TcpRelay relay = new TcpRelay(own);
                Session session = Session.builder(client, "alive").timeout(LONG)
                        .listenAt(own, relay.address()).open()) {
            final Lock lock = session.lock("job");
            relay.awaitConnections(3);
            relay.cut(false);
            relay.awaitConnections(3);
            relay.cut(true);
            relay.awaitConnections(3);

            relay.refuse();                      // as a firewall does: it resets, and refuses
            relay.cut(true);

            assertEquals(Optional.empty(), session.tryLock("job", Duration.ofSeconds(2)));
            assertEquals(Optional.of(new Holder("alive", lock.token())), store.holder("job"));
        }
    }

    @Test
    void anOwnerWhoseForwarderEndsLearnsThatItsLockHasMoved() throws Exception {
        final InetSocketAddress own =
                new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.find(1).get(0));
        try (TcpRelay relay = new TcpRelay(own);
                Session next = open("next");
                Session session = Session.builder(client, "alive").timeout(LONG)
                        .listenAt(own, relay.address()).open()) {
            final Lock lock = session.lock("job");
            relay.awaitConnections(3);

            relay.refuse();
            relay.cut(false);

            assertTrue(next.tryLock("job", Duration.ofMinutes(1)).isPresent());
            Eventually.until("the loss, long before a keep-alive", () -> !lock.isHeld());
        }
    }

    @Test
    void eachCallOutlastsTheDeathOfTheLeaderThatHasTakenIt() throws Exception {
        final List<String> changes = new CopyOnWriteArrayList<>();
        final List<Long> terms = new CopyOnWriteArrayList<>();
        try (Session other = open("other")) {
            final Session session = whileTheLeaderDies(() -> open("owner"));
            whileTheLeaderDies(() -> other.watch("k/", change -> changes.add(change.toString())));
            final Lock lock = whileTheLeaderDies(() -> session.lock("job"));
            final long token = lock.token();
            whileTheLeaderDies(() -> other.lead("job", term -> {
                terms.add(term.token());
                TimeUnit.HOURS.timedJoin(Thread.currentThread(), 1);
            }));
            whileTheLeaderDies(() -> done(() -> store.put("k/a", "1", lock.condition())));
            whileTheLeaderDies(() -> done(() -> session.put("k/b", "2")));
            assertEquals(List.of(), terms);
            whileTheLeaderDies(() -> done(lock::close));
            whileTheLeaderDies(() -> done(session::close));

            Eventually.until("changes and term", () -> changes.size() >= 3 && !terms.isEmpty());
            assertEquals(List.of("k/a = 1", "k/b = 2", "k/b removed"), changes);
            assertTrue(terms.size() == 1 && terms.get(0) > token, terms.toString());
        }
    }

    private static Object done(final Runnable call) {
        call.run();
        return null;
    }

    /** The followers stand still, so the leader appends the call and cannot answer it. */
    private <T> T whileTheLeaderDies(final Callable<T> call) throws Exception {
        store.put("warm", "up");
        final int leader = client.status().join().leaderId();
        final List<Integer> followers =
                cluster.running().stream().filter(id -> id != leader).toList();
        followers.forEach(id -> cluster.signal(id, "STOP"));
        final FutureTask<T> result = new FutureTask<>(call);
        new Thread(result).start();
        try {
            result.get(300, TimeUnit.MILLISECONDS);
        } catch (final TimeoutException expectedOfAllThatWait) {
            // the call is under way
        }
        cluster.kill(leader);
        followers.forEach(id -> cluster.signal(id, "CONT"));
        final T value = result.get(2, TimeUnit.MINUTES);
        cluster.start(leader, ALLOW_LONG);
        cluster.awaitGreen();
        return value;
    }

    @Test
    void tokensRiseOverARecoveryThatLosesGrantsAndAllSessionsEnd() throws Exception {
        final Session before = open("before");
        before.put("here/before", "yes");
        cluster.awaitGreen();
        cluster.stop(3);
        final long lostToken = before.lock("job").token();
        cluster.kill(1);
        cluster.kill(2);

        final Run recovery = Run.of("recover", home.resolve("3.properties").toString(),
                "--members", "3", "--i-may-lose-acknowledged-writes");
        assertEquals(0, recovery.code(), recovery.toString());
        cluster.start(3);

        try (Session after = open("after")) {
            assertEquals(Optional.empty(), after.tryLock("job"), "its old owner may trust it");
            assertThrows(SessionLostException.class, () -> before.lock("other"));
            cluster.client("locks --end-wait");
            assertTrue(after.tryLock("job").orElseThrow().token() > lostToken);
            assertEquals(Optional.empty(), store.get("here/before"));
            assertFalse(before.isOpen());
        }
        before.close();
    }

    @Test
    void tokensRiseOverARestoredBackupAndAKeptVersionGetsTheState() throws Exception {
        final List<Change> changes = new CopyOnWriteArrayList<>();
        final long lostToken;
        try (Session before = open("before")) {
            before.watch("k/", changes::add);
            final Lock lock = before.lock("job");
            store.put("k/saved", "1");
            cluster.client("backup save " + home.resolve("saved"));
            lock.close();
            lostToken = before.lock("job").token();
            store.put("k/lost", "2");
            Eventually.until("both keys", () -> changes.size() == 2);
        }
        client.close();
        cluster.close();
        List.of(1, 2, 3).forEach(cluster::replaceDisk);
        final Run restore = Run.of("backup", "restore", home.resolve("saved").toString(),
                cluster.file(1).toString(), cluster.file(2).toString(), cluster.file(3).toString());
        assertEquals(0, restore.code(), restore.toString());
        List.of(1, 2, 3).forEach(cluster::start);
        client = connect();

        cluster.client("locks --end-wait");
        try (Session after = open("after")) {
            assertTrue(after.tryLock("job").orElseThrow().token() > lostToken);
        }
        final Run watch = Run.client(cluster.clientFile(),
                "watch k/ --limit 2 --from " + changes.get(1).version());
        assertTrue(watch.out().matches("0 state 1\\R\\d+ put k/saved 1\\R"), watch.toString());
    }
}
