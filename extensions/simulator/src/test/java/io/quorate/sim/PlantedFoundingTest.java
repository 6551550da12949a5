package io.quorate.sim;

import io.quorate.internal.raft.PlantedRaft;
import io.quorate.internal.sim.cluster.SimulatedNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Bugs by which empty members found a second cluster. */
@Tag("ci")
class PlantedFoundingTest {
    /**
     * Empty members found a cluster although some listed members have not answered. The seed
     * decides alone whether a standalone member is grown.
     */
    @Test
    void emptyMembersThatFoundAClusterWithoutTheSilentAreFound(final TestInfo test) {
        new BugHunt(test).assertFound("I[1347] .*", new MessageForger() {
            @Override
            void onCycle(final SimulatedNode node) {
                PlantedRaft.foundsWithoutTheSilent(node.raft());
            }
        });
    }
}
