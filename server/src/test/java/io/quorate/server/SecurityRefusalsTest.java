package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.client.MissingRightException;
import io.quorate.client.NobodyAnsweredException;
import io.quorate.client.QuorateClient;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.locks.LockAdmin;
import io.quorate.locks.LockRecovery;
import io.quorate.locks.Session;
import io.quorate.locks.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each refusal has the exception, the exit code and the metric that docs/operate/security.md
 * promises.
 */
@Timeout(180)
class SecurityRefusalsTest {
    private static final String DENIED = "security_denied_requests_total";

    @TempDir
    private static Path home;
    private static MonitoredKeyedCluster cluster;
    private static QuorateClient owner;
    private static Session session;

    @BeforeAll
    static void start() throws IOException {
        cluster = new MonitoredKeyedCluster(home, 1, "security = required");
        owner = connect("m1");
        session = Session.builder(owner, "owner").timeout(Duration.ofMinutes(1)).open();
    }

    @AfterAll
    static void stop() {
        CloseHelper.closeAll(session, owner, cluster);
    }

    private static QuorateClient connect(final String key) throws IOException {
        return KeyedProcesses.connect(cluster.file(key), Duration.ofMinutes(1), 1);
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"read, put a 1", "read, cas a 1 2", "read, delete a", "read, locks --end-wait",
        "read, lock a -- true", "read, lead a -- true",
        "write, sessions --end ID", "write, sessions --end ID --force", "write, transfer",
        "write, members add 2 127.0.0.1:PORT", "write, snapshot", "write, backup save HOME/backup",
        "write, report HOME/report.zip", "write, upgrade", "write, skip 1"})
    void aVerbThatLacksItsRightExitsWithTenAndIsCounted(final String key, final String verb)
            throws IOException {
        final long before = cluster.sum(DENIED);

        final Run run = Run.client(cluster.file(key), "--json --timeout 1m " + verb
                .replace("ID", "" + session.id()).replace("PORT", "" + FreePorts.find(1).get(0))
                .replace("HOME", home.toString()));

        assertEquals(10, run.code(), run.toString());
        assertEquals("missing-right", run.json().get("error").asString());
        Eventually.until("the count", () -> cluster.sum(DENIED) > before);
    }

    @Test
    void aCallThatLacksItsRightThrowsAndIsCounted() throws IOException {
        try (QuorateClient reader = connect("read"); QuorateClient writer = connect("write")) {
            for (final Executable call : List.<Executable>of(
                    () -> Store.of(reader).put("a", "1"),
                    () -> Store.of(reader).put("a", "1", Duration.ofMinutes(1)),
                    () -> Store.of(reader).delete("a"),
                    () -> Store.of(reader).putIfAbsent("a", "1"),
                    () -> Session.open(reader, "reader").close(),
                    () -> LockAdmin.of(writer).endSession(session.id()),
                    () -> LockAdmin.of(writer).forceEndSession(session.id()),
                    () -> LockRecovery.of(reader).endWait())) {
                final long before = cluster.sum(DENIED);
                assertThrows(MissingRightException.class, call);
                Eventually.until("the count", () -> cluster.sum(DENIED) > before);
            }
        }
    }

    @Test
    void aKeyThatIsNotListedGetsNoAnswerAndIsCounted() throws IOException {
        Run.of("keygen", home + "/stranger.key", "admin");
        final Path file = cluster.file("stranger");
        final long before = cluster.sum("security_rejected_frames_total");

        try (QuorateClient client = KeyedProcesses.connect(file, Duration.ofMillis(100), 1)) {
            Eventually.until("the count", () -> {
                assertThrows(NobodyAnsweredException.class, () -> Store.of(client).get("a"));
                return cluster.sum("security_rejected_frames_total") > before;
            });
        }
        assertEquals(5, Run.client(file, "put a 1 --timeout 1s").code());
    }

    @Test
    void statusFailsWhileAListIsRefused() throws IOException {
        cluster.listAllBut(1, "m1");
        Eventually.until("the count", () -> cluster.sum("security_refused_lists_total") == 1);
        final Run refused = Run.client(cluster.file("read"), "status --json --timeout 1m");
        assertEquals(11, refused.code(), refused.toString());
        assertEquals("list-refused", refused.json().get("error").asString());

        cluster.listAllBut(1, "nobody");
        Eventually.until("the list", () -> cluster.sum("security_list_outdated") == 0);
        assertEquals(0, Run.client(cluster.file("read"), "status --timeout 1m").code());
    }
}
