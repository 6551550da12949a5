package io.quorate.tools.endure;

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
class EnduranceRunTest {
    private final List<String> lines = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory;

    @Test
    void aKillALostDiskAndARestoredCopyTakeNothingThatWasAcknowledged() {
        final EnduranceRun endurance =
                new EnduranceRun(new EnduranceRun.Plan(Duration.ofMinutes(20), 3, 7,
                        "mapped", "10s..15s", Duration.ofMinutes(5), directory), lines::add);

        assertTrue(endurance.run(), () -> String.join("\n", lines));

        for (final Fault strike : EnduranceRun.FAULTS) {
            assertTrue(lines.stream().anyMatch(line ->
                    line.matches(strike.label() + " +1 .*")), () -> String.join("\n", lines));
        }
    }
}
