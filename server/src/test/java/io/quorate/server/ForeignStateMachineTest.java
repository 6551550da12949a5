package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.kv.KeyValueMachine;
import io.quorate.kv.KeyValueStore;
import io.quorate.locks.Coordinator;
import io.quorate.node.NodeConfig;
import io.quorate.node.RaftNode;
import io.quorate.port.ForwardingStateMachine;
import io.quorate.port.StateMachine;
import io.quorate.shard.ShardedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The verbs for keys and locks, at members whose state machine is not that of the server. */
@Timeout(180)
class ForeignStateMachineTest {
    private static final List<String> OF_STORE =
            List.of("put a b", "cas a b", "delete a", "get a", "list");
    private static final List<String> OF_LOCKS = List.of("watch", "holders", "sessions",
            "sessions --end 1 --force", "locks --end-wait");

    private final AtomicInteger commands = new AtomicInteger();
    private final AtomicInteger queries = new AtomicInteger();
    private Path file;

    /** Counts the requests that reach it, and understands none. */
    private final class Own implements StateMachine {
        @Override
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            commands.incrementAndGet();
            return 0;
        }

        @Override
        public int query(final DirectBuffer query, final int offset, final int length,
                final MutableDirectBuffer reply) {
            queries.incrementAndGet();
            throw new NumberFormatException("not a number");
        }
    }

    /** Overrides apply, so the member cannot know where commands go. */
    private static final class Opaque extends ForwardingStateMachine {
        Opaque(final StateMachine machine) {
            super(machine);
        }

        @Override
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            return machine.apply(index, command, offset, length, reply);
        }
    }

    @BeforeEach
    void describe(@TempDir final Path directory) throws IOException {
        file = Run.fileOfOneMember(directory);
    }

    private RaftNode launch(final StateMachine machine) {
        return RaftNode.launch(NodeConfig.load(file), machine);
    }

    private Run client(final String words) {
        return Run.client(file, "--timeout 1m " + words);
    }

    private void assertRefused(final List<String> verbs, final String reason) {
        for (final String verb : verbs) {
            final Run run = client(verb);
            assertEquals(2, run.code(), verb + ": " + run);
            assertTrue(run.err().contains(reason), verb + ": " + run);
        }
    }

    @Test
    void anOwnStateMachineGetsNoRequestOfTheStoreOrOfLocks() {
        try (RaftNode _ = launch(new ForwardingStateMachine(new Own()) {})) {
            assertRefused(OF_STORE, "does not serve the key-value store");
            assertRefused(OF_LOCKS, "has no locks or watches");
        }
        assertEquals(0, commands.get() + queries.get());
    }

    @Test
    @Tag("ci")
    void noCommandIsRunAtAClusterWithoutLocks() {
        try (RaftNode _ = launch(new KeyValueStore())) {
            assertRefused(List.of("lock job -- true", "lead job -- true"), "has no locks");
            assertEquals(0, client("put a b").code());
        }
    }

    @Test
    void aCoordinatorAroundItServesLocksAndPassesNoPutOn() {
        try (RaftNode _ = launch(Coordinator.around(new Own()))) {
            assertRefused(List.of("put a b"), "does not serve the key-value store");
            assertEquals(0, client("holders").code());
        }
        assertEquals(0, commands.get() + queries.get());
    }

    @Test
    void aMemberThatCannotSayGetsOnlyQueries() {
        try (RaftNode _ = launch(new Opaque(new Own()))) {
            assertRefused(List.of("put a b"), "does not serve the key-value store");
            assertEquals(1, client("locks --end-wait").code());
        }
        assertEquals(0, commands.get());
    }

    @Test
    void aStoreBehindAWrapperIsFound() {
        Stream.of(new KeyValueMachine(), Coordinator.create()).forEach(store -> {
            try (RaftNode _ = launch(new Opaque(store))) {
                assertEquals(0, client("put a b").code());
            }
        });
    }

    @Test
    void eachShardIsAskedForItself() throws IOException {
        Files.writeString(file, Files.readString(file) + "shards = 2\n");
        try (ShardedNode _ = ShardedNode.launch(NodeConfig.load(file),
                shard -> shard == 0 ? Coordinator.create() : new Own())) {
            assertEquals(List.of(0, 2), Stream.of("a", "b", "c", "d", "e", "f")
                    .map(key -> client("put " + key + " x").code()).distinct().sorted().toList());
            assertRefused(List.of("list"), "does not serve the key-value store");
        }
        assertEquals(0, commands.get() + queries.get());
    }
}
