package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.QuorateClient;
import io.quorate.port.Durability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterConfigTest {
    private static final ClusterConfig THREE =
            ClusterConfig.of(7, "alpha:9001", "beta:9001", "gamma:9001");

    private static NodeConfig second(final ClusterConfig cluster) {
        return cluster.node(2).directory(Path.of("data")).build();
    }

    @Test
    void nodeAndClientGetTheSameMembersAndATcpLink() {
        final NodeConfig node = second(THREE.durability(Durability.PAGE_CACHE).storage("mapped"));

        assertEquals(2, node.memberId());
        assertEquals(Durability.PAGE_CACHE, node.disk().durability());
        assertEquals("mapped", node.disk().storage());
        assertEquals("beta:9001", node.members().get(1).address());
        assertEquals(node.members(), THREE.client().members());
        assertEquals("tcp", node.wire().link());
        assertEquals("tcp", THREE.client().wire().link());
    }

    @Test
    void thereIsNoLinkIfThatIsSetOrIfMembersHaveNoAddresses() {
        assertEquals("none", second(THREE.link(Link.NONE)).wire().link());
        assertEquals("none",
                second(ClusterConfig.of(7, "", "").transport("loopback")).wire().link());
    }

    @Test
    void aDescriptionIsNotChangedByWhatIsMadeFromIt() {
        assertEquals(4, THREE.observer(4, "delta:9001").client().members().size());
        THREE.node(1).member(5, "epsilon:9001");

        assertEquals(3, THREE.client().members().size());
    }

    @Test
    void onlyTheOlderLoadersLeaveTheLinkOff(@TempDir final Path folder) throws IOException {
        final Path file = Files.writeString(folder.resolve("member.properties"), """
                cluster.id = 7
                member.id = 1
                member.1 = alpha:9001
                member.2 = beta:9001
                directory = /var/lib/quorate
                """);

        assertEquals("none", NodeConfig.load(file).wire().link());
        assertEquals("none", NodeConfig.loadCluster(file).wire().link());
        assertEquals("tcp", ClusterConfig.loadNode(file).wire().link());
        assertEquals("tcp", second(ClusterConfig.load(file)).wire().link());
        assertEquals(2, second(ClusterConfig.load(file)).memberId());
    }

    @Test
    void aClientConnectsByTheDescriptionOfItsMembers() {
        final ClusterConfig cluster =
                ClusterConfig.of(4_201, "").transport("loopback").storage("memory");
        try (RaftNode node = RaftNode.launch(cluster.node(1).bootstrap(true).build(),
                (index, command, offset, length, reply) -> reply.putIntAscii(0, length));
                QuorateClient client = QuorateClient.connect(cluster)) {
            assertEquals("5", client.submit(new byte[5]).join().text());
            assertTrue(node.isRunning());
        }
    }

    @Test
    void aClientOfOneGroupRefusesAClusterWithShards() {
        final ConfigException refusal = assertThrows(ConfigException.class,
                () -> QuorateClient.connect(THREE.set("shards", "4")));

        assertTrue(refusal.getMessage().contains("ShardedClient"), refusal::getMessage);
    }
}
