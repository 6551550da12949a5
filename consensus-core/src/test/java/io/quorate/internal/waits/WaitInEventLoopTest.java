package io.quorate.internal.waits;

import static io.quorate.internal.waits.TaskMachine.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.Await;
import io.quorate.client.QuorateClient;
import io.quorate.node.ClusterConfig;
import io.quorate.node.ClusterHealth;
import io.quorate.node.Outcome;
import io.quorate.node.RaftNode;
import io.quorate.node.Reply;
import io.quorate.node.Threading;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Waits and closes on the thread of an application that runs a member and a client itself. */
@Timeout(120)
class WaitInEventLoopTest {
    private static final byte[] BYTE = {0};

    private final ClusterConfig alone =
            ClusterConfig.of(ThreadLocalRandom.current().nextLong(1, 1L << 42), "")
                    .transport("loopback").storage("memory");
    private final TaskMachine machine = new TaskMachine();
    private final RaftNode node = RaftNode
            .launch(alone.node(1).bootstrap(true).threading(Threading.INLINE).build(), machine);
    private final QuorateClient client = QuorateClient.builder(1).inline().connect(Map.of(1, node));

    @AfterEach
    void close() {
        CloseHelper.closeAll(client, node);
    }

    private void runUntil(final CompletableFuture<?> future) {
        Await.until("the end of a call",
                () -> client.doWork() + node.doWork() == 0 && future.isDone());
        future.join();
    }

    @Test
    void aWaitWithinACycleIsRefused() {
        runUntil(client.submit(BYTE));

        runUntil(machine.start(node,
                () -> assertRefused("in a state machine", () -> client.submit(BYTE).join())));
    }

    @Test
    void aWaitBetweenCyclesIsRefusedIfNoOtherThreadRunsTheLoop() {
        node.doWork();

        assertRefused("call doWork()", () -> client.submit(BYTE).join());
    }

    @Test
    void aLoopMayPollAFutureAndThenMoveToAnotherThread() {
        runUntil(client.status());
        final CompletableFuture<Reply> reply = client.submit(BYTE);
        assertThrows(TimeoutException.class, () -> reply.get(1, TimeUnit.MILLISECONDS));

        final CompletableFuture<Void> loop = CompletableFuture.runAsync(() -> runUntil(reply));

        assertEquals(Outcome.COMMITTED, reply.join().outcome());
        loop.join();
    }

    @Test
    void aMemberThatItsStateMachineClosesStopsAfterTheCycle() {
        runUntil(client.submit(BYTE));

        runUntil(machine.start(node, node::close));

        assertFalse(node.isRunning());
        assertNull(node.failure());
        assertEquals(ClusterHealth.RED, node.clusterHealth());
    }

    @Test
    void aClientThatItsCallbackClosesEndsItsCallsAfterTheCallback() {
        for (final QuorateClient closing : List.of(client, QuorateClient.connect(alone))) {
            final CompletableFuture<Reply> last = new CompletableFuture<>();

            runUntil(closing.submit(BYTE).thenRun(() -> {
                closing.submit(BYTE, last::complete);
                closing.close();
                assertFalse(last.isDone());
                assertFalse(Thread.currentThread().isInterrupted());
            }));

            runUntil(last);
            assertEquals(Outcome.STOPPED, last.join().outcome());
        }
    }
}
