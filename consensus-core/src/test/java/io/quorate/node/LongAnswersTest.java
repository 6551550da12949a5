package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.frames.EntryType;
import io.quorate.internal.frames.SessionEntry;
import io.quorate.internal.memory.MemoryLog;
import io.quorate.internal.node.member.NodeAgent;
import io.quorate.session.SessionLimits;
import io.quorate.wire.ClientRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Answers that are longer than {@code max-reply}, and queries that fail: no member stops. */
class LongAnswersTest {
    private static final int MAX_REPLY = 300;
    private static final UnsafeBuffer NOTHING = new UnsafeBuffer(new byte[0]);

    private final UnsafeBuffer request = new UnsafeBuffer(new byte[Long.BYTES]);
    private final ClientRequest ofSession = ClientRequest.allocated();
    private final List<Reply> replies = new ArrayList<>();

    /** Answers with as many bytes as it is asked for, and throws where that is less than none. */
    private static final class Talker extends CellMachine {
        @Override
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            final int answered = query(command, offset, length, reply);
            super.apply(index, command, offset, length, new UnsafeBuffer(new byte[length]));
            return answered;
        }

        @Override
        public int query(final DirectBuffer query, final int offset, final int length,
                final MutableDirectBuffer reply) {
            final int wanted = (int) query.getLong(offset);
            if (wanted < 0) {
                throw new IllegalArgumentException("no answer has " + wanted + " bytes");
            }
            for (int i = 0; i < wanted; i++) {
                reply.putByte(i, (byte) i);
            }
            return wanted;
        }
    }

    private static InlineCluster open(final IntUnaryOperator maxReply) {
        return new InlineCluster(3, id -> new Talker(), id -> new MemoryLog(1 << 20, 512), 64,
                SnapshotPolicy.OFF, id -> new IngressConfig(256, maxReply.applyAsInt(id), 64 << 10)
                        .with(new SessionLimits(4, 64, 60_000)));
    }

    private Reply answer(final InlineCluster cluster, final Submitter submitter) {
        replies.clear();
        cluster.runUntil(() -> submitter.poll(answer -> replies.add(Reply.of(answer)), 1) == 1);
        return replies.get(0);
    }

    private Reply read(final InlineCluster cluster, final NodeAgent node, final ReadLevel level,
            final long bytes) {
        final Submitter submitter = node.submitter(1);
        request.putLong(0, bytes);
        assertEquals(Outcome.ACCEPTED, submitter.read(level, 1, request, 0, Long.BYTES));
        return answer(cluster, submitter);
    }

    private Reply command(final InlineCluster cluster, final Submitter submitter,
            final long session, final long seq, final long bytes) {
        request.putLong(0, bytes);
        ofSession.kind(ClientRequest.COMMAND, 0).correlation(seq).session(session).seq(seq, 1);
        assertEquals(Outcome.ACCEPTED, submitter.submit(ofSession, request, 0, Long.BYTES));
        return answer(cluster, submitter);
    }

    @ParameterizedTest
    @EnumSource(ReadLevel.class)
    void aQueryWhoseAnswerIsTooLongFailsByItself(final ReadLevel level) {
        try (InlineCluster cluster = open(id -> MAX_REPLY)) {
            cluster.lead();
            for (final NodeAgent node : cluster.nodes) {
                final Reply refused = read(cluster, node, level, 2_000);
                assertEquals(Outcome.REFUSED, refused.outcome());
                assertEquals("the reply has 2000 bytes, which exceeds max-reply (300): ask for"
                        + " less, or raise max-reply", refused.text());
                assertEquals(MAX_REPLY, read(cluster, node, level, MAX_REPLY).bytes().length);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(ReadLevel.class)
    void aStateMachineThatThrowsAsItReadsFailsThatQueryAlone(final ReadLevel level) {
        try (InlineCluster cluster = open(id -> MAX_REPLY)) {
            cluster.lead();
            for (final NodeAgent node : cluster.nodes) {
                final Reply refused = read(cluster, node, level, -1);
                assertEquals(Outcome.REFUSED, refused.outcome());
                assertTrue(refused.text().startsWith("the state machine threw java.lang.Illegal"
                        + "ArgumentException: no answer has -1 bytes"), refused.text());
                assertEquals(8, read(cluster, node, level, 8).bytes().length);
            }
        }
    }

    @Test
    void aClientOfTheNetworkIsToldInWordsToo() {
        try (InlineCluster cluster = open(id -> MAX_REPLY)) {
            final CuttableTransport transport = cluster.transportOf(cluster.lead());
            final List<String> heard = new ArrayList<>();
            transport.onReply((client, reply) -> heard.add(Outcome.ofCode(reply.outcome()) + " "
                    + new String(transport.repliedBody(), StandardCharsets.UTF_8)));
            ofSession.speaker(77, 0, 0);
            request.putLong(0, 5_000);
            transport.hearClient(3, ofSession.kind(ClientRequest.READ, ReadLevel.LOCAL.code())
                    .body(request, 0, 8), request);
            cluster.runUntil(() -> heard.size() == 1);
            assertTrue(heard.get(0).startsWith("REFUSED the reply has 5000 bytes"), heard.get(0));
        }
    }

    /** Through a follower, so that the leader sends it over the network, too. */
    @Test
    void aReplyAsLongAsTheLongestCommandIsSentAndKeptAndRepeatedAfterASnapshot() {
        final int longest = 1 << 20;
        try (InlineCluster cluster = new InlineCluster(3, id -> new Talker(),
                id -> new MemoryLog(4 << 20, longest + 100), 64, SnapshotPolicy.OFF,
                id -> IngressConfig.of(longest, longest).with(new SessionLimits(4, 64, 60_000)))) {
            cluster.lead();
            final Submitter submitter = cluster.aFollower().submitter(4);
            submitter.submit(ofSession.kind(ClientRequest.OPEN_SESSION, 0).seq(0, 0), NOTHING, 0,
                    0);
            final long session = answer(cluster, submitter).index();
            final Reply first = command(cluster, submitter, session, 1, longest);
            assertEquals(Outcome.COMMITTED, first.outcome());
            assertEquals(longest, first.bytes().length);
            assertArrayEquals(first.bytes(),
                    command(cluster, submitter, session, 1, longest).bytes());
            for (final ReadLevel level : ReadLevel.values()) {
                assertArrayEquals(first.bytes(),
                        read(cluster, cluster.aFollower(), level, longest).bytes());
            }
            for (int id = 1; id <= 3; id++) {
                restart(cluster, id);
            }
            final Reply again =
                    command(cluster, cluster.aFollower().submitter(4), session, 1, longest);
            assertEquals(first.index(), again.index());
            assertArrayEquals(first.bytes(), again.bytes());
        }
    }

    /** Members may be set to other lengths: what a session keeps is decided by the log. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aCommandWhoseAnswerIsTooLongIsExecutedAndAllMembersKeepTheSame(final int withSnapshot) {
        try (InlineCluster cluster = open(id -> 100 * id)) {
            final NodeAgent leader = cluster.lead();
            final int max = 100 * cluster.id(leader);
            final Submitter submitter = leader.submitter(4);
            submitter.submit(ofSession.kind(ClientRequest.OPEN_SESSION, 0).seq(0, 0), NOTHING, 0,
                    0);
            final long session = answer(cluster, submitter).index();
            final Reply tooLong = command(cluster, submitter, session, 1, max + 1);
            assertEquals(Outcome.ANSWER_TOO_LONG, tooLong.outcome());
            assertEquals(0, tooLong.bytes().length);
            assertEquals(max, command(cluster, submitter, session, 2, max).bytes().length);
            final Reply again = command(cluster, submitter, session, 1, max + 1);
            assertEquals(Outcome.ANSWER_TOO_LONG, again.outcome());
            assertEquals(tooLong.index(), again.index());
            cluster.lead();
            final int hash = leader.sessions().hash();
            for (int id = 1; id <= 3; id++) {
                assertEquals(hash, cluster.node(id).sessions().hash());
                if (withSnapshot == 1) {
                    restart(cluster, id);
                    assertEquals(hash, cluster.node(id).sessions().hash());
                }
            }
            final Submitter atNext = cluster.lead().submitter(4);
            assertEquals(Outcome.ANSWER_TOO_LONG,
                    command(cluster, atNext, session, 1, max + 1).outcome());
        }
    }

    private static void restart(final InlineCluster cluster, final int id) {
        final NodeCounters counters = cluster.countersOf(cluster.node(id));
        cluster.node(id).takeSnapshot();
        cluster.runUntil(() -> counters.get(NodeCounter.SNAPSHOT_INDEX) > 0);
        cluster.node(id).onClose();
        cluster.start(id);
        cluster.lead();
    }

    @Test
    void aCommandWithoutASessionIsExecutedToo() {
        try (InlineCluster cluster = open(id -> MAX_REPLY)) {
            final Submitter submitter = cluster.lead().submitter(4);
            request.putLong(0, 70_000);
            submitter.submit(1, request, 0, Long.BYTES);
            final Reply reply = answer(cluster, submitter);
            assertEquals(Outcome.ANSWER_TOO_LONG, reply.outcome());
            assertEquals(cluster.lead().raft().lastIndex(), reply.index());
        }
    }

    /** The leader may be set to more than the member that sent the command on to it. */
    @Test
    void anAnswerThatIsTooLongForTheMemberThatRelaysItIsToldAsSuch() {
        try (InlineCluster cluster = open(id -> id == 3 ? 0 : 20_000)) {
            while (cluster.lead() == cluster.node(3)) {
                assertNotNull(cluster.node(3).transfer(1));
                cluster.run(500 * InlineCluster.MS);
            }
            final Submitter submitter = cluster.node(3).submitter(4);
            request.putLong(0, 20_000);
            submitter.submit(1, request, 0, Long.BYTES);
            assertEquals(Outcome.ANSWER_TOO_LONG, answer(cluster, submitter).outcome());
        }
    }

    /** As a log of a version before this one has it, whose sessions know no longest answer. */
    @Test
    void aSessionThatWasOpenedWithoutALimitKeepsAnswersOfAnyLength() {
        final UnsafeBuffer entry = new UnsafeBuffer(new byte[SessionEntry.OPEN_LENGTH]);
        SessionEntry.writeMaxReply(entry, 0, 0);
        assertEquals(0, SessionEntry.maxReply(entry, 0, SessionEntry.OPEN_LENGTH));
        assertEquals(SessionEntry.NO_MAX_REPLY, SessionEntry.maxReply(entry, 0, 48));
        assertTrue(SessionEntry.isWhole(EntryType.SESSION_OPEN, 48));
    }
}
