package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.ForkSeed;
import io.quorate.benchmarks.cli.SweepPlan.ElectionCount;
import io.quorate.benchmarks.virtual.VirtualElectionRunner;
import io.quorate.benchmarks.virtual.VirtualElectionRunner.VirtualElectionResult;
import io.quorate.results.election.ElectionTimes;
import io.quorate.results.election.HostPauseLog;
import io.quorate.results.election.SpuriousElectionEstimate;
import io.quorate.results.election.SweepCell;
import io.quorate.results.page.Sweep;
import io.quorate.results.stats.Interval;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Measures points of a grid, in virtual time or on this machine, and how often this host's pauses
 * would depose a healthy leader with them.
 *
 * @param isSimulated whether elections are those of virtual time
 * @param count       how many to measure for each point
 * @param seed        of all chance
 * @param pauses      by which needless elections are counted
 * @param commandLine what was typed, for the records of real elections
 */
record GridMeasurement(boolean isSimulated, ElectionCount count, long seed, HostPauseLog pauses,
        List<String> commandLine) {
    /** Raise it when cells are measured in another way, so that older ones are not reused. */
    static final String METHOD = "method=3";
    private static final ElectionCount SIMULATED_BESIDE = new ElectionCount(500);

    /** Returns the cell of {@code point}, if the sweep has one with these conditions. */
    Optional<SweepCell> find(final Sweep sweep, final SweepPoint point) {
        final String mode = mode(point);
        return sweep.cells().stream().filter(cell -> cell.mode().equals(mode) && point.isOf(cell))
                .findFirst();
    }

    private String mode(final SweepPoint point) {
        return SweepCell.mode(isSimulated, point.rate(), "elections=" + count.asked(),
                "seed=" + seed, "bursts=" + pauses.id(), METHOD);
    }

    /** Whether a budget ended the run before the cell had all its forks. */
    boolean isCutShort(final SweepCell cell) {
        return cell.times().forks() < count.forks();
    }

    /** Returns the points that have no cell, and after them those whose cell was cut short. */
    List<SweepPoint> unfinished(final Sweep sweep, final List<SweepPoint> points) {
        return points.stream()
                .filter(point -> find(sweep, point).map(this::isCutShort).orElse(true))
                .sorted(Comparator.comparing(point -> find(sweep, point).isPresent())).toList();
    }

    /** Measures the first point, and as many more as the budget allows; none if that is 0. */
    void measure(final List<SweepPoint> points, final Duration budget, final Sweep sweep) {
        if (points.isEmpty() || budget.isZero()) {
            return;
        }
        if (isSimulated) {
            simulate(points, budget, sweep::add);
        } else {
            run(new SweepPlan(points, count, seed, budget, commandLine).withinBudget(), sweep);
        }
    }

    private void simulate(final List<SweepPoint> points, final Duration budget,
            final Consumer<SweepCell> onCell) {
        final long startNs = System.nanoTime();
        for (final SweepPoint point : points) {
            final ElectionTimes times = virtual(point, count, seed);
            onCell.accept(cell(point, times, times.p50()));
            if (System.nanoTime() - startNs > budget.toNanos()) {
                return;
            }
        }
    }

    /** Simulates first, because an interrupt between the run's end and its cells would lose it. */
    private void run(final SweepPlan plan, final Sweep sweep) {
        final List<Interval> medians = plan.points().stream()
                .map(point -> virtual(point, SIMULATED_BESIDE, seed).p50()).toList();
        final List<ElectionTimes> times = plan.run(sweep::addNote);
        for (int i = 0; i < times.size(); i++) {
            sweep.add(cell(plan.points().get(i), times.get(i), medians.get(i)));
        }
    }

    /** Measures a point in virtual time, with a cluster and a seed for each fork. */
    static ElectionTimes virtual(final SweepPoint point, final ElectionCount count,
            final long seed) {
        return ElectionTimes.ofForks(IntStream.rangeClosed(1, count.forks()).parallel()
                .mapToObj(fork -> VirtualElectionRunner
                        .run(point.virtual().seed(ForkSeed.of(seed, fork)), count.perFork())
                        .stream().mapToDouble(VirtualElectionResult::electionNs).toArray())
                .toList());
    }

    private SweepCell cell(final SweepPoint point, final ElectionTimes times,
            final Interval simP50Ms) {
        final SpuriousElectionEstimate needless =
                SpuriousElectionEstimate.of(pauses, point.tolerance())
                        .plus(point.deposedByLossPerHour());
        return new SweepCell(mode(point), point.nodes(), point.heartbeatMs(), point.timeoutMinMs(),
                point.timeoutMaxMs(), point.checks(), times, simP50Ms, needless.seen(),
                needless.hours(), needless.atMost());
    }
}
