package io.quorate.locks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.client.InDoubtException;
import io.quorate.client.QuorateClient;
import io.quorate.node.LocalCluster;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Calls of a thread that is interrupted. */
@Timeout(120)
class StoreInterruptTest {
    private final LocalCluster cluster = LocalCluster.launch(1, _ -> Coordinator.create());
    private final QuorateClient client = QuorateClient.of(cluster);
    private final Store store = Store.of(client);

    @AfterEach
    void close() {
        Thread.interrupted();
        client.close();
        cluster.close();
    }

    @Test
    void anInterruptedThreadWritesNothing() {
        store.put("key", "old");
        Thread.currentThread().interrupt();

        assertThrows(CancellationException.class, () -> store.put("key", "new"));
        assertThrows(CancellationException.class, () -> Session.open(client, "anna"));

        assertTrue(Thread.interrupted());
        assertEquals(Optional.of("old"), store.get("key"));
    }

    @Test
    void anInterruptEndsAWaitAndLeavesOnlyAWriteInDoubt() {
        store.put("key", "old");
        final CompletableFuture<Void> isStalled = new CompletableFuture<>();
        final CompletableFuture<Void> mayGoOn = new CompletableFuture<>();
        client.submit(new byte[1], _ -> {
            isStalled.complete(null);
            mayGoOn.join();
        });
        isStalled.join();
        try {
            assertInstanceOf(CancellationException.class, interrupt(() -> store.get("key")));
            assertInstanceOf(InDoubtException.class, interrupt(() -> store.put("key", "new")));
        } finally {
            mayGoOn.complete(null);
        }
    }

    private static RuntimeException interrupt(final Runnable call) {
        final CompletableFuture<RuntimeException> thrown = new CompletableFuture<>();
        final Thread caller = Thread.ofPlatform().start(() -> {
            final RuntimeException failure = assertThrows(RuntimeException.class, call::run);
            thrown.complete(Thread.interrupted() ? failure : null);
        });
        Await.until("the call to wait", () -> caller.getState() == Thread.State.WAITING);
        caller.interrupt();
        assertInstanceOf(InterruptedException.class, thrown.join().getCause());
        return thrown.join();
    }
}
