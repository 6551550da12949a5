package io.quorate.benchmarks.cli;

import io.quorate.benchmarks.virtual.ElectionStatistics;
import io.quorate.benchmarks.virtual.VirtualClusterSettings;
import io.quorate.results.HostPauseLog;
import io.quorate.results.Quantile;
import io.quorate.results.RecordedRun;
import io.quorate.results.Series;
import io.quorate.results.SpuriousElectionEstimate;
import io.quorate.results.SweepCell;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Measures heartbeats and election timeouts, in virtual time or on this machine, and how often
 * this host's pauses would depose a healthy leader with them.
 *
 * @param isSimulated whether elections are those of virtual time
 * @param elections   how many to measure
 * @param seed        of all chance
 * @param pauses      by which needless elections are counted
 * @param commandLine what was typed, for the records of real elections
 */
record GridMeasurement(boolean isSimulated, int elections, long seed, HostPauseLog pauses,
        List<String> commandLine) {
    private static final double DELAY_MS = 0.05;
    private static final double NANOS_PER_MILLI = 1e6;
    private static final int SIMULATED_BESIDE = 500;

    /** Returns the key of the cell that would be measured for {@code point}. */
    String key(final SweepGrid.Point point) {
        return cell(point, 0, Double.NaN, Double.NaN, Double.NaN, Double.NaN).key();
    }

    /**
     * Returns a text with the conditions under which a grid point is measured. Earlier versions
     * wrote {@code pauses=} where this one writes {@code bursts=}.
     */
    private String mode(final SweepGrid.Point point) {
        return SweepCell.mode(isSimulated, point.rate(), "elections=" + elections, "seed=" + seed,
                "bursts=" + pauses.id());
    }

    SweepCell measure(final SweepGrid.Point point) {
        return isSimulated ? simulated(point) : real(point);
    }

    /**
     * Returns the simulator's settings for a grid point. Commands count as heartbeats if they are
     * the more frequent.
     */
    private VirtualClusterSettings settings(final SweepGrid.Point point) {
        return VirtualClusterSettings.of(point.nodes(), point.timeoutMinMs(), point.timeoutMaxMs(),
                VirtualClusterSettings.Wire.of(DELAY_MS)).heartbeatMs(point.model().heartbeat())
                .seed(seed);
    }

    private SweepCell simulated(final SweepGrid.Point point) {
        final ElectionStatistics sample = ElectionStatistics.of(settings(point), elections);
        return cell(point, sample.n(), sample.median(),
                sample.n() >= Quantile.needed(0.99) ? sample.p99() : Double.NaN, sample.max(),
                sample.median());
    }

    private SweepCell cell(final SweepGrid.Point point, final long n, final double p50Ms,
            final double p99Ms, final double maxMs, final double simP50Ms) {
        final SpuriousElectionEstimate needless = SpuriousElectionEstimate.of(pauses,
                point.tolerance());
        return new SweepCell(mode(point), point.nodes(), point.heartbeatMs(), point.timeoutMinMs(),
                point.timeoutMaxMs(), n, p50Ms, p99Ms, maxMs, simP50Ms, needless.seen(),
                needless.hours(), needless.atMost());
    }

    private SweepCell real(final SweepGrid.Point point) {
        return measured(point, RecordedRun.open(PlanRunner.record(
                MeasurementPlan.of("sweep", commandLine, List.of(stage(point))), false).get(0)));
    }

    /** Elections if the point's command rate is 0, otherwise failovers under load. */
    private JmhStage stage(final SweepGrid.Point point) {
        final Map<String, List<String>> params = point.params();
        params.put("seed", List.of("" + seed));
        final int forks = IntStream.of(3, 4, 5, 2).filter(count -> elections % count == 0
                && elections / count >= Quantile.needed(0.5)).findFirst().orElse(1);
        return new JmhStage(point.toString(),
                point.rate() == 0 ? "ElectionLatencyBenchmark" : "FailoverTimeBenchmark",
                params, forks, 0, elections / forks, 0.4 + point.timeoutMaxMs() / 1000.0);
    }

    private SweepCell measured(final SweepGrid.Point point, final RecordedRun run) {
        final Series election = run.series().stream()
                .filter(series -> series.metric().name().equals("election")).findFirst()
                .orElseThrow(() -> new IllegalStateException(run.path() + " has no election"));
        return cell(point, election.observations().n(),
                election.observations().quantile(0.5) / NANOS_PER_MILLI,
                election.quantile(0.99).value().orElse(Double.NaN) / NANOS_PER_MILLI,
                election.observations().max() / NANOS_PER_MILLI,
                ElectionStatistics.of(settings(point), SIMULATED_BESIDE).median());
    }
}
