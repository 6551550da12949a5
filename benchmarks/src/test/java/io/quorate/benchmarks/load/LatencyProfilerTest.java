package io.quorate.benchmarks.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class LatencyProfilerTest {
    @Test
    void whatALoopRecordsAfterItsIntervalIsNotShown() {
        final Histogram latencyNs = new Histogram(3);
        latencyNs.recordValue(1000);
        LatencyProfiler.show(latencyNs, 0);

        latencyNs.recordValue(50_000_000);

        assertEquals(List.of(1.0, 1.0, 1.0, 1.0), new LatencyProfiler()
                .afterIteration(null, null, null).stream().map(each -> each.getScore()).toList());
    }
}
