package io.quorate.server;

import static io.quorate.server.RawClient.CLOSE;
import static io.quorate.server.RawClient.COMMAND;
import static io.quorate.server.RawClient.KEEP_ALIVE;
import static io.quorate.server.RawClient.OPEN;
import static io.quorate.server.RawClient.READ;
import static io.quorate.server.RawClient.store;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.internal.sockets.FreePorts;
import io.quorate.locks.Coordinator;
import io.quorate.node.ClusterConfig;
import io.quorate.node.NodeCounter;
import io.quorate.node.RaftNode;
import io.quorate.server.RawClient.Answer;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The rules of docs/reference/protocol.md, in raw bytes. Member 1 leads, member 2 forwards, member
 * 3 redirects, and member 4 has stopped. {@code ForeignPeersTest} has the rules that take seconds.
 */
@Timeout(240)
@SuppressWarnings("ByteBufferBackingArray")      // each buffer here is a whole array
class ProtocolTest {
    private static final long CLUSTER = 6;
    private static final int MAX_COMMAND = 64 << 10;
    private static final byte[] NOTHING = {};
    private static final List<Integer> PORTS = FreePorts.find(4);
    private static final List<RaftNode> NODES = new ArrayList<>();

    private final List<RawClient> opened = new ArrayList<>();
    private RawClient client;
    private long session;

    @BeforeAll
    static void start() {
        final ClusterConfig cluster = ClusterConfig
                .of(CLUSTER, PORTS.stream().limit(3).map(port -> "127.0.0.1:" + port)
                        .toArray(String[]::new))
                .observer(4, "127.0.0.1:" + PORTS.get(3)).storage("memory")
                .set("transport", "tcp").set("priority.2", "0").set("priority.3", "0")
                .set("max-command", "64KiB").set("max-state", "256KiB")
                .set("election-timeout", "2s..3s").set("session.window", "8");
        for (int id = 1; id <= 4; id++) {
            NODES.add(RaftNode.launch(
                    cluster.set("writes", id == 3 ? "redirect" : "forward").node(id).build(),
                    Coordinator.create()));
        }
        Eventually.until("the first leader", () -> NODES.get(0).leaderId() == 1);
        NODES.remove(3).close();
    }

    @AfterAll
    static void stop() {
        CloseHelper.closeAll(NODES);
    }

    @BeforeEach
    void openSession() throws IOException {
        client = greeted(1);
        session = client.call(OPEN, 0, 0, 0, 0, NOTHING).index();
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(opened);
    }

    private RawClient connect(final int member, final long clusterId) throws IOException {
        opened.add(new RawClient(PORTS.get(member - 1) + 1000, clusterId));
        return opened.getLast();
    }

    private RawClient greeted(final int member) throws IOException {
        final RawClient connection = connect(member, CLUSTER);
        assertEquals(0, connection.greet(1, 0).get(7));
        return connection;
    }

    private static byte[] put(final String key, final String value) {
        return store(2, key, value, "");
    }

    private Answer command(final long seq, final long firstOpen, final byte[] body) {
        return client.call(COMMAND, 0, session, seq, firstOpen, body);
    }

    private static Answer get(final RawClient by, final int level, final String key) {
        return by.call(READ, level, 0, 0, 0, store(1, key, "", ""));
    }

    @ParameterizedTest
    @CsvSource({"1, 6, 0, 0, 2", "1, 6, 3, 0, 3", "2, 6, 0, 1, 2", "1, 7, 0, 2, 2", "1, 6, 4, 3, 2",
        "1, 6, 9, 3, 2"})
    void aGreetingIsAnsweredOrRelayedOrRefusedAndClosed(final int version, final long clusterId,
            final int wanted, final int answer, final int from) throws IOException {
        final RawClient connection = connect(2, clusterId);

        final ByteBuffer greeting = connection.greet(version, wanted);

        assertEquals(List.of("QRTE", 1, 2, answer, CLUSTER, from),
                List.of(new String(greeting.array(), 0, 4, UTF_8), (int) greeting.get(4),
                        (int) greeting.get(6), (int) greeting.get(7), greeting.getLong(8),
                        greeting.getInt(16)));
        if (answer != 0) {
            assertThrows(EOFException.class, connection::anyFrame);
        }
    }

    @Test
    void aPulseIsAnsweredWithAPulseButMayNotComeFirst() throws IOException {
        client.sendFrame(NOTHING);
        assertEquals(0, client.anyFrame().capacity());

        final RawClient hasty = connect(1, CLUSTER);
        hasty.sendFrame(NOTHING);
        assertThrows(EOFException.class, hasty::anyFrame);
    }

    @Test
    void aFrameOfMoreThanTwoMibEndsTheConnection() throws IOException {
        client.sendBytes(RawClient.bytes(4).putInt((2 << 20) + 1).array());
        assertThrows(EOFException.class, client::receive);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 20, 56, 96})
    void aDamagedRequestGetsNoReply(final int offset) throws IOException {
        final byte[] damaged = client.request(READ, 4, 7, 0, 0, 0, store(1, "k", "", ""));
        damaged[offset]++;

        client.sendFrame(damaged);

        assertEquals(1, get(client, 4, "k").correlation());
    }

    @Test
    void aRequestForAnotherIdentityIsRefusedWithTheMembersOwn() throws IOException {
        Eventually.until("the identity",
                () -> get(client, 1, "k").outcome() == 12 && client.message.get(9) == 1);
        final long identity = client.message.getLong(32);
        client.identity = identity;
        assertEquals(12, get(client, 1, "k").outcome());

        client.identity = identity + 1;
        client.sendFrame(client.request(COMMAND, 0, 1, session, 1, 1, put("k", "never")));

        assertEquals(3, client.receive().outcome());
        assertEquals(identity, client.message.getLong(32));
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "99, 0", "3, 9", "3, -1"})
    void anUnknownKindOrLevelGetsOutcome11(final int kind, final int level) {
        assertEquals(11, client.call(kind, level, 0, 0, 0, NOTHING).outcome());
    }

    @Test
    void aSessionReportsItsLimitsAndExpiresWhenItIsClosed() {
        final Answer open = client.call(OPEN, 0, 0, 0, 0, NOTHING);
        assertEquals(List.of(2, 60_000L, 8),
                List.of(open.outcome(), open.body().getLong(0), open.body().getInt(8)));

        assertEquals(2, client.call(KEEP_ALIVE, 0, session, 0, 1, NOTHING).outcome());
        assertEquals(2, client.call(CLOSE, 0, session, 0, 1, NOTHING).outcome());
        assertEquals(8, command(1, 1, put("closed", "never")).outcome());
        assertEquals("1", get(client, 1, "closed").stored());
    }

    @Test
    void aRepeatedCommandGetsItsFirstReplyThroughAnyMemberUntilField80HasPassedIt()
            throws IOException {
        final byte[] create = store(3, "once", "first", null);
        final Answer first = command(1, 1, create);

        final Answer again = greeted(2).call(COMMAND, 0, session, 1, 1, create);
        assertEquals(List.of("0", first.index()), List.of(again.stored(), again.index()));

        command(2, 2, put("once", "second"));
        assertEquals(10, command(1, 1, create).outcome());
    }

    @Test
    void aCommandWithoutASessionIsExecutedEachTime() {
        final byte[] create = store(3, "plain", "v", null);
        assertEquals("0", client.call(COMMAND, 0, 0, 0, 0, create).stored());
        assertEquals(2, client.call(COMMAND, 0, 0, 0, 0, create).body().get(0));
    }

    @Test
    void aRefusedCommandKeepsItsNumberUntilField80HasPassedIt() {
        final byte[] tooLong = put("k", "x".repeat(MAX_COMMAND - 12));
        assertEquals(6, command(1, 1, tooLong).outcome());

        assertEquals(10, command(2, 1, put("next", "v")).outcome());
        assertEquals(2, command(2, 2, put("next", "v")).outcome());
        assertEquals(10, command(1, 1, put("skipped", "never")).outcome());
    }

    @Test
    void aCommandBeyondTheWindowGetsOutcome10() {
        for (int seq = 1; seq <= 8; seq++) {
            assertEquals(2, command(seq, 1, put("window", "v")).outcome());
        }
        assertEquals(10, command(9, 1, put("window", "v")).outcome());
        assertEquals(2, command(9, 2, put("window", "v")).outcome());
    }

    @Test
    void aFullStoreRefusesANewCommandButNotARepeatedOne() {
        final String value = "x".repeat(MAX_COMMAND - 12 - 2);
        command(1, 1, put("f1", value));
        command(2, 1, store(4, "f1", "", ""));
        final long filled = IntStream.rangeClosed(3, 7)
                .takeWhile(seq -> command(seq, 1, put("f" + seq, value)).outcome() == 2).count();

        assertEquals(3, filled);
        assertEquals(6, command(6, 1, put("f6", value)).outcome());
        assertEquals(2, command(1, 1, put("f1", value)).outcome());
        assertEquals("1", get(client, 1, "f1").stored());
        IntStream.rangeClosed(3, 5)
                .forEach(key -> client.call(COMMAND, 0, 0, 0, 0, store(4, "f" + key, "", "")));
    }

    @Test
    void theStoreReportsEachStatusAndAMismatchHasThePresentValue() {
        assertEquals("0", command(1, 1, put("store", "one")).stored());
        assertEquals("2 one", command(2, 2, store(3, "store", "two", "wrong")).stored());
        assertEquals("0", command(3, 3, store(3, "store", "two", "one")).stored());
        assertEquals("0 two", get(client, 1, "store").stored());
        assertEquals("0", command(4, 4, store(4, "store", "", "")).stored());
        assertEquals("1", command(5, 5, store(4, "store", "", "")).stored());
        assertEquals("5", command(6, 6, store(9, "store", "", "")).stored());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void aFollowerAnswersReadsOfEachLevelAndNamesItsLeader(final int level) throws IOException {
        final RawClient follower = greeted(2);
        command(1, 1, put("level" + level, "v"));
        get(follower, 1, "k");

        final Answer answer = get(follower, level, "level" + level);

        assertEquals(List.of(12, 1, "0 v"),
                List.of(answer.outcome(), answer.leader(), answer.stored()));
    }

    @Test
    void aMemberThatDoesNotForwardNamesTheLeader() throws IOException {
        final RawClient follower = greeted(3);
        get(follower, 1, "k");

        follower.sendFrame(follower.request(COMMAND, 0, 1, session, 1, 1, put("k", "never")));

        final Answer answer = follower.receive();
        assertEquals(List.of(3, 1), List.of(answer.outcome(), answer.leader()));
    }

    @Test
    void everyReadOfAClientThatReadsLateIsAnswered() throws IOException {
        command(1, 1, put("late", "x".repeat(20_000)));
        final Set<Long> answered = new HashSet<>();
        for (int number = 0; number < 1_000; number++) {
            client.sendFrame(client.request(READ, 1, number, 0, 0, 0, store(1, "late", "", "")));
        }
        assertEquals(12, get(greeted(1), 1, "late").outcome());

        for (int number = 0; number < 1_000; number++) {
            final Answer answer = client.receive();
            assertEquals(12, answer.outcome());
            answered.add(answer.correlation());
        }

        assertEquals(1_000, answered.size());
        command(2, 2, store(4, "late", "", ""));
    }

    @Test
    void aRequestForNoticesIsToldThePresentLeader() throws IOException {
        client.sendFrame(client.request(11, 0, Long.MIN_VALUE + 1, 0, 0, 0, NOTHING));

        final Answer notice = client.receive();

        assertEquals(List.of(Long.MIN_VALUE + 2, 12, 1, NODES.get(0).counters()
                .get(NodeCounter.TERM)),
                List.of(notice.correlation(), notice.outcome(), notice.leader(), notice.index()));
        assertEquals(Long.MIN_VALUE + 1, client.receive().correlation());
    }
}
