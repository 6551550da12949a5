package io.quorate.benchmarks.remote;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.server.NearbyCluster;
import io.quorate.server.client.RemoteCluster;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What would make the figure of a running cluster that of another set-up. */
@Tag("ci")
class RunningClusterChecksTest {
    @Test
    void aMissingLeaseAndAMissingMemberAreErrors(@TempDir final Path directory) throws IOException {
        try (NearbyCluster nearby = new NearbyCluster(directory)) {
            final RemoteCluster cluster = ClientBenchmarkBase.cluster(nearby.file().toString());
            ClientBenchmarkBase.requireAllMembers(cluster);

            assertTrue(assertThrows(IllegalStateException.class,
                    () -> GetLoadTarget.requireLease(cluster)).getMessage().contains("no lease"));

            nearby.node(3).close();
            assertTrue(assertThrows(IllegalStateException.class,
                    () -> ClientBenchmarkBase.requireAllMembers(cluster)).getMessage()
                    .startsWith("member 3 does not answer"));
        }
    }
}
