package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.sockets.FreePorts;
import io.quorate.locks.Coordinator;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeCounter;
import io.quorate.node.RaftNode;
import io.quorate.port.ForwardingStateMachine;
import io.quorate.port.StateMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code skip} at a member that has a directory, and is restarted. */
@Tag("ci")
@Timeout(180)
class SkipCommandTest {
    @TempDir
    private Path home;
    private Path file;

    @BeforeEach
    void describe() throws IOException {
        file = Run.fileOfOneMember(home);
        Files.writeString(file, Files.readString(file).replace("storage = memory",
                "member.id = 1\nbootstrap = true\nsegment = 1MiB\ndirectory = "
                        + home.resolve("member").toString().replace('\\', '/')));
    }

    private RaftNode launch(final StateMachine machine, final String line) throws IOException {
        return RaftNode.launch(NodeConfig.load(Files.writeString(
                home.resolve("run.properties"), Files.readString(file) + line)), machine);
    }

    private Run client(final String words) {
        return Run.client(file, words + " --timeout 1m");
    }

    @Test
    void aFailedEntryIsSkippedOnceASilentMemberIsRemoved() throws IOException {
        try (RaftNode _ = launch(Coordinator.create(), "")) {
            assertEquals(0, client("members add 2 127.0.0.1:" + FreePorts.find(1).get(0)
                    + " observer").code());
        }
        final long entry = PoisonedStore.stop(List.of(file));

        try (RaftNode node = launch(Coordinator.create(), "hold-entries = " + entry)) {
            Eventually.until("the pause",
                    () -> node.counters().get(NodeCounter.APPLIED_INDEX) == entry - 1);
            final Run postponed = Run.client(file, "skip " + entry + " --timeout 3s");
            assertEquals(6, postponed.code(), postponed.toString());
            assertTrue(postponed.err().contains("member 2 may have executed it"), postponed.err());

            assertEquals(0, client("members remove 2").code());
            assertEquals(0, client("skip " + entry).code());
            assertEquals(4, client("get poison").code());
        }
    }

    @Test
    void anEntryAtWhichTheStateMachineHungCountsAsFailedUntilItReturns() throws IOException {
        final CompletableFuture<Long> entered = new CompletableFuture<>();
        final CompletableFuture<Void> released = new CompletableFuture<>();
        final StateMachine hangs = new ForwardingStateMachine(Coordinator.create()) {
            @Override
            public int apply(final long index, final DirectBuffer command, final int offset,
                    final int length, final MutableDirectBuffer reply) {
                entered.complete(index);
                released.join();
                return super.apply(index, command, offset, length, reply);
            }
        };
        try (RaftNode _ = launch(hangs, "")) {
            final CompletableFuture<Run> put = CompletableFuture
                    .supplyAsync(() -> client("put slow x"), task -> new Thread(task).start());
            entered.join();
            released.complete(null);
            assertEquals(0, put.join().code());
        }

        try (RaftNode _ = launch(Coordinator.create(), "hold-entries = " + entered.join())) {
            final Run refused = client("skip " + entered.join());

            assertEquals(1, refused.code(), refused.toString());
            assertTrue(refused.err().contains("successfully"), refused.err());
        }
    }
}
