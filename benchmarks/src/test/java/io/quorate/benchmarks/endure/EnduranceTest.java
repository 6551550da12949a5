package io.quorate.benchmarks.endure;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.benchmarks.cluster.Fault;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(1800)
@Tag("long")
class EnduranceTest {
    private final List<String> lines = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory;

    @Test
    void aKillALostDiskAndARestoredCopyTakeNothingThatWasAcknowledged() {
        final Endurance endurance = new Endurance(new Endurance.Plan(Duration.ofMinutes(20), 3, 7,
                "mapped", "10s..15s", Duration.ofMinutes(5), directory), lines::add);

        assertTrue(endurance.run(), () -> String.join("\n", lines));

        for (final Fault strike : Endurance.FAULTS) {
            assertTrue(lines.stream().anyMatch(line ->
                    line.matches(strike.label() + " +1 .*")), () -> String.join("\n", lines));
        }
    }
}
