package io.quorate.benchmarks.scenario;

import java.util.ArrayList;
import java.util.List;

/** Compares the outcome of a scenario with its expectations, and with what must hold in all. */
final class ExpectationCheck {
    /**
     * One check with its result.
     *
     * @param isGood whether it is as expected
     */
    record Finding(boolean isGood, String sentence) {
        @Override
        public String toString() {
            return (isGood ? "ok      " : "FAILED  ") + sentence;
        }
    }

    private final List<Finding> findings = new ArrayList<>();
    private final ScenarioExpectations expected;
    private final EventLog timeLine;
    private final ClientImpact impact;
    private final OpenLoopWriter traffic;

    /**
     * {@code lost} has a sentence for each lost write; it is null if they could not be read back.
     * {@code shards} is null for a cluster without shards.
     */
    ExpectationCheck(final ScenarioExpectations expected, final EventLog timeLine,
            final ClientImpact impact, final ShardImpact shards, final OpenLoopWriter traffic,
            final List<String> lost) {
        this.expected = expected;
        this.timeLine = timeLine;
        this.impact = impact;
        this.traffic = traffic;
        writes(lost);
        health();
        elections();
        clients();
        breakers();
        if (shards != null) {
            shards(shards, expected.ofShards());
        }
    }

    private void add(final boolean isGood, final String sentence) {
        findings.add(new Finding(isGood, sentence));
    }

    private void writes(final List<String> lost) {
        if (lost == null) {
            add(false, "acknowledged writes could not be read back in time");
        } else if (lost.isEmpty()) {
            add(true, "no acknowledged write is lost");
        } else {
            lost.forEach(sentence -> add(false, sentence));
        }
    }

    private void health() {
        if (expected.end() != null) {
            add(timeLine.health() == expected.end(), "health in the end is " + timeLine.health()
                    + ", expected " + expected.end());
        }
        if (expected.worst() != null) {
            add(timeLine.worst() == expected.worst(), "health was " + timeLine.worst()
                    + " at worst, expected " + expected.worst());
        }
    }

    private void elections() {
        final int held = timeLine.elections();
        if (expected.electionsMin() >= 0) {
            add(held >= expected.electionsMin(), "leaders elected: " + held
                    + ", expected at least " + expected.electionsMin());
        }
        if (expected.electionsMax() >= 0) {
            add(held <= expected.electionsMax(), "leaders elected: " + held
                    + ", expected at most " + expected.electionsMax());
        }
    }

    private void clients() {
        if (expected.longestGapNsMax() >= 0) {
            add(impact.gapNs() <= expected.longestGapNsMax(), "longest gap was "
                    + ClientImpact.text(impact.gapNs()) + ", expected at most "
                    + ClientImpact.text(expected.longestGapNsMax()));
        }
        if (expected.isServedInEnd()) {
            add(impact.isServedInEnd(), "requests of the last second are "
                    + (impact.isServedInEnd() ? "all" : "not all") + " acknowledged");
        }
    }

    private void shards(final ShardImpact shards, final ShardImpactLimits limits) {
        if (limits.touched() >= 0) {
            add(shards.touched().size() == limits.touched(), "a struck member led "
                    + shards.touched().size() + " shards, expected " + limits.touched());
        }
        wait("touched shards", shards.waitNs(shards.touched()), limits.touchedWaitNsMax());
        wait("the other shards", shards.waitNs(shards.others()), limits.othersWaitNsMax());
        if (limits.othersErrorsMax() >= 0) {
            final long errors = shards.errors(shards.others());
            add(errors <= limits.othersErrorsMax(), "errors of the other shards: " + errors
                    + ", expected at most " + limits.othersErrorsMax());
        }
    }

    private void wait(final String whose, final long waitNs, final long maxNs) {
        if (maxNs >= 0) {
            add(waitNs <= maxNs, "longest wait of " + whose + " was " + ClientImpact.text(waitNs)
                    + ", expected at most " + ClientImpact.text(maxNs));
        }
    }

    private void breakers() {
        if (expected.refusedBy() != null) {
            add(traffic.refusedBy().getOrDefault(expected.refusedBy(), 0L) > 0, "breaker "
                    + expected.refusedBy() + " refused "
                    + traffic.refusedBy().getOrDefault(expected.refusedBy(), 0L) + " requests");
        }
        if (expected.latencyNsMax() >= 0) {
            final long p99 = impact.latencyNs(0.99);
            add(p99 >= 0 && p99 <= expected.latencyNsMax(), "requests that were served took "
                    + (p99 < 0 ? "for ever" : ClientImpact.text(p99)) + " at p99, expected at most "
                    + ClientImpact.text(expected.latencyNsMax()));
        }
    }

    List<Finding> findings() {
        return findings;
    }

    boolean isGood() {
        return findings.stream().allMatch(Finding::isGood);
    }
}
