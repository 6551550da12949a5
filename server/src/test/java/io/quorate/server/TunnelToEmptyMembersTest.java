package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.internal.sockets.FreePorts;
import io.quorate.locks.Coordinator;
import io.quorate.node.ClusterConfig;
import io.quorate.node.RaftNode;
import io.quorate.server.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A client that has only a tunnel first asks for member 1, which may have no log. */
@Tag("ci")
@Timeout(240)
class TunnelToEmptyMembersTest {
    private final List<Integer> ports = FreePorts.find(3);
    private final List<RaftNode> nodes = new ArrayList<>();

    @TempDir
    private Path home;

    @AfterEach
    void stop() {
        CloseHelper.closeAll(nodes);
    }

    private String address(final int id) {
        return "127.0.0.1:" + ports.get(id - 1);
    }

    private void launch(final int id, final String more, final int... members) throws IOException {
        final StringBuilder text =
                new StringBuilder("cluster.id = 5\ntransport = tcp\nstorage = memory\n" + more);
        for (final int member : members) {
            text.append("\nmember.").append(member).append(" = ").append(address(member));
        }
        final Path file = Files.writeString(home.resolve(id + ".properties"), text);
        nodes.add(RaftNode.launch(ClusterConfig.load(file).node(id).build(), Coordinator.create()));
    }

    private Path tunnelTo(final int id, final String more) throws IOException {
        return Files.writeString(home.resolve("tunnel.properties"), "cluster.id = 5\n" + more
                + "\ntransport.tcp.connect = 127.0.0.1:" + (ports.get(id - 1) + 1000));
    }

    private static void assertSucceeds(final Path file, final String words) {
        final Run run = Run.client(file, words + " --timeout 1m");
        assertEquals(ExitCode.OK, run.code(), run.toString());
    }

    @Test
    void aMemberThatWaitsToBeAddedLeadsToTheOthers() throws IOException {
        launch(2, "", 2);
        launch(1, "join = true", 1, 2);
        final Path tunnel = tunnelTo(1, "");

        assertSucceeds(tunnel, "put greeting hello");
        assertSucceeds(tunnel, "members add 1 " + address(1));
    }

    @Test
    void aClusterIsFoundedThroughATunnel() throws IOException {
        launch(1, "", 1, 2, 3);
        launch(2, "", 1, 2, 3);
        final Path tunnel = tunnelTo(2, "");

        Eventually.until("the founding",
                () -> Run.client(tunnel, "found --without 3").code() == ExitCode.OK);
        assertSucceeds(tunnel, "put greeting hello");
    }

    @Test
    void aTunnelAndAnAeronClientContradictEachOther() throws IOException {
        final Run run = Run.client(tunnelTo(1, "transport.client = aeron-udp"), "get greeting");

        assertEquals(2, run.code());
        assertTrue(run.err().contains("contradicts transport.tcp.connect"), run.err());
    }
}
