package io.quorate.typed;

import static io.quorate.typed.TypedCommandsTest.failure;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.client.ClientException;
import io.quorate.client.QuorateClient;
import io.quorate.node.LocalCluster;
import io.quorate.port.ForwardingStateMachine;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Commands that queue up behind a check, at a client that the test runs in its own time. */
class QueuedCommandsTest {
    record Add(long amount) implements Command<Long> {
    }

    record Reset() implements Command<Long> {
    }

    private static final class Counter extends TypedStateMachine {
        private long count;

        Counter() {
            super(Codec.records());
            onCommand(Add.class, add -> count += add.amount());
            onCommand(Reset.class, reset -> count = 0);
        }
    }

    private final AtomicInteger checks = new AtomicInteger();
    private final AtomicLong aheadNs = new AtomicLong();
    private final LocalCluster cluster =
            LocalCluster.launch(1, id -> new ForwardingStateMachine(new Counter()) {
                @Override
                public int query(final DirectBuffer query, final int offset, final int length,
                        final MutableDirectBuffer reply) {
                    checks.incrementAndGet();
                    return super.query(query, offset, length, reply);
                }
            });
    private final TypedClient client = TypedClient.of(QuorateClient.builder(1).inline()
            .responseTimeout(Duration.ofHours(1)).callTimeout(Duration.ofMinutes(5))
            .clock(() -> System.nanoTime() + aheadNs.get()).connect(Map.of(1, cluster.node(1))),
            Codec.records());

    private CompletableFuture<Long> await(final CompletableFuture<Long> call) {
        Await.until("the call", () -> {
            client.untyped().doWork();
            return call.isDone();
        });
        return call;
    }

    @BeforeEach
    void checkTheFirstCommand() {
        await(client.submit(new Add(1))).join();
    }

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    @Test
    void membersWithTheClientsOwnTypesAreNotAskedAgain() {
        final int before = checks.get();

        await(client.submit(new Add(1L << 40))).join();

        assertEquals(before, checks.get());
    }

    @Test
    void moreCommandsThanTheClientTakesAtOnceAreAllExecuted() {
        CompletableFuture<Long> last = client.submit(new Reset());
        for (int i = 0; i < 20_000; i++) {
            last = client.submit(new Add(1));
        }

        assertEquals(20_000, await(last).join());
    }

    @Test
    void aCommandThatHasWaitedForItsWholeTimeoutIsNotSent() {
        final CompletableFuture<Long> first = client.submit(new Reset());
        final CompletableFuture<Long> behind = client.submit(new Add(1));

        aheadNs.set(TimeUnit.MINUTES.toNanos(6));

        assertTrue(await(first).isCompletedExceptionally());
        failure(ClientException.class, "not sent within callTimeout", await(behind));
    }
}
