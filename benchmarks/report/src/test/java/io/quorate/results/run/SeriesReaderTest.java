package io.quorate.results.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.results.host.Disturbance;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SeriesReaderTest {
    @TempDir
    private Path results;

    @ParameterizedTest
    @ValueSource(ints = {245, 246, 250, 400})
    void logsWithNamesOfAnyLengthKeepTheirParametersAndStayApart(final int length) {
        final String padding = "x".repeat(length - "commit_dir=_window=1".length());
        final RunFolder run = new Runs(results).start("run");
        try (RunPart part = RunPart.in(run.path(), 0, 100)) {
            for (int window = 1; window <= 2; window++) {
                final String name = "commit_dir=" + padding + "_window=" + window;
                final Histogram latency = new Histogram(3);
                latency.recordValue(100L * window);
                part.record(name, "", latency);
                part.record(IterationNoise.of(Runs.COMMIT,
                        Map.of("dir", padding, "window", "" + window), 0, false, name,
                        new Disturbance(1, Map.of(), 0, 0, 0, 0)));
            }
        }
        run.finish();

        assertEquals(Map.of(Map.of("dir", padding, "window", "1"), 100.0,
                Map.of("dir", padding, "window", "2"), 200.0),
                SeriesReader.readLatencyLogs(run.path(), null).stream().collect(
                        Collectors.toMap(Series::params, series -> series.observations().max())));
    }
}
