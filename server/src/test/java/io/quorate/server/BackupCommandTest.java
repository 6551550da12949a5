package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Quorate;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.kv.KeyValueStore;
import io.quorate.node.NodeConfig;
import io.quorate.node.RaftNode;
import io.quorate.server.admin.BackupInfoPrinter;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.cli.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The words of back-ups, and what they print, with one member in this JVM. */
@Timeout(180)
class BackupCommandTest {
    private final long clusterId = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);

    @TempDir
    private Path home;

    private Path member(final String name) throws IOException {
        return Files.writeString(home.resolve(name + ".properties"), """
                cluster.id = %d
                member.1 = 127.0.0.1:%d
                directory = %s
                bootstrap = true
                segment = 4MiB
                heartbeat = 20ms
                election-timeout = 200ms..400ms
                """.formatted(clusterId, FreePorts.find(1).get(0), home.resolve(name)));
    }

    private static Run client(final Path member, final String... calls) {
        final RaftNode node = RaftNode.launch(NodeConfig.load(member), new KeyValueStore());
        try (node) {
            return Stream.of(calls).map(words -> Run.client(member, words + " --timeout 1m"))
                    .toList().get(calls.length - 1);
        }
    }

    @Test
    void aKeyIsSavedCheckedAndRestored() throws IOException {
        final String out = home.resolve("out").toString();
        final Path copy = member("copy");

        final JsonNode saved = client(member("original"), "put key value",
                "backup save " + out + " --json").json();

        assertTrue(saved.get("ok").asBoolean(), saved.toString());
        assertEquals(Quorate.version(), saved.at("/shards/0/version").asString());
        assertEquals(saved, Run.of("backup", "check", out, "--json").json());
        assertTrue(Run.of("backup", "check", out).out().startsWith("whole: backup taken at 2"));
        assertEquals(home.resolve("copy").toString(),
                Run.of("backup", "restore", out, copy.toString(), "--json").json()
                        .at("/members/0/directory").asString());
        assertEquals("value", client(copy, "get key").out().strip());
        assertEquals(ExitCode.BAD_INPUT, Run.of("backup", "restore", out, copy.toString()).code());
    }

    @Test
    void aRestoreWarnsOfHeldEntriesThatAreNewerThanTheBackup() throws IOException {
        final String out = home.resolve("out").toString();
        final long last = client(member("original"), "put key value",
                "backup save " + out + " --json").json().at("/shards/0/entry").asLong();
        final Path copy = member("copy");
        Files.writeString(copy, Files.readString(copy)
                + "hold-entries = %d,%d+timers\n".formatted(last, last + 1));

        final Run run = Run.of("backup", "restore", out, copy.toString());

        assertEquals(ExitCode.OK, run.code());
        assertEquals(List.of("quorate: warning: member 1 has " + (last + 1) + "+timers in"
                + " hold-entries, but the backup ends before that entry; remove it, or the member"
                + " will pause when a new entry gets that index"),
                run.err().lines().filter(line -> line.contains("hold-entries")).toList());
    }

    @Test
    void aFileThatIsNoBackupEndsWithOneAndTheReason() throws IOException {
        final Run run = Run.of("backup", "check", member("any").toString(), "--json");

        assertEquals(ExitCode.FAILED, run.code());
        assertEquals("failed", run.json().get("error").asString());
        assertTrue(run.err().contains("any.properties is not a backup"), run.err());
    }

    @Test
    void progressIsPrintedEveryFiveSeconds() {
        final StringWriter err = new StringWriter();
        final CachedNanoClock clock = new CachedNanoClock();
        final BackupInfoPrinter text = new BackupInfoPrinter(
                new CommandOutput(new PrintWriter(new StringWriter()), new PrintWriter(err), true),
                clock);

        for (int second = 0; second < 12; second++) {
            clock.update(TimeUnit.SECONDS.toNanos(second));
            text.onProgress("fetching", second, 20);
        }

        assertEquals(List.of("fetching: 25 % of 20 bytes", "fetching: 50 % of 20 bytes"),
                err.toString().lines().toList());
    }
}
