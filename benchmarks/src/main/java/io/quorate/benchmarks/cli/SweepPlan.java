package io.quorate.benchmarks.cli;

import io.quorate.results.compare.RunNotes;
import io.quorate.results.election.ElectionTimes;
import io.quorate.results.election.LeaderChecks;
import io.quorate.results.run.InterruptedRun;
import io.quorate.results.run.RecordedRun;
import io.quorate.results.stats.Quantiles.Quantile;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The one run that measures points of a grid on this machine, with their forks interleaved.
 *
 * @param commandLine what was typed, by which an interrupted run is found again
 */
record SweepPlan(List<SweepPoint> points, ElectionCount count, long seed, Duration budget,
        List<String> commandLine) {
    private static final double RESTART_SECONDS = 0.25;
    private static final int ROUND_TRIPS = 10;           // of a trial, with the catching up

    /**
     * Returns the plan of the first points that fit the budget; the very first always does. It
     * reads no clock, so that an interrupted command makes the same plan again.
     */
    SweepPlan withinBudget() {
        double seconds = 0;
        int fitting = 0;
        for (final SweepPoint point : points) {
            seconds += count.forks()
                    * (BenchmarkCase.START_SECONDS + count.perFork() * trialSeconds(point));
            fitting += fitting == 0 || seconds <= budget.toSeconds() ? 1 : 0;
        }
        return new SweepPlan(points.subList(0, fitting), count, seed, budget, commandLine);
    }

    private static double trialSeconds(final SweepPoint point) {
        final LeaderChecks checks = point.checks();
        final double detectMs = checks.isOn() ? checks.suspicionMs() + checks.intervalMs()
                : (point.timeoutMinMs() + point.timeoutMaxMs()) / 2.0;
        return RESTART_SECONDS + (3 * point.heartbeatMs() + detectMs
                + ROUND_TRIPS * point.network().longestRoundTripMs(point.nodes())) / 1000;
    }

    /**
     * Returns the plan for the runner. Its name depends on the points, because forks are resumed
     * by their numbers, and the same command may lack other cells the next time.
     */
    MeasurementPlan forks() {
        final String name = "sweep-" + Integer.toHexString(points.toString().hashCode());
        return new MeasurementPlan(commandLine, MeasurementPlan.of(name, commandLine,
                points.stream().map(this::stage).toList()).sides(), seed, budget);
    }

    private JmhStage stage(final SweepPoint point) {
        final Map<String, List<String>> params = new TreeMap<>(Map.of("seed", List.of("" + seed)));
        point.params().forEach((name, value) -> params.put(name, List.of(value)));
        final JmhStage stage = new JmhStage(point.toString(), point.benchmark(), params,
                count.forks(), 0, count.perFork(), trialSeconds(point));
        BenchmarkCatalogue.check(stage.cases());
        return stage;
    }

    /**
     * Runs the forks, or those that an interrupted run left; returns the times of each point.
     *
     * @param onNote is told what limits them, such as a fork that failed and was repeated
     */
    List<ElectionTimes> run(final Consumer<String> onNote) {
        final MeasurementPlan plan = forks();
        final MeasurementPlan.Side side = plan.sides().get(0);
        final boolean isResumed = InterruptedRun.newest(RunRecorder.results(), side.name(),
                commandLine, side.starter().git())
                .filter(run -> PlanRunner.hasSameCode(side, run.path())).isPresent();
        final RecordedRun run = RecordedRun.open(PlanRunner.record(plan, isResumed).get(0));
        RunNotes.of(run).forEach(onNote);
        return points.stream().map(point -> times(point, run)).toList();
    }

    private static ElectionTimes times(final SweepPoint point, final RecordedRun run) {
        return run.series().stream().filter(series -> series.metric().name().equals("election")
                && series.benchmark().contains(point.benchmark())
                && series.params().entrySet().containsAll(point.params().entrySet()))
                .findFirst().map(ElectionTimes::of).orElseThrow(() ->
                        new IllegalStateException(run.path() + " has no election of " + point));
    }

    /**
     * The elections of one cell, divided into forks of equal length. In virtual time a fork is a
     * cluster with a seed of its own.
     *
     * @param asked how many elections the user asked for; 1 or more
     */
    record ElectionCount(int asked) {
        private static final int FORKS_MAX = 5;

        int forks() {
            return (int) Math.min(FORKS_MAX, (asked - 1) / Quantile.needed(0.5) + 1);
        }

        int perFork() {
            return (asked - 1) / forks() + 1;
        }

        /** Says so if the number that {@code option} gave is rounded up, or too small. */
        Optional<String> note(final String option) {
            if (forks() == 1) {
                return Optional.of(option + " " + asked + " is too few: a median needs "
                        + Quantile.needed(0.5) + " elections, and its interval more");
            }
            return asked % forks() == 0 ? Optional.empty() : Optional.of(option + " " + asked
                    + " is rounded up to " + forks() + " forks of " + perFork() + " elections");
        }
    }
}
