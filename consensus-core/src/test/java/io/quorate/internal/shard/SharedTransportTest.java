package io.quorate.internal.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.messages.AppendEntries;
import io.quorate.port.ClientHandler;
import io.quorate.port.InMemoryTransport;
import io.quorate.port.KeylessSettings;
import io.quorate.port.Transport;
import io.quorate.port.TransportCounters;
import io.quorate.port.TransportException;
import io.quorate.port.TransportFactory;
import io.quorate.wire.ClientRequest;
import io.quorate.wire.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** How the groups of a node share one transport. */
class SharedTransportTest {
    private static final long FIRST = 100;
    private static final long SECOND = 200;
    private static final int BACKLOG_BYTES = 4096;

    private final Network network = new Network();
    private final CachedNanoClock clock = new CachedNanoClock();
    private final SharedTransport shared = new SharedTransport(network, 7, BACKLOG_BYTES, clock);
    private final Transport first = open(FIRST);
    private final Transport second = open(SECOND);

    private Transport open(final long group) {
        return shared.open(
                KeylessSettings.of("recorded", group, 1, List.of(), Map.of()));
    }

    private static List<Long> groupsOf(final Transport group) {
        final List<Long> groups = new ArrayList<>();
        group.poll((frame, offset, length) -> groups.add(Message.clusterIdOf(frame, offset)), 10);
        return groups;
    }

    @Test
    void eachGroupGetsTheMessagesThatNameIt() {
        network.arrive(SECOND, FIRST, SECOND);
        shared.receive();
        assertEquals(List.of(FIRST), groupsOf(first));
        assertEquals(List.of(SECOND, SECOND), groupsOf(second));
        assertEquals(1, network.opened, "transports");
    }

    @Test
    void aGroupLearnsThatEntriesOfOtherGroupsArriveFromItsLeader() {
        final long before = first.piecesFrom(2);
        final AppendEntries message = AppendEntries.allocated();
        message.speaker(SECOND, 2, 0);
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[1_000]);
        frame.putBytes(0, message.buffer(), 0, message.fixedLength());

        receive(frame, message.fixedLength(), 1_000);
        assertEquals(before, first.piecesFrom(2), "after heartbeats");
        receive(frame, frame.capacity(), 9);
        assertEquals(before + 1, first.piecesFrom(2), "after entries");
        assertEquals(0, first.piecesFrom(3));
    }

    private void receive(final DirectBuffer frame, final int length, final int times) {
        for (int i = 0; i < times; i++) {
            network.frames.add(new UnsafeBuffer(frame, 0, length));
            shared.receive();
            groupsOf(second);
        }
    }

    @Test
    void aMessageOfAnotherClusterReachesOneGroupWhichCountsIt() {
        network.arrive(300);
        shared.receive();
        assertEquals(List.of(300L), groupsOf(first));
        assertEquals(List.of(), groupsOf(second));
    }

    @Test
    void messagesToAGroupThatHasClosedAreDropped() {
        second.close();
        network.arrive(SECOND, FIRST);
        shared.receive();
        assertEquals(List.of(FIRST), groupsOf(first));
    }

    @Test
    void theTransportEndsWithItsLastGroup() {
        first.close();
        assertFalse(network.isClosed);
        second.close();
        assertTrue(network.isClosed);
    }

    @Test
    void everyGroupLearnsThatTheTransportHasFailed() {
        network.failure = new TransportException("the media driver has died");
        shared.receive();
        assertSame(network.failure,
                assertThrows(TransportException.class, () -> groupsOf(first)));
        assertSame(network.failure,
                assertThrows(TransportException.class, () -> groupsOf(second)));
    }

    @Test
    void everyGroupLearnsOfAnErrorWhileSending() {
        network.failure = new TransportException("the media driver has died");
        shared.flush();
        assertEveryGroupFails();
    }

    @Test
    void everyGroupLearnsOfAnErrorWhileWaiting() {
        network.failure = new TransportException("the media driver has died");
        shared.await(1);
        assertEveryGroupFails();
    }

    private void assertEveryGroupFails() {
        assertTrue(shared.inputOf(FIRST).getAsBoolean());
        assertSame(network.failure, assertThrows(TransportException.class, () -> groupsOf(first)));
        assertSame(network.failure, assertThrows(TransportException.class, () -> groupsOf(second)));
    }

    @Test
    void aBurstForOneGroupWaitsInTheNetworkAndNothingIsLost() {
        final int burst = fillBacklogOfFirst();
        network.arrive(FIRST);
        clock.advance(FrameBacklog.PAUSE_NS - 1);
        assertEquals(0, shared.receive());

        assertEquals(burst, drainFirst());
        shared.receive();
        assertEquals(1, drainFirst());
        assertEquals(0, shared.droppedOf(FIRST).getAsLong());
    }

    @Test
    void aGroupThatStaysBehindLosesFramesAndTheOthersGoOn() {
        final int kept = fillBacklogOfFirst();
        network.arrive(FIRST, SECOND, FIRST);
        clock.advance(FrameBacklog.PAUSE_NS);
        shared.receive();

        assertEquals(List.of(SECOND), groupsOf(second));
        assertEquals(2, shared.droppedOf(FIRST).getAsLong());
        assertEquals(kept, drainFirst());
        network.arrive(FIRST);
        shared.receive();
        assertEquals(1, drainFirst(), "frames once it has caught up");
    }

    private int fillBacklogOfFirst() {
        final int frames = BACKLOG_BYTES / Message.HEADER_LENGTH + 1;
        for (int i = 0; i < frames; i++) {
            network.arrive(FIRST);
        }
        shared.receive();
        return frames;
    }

    private int drainFirst() {
        return first.poll((frame, offset, length) -> {}, Integer.MAX_VALUE);
    }

    @Test
    void membersOfAllGroupsAreConnectedAtTheAddressOfTheFirstGroupThatKnowsOne() {
        first.peers(List.of(peer(2, "b:1"), peer(3, "c:1")));
        second.peers(List.of(peer(2, "b:2"), peer(3, ""), peer(4, "d:1")));
        assertEquals(List.of(peer(2, "b:1"), peer(3, "c:1"), peer(4, "d:1")), network.peers);
    }

    /** A flush sends a datagram at once: what later groups send would need others. */
    @Test
    void aRoundIsFlushedOnceAndNotByEachGroup() {
        first.flush();
        second.flush();
        assertEquals(0, network.flushes);
        shared.flush();
        assertEquals(1, network.flushes);
    }

    @Test
    void aGroupHasInputWhileMessagesWaitForIt() {
        network.arrive(SECOND);
        shared.receive();
        assertFalse(shared.inputOf(FIRST).getAsBoolean());
        assertTrue(shared.inputOf(SECOND).getAsBoolean());
        groupsOf(second);
        assertFalse(shared.inputOf(SECOND).getAsBoolean());
    }

    /** Nothing arrives to tell a group that there is room again. */
    @Test
    void aGroupWhoseMessageWasRefusedIsRunAgain() {
        network.isFull = true;
        first.send(2, ClientRequest.allocated());
        assertTrue(shared.inputOf(FIRST).getAsBoolean());
        assertFalse(shared.inputOf(SECOND).getAsBoolean());
    }

    private static TransportFactory.Peer peer(final int id, final String address) {
        return new TransportFactory.Peer(id, address);
    }

    /** A transport that delivers what the test lets arrive. */
    private static final class Network extends InMemoryTransport implements TransportFactory {
        private final Queue<DirectBuffer> frames = new ArrayDeque<>();
        private List<Peer> peers = List.of();
        private RuntimeException failure;
        private int opened;
        private int flushes;
        private boolean isClosed;
        private boolean isFull;

        void arrive(final long... groups) {
            for (final long group : groups) {
                final ClientRequest message = ClientRequest.allocated();
                message.speaker(group, 2, 0);
                frames.add(new UnsafeBuffer(message.buffer(), 0, message.fixedLength()));
            }
        }

        @Override
        public List<String> names() {
            return List.of("recorded");
        }

        @Override
        public Transport open(final Settings settings) {
            assertEquals(7, settings.clusterId());
            opened++;
            return this;
        }

        @Override
        public int poll(final FrameHandler handler, final int limit) {
            failIfBroken();
            final int count = frames.size();
            while (!frames.isEmpty()) {
                final DirectBuffer frame = frames.remove();
                handler.onFrame(frame, 0, frame.capacity());
            }
            return count;
        }

        @Override
        public void flush() {
            failIfBroken();
            flushes++;
        }

        @Override
        public boolean await(final long timeoutNs) {
            failIfBroken();
            return false;
        }

        private void failIfBroken() {
            if (failure != null) {
                throw failure;
            }
        }

        @Override
        public int pollClients(final ClientHandler handler, final int limit) {
            return 0;
        }

        @Override
        public boolean send(final int to, final Message message) {
            return !isFull;
        }

        @Override
        public boolean send(final int to, final Message message, final DirectBuffer body,
                final int offset, final int length) {
            return true;
        }

        @Override
        public int frameCapacity() {
            return 1_024;
        }

        @Override
        public boolean reply(final long client, final Message message, final DirectBuffer body,
                final int offset, final int length) {
            return true;
        }

        @Override
        public void peers(final List<Peer> next) {
            peers = next;
        }

        @Override
        public TransportCounters counters() {
            return new TransportCounters();
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }
}
