package io.quorate.benchmarks.scenario;

import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;

/**
 * Summarizes what the load saw of the faults at some of the shards. Times count from when a request
 * was due. A leader was struck at {@code faultNs}, and the load ended at {@code endNs}.
 */
record ClientImpactByShard(OpenLoopWriter traffic, List<GroupObserver> groups,
        List<Integer> shards, long faultNs, long endNs) {
    private LongStream requests() {
        return traffic.loop().requests().filter(i -> shards.contains(traffic.shard(i)));
    }

    /** Returns the longest time that a request waited for any answer. */
    long waitNs() {
        return requests().map(i -> traffic.loop().answeredNs(i, endNs) - traffic.loop().dueNs(i))
                .max().orElse(0);
    }

    /** How many requests were given up or refused. */
    long errors() {
        return requests().mapToObj(traffic.loop()::outcome)
                .filter(outcome -> outcome != null && !outcome.isDone()).count();
    }

    /**
     * Returns the time from the first fault until every shard had acknowledged a later write; -1 if
     * one never did, or if there is no shard.
     */
    long failoverNs() {
        return failoversNs().anyMatch(ns -> ns < 0) ? -1 : failoversNs().max().orElse(-1);
    }

    /** Returns each shard's time from the first fault until it acknowledged a later write. */
    LongStream failoversNs() {
        return shards.stream().mapToLong(shard ->
                traffic.recoveryNs(shard, groups.get(shard), faultNs));
    }

    /** Whether one of the shards has elected a leader since the fault. */
    boolean hasFailedOver() {
        return shards.stream().anyMatch(shard -> groups.get(shard).electedNs(faultNs).isPresent());
    }
    @Override
    public String toString() {
        return shards.isEmpty() ? "no shard" : String.format(Locale.ROOT,
                "shards %s: %,d requests, longest wait %s, errors %s",
                ScenarioEventLog.list(shards), requests().count(), ClientImpact.text(waitNs()),
                errors() == 0 ? "none" : String.format(Locale.ROOT, "%,d", errors()));
    }
}
