package io.quorate.port;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.Await;
import io.quorate.internal.frames.Crc32c;
import io.quorate.internal.frames.MessageType;
import io.quorate.internal.messages.AppendEntries;
import io.quorate.internal.messages.AppendReply;
import io.quorate.wire.Message;
import java.util.Arrays;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Members 1 to 3, which exchange messages over the transport under test on one thread. Each message
 * carries its number in its {@link Stream}, and each body its checksum. Both are checked when a
 * message is received.
 */
final class TransportTestCluster {
    private static final int MEMBERS = 3;
    private static final int POLL_LIMIT = 100;
    private static final long CLUSTER_ID = 77;
    private static final long DEADLINE_NS = Await.TIMEOUT.toNanos();

    private final IntFunction<Transport> opening;
    private final Transport[] transports = new Transport[MEMBERS + 1];
    private final Transport.FrameHandler[] handlers = new Transport.FrameHandler[MEMBERS + 1];
    private final Stream[][] controlStreams = streams();
    private final Stream[][] bulkStreams = streams();
    private final AppendReply control = AppendReply.allocated();
    private final AppendEntries bulk = AppendEntries.allocated();
    private final AppendReply controlIn = new AppendReply();
    private final AppendEntries bulkIn = new AppendEntries();
    private final UnsafeBuffer noise = new UnsafeBuffer(new byte[2 << 20]);
    private final int[] lives = new int[MEMBERS + 1];     // sent as the incarnation
    private int framesReceived;

    /**
     * Counts the messages of one kind, control or bulk, from one member to another. Each life of
     * the sender has its own order, as {@link Transport#poll} promises.
     */
    private static final class Stream {
        private final Long2LongHashMap receivedOfLife = new Long2LongHashMap(0);
        private long sent;
        private long received;
        private boolean mayLose = true;   // until both ends are connected

        void receive(final long number, final long life, final boolean isOfEarlierLife) {
            final long before = isOfEarlierLife ? receivedOfLife.get(life) : received;
            final boolean isNext =
                    mayLose || isOfEarlierLife ? number > before : number == before + 1;
            if (!isNext) {
                throw new AssertionError("after message " + before + " came message " + number);
            }
            receivedOfLife.put(life, number);
            received = Math.max(received, number);
        }
    }

    TransportTestCluster(final IntFunction<Transport> opening) {
        this.opening = opening;
        new Random(42).nextBytes(noise.byteArray());
        Arrays.setAll(handlers, member -> (buffer, offset, length) ->
                receive(member, buffer, offset, length));
    }

    private static Stream[][] streams() {
        final Stream[][] streams = new Stream[MEMBERS + 1][MEMBERS + 1];
        for (final Stream[] row : streams) {
            Arrays.setAll(row, to -> new Stream());
        }
        return streams;
    }

    TransportTestCluster open(final int... members) {
        for (final int member : members) {
            transports[member] = opening.apply(member);
            lives[member]++;
            for (int other = 1; other <= MEMBERS; other++) {
                mayLose(member, other, true);
                mayLose(other, member, true);
                controlStreams[other][member].received = 0;   // a new process has received nothing
                bulkStreams[other][member].received = 0;
            }
        }
        return this;
    }

    /** Allows messages between the two members to be lost, until {@link #connectAll}. */
    void mayLose(final int one, final int other) {
        mayLose(one, other, true);
        mayLose(other, one, true);
    }

    private void mayLose(final int from, final int to, final boolean mayLose) {
        controlStreams[from][to].mayLose = mayLose;
        bulkStreams[from][to].mayLose = mayLose;
    }

    Transport transport(final int member) {
        return transports[member];
    }

    void close(final int member) {
        transports[member].close();
        transports[member] = null;
    }

    void closeAll() {
        for (int member = 1; member <= MEMBERS; member++) {
            if (transports[member] != null) {
                close(member);
            }
        }
    }

    /**
     * Sends messages between all members until each has received some of each other one. From then
     * on none may be lost. It does so twice, as a member may open a connection only when it gets
     * a message from a restarted one.
     */
    void connectAll() {
        for (int i = 0; i < 2; i++) {
            forEachPair(this::connect);
        }
        forEachPair((from, to) -> mayLose(from, to, false));
        awaitAllReceived();
    }

    private void forEachPair(final BiConsumer<Integer, Integer> action) {
        for (int from = 1; from <= MEMBERS; from++) {
            for (int to = 1; to <= MEMBERS; to++) {
                if (from != to && transports[from] != null && transports[to] != null) {
                    action.accept(from, to);
                }
            }
        }
    }

    private void connect(final int from, final int to) {
        final Stream controlStream = controlStreams[from][to];
        final Stream bulkStream = bulkStreams[from][to];
        final long controlBefore = controlStream.sent;
        final long bulkBefore = bulkStream.sent;
        await(from + " to reach " + to, () -> {
            trySendControl(from, to);
            trySendBulk(from, to, 10);
            return controlStream.received > controlBefore && bulkStream.received > bulkBefore;
        });
    }

    boolean trySendControl(final int from, final int to) {
        final Stream stream = controlStreams[from][to];
        control.speaker(CLUSTER_ID, from, lives[from]);
        control.round(stream.sent + 1);
        final boolean taken = transports[from].send(to, control);
        stream.sent += taken ? 1 : 0;
        return taken;
    }

    boolean trySendBulk(final int from, final int to, final int length) {
        final Stream stream = bulkStreams[from][to];
        final int offset = (int) (stream.sent % 999);
        bulk.speaker(CLUSTER_ID, from, lives[from]);
        bulk.round(stream.sent + 1).prev(Crc32c.of(noise, offset, length), length);
        final boolean taken = transports[from].send(to, bulk, noise, offset, length);
        stream.sent += taken ? 1 : 0;
        return taken;
    }

    void sendControl(final int from, final int to) {
        final long startNs = System.nanoTime();
        while (!trySendControl(from, to)) {
            pollAll();
            checkDeadline(startNs, "the control stream to take a frame");
        }
    }

    void sendBulk(final int from, final int to, final int length) {
        final long startNs = System.nanoTime();
        while (!trySendBulk(from, to, length)) {
            pollAll();
            checkDeadline(startNs, "the bulk stream to take a frame");
        }
    }

    /** Sends without polling until a message is refused. */
    void fillBulk(final int from, final int to, final int length) {
        final long startNs = System.nanoTime();
        while (trySendBulk(from, to, length)) {
            checkDeadline(startNs, "the bulk stream to be full");
        }
    }

    /**
     * Sends a message on each stream in both directions, {@code times} times. Allocates nothing
     * itself.
     */
    void exchange(final int one, final int other, final int times) {
        for (int i = 0; i < times; i++) {
            sendControl(one, other);
            sendBulk(one, other, 100);
            awaitReceived(one, other);
            sendControl(other, one);
            sendBulk(other, one, 100);
            awaitReceived(other, one);
        }
    }

    private void awaitReceived(final int from, final int to) {
        final long startNs = System.nanoTime();
        while (!isAllReceived(from, to)) {
            pollAll();
            checkDeadline(startNs, "an exchange to go on");
        }
    }

    /** Polls a member and returns the number of frames that it received. */
    int poll(final int member, final int limit) {
        framesReceived = 0;
        transports[member].poll(handlers[member], limit);
        return framesReceived;
    }

    void poll(final int member) {
        poll(member, POLL_LIMIT);
    }

    void pollAll() {
        for (int member = 1; member <= MEMBERS; member++) {
            if (transports[member] != null) {
                poll(member);
            }
        }
    }

    /** Polls all members until the condition holds. */
    void await(final String what, final BooleanSupplier condition) {
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            pollAll();
            checkDeadline(startNs, what);
        }
    }

    private static void checkDeadline(final long startNs, final String what) {
        if (System.nanoTime() - startNs > DEADLINE_NS) {
            throw new AssertionError("waited too long for " + what);
        }
    }

    void awaitAllReceived() {
        for (int member = 1; member <= MEMBERS; member++) {
            if (transports[member] != null) {
                awaitAllReceived(member);
            }
        }
    }

    void awaitAllReceived(final int to) {
        await("member " + to + " to receive everything", () -> isAllReceived(to));
    }

    boolean isAllReceived(final int to) {
        return isAllReceived(1, to) && isAllReceived(2, to) && isAllReceived(3, to);
    }

    private boolean isAllReceived(final int from, final int to) {
        final Stream controlStream = controlStreams[from][to];
        final Stream bulkStream = bulkStreams[from][to];
        return controlStream.received == controlStream.sent
                && bulkStream.received == bulkStream.sent;
    }

    boolean isBulkReceived(final int from, final int to) {
        return bulkStreams[from][to].received == bulkStreams[from][to].sent;
    }

    /**
     * Sends until a new message from one member reaches the other. Messages that an earlier process
     * of the sender sent may still arrive, and do not count.
     *
     * @param cyclesAhead how often the sender sends and polls while the receiver does not poll
     */
    void awaitMessageFrom(final int from, final int to, final int cyclesAhead) {
        final long before = controlStreams[from][to].sent;
        await(from + " to get through to " + to, () -> {
            for (int cycle = 0; cycle < cyclesAhead; cycle++) {
                trySendControl(from, to);
                poll(from);
            }
            trySendControl(from, to);
            return controlStreams[from][to].received > before;
        });
    }

    private void receive(final int to, final DirectBuffer buffer, final int offset,
            final int length) {
        framesReceived++;
        assertEquals(Message.Validity.SOUND, Message.validate(buffer, offset, length, CLUSTER_ID));
        if (Message.typeOf(buffer, offset) == MessageType.APPEND_REPLY) {
            controlIn.wrap(buffer, offset, length);
            controlStreams[controlIn.from()][to].receive(controlIn.round(), controlIn.incarnation(),
                    controlIn.incarnation() < lives[controlIn.from()]);
        } else {
            bulkIn.wrap(buffer, offset, length);
            bulkStreams[bulkIn.from()][to].receive(bulkIn.round(), bulkIn.incarnation(),
                    bulkIn.incarnation() < lives[bulkIn.from()]);
            final int bodyLength = bulkIn.bodyLength();
            assertEquals(bulkIn.prevTerm(), bodyLength);
            assertEquals((int) bulkIn.prevIndex(),
                    Crc32c.of(buffer, offset + bulkIn.fixedLength(), bodyLength));
        }
    }
}
