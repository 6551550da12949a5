package io.quorate.locks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.Await;
import io.quorate.client.QuorateClient;
import io.quorate.junit.TestCluster;
import io.quorate.kv.KeyValue;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Watches as a program uses them, over the network, on the state machine of the server. */
@Timeout(120)
class WatchTest {
    @RegisterExtension
    static final TestCluster<Coordinator> CLUSTER = TestCluster.of(3, id -> Coordinator.create());

    private QuorateClient client;
    private Store store;
    private Session session;

    /** Notes all calls in words. */
    private static final class Notes implements Watcher {
        final List<String> calls = new CopyOnWriteArrayList<>();

        @Override
        public void onChange(final Change change) {
            calls.add(change.toString());
        }

        @Override
        public void onState(final State state) {
            calls.add("state " + state.entries());
        }

        List<String> await(final int count) {
            Await.until(count + " calls", () -> calls.size() >= count);
            return calls;
        }
    }

    @BeforeEach
    void open() {
        client = CLUSTER.client();
        store = Store.of(client);
        session = SessionTest.open(client, "watcher");
    }

    @AfterEach
    void close() {
        session.close();
    }

    @Test
    void aWatchTellsTheStateAndThenEachChangeOfItsKeys() {
        store.put("a/1", "old");
        final Notes prefix = new Notes();
        final Notes key = new Notes();
        session.watch("a/", prefix);
        session.watchKey("a/1", key);
        prefix.await(1);
        key.await(1);

        client.submit(KeyValue.put("a/10", "plain")).join();
        client.submit(KeyValue.cas("a/1", "wrong", "never")).join();
        client.submit(KeyValue.cas("a/1", "old", "new")).join();
        store.put("b/1", "elsewhere");
        try (Session other = SessionTest.open(client, "other")) {
            other.put("a/2", "here");
        }
        store.delete("a/1");

        assertEquals(List.of("state [a/1 = old]", "a/10 = plain", "a/1 = new", "a/2 = here",
                "a/2 removed", "a/1 removed"), prefix.await(6));
        assertEquals(List.of("state [a/1 = old]", "a/1 = new", "a/1 removed"), key.await(3));
    }

    @Test
    void aSlowWatcherDelaysNobodyAndGetsTheStateWithWhatWasRemoved() {
        final String large = "x".repeat(100_000);
        final CompletableFuture<Void> mayGoOn = new CompletableFuture<>();
        final List<String> slow = new CopyOnWriteArrayList<>();
        final Notes quick = new Notes();
        store.put("d/gone", "1");
        session.watch("d/", change -> {
            slow.add(change.key() + (change.isRemoval() ? " removed" : ""));
            mayGoOn.join();
        });
        session.watchKey("d/small", quick);
        quick.await(1);
        Await.until("the slow watcher to begin", () -> !slow.isEmpty());

        store.delete("d/gone");
        IntStream.range(0, 45).forEach(i -> store.put("d/large" + i % 3, large));
        store.put("d/small", "1");
        assertEquals("d/small = 1", quick.await(2).get(1));
        mayGoOn.complete(null);

        Await.until("the state", () -> slow.contains("d/small"));
        assertEquals(List.of("d/gone", "d/gone removed", "d/large0", "d/large1", "d/large2",
                "d/small"), slow);
    }

    @Test
    void noChangeIsMissedOrToldTwiceWhileTheLeaderIsKilledAndRestarted() {
        final Notes watcher = new Notes();
        final List<String> expected = new ArrayList<>(List.of("state []"));
        session.watch("f/", watcher);
        watcher.await(1);
        final int leader = CLUSTER.leader();

        final List<CompletableFuture<?>> puts = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            puts.add(client.submit(KeyValue.put("f/" + i % 7, "v" + i)));
            expected.add("f/" + i % 7 + " = v" + i);
            if (i == 50) {
                CLUSTER.kill(leader);
            }
        }
        puts.forEach(CompletableFuture::join);
        CLUSTER.restart(leader);

        assertEquals(expected, watcher.await(expected.size()));
    }
}
