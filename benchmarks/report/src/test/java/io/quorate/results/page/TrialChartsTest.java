package io.quorate.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.results.run.Measure;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunFolder;
import io.quorate.results.run.RunPart;
import io.quorate.results.run.Runs;
import io.quorate.results.run.Trial;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrialChartsTest {
    private static final long MS = 1_000_000;
    @TempDir
    private Path results;

    /** A run of 20 trials of 70 ms, each with one more measure. */
    private ReportChart chart(final String id, final Measure besides, final long value) {
        final RunFolder run = new Runs(results).start("run");
        try (RunPart part = RunPart.in(run.path(), 0, 100)) {
            for (int i = 0; i < 20; i++) {
                part.record(Trial.of(Runs.FAILOVER, Map.of("nodes", "3"), i, 42)
                        .with(Measure.FAILOVER_NS, 70 * MS).with(Measure.DETECT_NS, 64 * MS)
                        .with(Measure.CLIENT_NS, 6 * MS).with(besides, value));
            }
        }
        run.finish();
        return new TrialCharts(List.of(RecordedRun.open(run.path()))).all().stream()
                .filter(figure -> figure.id().equals(id)).findFirst().orElseThrow();
    }

    private Map<?, ?> figure(final String id, final Measure besides, final long value) {
        return chart(id, besides, value).data();
    }

    private static Map<?, ?> first(final Object all) {
        return (Map<?, ?>) ((List<?>) all).get(0);
    }

    @Test
    void drainFollowsAfterThePhasesThatAddUpToTheTime() {
        final Map<?, ?> phases = figure("phases", Measure.DRAIN_NS, 3 * MS);
        assertEquals(List.of("detect", "client", "drain"), phases.get("phases"));
        assertEquals(List.of(64.0, 6.0, 3.0),
                first(phases.get("bars")).get("values"));
    }

    @Test
    void aCaptionExplainsNoCurveThatIsNotDrawn() {
        assertEquals("One point for each trial, larger where more than one round of votes was"
                + " needed.", chart("distribution", Measure.ROUNDS, 1).note());
    }

    @Test
    void aPhaseThatWasNotMeasuredIsLeftOut() {
        final Map<?, ?> phases = figure("phases", Measure.ROUNDS, 1);
        assertEquals(List.of("detect", "client"), phases.get("phases"));
        assertEquals(List.of(64.0, 6.0),
                first(phases.get("bars")).get("values"));
    }

    @Test
    void theCourseOfATrialShowsTheWinnersLastMessageFromTheOldLeader() {
        final Map<?, ?> course = figure("course", Measure.LAST_HEARD_NS, -4 * MS);
        assertEquals(-4.0, first(course.get("trials")).get("last_heard"));
    }

    @Test
    void trialsThatHaveATimeAloneGetNoFigureOfPhasesOrOfTheirCourse() {
        assertNoPhasesAreDrawn(UnaryOperator.identity());
    }

    @Test
    void phasesThatDoNotAddUpToTheTimeAreNotDrawn() {
        assertNoPhasesAreDrawn(
                trial -> trial.with(Measure.VOTE_NS, MS).with(Measure.ESTABLISH_NS, MS));
    }

    private void assertNoPhasesAreDrawn(final UnaryOperator<Trial> withPhases) {
        final RunFolder run = new Runs(results).start("peers");
        try (RunPart part = RunPart.in(run.path(), 0, 100)) {
            for (int i = 0; i < 20; i++) {
                part.record(withPhases.apply(Trial.of(Runs.FAILOVER, Map.of(), i, 42)
                        .with(Measure.FAILOVER_NS, 70 * MS)));
            }
        }
        run.finish();

        assertEquals(List.of("distribution", "order"),
                new TrialCharts(List.of(RecordedRun.open(run.path()))).all().stream()
                        .map(ReportChart::id).toList());
    }
}
