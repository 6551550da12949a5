package io.quorate.server;

import static io.quorate.server.MixedBuilds.FOUNDERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValue;
import io.quorate.node.MemberStatus;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import io.quorate.node.UpgradeState;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.server.MixedBuilds.Build;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Members of 0e15c26a become members of today's build, one by one and under load; go back; come
 * forward again; and are upgraded. The variable {@code QUORATE_RELEASED} names the folder that
 * {@code .ci/released} has printed. {@link RollingUpgradeFromLastReleaseTest} has the last release.
 */
@Tag("long")
@Timeout(600)
class RollingUpgradeTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final int WRITES_PER_STEP = 20;
    private static final String LONG_VALUE = "v".repeat(3_000);
    /** Snapshots are frequent and the log is short, so that each build restores the other's. */
    private static final String SETTINGS = """
            storage = mapped
            segment = 64KiB
            max-command = 4KiB
            snapshot.entries = 200
            snapshot.keep = 0
            election-timeout = 1s..2s
            """;

    private final AtomicLong acknowledged = new AtomicLong();

    @TempDir
    Path directory;

    private MixedBuilds builds;
    private RemoteCluster cluster;
    private CompletableFuture<Void> load = new CompletableFuture<>();
    private volatile boolean isLoadOver;

    @BeforeEach
    void findTheReleasedBuild() throws IOException {
        builds = new MixedBuilds(MixedBuilds.released("QUORATE_RELEASED", "0e15c26a"), directory,
                SETTINGS);
        cluster = RemoteCluster.of(builds.file(1));
    }

    @AfterEach
    void endAllProcesses() {
        isLoadOver = true;
        if (builds != null) {
            builds.close();
        }
    }

    @Test
    void membersGoForwardAndBackOneByOneUntilTheClusterIsUpgraded() throws Exception {
        for (int id = 1; id <= FOUNDERS; id++) {
            builds.start(id, Build.RELEASED);
        }
        try (QuorateClient client = connect(cluster.members())) {
            load = CompletableFuture.runAsync(() -> count(client),
                    task -> new Thread(task).start());
            awaitWrites();
            assertContains("runs an old build", client("upgrade"));

            restart(1, Build.TODAY);
            restart(2, Build.TODAY);
            final String transfer = client("transfer 1");    // member 2 may have chosen it
            assertTrue(transfer.matches("(?s)0 (handed over|member 1 is already the leader).*"),
                    transfer);
            assertContains("{\"member\":3,\"shard\":0,\"values\":{},\"byName\":{}}",
                    client("counters --json"));
            assertContains("3 of 3 members", client("report " + directory.resolve("report.zip")));
            assertContains("1 quorate: REFUSED: the cluster was not upgraded: member 3 ",
                    client("upgrade"));
            try (QuorateClient ofLeader = connectOnlyTo(cluster.members().get(0))) {
                assertContains("member 3 at " + builds.address(3) + " runs an old build",
                        MixedBuilds.refusalOfUpgrade(ofLeader));
            }
            restart(3, Build.TODAY);
            restartAll(Build.RELEASED);
            restartAll(Build.TODAY);
            upgrade();
            refuseOldBuilds();

            isLoadOver = true;
            load.join();
            requireCountOnEachMember();
        }
    }

    private void upgrade() throws IOException, InterruptedException {
        builds.stop(2);
        assertContains("member 2 at " + builds.address(2) + " did not answer", client("upgrade"));
        start(2, Build.TODAY);
        assertContains("the cluster is not upgraded", client("status"));
        assertContains("FULL: until the cluster is upgraded", client("put early " + LONG_VALUE));
        assertEquals("0 the cluster is upgraded", client("upgrade"));
        assertEquals("0 ok", client("put late " + LONG_VALUE));
        for (int id = 1; id <= FOUNDERS; id++) {
            final int member = id;
            await("the upgrade", () -> status(member).upgrade() == UpgradeState.UPGRADED);
        }
        awaitWrites();
    }

    /** An old build neither opens a directory nor joins; as a client it goes on working. */
    private void refuseOldBuilds() throws IOException, InterruptedException {
        builds.stop(3);
        assertContains("hard-state was written by a newer version of Quorate",
                builds.runReleased("node", builds.file(3).toString()));
        builds.start(4, Build.RELEASED);
        start(3, Build.TODAY);
        assertEquals("0 ok",
                builds.runReleased("client", builds.file(1).toString(), "put", "by", "old"));

        final String fourth = "member 4 at " + builds.address(4);
        await("member 4 to start", () -> builds.output(4).contains("a new member has begun"));
        await("the refusal of member 4", () -> client("members add 4 " + builds.address(4))
                .contains(fourth + " runs an old build, and the cluster is upgraded"));
        await("the leader's warning", () ->
                builds.output(status(1).leaderId()).contains("refuses " + fourth));
    }

    /** Counts upwards by compare-and-set: a write that is lost or runs twice fails the next. */
    private void count(final QuorateClient client) {
        while (!isLoadOver) {
            final long count = acknowledged.get();
            final Reply reply = client.submit(KeyValue.cas("count",
                    count == 0 ? null : value(count), value(count + 1))).join();
            assertEquals(KeyValue.Status.OK, KeyValue.status(reply.bytes()),
                    "after " + count + " writes");
            acknowledged.incrementAndGet();
            LockSupport.parkNanos(PAUSE_NS / 5);
        }
    }

    /** Long enough for a member that restarts to miss whole segments. */
    private static String value(final long count) {
        return count + " " + "x".repeat(200);
    }

    private void requireCountOnEachMember() {
        final String expected = value(acknowledged.get());
        for (final Peer member : cluster.members()) {
            try (QuorateClient client = connectOnlyTo(member)) {
                await("the count on member " + member.id(), () -> expected.equals(
                        KeyValue.text(client.read(ReadLevel.LOCAL, KeyValue.get("count")).join()
                                .bytes())));
                assertEquals(LONG_VALUE, KeyValue.text(
                        client.read(ReadLevel.LOCAL, KeyValue.get("late")).join().bytes()));
                assertEquals(KeyValue.Status.NOT_FOUND, KeyValue.status(
                        client.read(ReadLevel.LOCAL, KeyValue.get("early")).join().bytes()));
            }
        }
    }

    private void restartAll(final Build build) throws IOException, InterruptedException {
        for (int id = 1; id <= FOUNDERS; id++) {
            restart(id, build);
        }
    }

    private void restart(final int id, final Build build) throws IOException, InterruptedException {
        builds.stop(id);
        start(id, build);
    }

    /** Starts a member, and waits until it has applied a write that came after its start. */
    private void start(final int id, final Build build) throws IOException {
        builds.start(id, build);
        await("member " + id + " to start", () -> builds.output(id).contains("member's files"));
        awaitWrites();
        final long committed = status(id % FOUNDERS + 1).positions().commit();
        await("member " + id + " to catch up", () -> status(id).positions().applied() >= committed);
        assertEquals(build == Build.RELEASED, status(id).upgrade() == UpgradeState.OLD_BUILD);
    }

    private void awaitWrites() {
        final long wanted = acknowledged.get() + WRITES_PER_STEP;
        await("more writes", () -> acknowledged.get() >= wanted);
    }

    private void await(final String what, final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() - deadlineNs < 0, "waited too long for " + what);
            builds.requireAlive();
            load.getNow(null);                           // throws if the client has seen an error
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    private MemberStatus status(final int id) {
        try (QuorateClient client = connectOnlyTo(new Peer(id, builds.address(id)))) {
            return client.status().join();
        }
    }

    private QuorateClient connect(final List<Peer> members) {
        return RemoteCluster.connect(cluster.client().callTimeout(TIMEOUT), members);
    }

    private QuorateClient connectOnlyTo(final Peer member) {
        return RemoteCluster.connect(cluster.client().callTimeout(TIMEOUT).onlyListedMembers(),
                List.of(member));
    }

    private String client(final String words) {
        return builds.client(words);
    }

    private static void assertContains(final String expected, final String actual) {
        assertTrue(actual.contains(expected), actual);
    }
}
