package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.load.OpenLoop;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;

/**
 * Summarizes what the load saw of the faults at some of the shards. Times count from when a request
 * was due. The steps were at {@code stepsNs}, and the load ended at {@code endNs}.
 */
record ClientImpactByShard(OpenLoopWriter traffic, List<GroupObserver> groups,
        List<Integer> shards, List<Long> stepsNs, long endNs) {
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
     * Returns the longest of the {@link #failoversNs}; -1 if a shard never acknowledged a write
     * again, or if there is no shard.
     */
    long failoverNs() {
        return failoversNs().anyMatch(ns -> ns < 0) ? -1 : failoversNs().max().orElse(-1);
    }

    /**
     * Returns each shard's time from its fault until it acknowledged a later write. After an
     * election only the new leader's commits count, because the old one goes on until the fault
     * takes effect.
     */
    LongStream failoversNs() {
        final OpenLoop loop = traffic.loop();
        return shards.stream().mapToLong(shard -> {
            final long electedNs = electedNs(shard);
            return loop.firstCommitAfterNs(faultNs(shard),
                    i -> traffic.shard(i) == shard && loop.answeredNs(i, 0) - electedNs >= 0);
        });
    }

    /** When the client or the observer first knew of a new leader; else the first step's time. */
    private long electedNs(final int shard) {
        final long firstNs = stepsNs.get(0);
        return LongStream.concat(groups.get(shard).electedNs(firstNs).stream(),
                traffic.newLeadersNs(shard).filter(ns -> ns - firstNs >= 0)).min().orElse(firstNs);
    }

    /** Returns the last step before a shard's election that found the shard still working. */
    long faultNs(final int shard) {
        final long electedNs = electedNs(shard);
        long faultNs = stepsNs.get(0);
        for (final long stepNs : stepsNs) {
            if (stepNs - electedNs < 0 && hasOutlasted(shard, faultNs, stepNs)) {
                faultNs = stepNs;
            }
        }
        return faultNs;
    }

    /**
     * Whether a shard worked between two steps. Only writes of the second half count, because a
     * fault may take effect late. If there are none, it worked unless its leader was struck.
     */
    private boolean hasOutlasted(final int shard, final long stepNs, final long nextNs) {
        final OpenLoop loop = traffic.loop();
        final long[] writes = loop.requests().filter(i -> traffic.shard(i) == shard
                && 2 * (loop.dueNs(i) - stepNs) > nextNs - stepNs && loop.dueNs(i) - nextNs < 0)
                .toArray();
        return writes.length == 0 ? !groups.get(shard).wasLeaderStruckAt(stepNs) : LongStream
                .of(writes).anyMatch(i -> loop.isCommitted(i) && loop.answeredNs(i, 0) <= nextNs);
    }

    /** Whether one of the shards has elected a leader since the first step. */
    boolean hasFailedOver() {
        return shards.stream()
                .anyMatch(shard -> groups.get(shard).electedNs(stepsNs.get(0)).isPresent());
    }

    @Override
    public String toString() {
        return shards.isEmpty() ? "no shard" : String.format(Locale.ROOT,
                "shards %s: %,d requests, longest wait %s, errors %s",
                ScenarioEventLog.list(shards), requests().count(), ClientImpact.text(waitNs()),
                errors() == 0 ? "none" : String.format(Locale.ROOT, "%,d", errors()));
    }
}
