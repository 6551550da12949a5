package io.quorate.benchmarks.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.input.SettingsInForce;
import io.quorate.node.AdmissionLimits;
import io.quorate.node.Breaker;
import io.quorate.node.NodeConfig;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class BreakersTest {
    private static final String HEAP = SettingsInForce.defaults("breaker.heap").get("breaker.heap");

    private static AdmissionLimits limits(final String... params) {
        try (RigResources parts =
                new RigResources(Rigs.config(params), RigCustomizer.BARE)) {
            return parts.ingress().admission();
        }
    }

    @Test
    void oneSettingTurnsAllOnWithTheLimitsOfANode() {
        final NodeConfig node = NodeConfig.builder().cluster(1).self(1)
                .member(1, "127.0.0.1:9001").directory(Path.of("unused")).build();

        assertEquals(node.ingress().admission(), limits("breaker.heap", HEAP));
        assertEquals(AdmissionLimits.off(), limits());
    }

    @Test
    void aMemberThatHasThemLooksAtTheHeap() {
        try (ClusterRig rig = Rigs.launch("breaker.heap", HEAP)) {
            assertTrue(rig.awaitLeader().counter(Breaker.HEAP.used()) > 0);
        }
    }
}
