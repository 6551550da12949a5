package io.quorate.port;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.quorate.internal.messages.AppendEntries;
import io.quorate.internal.messages.AppendReply;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The contract of all transports. A subclass opens members 1, 2 and 3. Everything runs on the
 * test's own thread.
 */
@Timeout(240)
public abstract class TransportContract {
    private static final ThreadMXBean THREADS =
            (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final int MEGABYTE = 1 << 20;
    private static final int BODY = 100 << 10;
    private static final int FRAMES_OF_EXCHANGE = 80;
    private static final long LONG_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final TransportTestCluster cluster = new TransportTestCluster(this::open);

    /** Begins a life of member 1, 2 or 3; its last one has been closed. */
    protected abstract Transport open(int member);

    /** Lets go of what the transports of a test shared; they have been closed. */
    protected void closeNetwork() {
    }

    /**
     * Stops the clock of the transports that are opened from now on. This is for a transport that
     * keeps messages for a restarted peer only for a moment, which a busy host can exceed.
     */
    protected void useVirtualTime() {
    }

    @AfterEach
    void closeAll() {
        cluster.closeAll();
        closeNetwork();
    }

    @Test
    void bothStreamsDeliverInOrder() {
        cluster.open(1, 2).connectAll();
        for (int i = 0; i < 2_000; i++) {
            cluster.sendControl(1, 2);
            cluster.sendBulk(1, 2, i % 100);
            if (i % 50 == 0) {
                cluster.pollAll();
            }
        }
        cluster.awaitAllReceived();
    }

    @Test
    void aFrameWithAnEmptyBodyUsesTheBulkStream() {
        cluster.open(1, 2).connectAll();
        cluster.sendBulk(1, 2, 0);
        cluster.awaitAllReceived();
    }

    @Test
    void framesAroundTheCapacityArriveWhole() {
        cluster.open(1, 2).connectAll();
        final int header = AppendEntries.allocated().fixedLength();
        final int fits = cluster.transport(1).frameCapacity() - header;
        for (int length = fits - 33; length <= fits + 33; length++) {
            cluster.sendBulk(1, 2, length);
        }
        cluster.awaitAllReceived();
    }

    @Test
    void aLargeBodyArrivesWholeAmongSmallOnes() {
        cluster.open(1, 2).connectAll();
        for (int i = 0; i < 20; i++) {
            cluster.sendBulk(1, 2, 1);
            cluster.sendBulk(1, 2, MEGABYTE + 32);
            cluster.sendControl(1, 2);
        }
        cluster.awaitAllReceived();
    }

    @Test
    void aRefusedMessageIsNotPartlySent() {
        cluster.open(1, 2).connectAll();
        for (int round = 0; round < 3; round++) {
            cluster.fillBulk(1, 2, BODY);
            cluster.awaitAllReceived();
        }
        assertTrue(cluster.transport(1).counters().refused() >= 3);
    }

    @Test
    void theControlStreamDoesNotWaitBehindBulkData() {
        cluster.open(1, 2).connectAll();
        cluster.fillBulk(1, 2, BODY);

        assertTrue(cluster.trySendControl(1, 2));
        cluster.awaitAllReceived();
    }

    @Test
    void anAbsentPeerDelaysNoOtherPeer() {
        cluster.open(1, 2).connectAll();
        final TransportCounters counters = cluster.transport(1).counters();
        final long lostBefore = counters.lost();
        for (int i = 0; i < 5_000; i++) {
            assertTrue(cluster.trySendControl(1, 3), "taken, and lost");
            assertTrue(cluster.trySendBulk(1, 3, 1_000), "taken, and lost");
            cluster.sendControl(1, 2);
            cluster.sendBulk(1, 2, 1_000);
        }
        cluster.awaitAllReceived(2);
        assertEquals(10_000, counters.lost() - lostBefore);
    }

    @Test
    void aPeerThatDoesNotReadDelaysNoOtherPeer() {
        cluster.open(1, 2, 3).connectAll();
        for (int i = 0; i < 500; i++) {
            cluster.trySendBulk(1, 3, BODY);
            cluster.sendBulk(1, 2, BODY);
            cluster.poll(2);
        }
        cluster.awaitAllReceived(2);
    }

    @Test
    void aPeerThatWentAwayDelaysNoOtherPeer() {
        cluster.open(1, 2, 3).connectAll();
        cluster.close(3);
        for (int i = 0; i < 500; i++) {
            cluster.trySendBulk(1, 3, BODY);
            cluster.sendBulk(1, 2, BODY);
            cluster.poll(2);
        }
        cluster.awaitAllReceived(2);
    }

    @Test
    void aRestartedMemberSendsAndReceivesAgain() {
        cluster.open(1, 2, 3).connectAll();
        for (int life = 0; life < 5; life++) {
            cluster.close(2);
            for (int i = 0; i < 100; i++) {
                cluster.trySendControl(1, 2);
                cluster.trySendBulk(1, 2, 1_000);
                cluster.sendControl(1, 3);
            }
            cluster.open(2).connectAll();
        }
        cluster.sendBulk(1, 2, BODY);
        cluster.awaitAllReceived();
    }

    /** A peer that runs ahead has sent its first messages by the time that it is noticed. */
    @ParameterizedTest
    @ValueSource(ints = {0, 8})
    void aMessageAcceptedForARestartedPeerArrives(final int cyclesAhead) {
        useVirtualTime();
        cluster.open(1, 2).connectAll();
        for (int life = 0; life < 5; life++) {
            cluster.close(2);
            cluster.open(2);
            cluster.awaitMessageFrom(2, 1, cyclesAhead);
            cluster.sendBulk(1, 2, 1_000);
            cluster.await("2 to hear what it lacks", () -> cluster.isBulkReceived(1, 2));
        }
    }

    @Test
    void membersMayStartInAnyOrder() {
        cluster.open(3);
        cluster.trySendControl(3, 1);
        cluster.open(2).connectAll();
        cluster.trySendControl(2, 1);
        cluster.open(1).connectAll();
    }

    @Test
    void manyRandomFramesArriveUndamagedAndInOrder() {
        final long seed = System.nanoTime();
        final Random random = new Random(seed);
        cluster.open(1, 2, 3).connectAll();
        for (int i = 0; i < 20_000; i++) {
            final int from = 1 + random.nextInt(3);
            final int to = 1 + (from + random.nextInt(2)) % 3;
            switch (random.nextInt(20)) {
                case 0 -> cluster.trySendBulk(from, to, random.nextInt(BODY));
                case 1, 2 -> cluster.poll(to);
                case 3, 4, 5, 6, 7 -> cluster.trySendControl(from, to);
                default -> cluster.trySendBulk(from, to, random.nextInt(2_000));
            }
        }
        cluster.awaitAllReceived();
    }

    @Test
    void aMessageToAnUnknownMemberIsAcceptedAndLost() {
        cluster.open(1, 2);
        final Transport transport = cluster.transport(1);
        final long lostBefore = transport.counters().lost();
        assertTrue(transport.send(4, AppendReply.allocated()));
        assertTrue(transport.send(1, AppendReply.allocated()));
        assertEquals(2, transport.counters().lost() - lostBefore);
    }

    @Test
    void aRemovedPeerReceivesNothingMoreAndTheOthersAreNotDisturbed() {
        cluster.open(1, 2, 3).connectAll();
        cluster.transport(1).peers(List.of(peer(2)));
        final long lostBefore = cluster.transport(1).counters().lost();
        for (int i = 0; i < 1_000; i++) {
            assertTrue(cluster.transport(1).send(3, AppendReply.allocated()));
            cluster.sendControl(1, 2);
            cluster.sendBulk(1, 2, 1_000);
            cluster.sendControl(2, 1);
        }
        cluster.awaitAllReceived();
        assertEquals(1_000, cluster.transport(1).counters().lost() - lostBefore);
    }

    @Test
    void aPeerMayRestartWhileTheOthersExchangeMessages() {
        cluster.open(1, 2, 3).connectAll();
        for (int i = 0; i < 5; i++) {
            cluster.transport(1).peers(List.of(peer(2)));
            cluster.mayLose(1, 3);
            cluster.sendControl(1, 2);
            cluster.sendBulk(1, 2, BODY);
            cluster.pollAll();
            cluster.transport(1).peers(List.of(peer(2), peer(3)));
            cluster.connectAll();
        }
        cluster.sendBulk(1, 3, BODY);
        cluster.awaitAllReceived();
    }

    @Test
    void aPeerWithoutAnAddressKeepsItsOldOne() {
        cluster.open(1, 2, 3).connectAll();
        cluster.transport(1).peers(List.of(new TransportFactory.Peer(2, ""),
                new TransportFactory.Peer(3, "")));
        cluster.sendControl(1, 2);
        cluster.sendBulk(1, 3, BODY);
        cluster.sendControl(2, 1);
        cluster.awaitAllReceived();
    }

    private TransportFactory.Peer peer(final int member) {
        return new TransportFactory.Peer(member, address(member));
    }

    /** Where {@link #open} puts a member; empty where addresses mean nothing. */
    protected String address(final int member) {
        return "";
    }

    @Test
    void closingTwiceIsHarmless() {
        cluster.open(1, 2);
        cluster.transport(1).close();
        cluster.transport(1).close();
        cluster.transport(2).close();
    }

    @Test
    void theLimitOfAPollIsKept() {
        cluster.open(1, 2).connectAll();
        for (int i = 0; i < 10; i++) {
            cluster.sendControl(1, 2);
            cluster.sendBulk(1, 2, 10);
        }
        cluster.await("2 to have heard all, by and by", () -> {
            assertTrue(cluster.poll(2, 3) <= 3);
            return cluster.isAllReceived(2);
        });
    }

    @Test
    void whatAHandlerThrowsComesOutOfPoll() {
        cluster.open(1, 2).connectAll();
        final IllegalStateException broken = new IllegalStateException("an invariant is broken");
        final Transport listener = cluster.transport(2);

        assertSame(broken, assertThrows(IllegalStateException.class,
                () -> cluster.await("a frame that nobody else has heard", () -> {
                    cluster.trySendControl(1, 2);
                    cluster.transport(1).flush();
                    return listener.poll((buffer, offset, length) -> {
                        throw broken;
                    }, 10) < 0;
                })));
    }

    /**
     * The timers of a media driver allocate, several times a second. On a busy host they fall due
     * in every longer exchange, so ten short ones in a row count, without those that took long.
     */
    @Test
    @Tag("ci")
    @Tag("own-jvm")
    void aSteadyExchangeAllocatesNothing() {
        cluster.open(1, 2).connectAll();
        final int[] inARow = new int[1];
        cluster.await("exchanges that allocate nothing, once all is compiled", () -> {
            final long startNs = System.nanoTime();
            final long before = allocatedBytes();
            cluster.exchange(1, 2, 20);
            if (allocatedBytes() - before <= FRAMES_OF_EXCHANGE * bytesAllocatedPerFrame()) {
                inARow[0]++;
            } else if (System.nanoTime() - startNs < LONG_NS) {
                inARow[0] = 0;
            }
            return inARow[0] == 10;
        });
    }

    /** What the libraries below the transport allocate for a frame, at both ends together. */
    protected long bytesAllocatedPerFrame() {
        return 0;
    }

    private static long allocatedBytes() {
        return THREADS.getCurrentThreadAllocatedBytes();
    }
}
