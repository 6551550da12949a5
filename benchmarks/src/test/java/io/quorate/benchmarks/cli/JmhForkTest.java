package io.quorate.benchmarks.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.benchmarks.noise.NoiseProfiler;
import java.util.List;
import org.junit.jupiter.api.Test;

class JmhForkTest {
    @Test
    void aProfilerThatTheUserNamesIsNotAddedASecondTime() {
        assertEquals(List.of(NoiseProfiler.class.getName()),
                JmhFork.missingProfilers(JmhLauncher.parse("-prof", "latency")));
    }
}
