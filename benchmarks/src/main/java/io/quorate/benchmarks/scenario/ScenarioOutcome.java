package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.cluster.ClusterUnderTest;
import io.quorate.benchmarks.rig.ElectionEvent;
import io.quorate.benchmarks.trial.ElectionPhases;
import io.quorate.results.Measure;
import io.quorate.results.Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The outcome of one run of a scenario.
 *
 * @param isGood     whether all was as expected
 * @param lines      the whole of it, for people
 * @param failoverNs from the first fault until a write that was issued after it was acknowledged,
 *                   with shards by each that the struck member led; -1 if that never happened
 * @param elections  leaders that were elected
 * @param phases     of the election that it brought about; null if it brought none, or one of which
 *                   not all was seen before that write was acknowledged
 * @param streamEndNs from the first fault until a survivor heard the stream from a process that it
 *                   ended come to its end, before anybody suspected its leader; -1 if none did
 */
public record ScenarioOutcome(boolean isGood, List<String> lines, long failoverNs, int elections,
        ElectionPhases phases, long streamEndNs) {
    /** Keeps a copy. */
    public ScenarioOutcome {
        lines = List.copyOf(lines);
    }

    /** Adds the measured times to a trial, and marks it as failed if an expectation was not met. */
    public Trial addTo(final Trial trial) {
        if (!isGood) {
            return trial.flagged(Trial.FAILED);
        }
        if (phases == null) {
            return failoverNs < 0 || elections == 0 ? trial
                    : trial.with(Measure.FAILOVER_NS, failoverNs);
        }
        final Trial told = phases.addTo(trial).with(Measure.FAILOVER_NS, failoverNs)
                .with(Measure.CLIENT_NS,
                        failoverNs - (phases.establishedNs() - phases.faultNs()));
        return streamEndNs < 0 ? told : told.with(Measure.STREAM_END_NS, streamEndNs);
    }

    /** The phases of the election that the first fault caused; null if there was none. */
    private static ElectionPhases phases(final EventLog timeLine, final ClientImpact impact,
            final long faultNs) {
        final List<ElectionEvent> after = timeLine.eventsSince(faultNs);
        final long endNs = faultNs + impact.failoverNs();
        return impact.failoverNs() >= 0 && ElectionPhases.areWhole(after, endNs)
                ? ElectionPhases.of(after, faultNs, endNs) : null;
    }

    /**
     * Returns the time from the fault to the end of a stream; -1 if none ended before the leader
     * was suspected, as a later end did not cause the suspicion.
     */
    private static long streamEndNs(final EventLog timeLine, final ElectionPhases phases,
            final long faultNs) {
        final long endNs = timeLine.streamEndNs(faultNs);
        return endNs == -1 || phases == null || endNs - phases.suspectedNs() > 0 ? -1
                : endNs - faultNs;
    }

    private ScenarioOutcome withPhases() {
        final List<String> all = new ArrayList<>(lines);
        all.add("");
        all.add("failover");
        FailoverTimesReport.course(this).forEach(line -> all.add("  " + line));
        return new ScenarioOutcome(isGood, all, failoverNs, elections, phases, streamEndNs);
    }

    static ScenarioOutcome of(final Scenario scenario, final ClusterUnderTest cluster,
            final EventLog timeLine, final ClientImpact impact, final ShardImpact shards,
            final ExpectationCheck review, final long faultNs) {
        final List<String> lines = new ArrayList<>();
        lines.add(scenario.name() + ": " + scenario.title());
        lines.add(scenario.nodes() + " voters"
                + (scenario.observers() == 0 ? "" : ", " + scenario.observers() + " observers")
                + (shards == null ? "" : ", " + scenario.shards() + " shards")
                + ", " + scenario.load().perSecond() + " writes/s, in " + cluster.label());
        lines.add("");
        lines.add("time line");
        timeLine.entries().forEach(entry -> lines.add(
                String.format(Locale.ROOT, "  t+%9.1f ms  %s", entry.atNs() / 1e6, entry.what())));
        lines.add("");
        lines.add("clients");
        impact.lines().forEach(line -> lines.add("  " + line));
        lines.add("");
        if (shards != null) {
            lines.add("shards, of which a struck member led those that are touched");
            shards.lines().forEach(line -> lines.add("  " + line));
            lines.add("");
        }
        lines.add("verdict: " + (review.isGood() ? "as expected" : "NOT as expected"));
        review.findings().forEach(finding -> lines.add("  " + finding));
        final ElectionPhases phases = phases(timeLine, impact, faultNs);
        final ScenarioOutcome outcome = new ScenarioOutcome(review.isGood(), lines,
                shards == null ? impact.failoverNs() : shards.failoverNs(),
                timeLine.elections(), phases, streamEndNs(timeLine, phases, faultNs));
        return phases == null || !review.isGood() ? outcome : outcome.withPhases();
    }
}
