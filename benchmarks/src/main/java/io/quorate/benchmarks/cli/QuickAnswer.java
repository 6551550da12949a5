package io.quorate.benchmarks.cli;

import io.quorate.results.run.Figure;
import io.quorate.results.run.Parameters;
import io.quorate.results.run.Quantity;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.run.RunView;
import io.quorate.results.run.Series;
import io.quorate.results.stats.FigureFormat;
import io.quorate.results.stats.Interval;
import io.quorate.results.view.Figures;
import io.quorate.results.view.Pivot;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table and the conclusions of {@code quorate quick}. */
final class QuickAnswer {
    private static final String FAILOVER = "failover";
    private static final String COMMITS = "throughput";
    /** A wider interval around no change does not show that checks are cheap. */
    private static final double CHEAP = 0.8;

    private final RecordedRun run;
    private final List<Figure> figures;

    private QuickAnswer(final RecordedRun run) {
        this.run = run;
        figures = Figures.of(List.of(run)).stream().filter(Figure::isMain).toList();
    }

    /** Arranges the figures in one table that fits a terminal. */
    static Pivot pivot(final RecordedRun run) {
        final List<Figure> all = Figures.of(List.of(run));
        return new Pivot(all, new RunView(null, List.of(), Stream.of("election", FAILOVER, COMMITS)
                .filter(name -> all.stream().anyMatch(each -> each.isCalled(name))).toList(),
                List.of()));
    }

    /** Returns the conclusions, or why there are none. */
    static List<String> sentences(final RecordedRun run) {
        final QuickAnswer answer = new QuickAnswer(run);
        return run.busyForks().map(why -> List.of("No conclusion: " + why + ". Run it again when"
                + " the machine is idle.")).orElseGet(() -> List.of(
                        answer.failovers("With a fixed timeout", Set.of()),
                        answer.failovers("With a timeout of 5..10 heartbeats",
                                Set.of(Parameters.TIMEOUT)),
                        answer.failovers("With a check in each heartbeat",
                                Set.of(Parameters.CHECK_INTERVAL, Parameters.CHECK_TIMEOUT)),
                        run.coldForks().map(why -> "No conclusion on commits: " + why + ".")
                                .orElseGet(answer::costOfChecks)));
    }

    private List<Figure> curve(final String metric, final Set<String> rules) {
        return figures.stream().filter(each -> each.label().equals(metric)
                && each.rules().keySet().equals(rules)).sorted(Comparator.comparingDouble(
                        each -> Quantity.millis(each.params().get(Parameters.HEARTBEAT))))
                .toList();
    }

    private String failovers(final String condition, final Set<String> rules) {
        final List<Figure> curve = curve(FAILOVER, rules);
        if (curve.size() < 2) {
            return condition + ", the machine's pauses spoilt too many trials for a conclusion.";
        }
        final String needless = curve("needless elections", rules).stream()
                .filter(each -> each.value().estimate() > 0)
                .map(each -> each.params().get(Parameters.HEARTBEAT))
                .collect(Collectors.joining(" and "));
        return condition + ", a failover takes " + at(curve.getLast()) + ", and "
                + at(curve.getFirst()) + "."
                + (needless.isEmpty() ? "" : " Healthy leaders were deposed at " + needless + ".");
    }

    private static String at(final Figure time) {
        return Math.round(time.value().estimate() / 1e6) + " ms at "
                + time.params().get(Parameters.HEARTBEAT);
    }

    private String costOfChecks() {
        final String heartbeat =
                curve(COMMITS, Set.of()).getFirst().params().get(Parameters.HEARTBEAT);
        final Map<Boolean, List<Series>> byChecks = run.series().stream()
                .filter(each -> each.metric().name().equals(COMMITS)
                        && each.params().get(Parameters.HEARTBEAT).equals(heartbeat))
                .collect(Collectors.partitioningBy(
                        each -> each.params().containsKey(Parameters.CHECK_TIMEOUT)));
        final Interval ratio = byChecks.get(true).getFirst()
                .relativeTo(byChecks.get(false).getFirst(), 0.5).interval();
        return ratio.contains(1) && ratio.low() < CHEAP
                ? "Commits varied too much between forks to tell what checks cost."
                : "Checks every " + heartbeat + " leave "
                        + FigureFormat.of(ratio.dividedBy(0.01)) + " % of the commits.";
    }
}
