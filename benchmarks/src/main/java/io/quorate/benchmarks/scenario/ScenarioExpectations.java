package io.quorate.benchmarks.scenario;

import io.quorate.node.ClusterHealth;

/**
 * The limits that a scenario must keep, besides those that hold for all: no acknowledged write is
 * lost, and no safety property of Raft is violated. A limit of null or -1 is not checked.
 *
 * @param end             the health in the end
 * @param worst           the worst health on the way, which must be seen and not be passed
 * @param electionsMin    leaders that are elected after the load began, at least
 * @param electionsMax    and at most
 * @param longestGapNsMax without an acknowledged write
 * @param refusedBy       the circuit breaker that refuses requests
 * @param latencyNsMax    of those that are served, the 99th percentile
 * @param isServedInEnd   whether all that was asked in the last second is acknowledged
 * @param ofShards        what a cluster with shards must keep besides
 */
public record ScenarioExpectations(ClusterHealth end, ClusterHealth worst, int electionsMin,
        int electionsMax,
        long longestGapNsMax, String refusedBy, long latencyNsMax, boolean isServedInEnd,
        ShardImpactLimits ofShards) {
    /** The limits of a cluster without shards. */
    public ScenarioExpectations(final ClusterHealth end, final ClusterHealth worst,
            final int electionsMin,
            final int electionsMax, final long longestGapNsMax, final String refusedBy,
            final long latencyNsMax, final boolean isServedInEnd) {
        this(end, worst, electionsMin, electionsMax, longestGapNsMax, refusedBy, latencyNsMax,
                isServedInEnd, ShardImpactLimits.NONE);
    }
}
