package io.quorate.benchmarks.rig;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
@Timeout(120)
class ProducerThreadsTest {
    @ParameterizedTest
    @ValueSource(strings = {"inline", "thread-per-node"})
    void theLeaderAppliesOnceWhatEachOfThemWasToldIsCommitted(final String threading) {
        try (ClusterRig rig = Rigs.launch("threading", threading,
                "election-timeout", "1s..2s")) {
            final ProducerThreads producers = new ProducerThreads(rig, 3, 48);
            producers.awaitCompleted(3_000);
            producers.close();

            rig.verify();
            final long inDoubt = rig.leader().history().applied() - producers.completed();
            assertTrue(inDoubt >= 0 && inDoubt <= producers.repeated(), inDoubt + " more than was"
                    + " completed, " + producers.repeated() + " offered again");
        }
    }

    @Test
    void eachOfThemNeedsACommandOfTheWindow() {
        try (ClusterRig rig = Rigs.launch()) {
            assertThrows(IllegalArgumentException.class, () -> new ProducerThreads(rig, 3, 2));
        }
    }
}
