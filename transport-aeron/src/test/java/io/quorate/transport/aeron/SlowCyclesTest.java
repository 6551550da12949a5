package io.quorate.transport.aeron;

import static io.quorate.security.SecurityMode.REQUIRED;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Await;
import io.quorate.internal.sockets.FreePorts;
import io.quorate.kv.KeyValueStore;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeConfigBuilder;
import io.quorate.node.NodeCounter;
import io.quorate.node.NodeParts;
import io.quorate.node.RaftNode;
import io.quorate.node.Threading;
import io.quorate.port.Durability;
import io.quorate.port.TransportFactory.Peer;
import io.quorate.security.ClusterKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Members with keys whose duty cycles, and so their drivers, run seldom, as on a starved host. */
class SlowCyclesTest {
    private static final Duration PAUSE = Duration.ofMillis(150);

    private final ClusterKeys keys = new ClusterKeys();
    private final List<Peer> members = FreePorts.members(3);
    private final List<RaftNode> nodes = new ArrayList<>();
    private final List<AeronDriver> drivers = new ArrayList<>();

    @AfterEach
    void close() {
        CloseHelper.closeAll(nodes);
        CloseHelper.closeAll(drivers);
    }

    private void launch(final Peer self) {
        final NodeConfigBuilder config = NodeConfig.builder().cluster(77).self(self.id())
                .storage("memory", Durability.MEMORY).bootstrap(true).set("max-command", "1KiB")
                .threading(Threading.INLINE).heartbeat(Duration.ofMillis(500))
                .electionTimeout(Duration.ofSeconds(3), Duration.ofSeconds(4))
                .security(keys.ofMember(self.id(), REQUIRED));
        members.forEach(member -> config.member(member.id(), member.address()));
        final AeronDriver driver = AeronDriver.invoked();
        drivers.add(driver);
        nodes.add(RaftNode.launch(config.build(), new KeyValueStore(),
                NodeParts.standard().transport(new AeronTransportFactory(driver)),
                Throwable::printStackTrace));
    }

    @Test
    void theyFinishTheirHandshakesAndCommit() {
        members.forEach(this::launch);
        final long startNs = System.nanoTime();

        while (nodes.stream().anyMatch(one -> one.counters().get(NodeCounter.COMMIT_INDEX) == 0)) {
            assertTrue(System.nanoTime() - startNs < Await.TIMEOUT.toNanos(), "no commit");
            nodes.forEach(RaftNode::doWork);
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }
}
