package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.QuorateClient;
import io.quorate.kv.KeyValue;
import io.quorate.node.ReadLevel;
import io.quorate.server.cli.ExitCode;
import io.quorate.server.client.ClusterAccess;
import io.quorate.server.client.RemoteCluster;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Saves and restores three processes under load, while members and the commands are killed. */
@Tag("long")
@Timeout(600)
class BackupUnderLoadTest {
    private static final int KEYS = 1_000;
    private static final String VALUE = "x".repeat(60 << 10);
    private static final List<Integer> MEMBERS = List.of(1, 2, 3);
    private static final String[] LINES = {"bootstrap = true"};

    @TempDir
    private Path home;

    private Path out;

    @Test
    void nothingAcknowledgedIsLostAndEachKilledCommandEndsWhenItIsGivenAgain() throws Exception {
        out = home.resolve("out");
        try (OperatedCluster original = cluster("original");
                OperatedCluster copy = cluster("copy")) {
            MEMBERS.forEach(id -> original.start(id, LINES));
            original.awaitGreen();
            fill(original);
            final long acknowledged;
            try (CheckedLoad load = new CheckedLoad(original.clientFile(), 0)) {
                load.awaitSteps(20);
                killASave(original);
                acknowledged = count(original);
                saveWhileTheLeaderIsKilled(original);
                load.awaitSteps(20);
                load.end();
            }
            original.running().forEach(original::kill);

            restoreAfterAKill(copy);
            MEMBERS.forEach(id -> copy.start(id));
            copy.awaitGreen();

            final long restored = count(copy);
            assertTrue(restored >= acknowledged, restored + " of " + acknowledged + " steps");
            assertEquals(VALUE, get(copy, "key-" + (KEYS - 1)));
            copy.kill(leader(copy));
            copy.client("cas count " + restored + " " + (restored + 1));
        }
    }

    private OperatedCluster cluster(final String name) throws IOException {
        final OperatedCluster cluster =
                new OperatedCluster(Files.createDirectory(home.resolve(name)));
        for (final int id : MEMBERS) {
            cluster.listAtNewPort(id);
            cluster.maxCommand(id, "64KiB");
        }
        return cluster;
    }

    private static void fill(final OperatedCluster cluster) {
        final RemoteCluster remote = RemoteCluster.of(cluster.clientFile());
        try (QuorateClient client = RemoteCluster.connect(
                remote.client().callTimeout(Duration.ofMinutes(2)), remote.members())) {
            for (int key = 0; key < KEYS; key++) {
                assertEquals(KeyValue.Status.OK, KeyValue.status(
                        client.submit(KeyValue.put("key-" + key, VALUE)).join().bytes()));
            }
        }
    }

    private Process save(final OperatedCluster cluster) {
        final Process save = OperatedCluster.process(home.resolve("save.log"), "client",
                cluster.clientFile().toString(), "backup", "save", out.toString());
        final File unfinished = new File(out + ".unfinished");
        final long before = unfinished.lastModified();
        Eventually.until("the first bytes", () -> !save.isAlive()
                || unfinished.lastModified() != before && unfinished.length() > 0);
        return save;
    }

    private void killASave(final OperatedCluster cluster) throws InterruptedException {
        save(cluster).destroyForcibly().waitFor();

        assertFalse(Files.exists(out));
        assertEquals(ExitCode.FAILED, Run.of("backup", "check", out + ".unfinished").code());
    }

    private void saveWhileTheLeaderIsKilled(final OperatedCluster cluster) throws Exception {
        final int leader = leader(cluster);
        final Process save = save(cluster);
        cluster.kill(leader);
        assertFalse(Files.exists(out), "the leader was killed too late");

        assertEquals(ExitCode.OK, save.waitFor(), Files.readString(home.resolve("save.log")));
        assertEquals(ExitCode.OK, Run.of("backup", "check", out.toString()).code());
    }

    private void restoreAfterAKill(final OperatedCluster copy) throws InterruptedException {
        final String[] words = Stream.concat(Stream.of("backup", "restore", out.toString()),
                MEMBERS.stream().map(id -> copy.file(id).toString())).toArray(String[]::new);
        final Process restore = OperatedCluster.process(home.resolve("restore.log"), words);
        Eventually.until("the first member's storage",
                () -> Files.exists(home.resolve("copy/disk-1-0/hard-state")));
        restore.destroyForcibly().waitFor();

        final Run start = Run.of("node", copy.file(1).toString());
        assertTrue(start.err().contains("not completely restored"), start.toString());
        final Run again = Run.of(words);
        assertEquals(ExitCode.OK, again.code(), again.toString());
    }

    private static int leader(final OperatedCluster cluster) {
        return new ClusterAccess(cluster.clientFile(), Duration.ofMinutes(1))
                .askStore(client -> client.read(ReadLevel.LINEARIZABLE, KeyValue.get("count")))
                .leaderId();
    }

    private static long count(final OperatedCluster cluster) {
        return Long.parseLong(get(cluster, "count"));
    }

    private static String get(final OperatedCluster cluster, final String key) {
        return Run.client(cluster.clientFile(), "get " + key + " --timeout 1m").out().strip();
    }
}
