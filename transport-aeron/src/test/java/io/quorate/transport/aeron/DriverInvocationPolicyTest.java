package io.quorate.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.internal.aeron.streams.StreamIds;
import io.quorate.internal.messages.AppendEntries;
import io.quorate.internal.messages.AppendReply;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.port.KeylessSettings;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How often the members of a loop run their driver, as each run costs system calls. */
@Timeout(60)
class DriverInvocationPolicyTest {
    private static final Transport.FrameHandler DEAF = (buffer, offset, length) -> {};
    private static final int LIMIT = 10;

    // It stands still, so that a busy machine does not make the loop a slow one.
    private final CachedNanoClock clock = new CachedNanoClock();
    private long readingNs;                              // how far each reading moves it
    private final AeronDriver driver = TestDrivers.invoked(() -> {
        clock.advance(readingNs);
        return clock.nanoTime();
    });
    private final List<Peer> members = FreePorts.members(2);
    private final Transport one = open(1);
    private final Transport two = open(2);
    private final AppendReply word = AppendReply.allocated();
    private final AppendEntries letter = AppendEntries.allocated();
    private final UnsafeBuffer body = new UnsafeBuffer(new byte[64]);
    private int heard;

    private Transport open(final int self) {
        return new AeronTransportFactory(driver).open(KeylessSettings.of(AeronTransportFactory.UDP,
                5, self, members, Map.of()));
    }

    @BeforeEach
    void meet() {
        final boolean[][] hasReceived = new boolean[2][2];       // by receiver and lane
        Await.until("both to hear each other on both lanes", () -> {
            one.send(2, word);
            two.send(1, word);
            one.send(2, letter, body, 0, body.capacity());
            two.send(1, letter, body, 0, body.capacity());
            one.poll((buffer, offset, length) -> hasReceived[0][laneOf(length)] = true, LIMIT);
            two.poll((buffer, offset, length) -> hasReceived[1][laneOf(length)] = true, LIMIT);
            return hasReceived[0][0] && hasReceived[0][1] && hasReceived[1][0] && hasReceived[1][1];
        });
        final int[] frames = new int[1];
        final int[] silence = new int[1];
        Await.until("nothing to be under way", () -> {
            frames[0] = 0;
            one.poll((buffer, offset, length) -> frames[0]++, LIMIT);
            two.poll((buffer, offset, length) -> frames[0]++, LIMIT);
            silence[0] = frames[0] == 0 ? silence[0] + 1 : 0;
            return silence[0] > 100;
        });
    }

    private int laneOf(final int length) {
        return length == word.fixedLength() ? StreamIds.CONTROL : StreamIds.BULK;
    }

    @AfterEach
    void close() {
        one.close();
        two.close();
        driver.close();
    }

    @Test
    void anIdleLoopRunsItsDriverEverySecondRound() {
        final int rounds = 100;
        final long before = driver.handle().runner().runs();
        for (int round = 0; round < rounds; round++) {
            one.poll(DEAF, LIMIT);
            two.poll(DEAF, LIMIT);
        }
        assertEquals(rounds / 2, driver.handle().runner().runs() - before);
    }

    @Test
    void aLoopWithLongRoundsRunsItsDriverInEachPoll() {
        final int rounds = 100;
        final long before = driver.handle().runner().runs();
        for (int round = 0; round < rounds; round++) {
            clock.advance(TimeUnit.MILLISECONDS.toNanos(150));
            one.poll(DEAF, LIMIT);
            two.poll(DEAF, LIMIT);
        }
        final long runs = driver.handle().runner().runs() - before;
        assertTrue(runs >= 2 * rounds - LIMIT, runs + " runs for " + rounds + " rounds");
    }

    /** As with a thousand clients. Repeated runs would delay the member's heartbeats. */
    @Test
    void aPollDoesNotRepeatALongRunOfTheDriver() {
        readingNs = TimeUnit.MILLISECONDS.toNanos(50);
        for (int round = 0; round < 20; round++) {
            one.send(2, word);
            one.send(2, letter, body, 0, body.capacity());
            one.send(2, word);
            final long before = driver.handle().runner().runs();
            two.poll((buffer, offset, length) -> heard++, LIMIT);
            final long runs = driver.handle().runner().runs() - before;
            assertTrue(runs <= 2, runs + " runs, instead of one before reading and one after it");
        }
        Await.until("all messages to arrive", () -> {
            two.poll((buffer, offset, length) -> heard++, LIMIT);
            return heard == 3 * 20;
        });
    }

    @Test
    void aFlushLeavesTheSendingToTheSharedRuns() {
        final long before = driver.handle().runner().runs();
        one.send(2, word);
        one.flush();
        assertEquals(before, driver.handle().runner().runs());
    }

    @Test
    void aRequestAndItsReplyTakeOneRunEach() {
        final int rounds = 1_000;
        final long before = driver.handle().runner().runs();
        for (int round = 0; round < rounds; round++) {
            one.send(2, word);
            two.poll((buffer, offset, length) -> two.send(1, word), LIMIT);
            one.poll((buffer, offset, length) -> heard++, LIMIT);
        }
        assertTrue(heard >= rounds - LIMIT, heard + " of " + rounds);
        final long runs = driver.handle().runner().runs() - before;
        assertTrue(runs <= 2 * rounds + LIMIT, runs + " runs for " + rounds + " rounds");
    }

    /** A leader needs one of two acknowledgements, and polls on while it waits for commands. */
    @Test
    void theSecondOfTwoRepliesTakesNoRunOfItsOwn() {
        final int rounds = 1_000;
        final long before = driver.handle().runner().runs();
        for (int round = 0; round < rounds; round++) {
            askForTwoAnswers();
            one.poll((buffer, offset, length) -> heard++, LIMIT);
            one.poll((buffer, offset, length) -> heard++, LIMIT);
        }
        assertTrue(heard >= 2 * rounds - LIMIT, heard + " of " + 2 * rounds);
        final long runs = driver.handle().runner().runs() - before;
        assertTrue(runs <= 2 * rounds + LIMIT, runs + " runs for " + rounds + " rounds");
    }

    /** One run moves one datagram for each socket, so replies queued up in the requester's. */
    @Test
    void twoRepliesToOneRequestAreBothReceivedAtOnce() {
        hearBothAnswersInEachRound();
    }

    /** On a busy host, after one late datagram half of the later ones were late, too. */
    @Test
    void aLateRequestDoesNotDelayLaterReplies() {
        one.send(2, letter, body, 0, body.capacity());
        hearBothAnswersInEachRound();
    }

    private void hearBothAnswersInEachRound() {
        final int rounds = 1_000;
        for (int round = 0; round < rounds; round++) {
            askForTwoAnswers();
            one.poll((buffer, offset, length) -> heard++, LIMIT);
        }
        assertTrue(heard >= 2 * rounds - LIMIT, heard + " of " + 2 * rounds);
    }

    private void askForTwoAnswers() {
        one.send(2, word);
        two.poll((buffer, offset, length) -> {
            two.send(1, word);                                // two lanes: two datagrams
            two.send(1, letter, body, 0, body.capacity());
        }, LIMIT);
    }
}
