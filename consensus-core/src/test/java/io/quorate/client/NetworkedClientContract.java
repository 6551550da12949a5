package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.quorate.Await;
import io.quorate.node.AwaitCluster;
import io.quorate.node.Breaker;
import io.quorate.node.Caller;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.node.Outcome;
import io.quorate.node.Overload;
import io.quorate.node.RaftNode;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import io.quorate.node.SteadyLeader;
import io.quorate.port.Durability;
import io.quorate.port.StateMachine;
import io.quorate.raft.Role;
import io.quorate.security.Keyring;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests of clients of three members, for each network transport. */
@Timeout(240)
public abstract class NetworkedClientContract {
    private static final int COMMANDS = 1_000;
    private static final int WINDOW = 64;
    private static final int ROUNDS = 5;
    private static final int ROUNDS_UNTIL_COMPILED = 40;
    private static final int OFFERED = 30_000;
    // For each command, if a frame and its reply carried only four: the JDK's cipher allocates.
    private static final int CIPHER_BYTES = 512;
    private static final int EMPTY_REQUEST_BYTES = 48;
    private static final int LONGEST = 1 << 20;
    private static final StateMachine ECHO = new StateMachine() {
        @Override
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            reply.putBytes(0, command, offset, length);
            return length;
        }

        @Override
        public int query(final DirectBuffer query, final int offset, final int length,
                final MutableDirectBuffer reply) {
            return apply(0, query, offset, length, reply);
        }
    };
    private static final ThreadMXBean THREADS =
            (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final long clusterId = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    private final List<RaftNode> nodes = new ArrayList<>();
    private Map<Integer, String> members;
    private UnaryOperator<NodeConfigBuilder> timing = UnaryOperator.identity();

    /** The transport's name. */
    protected abstract String transport();

    /** The addresses of three members. */
    protected abstract Map<Integer, String> members();

    /** The keys of a member, or of a client (0). */
    protected Keyring keyringOf(final int member) {
        return Keyring.OFF;
    }

    @BeforeEach
    void launch() {
        launch("256MiB", "256KiB", "1KiB", id -> {
            final long[] count = new long[1];
            return (index, command, offset, length, reply) -> reply.putLongAscii(0, ++count[0]);
        });
    }

    private void launch(final String inFlight, final String maxCommand, final String maxReply,
            final IntFunction<StateMachine> stateMachines) {
        members = members();
        for (final int id : new int[] {1, 2, 3}) {
            final NodeConfigBuilder config = NodeConfig.builder().cluster(clusterId).self(id)
                    .storage("memory", Durability.MEMORY).transport(transport()).bootstrap(true)
                    .set("writes", id == 3 ? "redirect" : "forward")
                    .set("breaker.in-flight", inFlight).set("max-command", maxCommand)
                    .set("max-reply", maxReply).security(keyringOf(id));
            members.forEach(config::member);
            nodes.add(RaftNode.launch(timing.apply(config).build(), stateMachines.apply(id)));
        }
        var _ = nodes.get(0).found();         // saves the wait for a first timeout
    }

    @AfterEach
    void close() {
        nodes.forEach(RaftNode::close);
    }

    private ClientBuilder builder() {
        return QuorateClient.builder(clusterId).transport(transport()).security(keyringOf(0));
    }

    private QuorateClient connect() {
        return connect(Duration.ofSeconds(1));
    }

    private QuorateClient connect(final Duration responseTimeout) {
        final ClientBuilder builder = builder()
                .callTimeout(Duration.ofMinutes(2)).responseTimeout(responseTimeout)
                .deadTimeout(Duration.ofMillis(500), Duration.ofSeconds(5));
        members.forEach(builder::member);
        return builder.connect();
    }

    @Test
    void anOverloadedLeaderReportsItsCircuitBreakerAndItsNumbers() {
        nodes.forEach(RaftNode::close);
        nodes.clear();
        launch("49B", "1B", "1KiB", id -> ECHO);         // one command at a time
        final ClientBuilder builder = builder().failOnOverload();
        members.forEach(builder::member);
        try (QuorateClient client = builder.connect()) {
            final List<CompletableFuture<Reply>> replies = new ArrayList<>();
            for (int i = 0; i < COMMANDS; i++) {
                replies.add(client.submit(new byte[1]));
            }
            final OverloadedException refusal = replies.stream()
                    .map(reply -> reply.handle((told, failure) -> failure).join())
                    .filter(OverloadedException.class::isInstance)
                    .map(OverloadedException.class::cast).findFirst().orElseThrow();
            // A client that waits for its session asks again. Those requests are never refused.
            final long used = refusal.overload().used();
            assertTrue(used >= EMPTY_REQUEST_BYTES && used % EMPTY_REQUEST_BYTES <= 1,
                    used + " bytes are not one command at most, and requests for a session");
            assertEquals(new Overload(Breaker.IN_FLIGHT, used, 49, 49), refusal.overload());
            assertTrue(refusal.getMessage().contains("breaker.in-flight"), refusal.getMessage());
        }
    }

    @Test
    void aNewLeaderIsFoundAndEachCommandIsExecutedOnceInOrder() {
        try (QuorateClient client = connect()) {
            final List<CompletableFuture<Reply>> replies = new ArrayList<>();
            for (int i = 1; i <= COMMANDS; i++) {
                replies.add(client.submit(new byte[100]));
                if (i == COMMANDS / 2) {
                    replies.get(i / 2).join();
                    nodes.stream().filter(node -> node.leaderId() == idOf(node)).findFirst()
                            .ifPresent(RaftNode::close);
                }
            }
            for (int i = 1; i <= COMMANDS; i++) {
                assertEquals(Integer.toString(i), replies.get(i - 1).join().text());
            }
        }
    }

    /** The client's timeout is an hour, so only a notice can make it leave the silent leader. */
    @Test
    void aNewLeaderTellsAClientThatWaitsForTheOldOne() {
        nodes.forEach(RaftNode::close);
        nodes.clear();
        final CompletableFuture<Void> mayGoOn = new CompletableFuture<>();
        launch("256MiB", "256KiB", "1KiB", id -> (index, command, offset, length, reply) -> {
            if (length == 1 && command.getByte(offset) == id) {
                mayGoOn.join();                          // this member hangs
            }
            return 0;
        });
        AwaitCluster.identity(nodes);
        try (QuorateClient client = connect(Duration.ofHours(1))) {
            final int leader = client.submit(new byte[2]).join().leaderId();

            assertNotEquals(leader, client.submit(new byte[] {(byte) leader}).join().leaderId());
        } finally {
            mayGoOn.complete(null);
        }
    }

    /** Nothing else tells this client that its requests have reached a process that is gone. */
    @Test
    void aRestartedMemberAnswersItsOldClients(@TempDir final Path directory) {
        nodes.forEach(RaftNode::close);
        nodes.clear();
        members = Map.of(1, members().get(1));
        final NodeConfig config = NodeConfig.builder().cluster(clusterId).self(1)
                .member(1, members.get(1)).storage("mapped", Durability.PAGE_CACHE)
                .directory(directory).transport(transport()).bootstrap(true)
                .set("segment", "1MiB").set("max-command", "1KiB").security(keyringOf(1)).build();
        nodes.add(RaftNode.launch(config, ECHO));
        try (QuorateClient client = connect(Duration.ofHours(1))) {
            client.submit(new byte[1]).join();
            nodes.remove(0).close();
            nodes.add(RaftNode.launch(config, ECHO));

            assertArrayEquals(new byte[] {7}, client.submit(new byte[] {7}).join().bytes());
        } finally {
            nodes.forEach(RaftNode::close);
        }
    }

    private int idOf(final RaftNode node) {
        return nodes.indexOf(node) + 1;
    }

    /**
     * Aeron's driver creates two iterators in each cycle until the optimizing compiler removes
     * them. That takes longer on a busy host, and it depends on what else the JVM has run.
     */
    @Test
    @Tag("ci")
    @Tag("own-jvm")
    void offeredCommandsAreExecutedInOrderAndAllocateNothing() {
        final long[] answered = new long[1];
        final ClientBuilder builder = builder()
                .window(WINDOW).callTimeout(Duration.ofMinutes(2))
                .inline((number, outcome, index, reply, offset, length) -> {
                    assertEquals(Outcome.COMMITTED, outcome);
                    assertEquals(answered[0], number);
                    answered[0]++;
                    assertEquals(answered[0], reply.parseNaturalLongAscii(offset, length));
                });
        members.forEach(builder::member);
        try (QuorateClient client = builder.connect()) {
            final long allowed = keyringOf(0).isOn() ? CIPHER_BYTES : 0;
            long least = Long.MAX_VALUE;                 // a new connection allocates, in one round
            for (int round = 1; round <= ROUNDS_UNTIL_COMPILED; round++) {
                final long before = THREADS.getCurrentThreadAllocatedBytes();
                offer(client, answered, (long) round * OFFERED);
                least = Math.min(least, THREADS.getCurrentThreadAllocatedBytes() - before);
                if (round >= ROUNDS && least / OFFERED <= allowed) {
                    break;
                }
            }
            assertTrue(least / OFFERED <= allowed, least / OFFERED + " bytes a command");
        }
    }

    private static void offer(final QuorateClient client, final long[] answered,
            final long upTo) {
        final UnsafeBuffer command = new UnsafeBuffer(new byte[32]);
        long offered = answered[0];
        while (answered[0] < upTo) {
            while (offered < upTo && client.offer(offered, command, 0, 32)) {
                offered++;
            }
            client.doWork();
        }
    }

    @Test
    void offerNeedsAClientWithAListener() {
        try (QuorateClient client = connect()) {
            assertThrows(IllegalStateException.class,
                    () -> client.offer(1, new UnsafeBuffer(new byte[8]), 0, 8));
        }
    }

    @Test
    void clientsThatCloseDoNotDelayOthers() {
        final List<QuorateClient> clients = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            clients.add(connect());
        }
        final List<CompletableFuture<Reply>> replies = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            for (final QuorateClient client : clients) {
                replies.add(client.submit(new byte[8]));
            }
        }
        for (int i = 4; i < 8; i++) {
            clients.get(i).close();                          // with answers on their way
        }
        for (int i = 0; i < replies.size(); i++) {
            if (i % 8 < 4) {
                assertEquals(Outcome.COMMITTED, replies.get(i).join().outcome());
            }
        }
        assertEquals(Outcome.COMMITTED, clients.get(0).submit(new byte[8]).join().outcome());
        clients.forEach(QuorateClient::close);
        assertTrue(nodes.stream().allMatch(RaftNode::isRunning));
    }

    /** Those that were sent before the leader was lost are repeated by the next one. */
    @Test
    void repliesAsLongAsTheLongestCommandArriveWholeAndAreRepeatedByTheNextLeader() {
        nodes.forEach(RaftNode::close);
        nodes.clear();
        launch("256MiB", "1MiB", "1MiB", id -> ECHO);
        final byte[][] commands = new byte[6][LONGEST];
        try (QuorateClient client = connect(Duration.ofSeconds(4))) {
            final List<CompletableFuture<Reply>> replies = new ArrayList<>();
            for (int i = 0; i < commands.length; i++) {
                ThreadLocalRandom.current().nextBytes(commands[i]);
                replies.add(client.submit(commands[i]));
                replies.add(client.read(ReadLevel.LINEARIZABLE, commands[i]));
                if (i == commands.length / 2) {
                    replies.get(i).join();
                    nodes.stream().filter(node -> node.leaderId() == idOf(node)).findFirst()
                            .ifPresent(RaftNode::close);
                }
            }
            for (int i = 0; i < replies.size(); i++) {
                assertArrayEquals(commands[i / 2], replies.get(i).join().bytes());
            }
        }
    }

    /** They are longer than any message that a leader sends to a follower otherwise. */
    @Test
    void aFollowerPassesOnRepliesThatAreLongerThanAnyCommand() {
        nodes.forEach(RaftNode::close);
        nodes.clear();
        timing = SteadyLeader::configure;          // a caller repeats nothing after an election
        launch("256MiB", "1B", "1MiB", id -> (index, command, offset, length, reply) -> {
            reply.setMemory(0, LONGEST, command.getByte(offset));
            return LONGEST;
        });
        try {
            AwaitCluster.identity(nodes);
            final byte[] expected = new byte[LONGEST];
            for (final byte id : new byte[] {1, 2}) {    // the second follows
                Arrays.fill(expected, id);
                try (Caller caller = nodes.get(id - 1).caller()) {
                    final Reply reply = caller.call(new byte[] {id}, Duration.ofMinutes(2));
                    assertArrayEquals(expected, reply.bytes(), reply::toString);
                }
            }
        } finally {
            SteadyLeader.close(nodes);
        }
    }

    @Test
    void aLongCommandArrivesWholeAndOneAboveTheLimitIsTooLarge() {
        try (QuorateClient client = connect(Duration.ofSeconds(20))) {
            // A resent command would be in doubt, so the client must stay with the leader. It may
            // leave while its connection grows for a longer command, which the second one settles.
            for (final String count : List.of("1", "2")) {
                assertEquals(count, client.submit(new byte[256 << 10]).join().text());
                Await.until("the client to reach the leader",
                        () -> client.status().join().role() == Role.LEADER);
            }
            final CompletionException thrown = assertThrows(CompletionException.class,
                    () -> client.submit(new byte[(256 << 10) + 1]).join());
            assertEquals(Outcome.TOO_LARGE, ((ClientException) thrown.getCause()).outcome());
            assertEquals("3", client.submit(new byte[1]).join().text());
        }
    }
}
