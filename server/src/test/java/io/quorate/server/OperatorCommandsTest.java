package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.sockets.FreePorts;
import io.quorate.kv.KeyValueMachine;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.node.RaftNode;
import io.quorate.port.Durability;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code quorate client} over UDP, while files, logs and running members do not agree. */
@Tag("ci")
@Timeout(180)
class OperatorCommandsTest {
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(1);

    private final long cluster = ThreadLocalRandom.current().nextLong(1, 1L << 42);
    private final List<Integer> ports = FreePorts.find(3);
    private final Map<Integer, RaftNode> nodes = new HashMap<>();

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        nodes.values().forEach(RaftNode::close);
    }

    private String address(final int id) {
        return "127.0.0.1:" + ports.get(id - 1);
    }

    /** Starts a member on an empty storage; its file lists the members up to {@code listed}. */
    private void launch(final int self, final int listed) {
        launch(self, 1, listed);
    }

    private void launch(final int self, final int firstListed, final int listed) {
        final NodeConfigBuilder config = NodeConfig.builder().cluster(cluster).self(self)
                .storage("memory", Durability.MEMORY).transport("aeron-udp").bootstrap(true)
                .electionTimeout(ELECTION_TIMEOUT, ELECTION_TIMEOUT.multipliedBy(2));
        for (int id = firstListed; id <= listed; id++) {
            config.member(id, address(id));
        }
        nodes.put(self, RaftNode.launch(config.build(), new KeyValueMachine(1 << 10, 256)));
    }

    private Path file(final int... ids) throws IOException {
        final StringBuilder text = new StringBuilder("cluster.id = " + cluster + "\n");
        for (final int id : ids) {
            text.append("member." + id + " = " + address(id) + "\n");
        }
        return Files.writeString(Files.createTempFile(directory, "client", ""), text);
    }

    /** The exit code, and what was printed. */
    private static String client(final Path file, final String words) {
        return Run.transcript(file, " ", words.split(" ", -1));
    }

    private static void assertSays(final String start, final String words, final String said) {
        assertTrue(said.startsWith(start) && said.contains(words), said);
    }

    private void awaitStatus(final Path file, final String words) {
        Eventually.until("a status with \"" + words + "\"",
                () -> client(file, "status").contains(words));
    }

    /** Waits until all logs name all storages, and returns the member that led then. */
    private int awaitLeader() {
        final int[] leader = {0};
        Eventually.until("a leader, and all storages in the log", () -> {
            leader[0] = nodes.get(1).leaderId();
            return leader[0] != 0 && nodes.values().stream()
                    .flatMap(node -> node.membership().configuration().members().stream())
                    .allMatch(member -> member.identity() != 0);
        });
        return leader[0];
    }

    @Test
    void aLeaderThatTheFileDoesNotNameIsFoundThroughAFollower() throws IOException {
        List.of(1, 2, 3).forEach(id -> launch(id, 3));
        final int leader = awaitLeader();
        final int follower = leader % 3 + 1;
        final Path file = file(follower);

        assertSays("0 ", "observer", client(file, "members demote " + (6 - leader - follower)));
        assertSays("0 ", "member " + follower,
                client(file, "transfer " + follower + " --timeout 1m"));
    }

    @Test
    void aLeaderThatAnOutdatedLogListsAsAnObserverIsFound() throws IOException {
        List.of(1, 2, 3).forEach(id -> launch(id, 3));
        awaitLeader();
        for (final String change : List.of("demote 2", "remove 1", "promote 2", "remove 3")) {
            assertSays("0 ", "voter", client(file(1, 2, 3), "members " + change));
        }
        nodes.remove(3).close();

        assertSays("0 ", "2       voter", client(file(1), "members promote 2"));
    }

    /** Starts a cluster of one member, with the same {@code cluster.id} as all others here. */
    private void launchAlone(final int self) throws IOException {
        launch(self, self, self);
        awaitIdentities();
    }

    /** A new cluster takes writes a moment before its log tells it apart from others. */
    private void awaitIdentities() {
        Eventually.until("each cluster's identity", () -> nodes.values().stream().allMatch(
                node -> node.membership().configuration().isClusterIdentityCommitted()));
    }

    @Test
    void aFileThatLeadsToTwoClustersAlikeIsRefusedAndChangesNeither() throws IOException {
        launchAlone(1);
        launchAlone(3);

        for (final String verb : List.of("members", "members add 2 " + address(2), "transfer",
                "backup save " + directory.resolve("backup"))) {
            assertSays("2 ", "one has member 1 at " + address(1) + ", another has member 3 at "
                    + address(3), client(file(1, 3), verb));
        }
        nodes.values().forEach(
                node -> assertEquals(1, node.membership().configuration().members().size()));
    }

    @Test
    void aFileMeansTheClusterThatMostOfItsAddressesAnswerFor() throws IOException {
        launchAlone(1);
        List.of(2, 3).forEach(id -> launch(id, 2, 3));
        awaitIdentities();

        final String said = client(file(1, 2, 3), "members");

        assertSays("0 ", address(3), said);
        assertFalse(said.contains(address(1)), said);
    }

    @Test
    void aLeaderThatRemovesItselfReportsSuccessThoughTheFileNamesNoOther() throws IOException {
        List.of(1, 2).forEach(id -> launch(id, 2));
        final int leader = awaitLeader();

        final String said = client(file(leader), "members remove " + leader);

        assertSays("0 ", address(3 - leader), said);
        assertFalse(said.contains(address(leader)), said);
    }

    @Test
    @Tag("long")
    void aMemberThatStartsAfterTheLeaderHasGivenUpIsAddedWithinTheTimeout() throws IOException {
        launch(1, 1);
        final String[] words = {"client", file(1).toString(), "members", "add", "2", address(2)};
        final StringWriter said = new StringWriter();
        final PrintWriter out = new PrintWriter(said, true);

        final CompletableFuture<Integer> exitCode =
                CompletableFuture.supplyAsync(() -> Main.run(out, out, words));
        Eventually.until("an aborted attempt", () -> said.toString().contains("ABORTED"));
        launch(2, 3);

        assertSays("0 ", "2       voter", exitCode.join() + " " + said);
        assertTrue(said.toString().contains("you need not run the command again"), said.toString());
    }

    @Test
    void anEmptyMemberIsNotBelievedAboutWhoTheMembersAre() throws IOException {
        launch(2, 3);
        final Path file = file(1, 2);
        Eventually.until("an answer of the empty member", () -> {
            final String said = client(file, "members add 2 " + address(2) + " --timeout 1s");
            assertSays("5 ", "member 1 at " + address(1) + ", which ", said);
            return said.contains("member 2 at " + address(2) + ", which has no cluster log yet");
        });
        launch(1, 1);

        assertSays("0 ", "2       voter", client(file, "members add 2 " + address(2)));
    }

    @Test
    @Tag("long")
    void twoOfThreeWaitAndSayWhyUntilTheyAreToldToFoundTheCluster() throws IOException {
        launch(2, 3);
        launch(3, 3);
        final Path file = file(1, 2, 3);
        awaitStatus(file, "start member 1, or check why there is no answer");
        assertEquals(0, nodes.get(2).leaderId() + nodes.get(3).leaderId());

        assertSays("6 ", "members [1] do not answer", client(file, "found --timeout 1s"));
        assertSays("0 ", "founded", client(file, "found --without 1"));
        assertSays("0 ", "ok", client(file, "put key value --timeout 1m"));
        assertSays("1 ", "has a log, so the cluster exists already", client(file, "found"));
        launch(1, 3);
        assertSays("0 ", "value", client(file(1), "get key --timeout 1m"));
    }

    @Test
    @Tag("long")
    void statusNamesAMemberThatHasLostItsDisk() throws IOException {
        List.of(1, 2, 3).forEach(id -> launch(id, 3));
        final int follower = awaitLeader() % 3 + 1;
        nodes.remove(follower).close();
        awaitStatus(file(1, 2, 3), "member " + follower + "  does not answer the leader");
        launch(follower, 3);
        awaitStatus(file(1, 2, 3), "member " + follower + "  has lost its disk");
    }
}
