package io.quorate.internal.aeron.sockets;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.quorate.Await;
import io.quorate.internal.messages.AppendEntries;
import io.quorate.internal.messages.AppendReply;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.internal.sockets.PollBeforeSleep;
import io.quorate.port.KeylessSettings;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.transport.aeron.AeronDriver;
import io.quorate.transport.aeron.AeronTransportFactory;
import io.quorate.transport.aeron.TestDrivers;
import io.quorate.wire.Message;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The thread of a member that runs its own media driver waits in the kernel. */
@Timeout(60)
class DriverSocketWaiterTest {
    /** Without a wake-up it waits for longer than a test may take. */
    private static final long FOREVER_NS = TimeUnit.HOURS.toNanos(1);
    /** They fill 64 bytes each at least, and a term of the control stream has 256 KiB. */
    private static final int MESSAGES_OF_TWO_TERMS = 2 * 256 * 1024 / 64;
    private static final int MTU = 1408;
    private static final Transport.FrameHandler DEAF = (buffer, offset, length) -> {};

    private final List<Peer> members = FreePorts.members(2);
    // These tests send a message only once, so no pause may end a connection.
    private final AeronDriver ofOne = TestDrivers.invoked(Await.TIMEOUT.toNanos());
    private final AeronDriver ofTwo = TestDrivers.invoked(Await.TIMEOUT.toNanos());
    private final Transport one = open(1, ofOne);
    private final Transport two = open(2, ofTwo);

    private Transport open(final int self, final AeronDriver driver) {
        return new AeronTransportFactory(driver).open(KeylessSettings.of(AeronTransportFactory.UDP,
                5, self, members, Map.of("aeron.mtu", MTU + "B")));
    }

    private void meet() {
        final AppendReply word = AppendReply.allocated();
        final boolean[] hasReceived = new boolean[2];
        Await.until("both to hear each other", () -> {
            one.send(2, word);
            two.send(1, word);
            one.poll((buffer, offset, length) -> hasReceived[0] = true, 10);
            two.poll((buffer, offset, length) -> hasReceived[1] = true, 10);
            return hasReceived[0] && hasReceived[1];
        });
        Await.until("both to be able to wait", () -> {
            one.poll(DEAF, 10);
            two.poll(DEAF, 10);
            return one.await(TimeUnit.MILLISECONDS.toNanos(1))
                    && two.await(TimeUnit.MILLISECONDS.toNanos(1));
        });
    }

    @AfterEach
    void close() {
        one.close();
        two.close();
        ofOne.close();
        ofTwo.close();
    }

    @Test
    void aMessageEndsTheReceiversWait() throws InterruptedException {
        meet();
        final AtomicBoolean hasReceived = new AtomicBoolean();
        final Thread speaker = new Thread(() -> {
            final AppendReply word = AppendReply.allocated();
            while (!hasReceived.get()) {
                one.send(2, word);
                one.poll(DEAF, 10);
            }
        });
        speaker.start();
        while (!hasReceived.get()) {
            two.poll((buffer, offset, length) -> hasReceived.set(true), 10);
            if (!hasReceived.get()) {
                two.await(FOREVER_NS);
            }
        }
        speaker.join();
    }

    @Test
    void whatWasFlushedArrivesThoughItsSenderPollsNoMore() {
        meet();
        final AppendReply word = AppendReply.allocated();
        one.send(2, word);
        one.flush();
        final boolean[] hasReceived = new boolean[1];
        Await.until("the message to arrive", () -> {
            two.await(TimeUnit.MILLISECONDS.toNanos(1));
            two.poll((buffer, offset, length) -> hasReceived[0] = true, 10);
            return hasReceived[0];
        });
    }

    /** A driver sends the end of a term by itself, and what follows it in its next cycle. */
    @Test
    void theFirstMessageOfATermIsFlushedToo() {
        meet();
        final AppendReply word = AppendReply.allocated();
        // The messages are numbered, because some of the meeting may still be under way.
        final long[] newest = new long[1];
        for (int sent = 1; sent <= MESSAGES_OF_TWO_TERMS; sent++) {
            final int expected = sent;
            word.speaker(sent, 1, 1);
            Await.until("the stream to have room", () -> {
                one.poll(DEAF, 10);              // status messages
                return one.send(2, word);
            });
            one.flush();
            Await.until("message " + sent + " to arrive", () -> {
                two.poll((buffer, offset, length) -> newest[0] = Message.clusterIdOf(buffer,
                        offset), 10);
                return newest[0] == expected;
            });
        }
    }

    /** One cycle of a driver sends one datagram of a stream. */
    @Test
    void aMessageOfSeveralDatagramsIsFlushedWhole() {
        meet();
        final UnsafeBuffer body = new UnsafeBuffer(new byte[2 * MTU]);
        final AppendEntries letter = AppendEntries.allocated();
        final boolean[] hasReceived = new boolean[1];
        one.send(2, letter, body, 0, body.capacity());
        one.flush();
        Await.until("the message to arrive", () -> {
            two.poll((buffer, offset, length) -> hasReceived[0] |= length > MTU, 10);
            return hasReceived[0];
        });
    }

    /** After a wait, the driver reads other sockets only now and then. */
    @Test
    void aMemberThatHasWaitedReceivesWithoutAnotherWait() {
        meet();
        final AppendReply word = AppendReply.allocated();
        final boolean[] hasReceived = new boolean[1];
        Await.until("a message to arrive", () -> {
            one.send(2, word);
            one.flush();
            two.poll((buffer, offset, length) -> hasReceived[0] = true, 10);
            return hasReceived[0];
        });
    }

    @Test
    void anyThreadCanEndTheWaitOrTheNextOne() {
        meet();
        two.wake();
        assertTrue(two.await(FOREVER_NS));
    }

    /** Waits that end at once make the thread poll, and a poll swallows a selector's wake-up. */
    @Test
    void aThreadThatPollsBeforeItSleepsMissesNoWakeUp() {
        meet();
        for (int i = 0; i < 100 * PollBeforeSleep.SHORT_WAITS_MIN; i++) {
            two.wake();
            assertTrue(TestDrivers.handle(ofTwo).await(FOREVER_NS));
        }
    }

    /** The next term may be being prepared, and no message tells when there is room. */
    @Test
    void aTransportThatRefusedAMessageDoesNotWait() {
        meet();
        final UnsafeBuffer body = new UnsafeBuffer(new byte[1024]);
        final AppendEntries letter = AppendEntries.allocated();
        Await.until("the way to take no more", () -> !one.send(2, letter, body, 0, 1024));
        assertFalse(one.await(FOREVER_NS));
    }

    @Test
    void closingTheDriverEndsTheWait() throws InterruptedException {
        meet();
        final Thread closer = new Thread(ofTwo::close);
        closer.start();
        Await.until("nobody to wait any more", () -> !two.await(FOREVER_NS));
        closer.join();
    }

    @Test
    void aDriverWithTwoClientsCannotBeWaitedFor() {
        meet();
        try (Transport third = new AeronTransportFactory(ofTwo).open(KeylessSettings.of(
                AeronTransportFactory.UDP, 6, 1, FreePorts.members(1), Map.of()))) {
            assertFalse(two.await(FOREVER_NS));
            assertFalse(third.await(FOREVER_NS));
        }
    }

    /** What such a client offers wakes nobody, and waited for the next timer. */
    @Test
    void nobodyWaitsWhileAnApplicationsOwnAeronClientUsesTheDriver() {
        meet();
        try (Aeron own = Aeron.connect(new Aeron.Context().aeronDirectoryName(ofTwo.directory()))) {
            own.asyncAddSubscription("aeron:ipc", 1);
            Await.until("the member to poll", () -> !canWait());
            assertFalse(two.await(FOREVER_NS));
        }
        Await.until("the member to wait again", this::canWait);
    }

    private boolean canWait() {
        one.poll(DEAF, 10);
        two.poll(DEAF, 10);
        return TestDrivers.handle(ofTwo).await(0);
    }

    @Test
    void aMemberThatHasWaitedFreesItsPortOnClose() {
        meet();
        two.close();
        try (Transport again = open(2, ofTwo)) {
            assertTrue(again.frameCapacity() > 0);
        }
    }
}
