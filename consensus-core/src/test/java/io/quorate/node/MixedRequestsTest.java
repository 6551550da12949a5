package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.frames.CommandRun;
import io.quorate.internal.frames.SessionEntry;
import io.quorate.internal.memory.MemoryLog;
import io.quorate.port.StateMachine;
import io.quorate.session.SessionLimits;
import io.quorate.wire.ClientRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Requests of all sizes, kinds and submitters follow each other in any order: no member stops, and
 * each request gets one answer, which is right.
 */
class MixedRequestsTest {
    private static final int MAX_COMMAND = 5_000;
    private static final int[] SIZES = {0, 1, 8, 8, 8, 31, 200, 900, 1_900, 1_955, 1_964, 1_965,
        1_999, 2_000, 2_001, 2_100, 4_999, 5_000};
    private static final List<ReadLevel> LEVELS = List.of(ReadLevel.values());
    private static final Set<Outcome> DONE = EnumSet.of(Outcome.COMMITTED, Outcome.ANSWERED);

    private final UnsafeBuffer bytes = new UnsafeBuffer(new byte[MAX_COMMAND]);
    private final UnsafeBuffer run = new UnsafeBuffer(new byte[128 << 10]);
    private final ClientRequest request = ClientRequest.allocated();
    private final Map<Long, byte[]> open = new HashMap<>();      // by correlation: its command
    private final Map<Long, long[]> sessions = new HashMap<>();  // by id: number, lowest unsettled
    private final Map<Outcome, Integer> outcomes = new HashMap<>();
    private final List<Recorder> machines = new ArrayList<>();
    private long correlation;

    /** Answers each command and query with its own bytes, and remembers what lies where. */
    private static final class Recorder implements StateMachine {
        private final Map<Long, byte[]> commands = new HashMap<>();

        @Override
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            final byte[] copy = new byte[length];
            command.getBytes(offset, copy);
            commands.put(index, copy);
            return query(command, offset, length, reply);
        }

        @Override
        public int query(final DirectBuffer query, final int offset, final int length,
                final MutableDirectBuffer reply) {
            reply.putBytes(0, query, offset, length);
            return length;
        }
    }

    private InlineCluster open() {
        machines.clear();
        final IngressConfig limits = new IngressConfig(MAX_COMMAND, MAX_COMMAND, 256 << 10)
                .with(new SessionLimits(6, 32, 60_000));
        final InlineCluster cluster = new InlineCluster(3, id -> {
            machines.add(new Recorder());
            return machines.get(id - 1);
        }, id -> new MemoryLog(1 << 20, MAX_COMMAND + 32), 256, SnapshotPolicy.OFF, id -> limits);
        cluster.transports.forEach(transport -> transport.onReply((client, reply) -> answered(
                reply.correlation(), Outcome.ofCode(reply.outcome()), reply.index(),
                transport.repliedBody())));
        return cluster;
    }

    private void answered(final long to, final Outcome outcome, final long index,
            final byte[] reply) {
        final byte[] command = open.remove(to);
        assertTrue(command != null, () -> "request " + to + " is answered twice");
        outcomes.merge(outcome, 1, Integer::sum);
        if (DONE.contains(outcome) && command.length > 0) {
            assertArrayEquals(command, reply, () -> "the answer to request " + to);
        }
        if (outcome == Outcome.COMMITTED && command.length > 0) {
            assertTrue(machines.stream().anyMatch(
                    machine -> Arrays.equals(command, machine.commands.get(index))));
        } else if (outcome == Outcome.COMMITTED && reply.length == SessionEntry.OPENED_LENGTH) {
            sessions.put(index, new long[] {0, 1});
        }
    }

    private void onAnswer(final Answer answer) {
        final Reply reply = Reply.of(answer);
        answered(answer.correlationId(), reply.outcome(), reply.index(), reply.bytes());
    }

    /** Random bytes of a length that matters, in the buffer and as what is open from now on. */
    private int isHeads(final Random random) {
        final byte[] command = new byte[SIZES[random.nextInt(SIZES.length)]];
        random.nextBytes(command);
        bytes.putBytes(0, command);
        open.put(++correlation, command);
        return command.length;
    }

    private void submit(final Random random, final Submitter submitter) {
        final int length = isHeads(random);
        final long number = correlation;
        final Outcome taken = switch (random.nextInt(10)) {
            case 0, 1, 2, 3 -> submitter.submit(number, bytes, 0, length);
            case 4 -> submitter.read(LEVELS.get(random.nextInt(4)), number, bytes, 0,
                    length);
            case 5 -> {
                final int kind = switch (random.nextInt(4)) {
                    case 0 -> ClientRequest.CLOSE_SESSION;
                    case 1 -> ClientRequest.KEEP_ALIVE;
                    default -> ClientRequest.OPEN_SESSION;
                };
                open.put(number, new byte[0]);
                yield submitter.submit(of(random, kind), bytes, 0, 0);
            }
            default -> submitter.submit(of(random, ClientRequest.COMMAND), bytes, 0, length);
        };
        if (taken != Outcome.ACCEPTED) {
            assertEquals(Outcome.BACK_PRESSURED, taken);
            open.remove(number);
        }
    }

    /** A request of any session, with its next number. */
    private ClientRequest of(final Random random, final int kind) {
        final List<Long> ids = List.copyOf(sessions.keySet());
        final long id = ids.isEmpty() ? 0 : ids.get(random.nextInt(ids.size()));
        final long[] numbers = sessions.getOrDefault(id, new long[] {0, 1});
        if (random.nextInt(20) == 0) {
            numbers[1] = numbers[0] + 1;
        }
        return request.kind(kind, 0).correlation(correlation).session(id)
                .seq(kind == ClientRequest.COMMAND ? ++numbers[0] : 0, numbers[1]);
    }

    /** A client's message of several commands. */
    private void sayRun(final Random random, final CuttableTransport transport) {
        final int count = 1 + random.nextInt(8);
        final ClientRequest first = of(random, ClientRequest.COMMAND);
        int length = 0;
        for (int i = 0; i < count; i++) {
            length = CommandRun.write(run, length, bytes, 0, isHeads(random));
        }
        first.speaker(77, 0, 0);
        first.kind(ClientRequest.COMMANDS, 0).correlation(correlation - count + 1)
                .body(run, 0, length);
        sessions.getOrDefault(first.session(), new long[2])[0] += count - 1;
        transport.hearClient(random.nextInt(3), first, new UnsafeBuffer(run, 0, length));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16})
    void requestsOfAllSizesKindsAndSubmittersFollowEachOther(final long seed) {
        final Random random = new Random(seed);
        try (InlineCluster cluster = open()) {
            cluster.lead();
            final List<Submitter> submitters = new ArrayList<>();
            for (int i = 0; i < 6; i++) {
                submitters.add(cluster.node(1 + i % 3).submitter(32));
            }
            for (int round = 0; round < 400; round++) {
                for (int i = random.nextInt(12); i > 0; i--) {
                    submit(random, submitters.get(random.nextInt(submitters.size())));
                }
                if (random.nextInt(3) == 0) {
                    sayRun(random, cluster.transports.get(random.nextInt(3)));
                }
                if (random.nextInt(100) == 0) {
                    assertNotNull(cluster.lead().transfer(0));
                }
                cluster.run(random.nextInt(4) * InlineCluster.MS);
                submitters.forEach(each -> each.poll(this::onAnswer, 1 + random.nextInt(40)));
            }
            cluster.runUntil(() -> {
                submitters.forEach(each -> each.poll(this::onAnswer, 64));
                return open.isEmpty();
            });
            cluster.lead();
        }
        assertEquals(machines.get(0).commands.size(), machines.get(1).commands.size());
        machines.get(0).commands.forEach((index, command) -> {
            assertArrayEquals(command, machines.get(1).commands.get(index));
            assertArrayEquals(command, machines.get(2).commands.get(index));
        });
        assertTrue(outcomes.get(Outcome.COMMITTED) > 500, () -> "few were executed: " + outcomes);
        assertTrue(outcomes.get(Outcome.ANSWERED) > 20, () -> "few were answered: " + outcomes);
    }

    /** What is too long for a batch is appended by itself, and the next one begins anew. */
    @Test
    void aShortCommandMayFollowOneThatIsTooLongForABatch() {
        try (InlineCluster cluster = open()) {
            final Submitter submitter = cluster.lead().submitter(32);
            for (int i = 0; i < 20; i++) {
                open.put(++correlation, new byte[i % 2 == 0 ? 2_100 : 8]);
                submitter.submit(correlation, bytes, 0, i % 2 == 0 ? 2_100 : 8);
            }
            cluster.runUntil(() -> submitter.poll(this::onAnswer, 64) == 0 && open.isEmpty());
            assertEquals(Map.of(Outcome.COMMITTED, 20), outcomes);
        }
    }
}
