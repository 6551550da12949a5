package io.quorate.locks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.client.QuorateClient;
import io.quorate.internal.calls.HeldCommands;
import io.quorate.kv.KeyValue;
import io.quorate.node.LocalCluster;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The release of a lock, behind commands that have not reached the client yet. */
@Timeout(120)
class ReleaseOrderTest {
    @Test
    void aReleaseWaitsForAllHeldCommandsAlsoIfOneFails() throws InterruptedException {
        try (LocalCluster cluster = LocalCluster.launch(1, _ -> Coordinator.create());
                QuorateClient client = QuorateClient.of(cluster);
                Session session = SessionTest.open(client, "anna")) {
            final Lock lock = session.lock("invoice");
            final Condition condition = lock.condition();
            final CompletableFuture<Void> first = new CompletableFuture<>();
            final CompletableFuture<Void> second = new CompletableFuture<>();
            HeldCommands.add(client.calls(), first);
            HeldCommands.add(client.calls(), second);

            final CompletableFuture<Void> closed = new CompletableFuture<>();
            client.submit(KeyValue.get("any"), _ -> {
                lock.close();                    // does not wait on the client's thread
                closed.complete(null);
            });
            closed.join();
            second.completeExceptionally(new IllegalStateException("as the test wants"));
            condition.submit(client, KeyValue.put("invoice", "paid")).join();
            first.complete(null);

            session.tryLock("invoice").orElseThrow().close();
            assertEquals(Optional.of("paid"), Store.of(client).get("invoice"));
        }
    }
}
