package io.quorate.benchmarks.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.Member;
import io.quorate.benchmarks.rig.RigConfig;
import io.quorate.results.run.Measure;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
@Timeout(240)
class VoterReplacementTrialTest {
    @TempDir
    private Path directory;

    @Execution(ExecutionMode.CONCURRENT)
    @ParameterizedTest
    @ValueSource(strings = {"loopback", "aeron-udp"})
    void allMembersAreReplacedAndNothingAcknowledgedIsLost(final String transport) {
        final RigConfig config = RigConfig.of(Map.of("transport", transport, "storage", "memory",
                "durability", "memory", "election-timeout", "5s..6s", "spares", "3", "dir",
                directory.toString()));
        try (ClusterRig rig = ClusterRig.launch(config)) {
            final VoterReplacementTrial replacement = new VoterReplacementTrial(rig, 500, 7);
            for (int i = 0; i < 3; i++) {
                replacement.prepare();
                replacement.perform();
                assertTrue(replacement.recover().times().containsKey(Measure.CHANGE_NS));
                assertEquals(i % 2 == 0 ? 0 : 3, rig.members().stream().limit(3)
                        .map(Member::id).filter(rig.awaitLeader()::isInConfiguration).count());
            }
        }
    }
}
