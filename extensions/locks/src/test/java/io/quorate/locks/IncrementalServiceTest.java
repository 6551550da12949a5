package io.quorate.locks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.client.QuorateClient;
import io.quorate.internal.checkpoint.RecordDatabase;
import io.quorate.internal.checkpoint.RecordDatabaseMachine;
import io.quorate.node.ConfigException;
import io.quorate.node.NodeConfig;
import io.quorate.node.RaftNode;
import io.quorate.port.Durability;
import io.quorate.port.NodeState;
import io.quorate.port.StateMachine;
import io.quorate.port.TimerStateMachine;
import io.quorate.port.Timers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A member whose service keeps the node's and the coordinator's state as keyed records. */
@Timeout(120)
class IncrementalServiceTest {
    private static final long CLUSTER = 7_310;
    private static final int TIMERS = 100_000;
    private static final int COMMANDS = 100;
    private static final byte[] SET_TIMERS = new byte[2];

    private final RecordDatabase database = new RecordDatabase();
    private volatile long writtenBytes;
    private volatile long committedIndex;

    @TempDir
    private Path directory;

    private final class Service
            implements
                StateMachine,
                RecordDatabaseMachine,
                TimerStateMachine {
        private final boolean writesChanges;
        private Timers timers;

        Service(final boolean writesChanges) {
            this.writesChanges = writesChanges;
        }

        @Override
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            for (int id = length == SET_TIMERS.length ? TIMERS : 1; id > 0; id--) {
                timers.scheduleAfter(id, 3_600_000);
            }
            return 0;
        }

        @Override
        public void useTimers(final Timers given) {
            timers = given;
        }

        @Override
        public void onTimer(final long id) {
        }

        @Override
        public RecordDatabase database() {
            return database;
        }

        @Override
        public void onCheckpoint(final long index, final NodeState state) {
            if (writesChanges) {
                database.commit(state.writeChanges(database));
            } else {
                database.commitWhole(state);
            }
            writtenBytes = database.writtenBytes;
            committedIndex = index;
        }
    }

    private void run(final StateMachine machine, final Consumer<QuorateClient> calls) {
        final NodeConfig config = NodeConfig.builder().cluster(CLUSTER).self(1).member(1, "")
                .transport("loopback").storage("mapped", Durability.PAGE_CACHE)
                .set("segment", "2MiB").directory(directory).bootstrap(true).build();
        try (RaftNode node = RaftNode.launch(config, machine);
                QuorateClient client = QuorateClient.builder(CLUSTER).connect(Map.of(1, node))) {
            calls.accept(client);
        }
    }

    private void commit(final QuorateClient client, final byte[] command) {
        final long index = client.submit(command).join().index();
        Await.until("the checkpoint", () -> committedIndex >= index);
    }

    @Test
    void withManyTimersAndAnOpenWatchAOneByteCommandWritesAtMostFourKilobytes() {
        run(Coordinator.around(new Service(true)), client -> {
            try (Session session = Session.builder(client, "anna").withoutListener()
                    .timeout(Duration.ofMinutes(1)).open()) {
                final Store store = Store.of(client);
                final CountDownLatch begun = new CountDownLatch(1);
                store.put("status", new byte[1]);
                session.watchKey("status", change -> begun.countDown());
                Await.until("the watch", () -> begun.getCount() == 0);
                for (int i = 0; i < 50; i++) {
                    store.put("status", new byte[20_000]);
                }
                commit(client, SET_TIMERS);
                final long before = writtenBytes;
                assertTrue(before > 24L * TIMERS + 1_900_000, "timers and history: " + before);

                for (int i = 0; i < COMMANDS; i++) {
                    commit(client, new byte[1]);
                }

                final long average = (writtenBytes - before) / COMMANDS;
                assertTrue(average <= 4_000, average + " bytes for each command");
            }
        });
    }

    @Test
    void keysSurviveTheMoveFromOneValueToRecordsAndBack() {
        final List<String> keys = new ArrayList<>();
        for (final boolean writesChanges : List.of(false, true, true, false, true)) {
            run(Coordinator.around(new Service(writesChanges)), client -> {
                final Store store = Store.of(client);
                keys.add("key " + keys.size());
                store.put(keys.getLast(), new byte[1]);
                keys.forEach(key -> assertTrue(store.get(key).isPresent(), key));
            });
        }
        assertEquals(2, database.clears);
    }

    @Test
    void aServiceMayBeWrappedLaterButNotUnwrapped() {
        run(new Service(true), client -> commit(client, new byte[1]));
        run(Coordinator.around(new Service(true)),
                client -> Store.of(client).put("key", new byte[1]));

        final String refusal = assertThrows(ConfigException.class,
                () -> run(new Service(true), client -> {})).getMessage();

        assertTrue(refusal.contains("Coordinator.around"), refusal);
        run(Coordinator.around(new Service(true)),
                client -> assertTrue(Store.of(client).get("key").isPresent()));
    }
}
