package io.quorate.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.results.host.Disturbance;
import io.quorate.results.run.Measure;
import io.quorate.results.run.RunFolder;
import io.quorate.results.run.RunPart;
import io.quorate.results.run.Runs;
import io.quorate.results.run.Timeline;
import io.quorate.results.run.Timeline.Moment;
import io.quorate.results.run.Trial;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TimelineTest {
    static final long MS = 1_000_000;
    /** A failover in which member 1 crashes and member 2 comes to lead. */
    static final List<Moment> MOMENTS = List.of(
            new Moment(-1, 1, "leads", 0, 0, 0), new Moment(-1, 2, "follows", 0, 0, 0),
            new Moment(-1, 3, "follows", 0, 0, 0), new Moment(-4 * MS, 2, "last-heard", 1, 1, 0),
            new Moment(-14 * MS, 3, "last-heard", 1, 1, 0), new Moment(0, 1, "crashes", 0, 0, 0),
            new Moment(60 * MS, 2, "suspects", 1, 0, 0),
            new Moment(61 * MS, 2, "stands", 2, 0, 0),
            new Moment(62 * MS, 2, "elected", 2, 2, 0),
            new Moment(63 * MS, 3, "hears-leader", 2, 2, 0),
            new Moment(5 * MS, 0, "request", 0, 0, 60 * MS));

    @TempDir
    private Path results;

    /** Two forks of 20 trials, all of them with a time line; the 3rd of the first was disturbed. */
    private Path run() {
        final RunFolder run = new Runs(results).start("timed");
        for (int fork = 0; fork < 2; fork++) {
            try (RunPart part = RunPart.in(run.path(), fork, 100 + fork)) {
                for (int i = 0; i < 20; i++) {
                    final Trial trial = Trial.of(Runs.FAILOVER, Map.of("nodes", "3"), i, 42)
                            .with(Measure.FAILOVER_NS, (70 + 2 * i + fork) * MS)
                            .with(Measure.DETECT_NS, 60 * MS);
                    part.record(fork == 0 && i == 2 ? trial.flagged(Disturbance.HICCUP) : trial);
                    part.record(Timeline.of(trial, MOMENTS));
                }
            }
        }
        run.finish();
        return run.path();
    }

    @Test
    void ofTheTrialsAtTheMedianThe99thAndTheEndAndOfDisturbedOnesTheTimeLineIsKept()
            throws Exception {
        final Path run = run();
        try (Stream<Path> files = Files.list(run.resolve("timelines"))) {
            assertEquals(List.of("failover-0000-002.csv", "failover-0001-009.csv",
                    "failover-0001-019.csv"), files.map(file -> file.getFileName().toString())
                            .sorted().toList());
        }
        final Timeline worst =
                Timeline.read(run.resolve("timelines").resolve("failover-0001-019.csv")).get(0);
        assertEquals(MOMENTS, worst.moments());
        assertEquals(Map.of("nodes", "3"), worst.params());
    }

    @Test
    void aLineThatAKilledForkLeftUnfinishedIsNoMoment() {
        final Path file = results.resolve("timelines.csv");
        Timeline.of(Trial.of("b", Map.of(), 0, 42), MOMENTS).append(file);
        Runs.overwrite(file, read(file) + "b,,0,1,12");

        assertEquals(1, Timeline.read(file).size());
        assertEquals(MOMENTS.size(), Timeline.read(file).get(0).moments().size());
    }

    private static String read(final Path file) {
        try {
            return Files.readString(file);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
