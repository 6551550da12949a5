package io.quorate.locks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.QuorateClient;
import io.quorate.node.AwaitCluster;
import io.quorate.node.NodeConfig;
import io.quorate.node.RaftNode;
import io.quorate.port.Durability;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A session whose client would wait for a silent leader far longer than the session lasts. */
@Timeout(120)
class HungLeaderTest {
    private final long clusterId = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    private final CompletableFuture<Void> hangs = new CompletableFuture<>();
    private final CompletableFuture<Void> mayGoOn = new CompletableFuture<>();
    private final List<RaftNode> nodes = new ArrayList<>();

    @AfterEach
    void close() {
        mayGoOn.complete(null);
        nodes.forEach(RaftNode::close);
    }

    private NodeConfig config(final int id) {
        return NodeConfig.builder().cluster(clusterId).self(id).member(1, "").member(2, "")
                .member(3, "").transport("loopback").storage("memory", Durability.MEMORY)
                .bootstrap(true).build();
    }

    /** Launches a member that hangs in the command that is its id. */
    private void launch(final int id) {
        nodes.add(RaftNode.launch(config(id), Coordinator.around(
                (index, command, offset, length, reply) -> {
                    if (command.getByte(offset) == id) {
                        hangs.complete(null);
                        mayGoOn.join();
                    }
                    return 0;
                })));
    }

    @Test
    void itKeepsItsLockAndGoesOnWithTheNextLeader() throws InterruptedException {
        List.of(1, 2, 3).forEach(this::launch);
        AwaitCluster.identity(nodes);
        try (QuorateClient other = QuorateClient.builder(config(1)).connect();
                QuorateClient client = QuorateClient.builder(config(1))
                        .responseTimeout(Duration.ofHours(1)).connect();
                Session session = Session.builder(client, "anna").withoutListener()
                        .timeout(Duration.ofMinutes(1)).open()) {
            final Lock held = session.lock("one");
            final int leader = client.submit(new byte[1]).join().leaderId();
            other.submit(new byte[] {(byte) leader}, reply -> {});
            hangs.join();

            assertTrue(session.tryLock("two").isPresent());
            assertEquals(Optional.of(new Holder("anna", held.token())),
                    Store.of(client).holder("one"));
        }
    }
}
