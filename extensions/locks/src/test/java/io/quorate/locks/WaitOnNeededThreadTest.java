package io.quorate.locks;

import static io.quorate.internal.waits.TaskMachine.assertRefused;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.client.QuorateClient;
import io.quorate.internal.waits.TaskMachine;
import io.quorate.node.LocalCluster;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;

/** Blocking calls of a session on the threads that would have to answer them. */
@Timeout(120)
class WaitOnNeededThreadTest {
    private final TaskMachine machine = new TaskMachine();
    private final LocalCluster cluster = LocalCluster.launch(1, id -> Coordinator.around(machine));
    private final QuorateClient client = QuorateClient.of(cluster);
    private final Store store = Store.of(client);
    private final Session session = SessionTest.open(client, "anna");

    @AfterEach
    void close() {
        CloseHelper.closeAll(session, client, cluster);
    }

    private void inCallback(final Runnable code) throws Exception {
        CompletableFuture.runAsync(code, task -> client.submit(new byte[1], reply -> task.run()))
                .get();
    }

    @Test
    void blockingCallsAreRefusedAndChangeNothing() throws Exception {
        final List<Executable> calls = List.of(() -> session.lock("lock"),
                () -> session.tryLock("lock"), () -> session.put("key", "value"),
                () -> store.put("key", "value"), () -> store.get("key"),
                () -> Session.open(client, "bert"));

        inCallback(() -> calls.forEach(call -> assertRefused("client's own thread", call)));
        machine.start(cluster.node(1),
                () -> calls.forEach(call -> assertRefused("runs member 1", call))).join();

        assertTrue(session.tryLock("lock").isPresent());
        assertTrue(store.get("key").isEmpty());
    }

    @Test
    void aCallbackMayReleaseALockAndCloseItsSession() throws Exception {
        final Lock lock = session.lock("lock");
        session.lead("leadership", term -> new CountDownLatch(1).await());
        Await.until("the leadership", () -> store.holder("leadership").isPresent());

        inCallback(lock::close);
        Await.until("the release", () -> store.holder("lock").isEmpty());
        inCallback(session::close);
        Await.until("the leadership's end", () -> store.holder("leadership").isEmpty());
    }

    @Test
    @Tag("long")
    void aCallbackCannotWaitForALeaderThatNeedsTheClientButTheSessionStillEnds() throws Exception {
        final CountDownLatch leading = new CountDownLatch(1);
        session.put("key", "value");
        session.lead("leadership", term -> {
            try {
                leading.countDown();
                new CountDownLatch(1).await();
            } finally {
                store.put("last", "words");
            }
        });
        leading.await();

        inCallback(() -> assertRefused("client's own thread", session::close));

        Await.until("the session's end", () -> store.get("key").isEmpty());
    }
}
