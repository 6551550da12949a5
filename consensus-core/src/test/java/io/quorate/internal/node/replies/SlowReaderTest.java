package io.quorate.internal.node.replies;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.node.CuttableTransport;
import io.quorate.node.InlineCluster;
import io.quorate.node.Outcome;
import io.quorate.node.ReadLevel;
import io.quorate.port.StateMachine;
import io.quorate.wire.ClientRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A client that asks faster than it reads costs the member no work, and delays nobody. */
class SlowReaderTest {
    private static final long SLOW = 5;
    private static final long OTHER = 6;
    private static final int REPLY_BYTES = 200;
    private static final int MANY = ReplyOutbox.LONG_BYTES / (ReplyOutbox.QUERY_OVERHEAD + 8) + 500;
    private static final UnsafeBuffer BODY = new UnsafeBuffer(new byte[8]);

    private final List<Long> answeredToSlow = new ArrayList<>();
    private final List<Outcome> refusals = new ArrayList<>();
    private final InlineCluster cluster = InlineCluster.forwarding(3, id -> new Counting());
    private final CuttableTransport transport = cluster.transportOf(cluster.lead());
    private final ClientRequest request = ClientRequest.allocated();
    private int executed;
    private int answeredToOther;
    private long sent;

    private final class Counting implements StateMachine {
        @Override
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            return 0;
        }

        @Override
        public int query(final DirectBuffer query, final int offset, final int length,
                final MutableDirectBuffer reply) {
            executed++;
            return REPLY_BYTES;
        }
    }

    @BeforeEach
    void fillTheConnection() {
        transport.onReply((client, reply) -> {
            if (!Outcome.ofCode(reply.outcome()).isDone()) {
                refusals.add(Outcome.ofCode(reply.outcome()));
            } else if (client == SLOW) {
                answeredToSlow.add(reply.correlation());
            } else {
                answeredToOther++;
            }
        });
        request.speaker(77, 0, 0);
        transport.full.add(SLOW);
        read(SLOW, ReadLevel.LOCAL, 1);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void read(final long client, final ReadLevel level, final int times) {
        for (int i = 0; i < times; i++) {
            send(client, ClientRequest.READ, level.code());
        }
    }

    private void send(final long client, final int kind, final int level) {
        transport.hearClient(client, request.kind(kind, level)
                .correlation(client == SLOW ? sent++ : 0).body(BODY, 0, 8), BODY);
        for (int i = 0; i < 6; i++) {
            cluster.cycle();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"LOCAL", "LINEARIZABLE"})
    void itsQueriesWaitForRoomWhileOthersAreAnswered(final ReadLevel level) {
        read(SLOW, level, 300);
        read(OTHER, level, 1);
        cluster.runUntil(() -> answeredToOther == 1);
        assertEquals(2, executed);
        assertEquals(Set.of(), transport.paused);

        transport.full.clear();
        cluster.runUntil(() -> answeredToSlow.size() == 301);

        assertEquals(LongStream.rangeClosed(0, 300).boxed().toList(), answeredToSlow);
    }

    @Test
    void theReplyToItsCommandOvertakesItsQueries() {
        read(SLOW, ReadLevel.LOCAL, 300);
        send(SLOW, ClientRequest.COMMAND, 0);

        transport.full.clear();
        cluster.runUntil(() -> answeredToSlow.size() == 302);

        assertEquals(301, answeredToSlow.get(1));
    }

    @Test
    void itsConnectionIsNotReadWhileItsBacklogIsLong() {
        read(SLOW, ReadLevel.LOCAL, MANY);
        assertEquals(Set.of(SLOW), transport.paused);

        transport.full.clear();
        cluster.runUntil(() -> answeredToSlow.size() == MANY + 1);

        assertEquals(Set.of(), transport.paused);
        assertEquals(List.of(), refusals);
    }

    @Test
    void withoutAConnectionToPauseItsFurtherWorkIsRefusedBeforeItIsDone() {
        transport.canPause = false;
        read(SLOW, ReadLevel.LOCAL, MANY);
        send(SLOW, ClientRequest.COMMAND, 0);

        transport.full.clear();
        cluster.runUntil(() -> answeredToSlow.size() + refusals.size() == MANY + 2);

        assertEquals(Set.of(Outcome.BACK_PRESSURED), Set.copyOf(refusals));
        assertEquals(answeredToSlow.size(), executed);
    }
}
