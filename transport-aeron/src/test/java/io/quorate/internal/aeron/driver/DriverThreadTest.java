package io.quorate.internal.aeron.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.internal.messages.AppendReply;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.port.KeylessSettings;
import io.quorate.port.Transport;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.transport.aeron.AeronDriver;
import io.quorate.transport.aeron.AeronTransportFactory;
import io.quorate.transport.aeron.TestDrivers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two members with a media driver each, as the options of a node's file start it. */
@Tag("ci")
@Timeout(60)
class DriverThreadTest {
    private static final Transport.FrameHandler DEAF = (buffer, offset, length) -> {};
    private static final long FOREVER_NS = TimeUnit.HOURS.toNanos(1);
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(2);

    private final List<Peer> members = FreePorts.members(2);
    private final List<AutoCloseable> open = new ArrayList<>();
    private final AppendReply word = AppendReply.allocated();
    private Transport one;
    private Transport two;

    private Transport open(final int self, final String threading) {
        final AeronDriver driver = TestDrivers
                .of(AeronOptions.parse(Map.of("aeron.threading", threading)), SILENCE_NS);
        open.add(0, driver);
        final Transport transport = new AeronTransportFactory(driver)
                .open(KeylessSettings.of(AeronTransportFactory.UDP, 5, self, members, Map.of()));
        open.add(0, transport);
        return transport;
    }

    private void connect(final String threading) {
        one = open(1, threading);
        two = open(2, threading);
        final boolean[] hasReceived = new boolean[2];
        Await.until("both to hear each other, and to be able to wait", () -> {
            one.send(2, word);
            two.send(1, word);
            one.poll((buffer, offset, length) -> hasReceived[0] = true, 100);
            two.poll((buffer, offset, length) -> hasReceived[1] = true, 100);
            return hasReceived[0] && hasReceived[1] && one.await(0) && two.await(0);
        });
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(open);
    }

    @ParameterizedTest
    @ValueSource(strings = {"invoker", "shared"})
    void aMemberWhoseThreadIsStalledKeepsItsConnections(final String threading) {
        connect(threading);
        final long lost = one.counters().lost();
        final long reconnects = one.counters().reconnects() + two.counters().reconnects();
        final long stalledNs = System.nanoTime();

        Await.until("twice the time after which a silent stream ends", () -> {
            one.poll(DEAF, 100);
            one.await(TimeUnit.MILLISECONDS.toNanos(10));
            return System.nanoTime() - stalledNs > 2 * SILENCE_NS;
        });
        assertTrue(one.send(2, AppendReply.allocated().term(77)));
        one.flush();

        final AtomicBoolean hasReceived = new AtomicBoolean();
        Await.until("the message that was sent during the stall", () -> {
            one.poll(DEAF, 100);
            two.poll((buffer, offset, length) -> {
                word.wrap(buffer, offset, length);
                hasReceived.compareAndSet(false, word.term() == 77);
            }, 100);
            return hasReceived.get();
        });
        assertEquals(lost, one.counters().lost());
        assertEquals(reconnects, one.counters().reconnects() + two.counters().reconnects());
    }

    @Test
    void aMessageEndsTheWaitOfAMemberWhoseDriverHasAThread() {
        connect("shared");
        final AtomicBoolean hasReceived = new AtomicBoolean();
        final AppendReply heard = new AppendReply();
        final CompletableFuture<Void> listening = CompletableFuture.runAsync(() -> {
            while (!hasReceived.get()) {
                if (two.poll((buffer, offset, length) -> {
                    heard.wrap(buffer, offset, length);
                    hasReceived.compareAndSet(false, heard.term() == 77);
                }, 100) == 0) {
                    two.await(FOREVER_NS);
                }
            }
        });

        assertTrue(one.send(2, word.term(77)));
        one.flush();

        listening.join();
    }

    @Test
    void anyThreadCanEndThatWaitOrTheNextOne() {
        connect("shared");
        two.wake();
        assertTrue(two.await(FOREVER_NS));
    }
}
