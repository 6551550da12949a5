package io.quorate.benchmarks.rig;

import io.quorate.benchmarks.cluster.Fault;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
@Timeout(120)
class MemberFaultsTest {
    @ParameterizedTest
    @ValueSource(strings = {"inline", "thread-per-node"})
    void aLeaderWhoseDiskStallsIsReplaced(final String threading) {
        final RigConfig config = Rigs.config("storage", "mapped",
                "durability", "page-cache", "threading", threading,
                "election-timeout", "1s..1500ms");
        try (ClusterRig rig =
                ClusterRig.launch(config, RigCustomizer.forFault(Fault.DISK_STALL))) {
            final Member leader = rig.awaitLeader();

            rig.strike(leader.id(), Fault.DISK_STALL);
            rig.await("another leader", () -> rig.leader() != null && rig.leader() != leader);

            rig.mend(leader.id(), Fault.DISK_STALL);
            rig.verify();
        }
    }
}
