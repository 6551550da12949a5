package io.quorate.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.Outcome;
import io.quorate.wire.ClientRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

/**
 * A call ends after its timeout even if the client's thread is interrupted or its channel fails.
 */
class CallTimeoutTest {
    private static final long MS = 1_000_000;

    private final List<Outcome> outcomes = new ArrayList<>();
    private long nowNs;

    private QuorateClient client(final Channel channel) {
        return QuorateClient.builder(1).member(1, "").callTimeout(Duration.ofSeconds(2))
                .connect(channel, () -> nowNs);
    }

    private void submit(final QuorateClient client) {
        client.submit(new byte[1], reply -> outcomes.add(reply.outcome()));
    }

    @Test
    void anInterruptNeitherStopsAnInlineClientNorIsCleared() {
        final ScriptedChannel members = new ScriptedChannel();
        final QuorateClient client = client(members);
        Thread.currentThread().interrupt();
        client.doWork();
        assertTrue(Thread.interrupted());
        submit(client);
        client.doWork();
        assertEquals(List.of("1: kind 1"), members.said);
        nowNs += 2_001 * MS;
        client.doWork();
        assertEquals(List.of(Outcome.NOT_LEADER), outcomes);
    }

    @Test
    void callsTimeOutEvenIfTheChannelThrows() {
        final List<Throwable> thrown = new ArrayList<>();
        Thread.currentThread().setUncaughtExceptionHandler((thread, e) -> thrown.add(e));
        final QuorateClient client = client(new InMemoryChannel() {
            @Override
            public boolean send(final int member, final ClientRequest request,
                    final DirectBuffer body, final int offset, final int length) {
                return true;
            }

            @Override
            public int poll(final ReplyHandler handler) {
                throw new IllegalStateException("the channel has failed");
            }

            @Override
            public void close() {
            }
        });
        submit(client);
        client.doWork();
        nowNs += 2_001 * MS;
        client.doWork();
        Thread.currentThread().setUncaughtExceptionHandler(null);
        assertEquals(List.of(Outcome.NOT_LEADER), outcomes);
        assertEquals(2, thrown.size());
    }

    @Test
    void aHandlerThatThrowsDoesNotAffectOtherCalls() {
        final List<Throwable> thrown = new ArrayList<>();
        Thread.currentThread().setUncaughtExceptionHandler((thread, e) -> thrown.add(e));
        final QuorateClient client = client(new ScriptedChannel());
        client.submit(new byte[1], reply -> {
            throw new IllegalStateException("the handler has failed");
        });
        submit(client);
        client.doWork();
        client.close();
        Thread.currentThread().setUncaughtExceptionHandler(null);
        assertEquals(List.of(Outcome.STOPPED), outcomes);
        assertEquals(1, thrown.size());
    }
}
