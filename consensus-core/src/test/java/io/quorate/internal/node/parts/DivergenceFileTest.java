package io.quorate.internal.node.parts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.Await;
import io.quorate.client.QuorateClient;
import io.quorate.node.ClusterConfig;
import io.quorate.node.NodeCounter;
import io.quorate.node.RaftNode;
import io.quorate.node.ReadLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class DivergenceFileTest {
    @TempDir
    private Path home;

    private RaftNode launch(final ClusterConfig cluster, final int id, final long step) {
        return RaftNode.launch(cluster.node(id).directory(home.resolve("m" + id)).bootstrap(true)
                .build(), (index, command, offset, length, reply) -> {
                    reply.putLong(0, step * index);
                    return Long.BYTES;
                });
    }

    @Test
    void aMemberThatHasDivergedStaysSilentAfterARestartUntilItsFileIsDeleted() throws IOException {
        final ClusterConfig cluster = ClusterConfig.of(130_001, "a:1", "b:1", "c:1")
                .transport("loopback").set("segment", "1MiB");
        try (RaftNode first = launch(cluster, 1, 1); RaftNode _ = launch(cluster, 2, 1);
                QuorateClient client = QuorateClient.builder(130_001).connect(Map.of(1, first))) {
            try (RaftNode wrong = launch(cluster, 3, 2)) {
                client.submit(new byte[1]).join();
                Await.until("the verdict", () -> wrong.counters().get(NodeCounter.DIVERGENCE) == 3);
            }
            try (RaftNode again = launch(cluster, 3, 1)) {
                assertThrows(CompletionException.class, again.whenReadable(ReadLevel.LOCAL)::join);
                assertEquals(Optional.of("its state differs from that of the majority"),
                        again.whyNotReady());
            }
            Files.delete(home.resolve("m3").resolve(DivergenceFile.NAME));
            try (RaftNode fixed = launch(cluster, 3, 1)) {
                Await.until("its readiness", fixed::isReady);
            }
        }
    }
}
