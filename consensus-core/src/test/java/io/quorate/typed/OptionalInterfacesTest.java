package io.quorate.typed;

import static io.quorate.typed.TypedCommandsTest.failure;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.Await;
import io.quorate.client.ClientException;
import io.quorate.client.QuorateClient;
import io.quorate.node.NodeConfig;
import io.quorate.node.RaftNode;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The optional interfaces that are given the bytes of a call can decode them. */
class OptionalInterfacesTest {
    private final Mailbox mailbox = new Mailbox(3_600_000);
    private RaftNode node;
    private TypedClient client;

    @BeforeEach
    void launch(@TempDir final Path directory) {
        node = RaftNode.launch(NodeConfig.builder().cluster(1).member(1, "").self(1)
                .transport("loopback").directory(directory).bootstrap(true).set("segment", "1MiB")
                .set("max-state", "1MiB").build(), mailbox);
        client = TypedClient.of(QuorateClient.builder(1).responseTimeout(Await.TIMEOUT)
                .connect(Map.of(1, node)), Codec.records());
    }

    @AfterEach
    void close() {
        client.close();
        node.close();
    }

    @Test
    void aTypedCommandThatWouldFillTheStateIsRefused() {
        assertEquals(1_000_000, client.submit(new Mailbox.Post(1_000_000)).join());

        failure(ClientException.class, "state is full", client.submit(new Mailbox.Post(100_000)));
    }

    @Test
    void aTypedQueryWaitsForItsChangeAndNoCheckWaits() {
        final CompletableFuture<Long> change = client.read(new Mailbox.Above(0));
        Await.until("the wait", () -> mailbox.waits.get() > 0);

        client.submit(new Mailbox.Post(5)).join();

        assertEquals(5, change.join());
        assertEquals(1, mailbox.waits.get());
    }
}
