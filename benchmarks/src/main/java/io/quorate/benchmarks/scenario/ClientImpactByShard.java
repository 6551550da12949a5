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
     * Returns each shard's time from the fault until it acknowledged a later write. After an
     * election only the new leader's commits count, because the old one goes on until the fault
     * takes effect.
     */
    LongStream failoversNs() {
        final OpenLoop loop = traffic.loop();
        return shards.stream().mapToLong(shard -> {
            final long electedNs = electedNs(shard);
            return loop.firstCommitAfterNs(faultNs(),
                    i -> traffic.shard(i) == shard && loop.answeredNs(i, 0) - electedNs >= 0);
        });
    }

    /** When the client or the observer first knew of a new leader; else the first step's time. */
    private long electedNs(final int shard) {
        final long firstNs = faultNs();
        return LongStream.concat(groups.get(shard).electedNs(firstNs).stream(),
                traffic.newLeadersNs(shard).filter(ns -> ns - firstNs >= 0)).min().orElse(firstNs);
    }

    long faultNs() {
        return stepsNs.get(0);
    }

    /** Whether a second step came before an election, so that its cause is not known. */
    boolean isAmbiguous() {
        return stepsNs.size() > 1
                && shards.stream().anyMatch(shard -> stepsNs.get(1) - electedNs(shard) <= 0);
    }

    /** Whether one of the shards has elected a leader since the first step. */
    boolean hasFailedOver() {
        return shards.stream()
                .anyMatch(shard -> groups.get(shard).electedNs(faultNs()).isPresent());
    }

    @Override
    public String toString() {
        return shards.isEmpty() ? "no shard" : String.format(Locale.ROOT,
                "shards %s: %,d requests, longest wait %s, errors %s",
                ScenarioEventLog.list(shards), requests().count(), ClientImpact.text(waitNs()),
                errors() == 0 ? "none" : String.format(Locale.ROOT, "%,d", errors()));
    }
}
