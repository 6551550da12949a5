package io.quorate.benchmarks.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.benchmarks.load.RecordedOpenLoop.ShortestLatencyTrend;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ShortestLatencyTrendTest {
    @Test
    void batchesOfVaryingLengthShowNoRise() {
        final Random random = new Random(1);
        final ShortestLatencyTrend trend = new ShortestLatencyTrend();
        for (int interval = 0; interval < 200; interval++) {
            trend.reset();
            int waited = 1;                              // one command comes in each unit of time
            for (int batch = 0; batch < 20; batch++) {
                final int length = random.nextInt(50, 150);
                trend.onAnswers(waited, waited + length, length);
                waited = length;
            }

            assertEquals(0, trend.riseNs(1), "interval " + interval);
        }
    }
}
