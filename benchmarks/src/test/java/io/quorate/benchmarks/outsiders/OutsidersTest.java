package io.quorate.benchmarks.outsiders;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.ExclusivePublication;
import io.quorate.benchmarks.process.ChildProcess;
import io.quorate.benchmarks.process.MemberProcess;
import io.quorate.client.QuorateClient;
import io.quorate.internal.messages.RequestVote;
import io.quorate.internal.sealing.HandshakeParties;
import io.quorate.internal.sealing.SealedStreamInitiator;
import io.quorate.internal.sealing.SealingContext;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeCounter;
import io.quorate.port.TransportCounters;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.security.Keyring;
import io.quorate.transport.aeron.MemberStreams;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Members that use Aeron get input from outside. */
@Tag("long")
class OutsidersTest extends ProcessesWithKeys {
    private static final long CLUSTER = 1;
    private static final byte SEALED = 18;               // the type of a frame

    private PlainAeronClient outsider;

    @BeforeEach
    void start() {
        start("aeron-udp");
        outsider = closedLater(new PlainAeronClient(cluster));
    }

    private Keyring clientKeys() {
        return NodeConfig.loadCluster(cluster.remote().file()).keyring();
    }

    private String addressOf(final int member) {
        return cluster.remote().members().get(member - 1).address();
    }

    /** Has a client with a key write through a wiretap, and returns what that has recorded. */
    private List<Wiretap.Frame> recordClient() throws IOException {
        try (Wiretap tap = new Wiretap(addressOf(leaderId));
                QuorateClient tapped = QuorateClient.builder(CLUSTER).transport("aeron-udp")
                        .member(leaderId, tap.address()).onlyListedMembers().security(clientKeys())
                        .callTimeout(Duration.ofMinutes(1)).connect()) {
            put(tapped, "a secret that is played again");
            assertTrue(tap.frames().size() >= 3, "a HELLO, its confirmation and the command");
            return tap.frames();
        }
    }

    private void awaitRejected(final long frames) {
        cluster.await(frames + " frames are rejected",
                () -> leader.counter(NodeCounter.TRANSPORT_REJECTED) >= frames);
    }

    @Test
    void recordedFramesPlayedAgainChangeNothing() throws IOException {
        final List<Wiretap.Frame> recorded = recordClient();
        recorded.forEach(frame ->
                assertFalse(new String(frame.bytes(), ISO_8859_1).contains("secret")));
        playAgain(recorded);

        leader.kill();                           // its next process remembers no handshake
        leader.start();
        put(client, "after");
        awaitBack(leader);
        term = leader.counter(NodeCounter.TERM);
        outsider = closedLater(new PlainAeronClient(cluster));   // the first may keep that session
        playAgain(recorded);
        assertUndisturbed();
    }

    private void playAgain(final List<Wiretap.Frame> recorded) {
        final Wiretap.Frame first = recorded.get(0);
        final long rejected = leader.counter(NodeCounter.TRANSPORT_REJECTED);
        try (ExclusivePublication again =
                outsider.open(leaderId, first.streamId(), first.sessionId())) {
            recorded.forEach(frame -> outsider.send(again, frame.bytes()));
            awaitRejected(rejected + recorded.stream().filter(frame -> frame.bytes()[5] == SEALED)
                    .count());
        }
        assertEquals(0, leader.counter(NodeCounter.SESSION_EXPIRED)
                + leader.counter(NodeCounter.FORWARDED), "requests of the closed session");
    }

    @Test
    void aHandshakeForAnotherClusterIsRejectedThoughItsKeyIsListed() {
        final int session = MemberStreams.newestSession();
        final ExclusivePublication stream =
                outsider.open(leaderId, MemberStreams.ofClients(CLUSTER, leaderId), session);
        final SealedStreamInitiator foreign = new SealedStreamInitiator(
                new SealingContext(clientKeys(), new TransportCounters(), () -> {}, warning -> {}),
                new HandshakeParties(CLUSTER + 1, HandshakeParties.CLIENT, leaderId, 0, session),
                new byte[0], System.nanoTime());

        cluster.await("the member names the reason", () -> {
            foreign.tend(System.nanoTime(), (frame, length) -> stream.offer(frame, 0, length) > 0);
            return ChildProcess.lastLines(leader.log()).contains("was made for another cluster");
        });

        awaitRejected(1);
        assertUndisturbed();
    }

    @Test
    void damagedAndCutFramesAreCountedAndDisturbNobody() throws IOException {
        final List<Wiretap.Frame> recorded = recordClient();
        final Random random = new Random(41);
        for (final int streamId : MemberStreams.all(CLUSTER, leaderId)) {
            final long rejected = leader.counter(NodeCounter.TRANSPORT_REJECTED);
            final ExclusivePublication stream =
                    outsider.open(leaderId, streamId, MemberStreams.newestSession());
            for (int i = 0; i < 200; i++) {
                final byte[] whole = recorded.get(random.nextInt(recorded.size())).bytes();
                final byte[] frame = Arrays.copyOf(whole, i % 3 == 0 ? whole.length
                        : 1 + random.nextInt(i % 3 == 1 ? whole.length : 8_000));
                frame[random.nextInt(frame.length)] ^= (byte) (1 << random.nextInt(8));
                outsider.send(stream, frame);
            }
            awaitRejected(rejected + 150);       // but HELLOs that come while one is computed
        }
        assertUndisturbed();
    }

    @Test
    void aPlainAeronClientOnEveryStreamAndSilentTcpConnectionsStopNeitherCommitsNorFailovers()
            throws IOException {
        final RequestVote vote = RequestVote.allocated();
        vote.putTerm(term + 100);
        final List<Socket> silent = new ArrayList<>();
        for (final Peer member : cluster.remote().members()) {
            vote.speaker(CLUSTER, member.id() % 3 + 1, 1);
            vote.seal(0);
            for (final int streamId : MemberStreams.all(CLUSTER, member.id())) {
                outsider.send(outsider.open(member.id(), streamId, MemberStreams.newestSession()),
                        vote.buffer().byteArray());
            }
        }
        awaitRejected(MemberStreams.all(CLUSTER, leaderId).size());
        assertUndisturbed();

        for (int round = 0; round < 2; round++) {        // the second time, with links made anew
            final MemberProcess victim = cluster.awaitLeader();
            connectSilently(cluster.leaderId(), silent);
            final long killedNs = System.nanoTime();
            victim.kill();
            put(client, "after " + round);
            assertTrue(System.nanoTime() - killedNs < ELECTION_TIMEOUT.toNanos() * 4 / 5);
            victim.start();
            connectSilently(cluster.leaderId(), silent);
            awaitBack(victim);
            assertEquals(-1, silent.getLast().getInputStream().read());
        }
    }

    private void connectSilently(final int member, final List<Socket> silent) throws IOException {
        CloseHelper.closeAll(silent);
        silent.clear();
        for (int i = 0; i < 1_100; i++) {
            silent.add(closedLater(new Socket(InetAddress.getLoopbackAddress(),
                    Wiretap.portOf(addressOf(member)))));
            silent.get(i).setSoTimeout(30_000);
        }
    }
}
