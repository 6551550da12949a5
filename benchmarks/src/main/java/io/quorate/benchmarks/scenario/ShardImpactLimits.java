package io.quorate.benchmarks.scenario;

/**
 * The limits that a scenario sets for the shards that a struck member led, which are called
 * touched, and for the others. A limit of -1 is not checked.
 *
 * @param touched          how many shards are touched
 * @param touchedWaitNsMax the longest that a request to one of them waits
 * @param othersWaitNsMax  the longest that a request to another shard waits
 * @param othersErrorsMax  requests to the others that fail
 */
public record ShardImpactLimits(int touched, long touchedWaitNsMax, long othersWaitNsMax,
        int othersErrorsMax) {
    /** No limits. */
    static final ShardImpactLimits NONE = new ShardImpactLimits(-1, -1, -1, -1);
}
