package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.Await;
import io.quorate.node.ClusterConfig;
import io.quorate.node.FreePorts;
import io.quorate.node.NodeCounter;
import io.quorate.node.RaftNode;
import io.quorate.typed.Codec;
import io.quorate.typed.TypedStateMachine;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code snapshot} at a member that answers nothing while it copies its state. */
@Tag("long")
class SlowSnapshotTest {
    private final StringWriter printed = new StringWriter();

    @TempDir
    private Path directory;

    /** Its copy takes longer than the timeout of other actions. */
    private final class SlowMachine extends TypedStateMachine {
        SlowMachine() {
            super(Codec.records());
            onSnapshot(Long.class, () -> {
                Await.until("the third note of progress",
                        () -> printed.toString().split("s so far", -1).length > 3);
                return 0L;
            }, state -> {});
        }
    }

    @Test
    void theCommandShowsProgressAndSucceeds() throws IOException {
        final Path file = Files.writeString(directory.resolve("cluster.properties"),
                "cluster.id = 59\nmember.1 = " + FreePorts.members(1).get(0).address() + "\n");
        try (RaftNode node = RaftNode.launch(ClusterConfig.load(file).node(1)
                .directory(directory.resolve("data")).bootstrap(true).build(), new SlowMachine())) {
            Await.until("a commit", () -> node.counters().get(NodeCounter.COMMIT_INDEX) > 0);
            final PrintWriter out = new PrintWriter(printed, true);

            assertEquals(ExitCode.OK, Main.run(out, out, "client", file.toString(), "snapshot"),
                    printed::toString);
        }
    }
}
