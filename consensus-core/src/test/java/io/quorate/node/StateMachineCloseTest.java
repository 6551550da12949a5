package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.Await;
import io.quorate.port.CloseableStateMachine;
import io.quorate.port.ForwardingStateMachine;
import io.quorate.port.LeadershipListener;
import io.quorate.port.SnapshotSink;
import io.quorate.port.SnapshotView;
import io.quorate.port.StateMachine;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The end of a state machine's life. */
class StateMachineCloseTest {
    private static final ClusterConfig ALONE =
            ClusterConfig.of(4_202, "").transport("loopback").storage("memory");

    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();

    /** Fails on a command of two bytes, and never finishes a snapshot. */
    private class Machine implements StateMachine, CloseableStateMachine, LeadershipListener {
        @Override
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            if (length == 2) {
                throw new IllegalStateException("broken");
            }
            return 0;
        }

        @Override
        public SnapshotView snapshot() {
            calls.add("snapshot");
            return new SnapshotView() {
                @Override
                public boolean write(final SnapshotSink sink, final int maxBytes) {
                    return false;
                }

                @Override
                public void close() {
                    calls.add("view closed");
                }
            };
        }

        @Override
        public void beginRestore() {
            calls.add("beginRestore");
        }

        @Override
        public void restore(final DirectBuffer record, final int offset, final int length) {
            calls.add("restore");
        }

        @Override
        public void onLeading(final long term) {
            calls.add("leading");
        }

        @Override
        public void onLeadingEnded(final long term) {
            calls.add("leading ended");
        }

        @Override
        public void close() throws IOException {
            calls.add("close");
        }
    }

    private RaftNode lead(final NodeConfigBuilder config, final StateMachine machine) {
        final RaftNode node =
                RaftNode.launch(config.bootstrap(true).build(), machine, failures::add);
        Await.until("leadership", () -> calls.contains("leading"));
        return node;
    }

    @Test
    void closeIsTheLastCallAndComesOnce() {
        final RaftNode node = lead(ALONE.node(1), new ForwardingStateMachine(new Machine()) {
        });
        node.takeSnapshot();
        Await.until("a snapshot", () -> calls.contains("snapshot"));

        node.close();
        node.close();

        assertEquals(List.of("leading", "snapshot", "leading ended", "view closed", "close"),
                calls);
    }

    @Test
    void aNodeThatFailsClosesItsStateMachine() {
        try (RaftNode node = lead(ALONE.node(1), new Machine()); Caller caller = node.caller()) {
            caller.call(new byte[2], Await.TIMEOUT);
            Await.until("close", () -> calls.contains("close"));
        }

        assertEquals(List.of("leading", "leading ended", "close"), calls);
    }

    @Test
    void aLaunchThatFailsClosesItsStateMachine() {
        final NodeConfig config = ALONE.node(1).set("shards", "2").build();

        assertThrows(ConfigException.class, () -> RaftNode.launch(config, new Machine()));

        assertEquals(List.of("close"), calls);
    }

    @Test
    void whatCloseThrowsIsReportedAndTheDirectoryIsFreeAllTheSame(@TempDir final Path directory) {
        final NodeConfigBuilder config =
                ALONE.node(1).storage("mapped").set("segment", "8MiB").directory(directory);
        final IOException thrown = new IOException("the database is gone");

        lead(config, new Machine() {
            @Override
            public void close() throws IOException {
                throw thrown;
            }
        }).close();

        assertSame(thrown, failures.get(0).getCause());
        calls.clear();
        lead(config, new Machine()).close();
    }

    @Test
    void aStateMachineThatIsOnlyCloseableIsLeftToItsOwner() {
        final class Owned extends ForwardingStateMachine implements Closeable {
            Owned() {
                super((index, command, offset, length, reply) -> 0);
            }

            @Override
            public void close() {
                calls.add("close");
            }
        }

        RaftNode.launch(ALONE.node(1).bootstrap(true).build(), new Owned()).close();

        assertFalse(calls.contains("close"));
    }
}
