package io.quorate.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.LocalCluster;
import io.quorate.node.Outcome;
import io.quorate.node.ReadLevel;
import io.quorate.node.Reply;
import io.quorate.port.StateMachine;
import io.quorate.wire.ClientRequest;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the caller of a failed call is told, and what a callback may do. */
class FailedCallsTest {
    /** Answers with as many bytes as the command says; fails each query. */
    private final class Machine implements StateMachine {
        @Override
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            final int size = command.parseNaturalIntAscii(offset, length);
            gate.join();
            reply.putBytes(0, new byte[size]);
            return size;
        }

        @Override
        public int query(final DirectBuffer query, final int offset, final int length,
                final MutableDirectBuffer reply) {
            throw new IllegalArgumentException("no such table");
        }
    }

    private volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);
    private LocalCluster cluster;
    private QuorateClient client;

    @BeforeEach
    void launch() {
        cluster = LocalCluster.launch(1, id -> new Machine());
        client = QuorateClient.of(cluster);
    }

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    private static <T extends ClientException> T failure(final Class<T> type,
            final CompletableFuture<Reply> call) {
        final CompletionException thrown = assertThrows(CompletionException.class,
                () -> call.orTimeout(60, TimeUnit.SECONDS).join());
        return assertInstanceOf(type, thrown.getCause());
    }

    private static byte[] replyOf(final int bytes) {
        return Integer.toString(bytes).getBytes(US_ASCII);
    }

    @Test
    void aFailedQueryHasTheReasonOfTheStateMachine() {
        final QueryFailedException failure = failure(QueryFailedException.class,
                client.read(ReadLevel.LINEARIZABLE, new byte[1]));
        assertTrue(failure.getMessage().contains("no such table"), failure::getMessage);
    }

    @Test
    void aQueryThatNoStateMachineImplementsNamesTheMissingMethod() {
        try (LocalCluster other =
                LocalCluster.launch(1, id -> (index, command, offset, length, reply) -> 0);
                QuorateClient asking = QuorateClient.of(other)) {
            final ClientException failure = failure(ClientException.class,
                    asking.read(ReadLevel.LINEARIZABLE, new byte[1]));
            assertEquals(Outcome.UNSUPPORTED, failure.outcome());
            assertTrue(failure.getMessage().contains("StateMachine.query"), failure::getMessage);
        }
    }

    @Test
    void aCallThatNobodyAnswersNamesWhoWasAskedWhere() {
        final Channel silence = new InMemoryChannel() {
            @Override
            public boolean send(final int member, final ClientRequest request,
                    final DirectBuffer body, final int offset, final int length) {
                return true;
            }

            @Override
            public int poll(final ReplyHandler handler) {
                return 0;
            }

            @Override
            public void close() {
                // nothing to close
            }
        };
        final long[] nowNs = {0};
        try (QuorateClient asking = QuorateClient.builder(7).member(2, "beta:9001")
                .callTimeout(Duration.ofSeconds(3)).connect(silence, () -> nowNs[0])) {
            final CompletableFuture<Reply> call = asking.submit(new byte[1]);
            while (!call.isDone()) {
                nowNs[0] += 1_000_000;
                asking.doWork();
            }
            final String message = failure(NobodyAnsweredException.class, call).getMessage();
            assertTrue(message.contains("member 2 at beta:9001"), message);
            assertTrue(message.contains("cluster.id and number of shards"), message);
        }
    }

    /** The next call of the same client is made on its own thread, in a callback. */
    @Test
    void aCallbackThatWaitsForAnotherCallFailsAtOnce() {
        gate = new CompletableFuture<>();                // no reply before the callback is there
        final CompletableFuture<Reply> both = client.submit(replyOf(1))
                .thenApply(reply -> client.submit(replyOf(2)).join());
        gate.complete(null);
        final CompletionException thrown = assertThrows(CompletionException.class,
                () -> both.orTimeout(60, TimeUnit.SECONDS).join());
        assertInstanceOf(IllegalStateException.class, thrown.getCause());
        assertTrue(thrown.getMessage().contains("thenCompose"), thrown::getMessage);
        assertEquals(2, client.submit(replyOf(1)).thenCompose(reply -> client.submit(replyOf(2)))
                .orTimeout(60, TimeUnit.SECONDS).join().bytes().length);
    }

    @Test
    void aCallbackOnAnExecutorOfItsOwnMayWaitForAnotherCall() {
        final ExecutorService executor = Executors.newCachedThreadPool();
        try (QuorateClient calling = QuorateClient.builder(1).callbacks(executor)
                .connect(Map.of(1, cluster.node(1)))) {
            assertEquals(2, calling.submit(replyOf(1))
                    .thenApply(reply -> calling.submit(replyOf(2)).join())
                    .orTimeout(60, TimeUnit.SECONDS).join().bytes().length);
        } finally {
            executor.shutdown();
        }
    }
}
