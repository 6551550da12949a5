package io.quorate.benchmarks.trial;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.Rigs;
import io.quorate.benchmarks.rig.SafetyViolation;
import org.junit.jupiter.api.Test;

class OpenLoopClientTest {
    @Test
    void aLostCommandIsFoundEvenIfNobodyLeadsWhenTheCheckBegins() {
        try (ClusterRig rig = Rigs.launch()) {
            final OpenLoopClient client = new OpenLoopClient(rig, 100);
            client.acknowledge(777, 1);
            rig.crash(rig.awaitLeader());

            assertThrows(SafetyViolation.class, client::verify);
        }
    }
}
