package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.internal.sockets.FreePorts;
import io.quorate.node.ClusterConfig;
import io.quorate.node.NodeCounter;
import io.quorate.node.RaftNode;
import io.quorate.server.cli.ExitCode;
import io.quorate.typed.Codec;
import io.quorate.typed.Command;
import io.quorate.typed.TypedClient;
import io.quorate.typed.TypedStateMachine;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code snapshot} at a member that answers nothing while it copies its state. */
@Tag("long")
class SlowSnapshotTest {
    private final StringWriter printed = new StringWriter();
    private final AtomicInteger copies = new AtomicInteger();

    @TempDir
    private Path directory;

    record Touch() implements Command<Boolean> {
    }

    /** Its copy takes longer than the timeout of other actions. */
    private final class SlowMachine extends TypedStateMachine {
        SlowMachine() {
            super(Codec.records());
            onCommand(Touch.class, touch -> true);
            onSnapshot(Long.class, () -> {
                copies.incrementAndGet();
                Eventually.until("the third note of progress",
                        () -> printed.toString().split("s so far", -1).length > 3);
                return 0L;
            }, state -> {});
        }
    }

    @Test
    void theCommandShowsProgressAndCausesOneCopyWhileWritesGoOn() throws IOException {
        final Path file = Files.writeString(directory.resolve("cluster.properties"),
                "cluster.id = 59\nmember.1 = " + FreePorts.members(1).get(0).address() + "\n");
        final ClusterConfig cluster = ClusterConfig.load(file);
        final PrintWriter out = new PrintWriter(printed, true);
        try (RaftNode node = RaftNode.launch(
                cluster.node(1).directory(directory.resolve("data")).bootstrap(true).build(),
                new SlowMachine());
                TypedClient writer = TypedClient.connect(cluster, Codec.records())) {
            Eventually.until("a commit", () -> node.counters().get(NodeCounter.COMMIT_INDEX) > 0);
            writer.submit(new Touch()).join();

            final CompletableFuture<Integer> exitCode = CompletableFuture
                    .supplyAsync(() -> Main.run(out, out, "client", file.toString(), "snapshot"));
            Eventually.until("the command to end", () -> {
                writer.submit(new Touch()).exceptionally(timeout -> false).join();
                return exitCode.isDone();
            });

            assertEquals(ExitCode.OK, exitCode.join(), printed::toString);
            assertEquals(1, copies.get());
        }
    }
}
