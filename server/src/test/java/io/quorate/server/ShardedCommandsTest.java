package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.sockets.FreePorts;
import io.quorate.kv.KeyValueMachine;
import io.quorate.node.NodeConfig;
import io.quorate.server.cli.BadInputException;
import io.quorate.server.cli.CommandFailedException;
import io.quorate.server.cli.CommandFailureCode;
import io.quorate.server.cli.CommandOutput;
import io.quorate.server.client.ClusterAccess;
import io.quorate.server.client.MemberShardStatuses;
import io.quorate.server.client.RemoteCluster;
import io.quorate.shard.ShardedNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code status} and {@code transfer} with shards, over UDP, also while members are down. */
@Timeout(180)
class ShardedCommandsTest {
    private static final int MEMBERS = 3;

    private final long cluster = ThreadLocalRandom.current().nextLong(1, 1L << 42);
    private final List<Integer> ports = FreePorts.find(MEMBERS);
    private final List<ShardedNode> nodes = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        CloseHelper.closeAll(nodes);
    }

    /** Asking the shards in turn would take 48 s. */
    @Test
    void statusWaitsOnceForMembersThatAreDownHoweverManyShardsThereAre() throws IOException {
        final long beganNs = System.nanoTime();
        final String status = client(file(48), "status");

        assertTrue(System.nanoTime() - beganNs < Duration.ofSeconds(24).toNanos(), status);
        assertTrue(status.startsWith("5 ") && status.contains("48 shards: 48 RED"), status);
    }

    @Test
    void aHostThatIsUnknownOrNeverLookedUpDoesNotKeepTheOthersFromBeingAsked() throws IOException {
        final Path file = Files.writeString(directory.resolve("names"), "cluster.id = " + cluster
                + "\nmember.1 = 127.0.0.1:" + ports.get(0) + "\nmember.2 = unknown:1\n"
                + "member.3 = mute:1\n");
        final CompletableFuture<Void> nameServer = new CompletableFuture<>();

        final RemoteCluster remote = RemoteCluster.of(file);
        final List<MemberShardStatuses> answers = MemberShardStatuses.of(remote, remote.members(),
                Duration.ofSeconds(1), host -> {
                    if (host.equals("mute")) {
                        nameServer.join();
                    }
                    throw new UnknownHostException(host);
                });
        nameServer.complete(null);

        assertEquals(1, answers.get(0).shards().size(), answers.get(0).problem());
        assertTrue(answers.get(1).problem().startsWith("member.2 = unknown:1 names a host"));
        assertTrue(answers.get(2).problem().startsWith("member.3 = mute:1 names a host"));
    }

    @Test
    void aChangeThatSomebodyElseHasCancelledNamesItsShard() throws IOException {
        final ClusterAccess access = new ClusterAccess(file(2), Duration.ofSeconds(1));
        final PrintWriter nowhere = new PrintWriter(Writer.nullWriter());

        assertEquals("shard 0 of 2: member 4 was removed",
                assertThrows(CancellationException.class, () -> access
                        .eachShard(new CommandOutput(nowhere, nowhere, false), shard -> {
                            throw new CancellationException("member 4 was removed");
                        })).getMessage());
    }

    @Test
    void aRefusalAfterTheFirstShardIsNotReportedAsBadInput() throws IOException {
        final ClusterAccess access = new ClusterAccess(file(2), Duration.ofSeconds(1));
        final PrintWriter nowhere = new PrintWriter(Writer.nullWriter());

        assertEquals("shard 1 of 2: no member 4; the earlier shards are done, so they differ from"
                + " this one; if \"members add\" did not finish, remove the member and add it"
                + " again",
                assertThrows(IllegalStateException.class, () -> access
                        .eachShard(new CommandOutput(nowhere, nowhere, false), shard -> {
                            if (shard.shardNumber() == 1) {
                                throw new BadInputException("no member 4");
                            }
                            return "done";
                        })).getMessage());
    }

    @ParameterizedTest
    @CsvSource({"false, NO_LEADER, NO_LEADER", "true, NO_LEADER, IN_DOUBT",
        "false, NOT_LOCKED, NOT_LOCKED", "true, NOT_LOCKED, IN_DOUBT",
        "true, MISSING_RIGHT, FAILED", "true, IN_DOUBT, IN_DOUBT",
        "true, MEMBER_DOWN, MEMBER_DOWN"})
    void anExitCodeSaysThatNothingWasDoneOnlyIfNoShardWasChanged(final boolean changesFirstShard,
            final CommandFailureCode ofShard, final CommandFailureCode ofCommand)
            throws IOException {
        final ClusterAccess access = new ClusterAccess(file(2), Duration.ofSeconds(1));
        final PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        final CommandOutput out = new CommandOutput(nowhere, nowhere, false);

        assertEquals(ofCommand, out.codeOf(assertThrows(CommandFailedException.class,
                () -> access.eachShard(out, shard -> {
                    if (shard.shardNumber() == 1) {
                        throw new CommandFailedException(ofShard, "it failed");
                    } else if (changesFirstShard) {
                        out.markPartlyDone();
                    }
                    return "done";
                }))));
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource({"transfer, 8", "members demote 3, 8", "members remove 9, 5"})
    void losingTheClusterAfterTheFirstShardExitsWithFiveOnlyIfThatShardWasNotChanged(
            final String verb, final int exitCode) throws IOException {
        final Path file = launchAll(2);
        final StringWriter said = new StringWriter();
        final PrintWriter out = new PrintWriter(said) {
            @Override
            public void println(final String line) {
                super.println(line);
                if (line.startsWith("shard 0: ")) {
                    CloseHelper.closeAll(nodes);
                }
            }
        };

        assertEquals(exitCode, Main.run(out, out, Run.clientWords(file,
                (verb + " --timeout 10s").split(" "))), said::toString);
        assertTrue(said.toString().contains("NOT_LEADER")
                || said.toString().contains("nothing was done"), said::toString);
    }

    @Test
    @Tag("ci")
    void anAdditionStopsWhenARemovalHasOvertakenItBetweenTwoShards() throws IOException {
        final Path file = launchAll(2);
        final StringWriter said = new StringWriter();
        final PrintWriter out = new PrintWriter(said) {
            @Override
            public void println(final String line) {
                super.println(line);
                if (line.startsWith("shard 0: ")) {
                    assertEquals(0, Run.client(file, "members remove 4").code());
                }
            }
        };

        assertEquals(1, Main.run(out, out, Run.clientWords(file, "members", "add", "4",
                "127.0.0.1:" + FreePorts.find(1).get(0), "observer")), said::toString);
        assertTrue(said.toString().contains("somebody has removed"), said::toString);
        assertFalse(client(file, "members").contains("observer"));
    }

    @Test
    @Tag("long")
    void oneMemberTakesAllShardsWhicheverItLeadsAndRefusalsAreSaidOnce() throws IOException {
        final int shards = 6;
        final Path file = launchAll(shards);

        final String stranger = client(file, "transfer", "77");
        assertEquals(List.of(1L, 1L), List.of(linesWith(stranger, "NO_SUCCESSOR"),
                linesWith(stranger, "all shards: ")), stranger);

        final String moved = client(file, "transfer", "1");
        assertTrue(moved.startsWith("0 "), moved);
        assertEquals(shards, nodes.get(0).led(), moved);
        final String again = client(file, "transfer", "1");
        assertTrue(again.startsWith("0 ") && !again.contains("handed over"), again);

        nodes.get(2).close();
        final String down = client(file, "transfer", "3");
        assertEquals(1, linesWith(down, "member 3 did not take over"), down);
        assertFalse(down.contains("shard 1:"), down);
        assertEquals(shards,
                linesWith(client(file, "status", "--timeout", "5s"), "member 3 is missing"));
    }

    /** Starts all members, waits until each shard is healthy, and returns their file. */
    private Path launchAll(final int shards) throws IOException {
        final Path file = file(shards);
        for (int id = 1; id <= MEMBERS; id++) {
            nodes.add(launch(file, id));
        }
        while (!client(file, "status", "--timeout", "5s")
                .contains(shards + " shards: " + shards + " GREEN")) {
            assertFalse(Thread.interrupted(), "all shards become green in time");
        }
        return file;
    }

    private static long linesWith(final String text, final String words) {
        return text.lines().filter(line -> line.contains(words)).count();
    }

    private Path file(final int shards) throws IOException {
        final StringBuilder text =
                new StringBuilder("cluster.id = " + cluster + "\nshards = " + shards + "\n");
        for (int id = 1; id <= MEMBERS; id++) {
            text.append("member." + id + " = 127.0.0.1:" + ports.get(id - 1) + "\n");
        }
        return Files.writeString(directory.resolve("cluster.properties"), text);
    }

    /** Leaders stay where they were put, as the hold time is long. */
    private ShardedNode launch(final Path ofCluster, final int id) throws IOException {
        final Path file = Files.writeString(directory.resolve(id + ".properties"),
                Files.readString(ofCluster) + "member.id = " + id + "\n" + """
                        bootstrap = true
                        storage = memory
                        durability = memory
                        election-timeout = 3s..4s
                        priority.hold = 10min
                        """);
        return ShardedNode.launch(NodeConfig.load(file), shard -> new KeyValueMachine());
    }

    /** The exit code, then all that was printed. */
    private static String client(final Path file, final String... words) {
        return Run.transcript(file, " ", words);
    }
}
