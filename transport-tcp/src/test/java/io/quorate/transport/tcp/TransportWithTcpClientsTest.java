package io.quorate.transport.tcp;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.Await;
import io.quorate.internal.sockets.WaitsInSelector;
import io.quorate.port.ForwardingTransport;
import io.quorate.port.Transport;
import io.quorate.security.Keyring;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.Map;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a member with another transport checks its TCP port, as each check is a system call. */
class TransportWithTcpClientsTest {
    private final EchoNetwork network = new EchoNetwork();
    private Selector selector;
    private Transport member;
    private boolean waitsInSelector = true;
    private long nowNs = Long.MAX_VALUE - MILLISECONDS.toNanos(1);     // the clock wraps

    /** Stands for Aeron: it receives nothing, and waits in a selector that the port can share. */
    private final class OtherTransport extends ForwardingTransport implements WaitsInSelector {
        private long waits;

        OtherTransport() {
            super(network.member(2).transport);
        }

        @Override
        public boolean await(final long timeoutNs) {
            if (!waitsInSelector) {
                return true;
            }
            waits++;
            try {
                selector.selectNow(key -> ((WatchedChannel) key.attachment()).accept(key));
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
            return true;
        }

        @Override
        public Selector selector() {
            return waitsInSelector ? selector : null;
        }

        @Override
        public long waits() {
            return waits;
        }
    }

    @BeforeEach
    void startAMemberThatHasJustWaited() throws IOException {
        selector = Selector.open();
        member = new TransportWithTcpClients(new OtherTransport(),
                network.settings(1, Keyring.OFF, Map.of()), () -> nowNs);
        member.await(0);
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(member, selector, network);
    }

    /** Returns the work of the poll, which is 1 if it accepts a connection. */
    private int pollAfter(final long micros) {
        nowNs += MICROSECONDS.toNanos(micros);
        return member.pollClients((client, frame, offset, length) -> {}, 1);
    }

    private SocketChannel connect() throws IOException {
        final SocketChannel socket = network.stranger(1, new byte[0]);
        awaitArrival();
        return socket;
    }

    /** Waits until one of the member's sockets is ready, without telling the member. */
    private void awaitArrival() throws IOException {
        assertEquals(1, selector.select(key -> {}, 60_000), "sockets that are ready");
    }

    @Test
    void anUnusedPortIsNotCheckedForAMillisecondAfterAWait() throws IOException {
        connect();

        assertEquals(0, pollAfter(999));
        assertEquals(1, pollAfter(1));
    }

    @Test
    void aMemberThatNeverWaitsChecksAnUnusedPortOnceAMillisecond() throws IOException {
        pollAfter(5_000);
        connect();

        assertEquals(0, pollAfter(999));
        assertEquals(1, pollAfter(1));
    }

    @Test
    void aWaitOutsideTheSelectorDoesNotPutOffTheCheck() throws IOException {
        waitsInSelector = false;
        connect();
        assertEquals(0, pollAfter(999));

        member.await(0);

        assertEquals(1, pollAfter(1));
    }

    @Test
    void aWaitFindsTheFirstConnectionAtOnce() throws IOException {
        connect();

        member.await(0);

        assertEquals(1, pollAfter(0));
    }

    @Test
    void aMemberThatNeverWaitsChecksAPortWithAConnectionInEachPoll() throws IOException {
        final SocketChannel socket = connect();
        assertEquals(1, pollAfter(1_000));

        socket.write(ByteBuffer.wrap("GET / HTTP/1.1\r\n\r\n".getBytes(US_ASCII)));
        awaitArrival();
        pollAfter(0);

        assertEquals(1, member.counters().expelled());
    }

    @Test
    void thePortIsUnusedAgainOnceItsLastConnectionHasEnded() throws IOException {
        final SocketChannel socket = connect();
        assertEquals(1, pollAfter(1_000));
        socket.shutdownOutput();
        Await.until("the end of the connection", () -> {
            pollAfter(0);
            return EchoNetwork.isClosed(socket);
        });

        connect();

        assertEquals(0, pollAfter(999));
        assertEquals(1, pollAfter(1));
    }
}
