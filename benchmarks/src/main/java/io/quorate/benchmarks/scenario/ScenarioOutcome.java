package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.cluster.ClusterUnderTest;
import io.quorate.benchmarks.rig.ElectionEvent;
import io.quorate.benchmarks.scenario.ScenarioExpectations.Finding;
import io.quorate.benchmarks.trial.ElectionPhases;
import io.quorate.results.run.Measure;
import io.quorate.results.run.Trial;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The outcome of one run of a scenario.
 *
 * @param isGood     whether all was as expected
 * @param lines      the whole of it, for people
 * @param failoverNs from the first step until a new leader acknowledged a later write, in the
 *                   slowest shard that a struck member led; -1 if that never happened, or another
 *                   step came before the election
 * @param elections  leaders that were elected
 * @param times      of the failover, and of its phases if all were seen; empty if there was no
 *                   failover, or the run is not good
 */
public record ScenarioOutcome(boolean isGood, List<String> lines, long failoverNs, long elections,
        Map<Measure, Long> times) {
    /** Adds the measured times to a trial, and marks it as failed if an expectation was not met. */
    public Trial addTo(final Trial trial) {
        return isGood ? trial.with(times) : trial.flagged(Trial.FAILED);
    }

    static ScenarioOutcome of(final Scenario scenario, final ClusterUnderTest cluster,
            final Observations seen) {
        final boolean hasShards = scenario.shards() > 1;
        final List<Finding> findings = scenario.expected().check(seen);
        final boolean isGood = findings.stream().allMatch(Finding::isGood);
        final long failoverNs = seen.touched().hasFailedOver() && !seen.touched().isAmbiguous()
                ? seen.touched().failoverNs() : -1;
        final List<String> lines = new ArrayList<>();
        lines.add(scenario.name() + ": " + scenario.title());
        lines.add(scenario.nodes() + " voters"
                + (scenario.observers() == 0 ? "" : ", " + scenario.observers() + " observers")
                + (hasShards ? ", " + scenario.shards() + " shards" : "")
                + ", " + scenario.load().perSecond() + " writes/s, in " + cluster.label());
        addSection(lines, "timeline", seen.log().lines());
        addSection(lines, "clients", seen.clients().lines());
        if (hasShards) {
            addSection(lines, "shards (a shard is touched if a fault hit its leader)",
                    shardLines(seen));
        }
        addSection(lines, "verdict: " + (isGood ? "as expected" : "NOT as expected"), findings);
        final Map<Measure, Long> times = new EnumMap<>(Measure.class);
        if (isGood && failoverNs >= 0) {
            times.put(Measure.FAILOVER_NS, failoverNs);
            if (!hasShards && cluster.showsSuspicion()) {        // the elections of shards overlap
                times.putAll(phases(seen.log().groups.get(0), seen.touched()));
            }
        }
        if (!times.isEmpty()) {
            addSection(lines, "failover", FailoverTimesReport.course(times));
        } else if (seen.touched().isAmbiguous()) {
            addSection(lines, "failover", List.of("not timed, because several steps came before the"
                    + " election; make the fault that you want to time the first step, and leave"
                    + " time for the election after it"));
        }
        return new ScenarioOutcome(isGood, lines, failoverNs, seen.log().elections(), times);
    }

    /** The phases of the first election; empty if not all were seen. */
    private static Map<Measure, Long> phases(final GroupObserver group,
            final ClientImpactByShard clients) {
        final long faultNs = clients.faultNs();
        final List<ElectionEvent> events = group.eventsSince(faultNs);
        final long endNs = faultNs + clients.failoverNs();
        if (!ElectionPhases.areWhole(events, endNs)) {
            return Map.of();
        }
        final ElectionPhases phases = ElectionPhases.of(events, faultNs, endNs).orElseThrow();
        final Map<Measure, Long> times = phases.timesOfFailover(endNs);
        // A stream that ended after the leader was suspected did not cause the suspicion.
        group.streamEndNs(faultNs).filter(ns -> ns - phases.suspectedNs() <= 0)
                .ifPresent(ns -> times.put(Measure.STREAM_END_NS, ns - faultNs));
        return times;
    }

    private static List<String> shardLines(final Observations seen) {
        final String touched = "touched      " + seen.touched();
        final String others = "others       " + seen.others();
        final String again = seen.touched().failoversNs()
                .mapToObj(ns -> ns < 0 ? "never" : ClientImpact.text(ns))
                .collect(Collectors.joining(", ", "answer again ", " after the fault"));
        return seen.touched().shards().isEmpty() || seen.touched().isAmbiguous()
                ? List.of(touched, others) : List.of(touched, again, others);
    }

    private static void addSection(final List<String> lines, final String heading,
            final List<?> content) {
        lines.addAll(List.of("", heading));
        content.forEach(line -> lines.add("  " + line));
    }
}
