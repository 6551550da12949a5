package io.quorate.locks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.client.QuorateClient;
import io.quorate.internal.typed.TypedErrors;
import io.quorate.kv.KeyValueMachine;
import io.quorate.node.LocalCluster;
import io.quorate.node.RaftNode;
import io.quorate.typed.Codec;
import io.quorate.typed.Command;
import io.quorate.typed.StoredAs;
import io.quorate.typed.TypedClient;
import io.quorate.typed.TypedStateMachine;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Sessions, locks and leadership as a program uses them, beside a service's own state machine. */
@Timeout(120)
class SessionTest {
    private static LocalCluster cluster;

    private final QuorateClient client = QuorateClient.of(cluster);
    private final Store store = Store.of(client);
    private final Session anna = open(client, "anna");
    private final Session bert = open(client, "bert");

    @BeforeAll
    static void launch() {
        cluster = LocalCluster.launch(3, id -> Coordinator.around(new Ledger()));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @AfterEach
    void close() {
        anna.close();
        bert.close();
        client.close();
    }

    static Session open(final QuorateClient client, final String owner) {
        return Session.builder(client, owner).timeout(Duration.ofMinutes(1)).open();
    }

    @Test
    void aLockHasOneHolderAndItsTokenRises() throws InterruptedException {
        final Lock first = anna.lock("one");
        final long token = first.token();
        assertEquals(Optional.empty(), bert.tryLock("one"));
        assertEquals(Optional.empty(), bert.tryLock("one", Duration.ofMillis(20)));
        assertEquals(Optional.of(new Holder("anna", token)), store.holder("one"));

        first.close();

        assertThrows(LockLostException.class, first::token);
        assertTrue(bert.tryLock("one").orElseThrow().token() > token);
    }

    @Test
    void aWaiterThatIsInterruptedLeavesTheQueue() throws InterruptedException {
        final Lock held = anna.lock("queue");
        Thread.currentThread().interrupt();
        assertThrows(InterruptedException.class, () -> bert.lock("queue"));

        held.close();

        assertEquals(Optional.empty(), store.holder("queue"));
    }

    @Test
    void theStoreAndTheServiceRefuseTheWritesOfAFormerHolder() throws InterruptedException {
        final Condition former;
        try (Lock lock = anna.lock("invoice")) {
            former = lock.condition();
            store.put("invoice", "paid", former);
            assertEquals("booked 7", new String(former.submit(client, Ledger.book(7)).join(),
                    UTF_8));
        }
        assertTrue(bert.lock("invoice").isHeld());

        assertThrows(LockLostException.class, () -> store.put("invoice", "late", former));
        assertThrows(LockLostException.class, () -> store.delete("invoice", former));
        assertInstanceOf(LockLostException.class, assertThrows(CompletionException.class,
                () -> former.submit(client, Ledger.book(100)).join()).getCause());
        assertEquals(Optional.of("paid"), store.get("invoice"));
        assertEquals("booked 8", client.submit(Ledger.book(1)).join().text());
    }

    record Add(long amount) implements Command<Long> {
    }

    private static final class Counter extends TypedStateMachine {
        private long count;

        Counter() {
            super(Codec.records());
            onCommand(Add.class, add -> count += add.amount());
        }
    }

    @Test
    void aTypedCommandOfAFormerHolderIsRefused() throws InterruptedException {
        try (LocalCluster counters =
                LocalCluster.launch(1, id -> Coordinator.around(new Counter()));
                QuorateClient own = QuorateClient.of(counters);
                Session session = open(own, "anna")) {
            final TypedClient typed = TypedClient.of(own, Codec.records());
            final Lock lock = session.lock("count");
            final Condition condition = lock.condition();
            final var waitsForItsCheck = typed.submit(new Add(2), condition);

            lock.close();

            assertEquals(2, waitsForItsCheck.join());
            assertInstanceOf(LockLostException.class, assertThrows(CompletionException.class,
                    () -> typed.submit(new Add(40), condition).join()).getCause());
            assertEquals(3, typed.submit(new Add(1)).join());
        }
    }

    @StoredAs("Add")
    record OtherAdd(String amount) implements Command<Long> {
    }

    @Test
    void aGuardedCommandThatTheServiceCannotDecodeStaysOutOfTheLog() throws InterruptedException {
        try (LocalCluster counters =
                LocalCluster.launch(1, id -> Coordinator.around(new Counter()));
                QuorateClient own = QuorateClient.of(counters);
                Session session = open(own, "anna");
                Lock lock = session.lock("count")) {
            final byte[] unchecked = TypedClient.bytesOf(new OtherAdd("2"), Codec.records());

            final byte[] reply = lock.condition().submit(own, unchecked).join();

            assertTrue(TypedErrors.errorIn(new UnsafeBuffer(reply), reply.length)
                    .contains("cannot decode Add"));
        }
    }

    @Test
    void moreWaitsThanALocalClientsWindowHoldUpNoCommand() throws InterruptedException {
        final Map<Integer, RaftNode> nodes =
                Map.of(1, cluster.node(1), 2, cluster.node(2), 3, cluster.node(3));
        try (QuorateClient narrow = QuorateClient.builder(1).window(4)
                .responseTimeout(Duration.ofHours(1)).connect(nodes);
                Session session = open(narrow, "carl")) {
            final CountDownLatch observed = new CountDownLatch(50);
            for (int i = 0; i < 50; i++) {
                session.observe("nobody's", holder -> observed.countDown());
            }

            assertTrue(observed.await(30, TimeUnit.SECONDS));
            assertTrue(session.tryLock("free", Duration.ofSeconds(30)).isPresent());
        }
    }

    @Test
    void theNextLeadsOnlyWhenTheCallbackOfAClosedSessionHasReturned() {
        final List<String> events = new CopyOnWriteArrayList<>();
        final List<String> observed = new CopyOnWriteArrayList<>();
        anna.lead("scheduler", term -> {
            events.add("anna leads");
            try {
                new CountDownLatch(1).await();
            } finally {
                store.put("last word", "anna", term.condition());
                events.add("anna returns");
            }
        });
        Await.until("anna's term", () -> !events.isEmpty());
        bert.observe("scheduler", holder -> observed.add(holder.map(Holder::owner).orElse("none")));
        bert.lead("scheduler", term -> {
            events.add("bert leads");
            new CountDownLatch(1).await();
        });
        Await.until("the observer's first call", () -> !observed.isEmpty());

        anna.close();

        Await.until("bert's term", () -> events.size() == 3 && observed.contains("bert"));
        assertEquals(List.of("anna leads", "anna returns", "bert leads"), events);
        assertEquals("anna", observed.get(0));
    }

    @Test
    void aLeaderThatClosesItsOwnSessionKeepsItsLockUntilItReturns() {
        final CompletableFuture<Boolean> isClosed = new CompletableFuture<>();
        anna.lead("once", term -> {
            anna.close();
            isClosed.complete(
                    Thread.interrupted() && !term.isValid() && store.holder("once").isPresent());
        });

        assertTrue(isClosed.join());
        Await.until("the end of the session", () -> !LockAdmin.of(client).exists(anna.id()));
    }

    @Test
    void aLostSessionIsToldOnceAndAllItsCallsFail() throws InterruptedException {
        final List<String> told = new CopyOnWriteArrayList<>();
        final QuorateClient own = QuorateClient.of(cluster);
        try (Session session = Session.builder(own, "carl").withoutListener()
                .timeout(Duration.ofSeconds(2)).open()) {
            session.onLost(told::add);
            final Lock lock = session.lock("lost");
            session.put("members/carl", "here");

            own.close();

            assertTrue(bert.lock("lost").isHeld());
            assertFalse(lock.isHeld());
            assertEquals(Optional.empty(), store.get("members/carl"));
            assertThrows(LockLostException.class, lock::condition);
            assertThrows(LockLostException.class, lock::close);
            assertThrows(SessionLostException.class, () -> session.lock("other"));
            assertThrows(SessionLostException.class, () -> session.put("key", "value"));
            assertThrows(SessionLostException.class, () -> session.watch("", change -> {}));
            Await.until("the loss to be told", () -> !told.isEmpty());
        }
        assertEquals(1, told.size(), told.toString());
    }

    @Test
    void aKeyGoesWithItsSession() {
        anna.put("here/anna", "10.0.0.1");
        assertEquals(Optional.of("10.0.0.1"), store.get("here/anna"));

        anna.close();

        assertEquals(Optional.empty(), store.get("here/anna"));
    }

    @Test
    void aClusterWithoutACoordinatorIsNamedAndGetsNoCommand() {
        try (LocalCluster plain = LocalCluster.launch(1, id -> new KeyValueMachine());
                QuorateClient other = QuorateClient.of(plain)) {
            assertEquals(CoordinatorConnection.NO_COORDINATOR,
                    assertThrows(IllegalStateException.class,
                            () -> Session.open(other, "anna")).getMessage());
            assertThrows(IllegalStateException.class, () -> Store.of(other).put("key", "value"));
        }
    }

    @Test
    void badNamesAndTimesAreRefusedBeforeAnythingIsSent() {
        assertThrows(IllegalArgumentException.class, () -> anna.lock(""));
        assertThrows(IllegalArgumentException.class, () -> anna.lock("x".repeat(513)));
        assertThrows(IllegalArgumentException.class, () -> store.put("k", "v", Duration.ZERO));
        assertThrows(IllegalArgumentException.class,
                () -> Session.builder(client, "anna").timeout(Duration.ofMillis(99)));
    }

    @Test
    void closeReturnsAlthoughTheLeaderWaitsForIt() {
        final CompletableFuture<Term> leads = new CompletableFuture<>();
        final CompletableFuture<Void> closed = new CompletableFuture<>();
        final Session brief = Session.builder(client, "carl").timeout(Duration.ofSeconds(2)).open();
        brief.lead("exit", term -> {
            leads.complete(term);
            closed.join();                       // as System.exit waits for a shutdown hook
        });
        final Term term = leads.join();

        brief.close();

        assertFalse(term.isValid());
        assertEquals(Optional.empty(), store.holder("exit"));
        closed.complete(null);
    }

    @Test
    void aSecondCloseWaitsForWhatTheFirstStillWaitsFor() throws InterruptedException {
        final CompletableFuture<Void> leads = new CompletableFuture<>();
        final CompletableFuture<Void> mayReturn = new CompletableFuture<>();
        anna.lead("twice", term -> {
            leads.complete(null);
            mayReturn.join();
        });
        leads.join();
        final List<Thread> closing = List.of(new Thread(anna::close), new Thread(anna::close));

        for (final Thread thread : closing) {
            thread.start();
            Await.until("its wait", () -> thread.getState() == Thread.State.TIMED_WAITING);
        }
        mayReturn.complete(null);
        closing.get(1).join();

        assertEquals(Optional.empty(), store.holder("twice"));
    }
}
