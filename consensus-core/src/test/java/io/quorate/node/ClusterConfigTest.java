package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.client.QuorateClient;
import io.quorate.port.Durability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
        assertEquals(node.client(), THREE.client());
        assertEquals("tcp", node.wire().link());
        assertEquals("tcp", THREE.client().link());
    }

    @Test
    void thereIsNoLinkIfThatIsSetOrIfMembersHaveNoAddressesOrShareAProcess() {
        assertEquals("none", second(THREE.link(Link.NONE)).wire().link());
        assertEquals("none",
                second(ClusterConfig.of(7, "", "").transport("aeron-ipc")).wire().link());
        assertEquals("none", second(THREE.transport("loopback")).wire().link());
        assertEquals("tcp", second(THREE.transport("loopback").link(Link.TCP)).wire().link());
    }

    @Test
    void aDescriptionIsNotChangedByWhatIsMadeFromIt() {
        assertEquals(4, THREE.observer(4, "delta:9001").client().members().size());
        THREE.node(1).member(5, "epsilon:9001");

        assertEquals(3, THREE.client().members().size());
    }

    @Test
    void filesAndProgramsHaveTheSameDefaults(@TempDir final Path folder) throws IOException {
        final Path file = Files.writeString(folder.resolve("member.properties"), """
                cluster.id = 7
                member.id = 1
                member.1 = alpha:9001
                member.2 = beta:9001
                directory = data
                seed = 5
                """);

        final NodeConfig member = NodeConfig.load(file);
        final ClusterConfig cluster = ClusterConfig.of(7, "alpha:9001", "beta:9001");
        assertTrue(member.wire().hasLinks());
        assertEquals(member, NodeConfig.builder().cluster(7).self(1).member(1, "alpha:9001")
                .member(2, "beta:9001").directory(Path.of("data")).set("seed", "5").build());
        assertEquals(second(cluster.set("seed", "5")), second(ClusterConfig.load(file)));
        assertEquals(cluster.client(), member.client());
        assertEquals(cluster.client(), NodeConfig.loadCluster(file));
    }

    @Test
    void aClientNeedsMembersUnlessItIsToldWhereToConnect() {
        final ClusterConfig none = ClusterConfig.of(7);

        assertTrue(assertThrows(ConfigException.class, none::client).getMessage()
                .startsWith("no member is listed"));
        assertEquals(List.of(),
                none.set("transport.tcp.connect", "localhost:10001").client().members());
    }

    @Test
    void aValueThatNothingReadsIsCheckedToo() {
        final ClusterConfig wrong = THREE.set("metrics.address", "8001");

        assertThrows(ConfigException.class, wrong::client);
        assertThrows(ConfigException.class, () -> second(wrong));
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
