package io.quorate.benchmarks.cluster;

import io.quorate.client.ClientBuilder;
import io.quorate.client.QuorateClient;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * A running cluster, with operations to inject faults, to observe members and to connect clients.
 * With shards, it is observed as the first of them. One thread calls all methods.
 */
public interface ClusterUnderTest extends RaftGroupView, AutoCloseable {
    /** Describes the cluster, for printed output. */
    String label();

    /**
     * Runs the cluster, for a millisecond at most.
     *
     * @param isIdle whether the caller has nothing to do either
     * @throws IllegalStateException if a member has stopped by itself, or a safety property of Raft
     *     is violated
     */
    void turn(boolean isIdle);

    /** The Raft group of each shard. Faults strike a member in all of them. */
    default List<RaftGroupView> groups() {
        return List.of(this);
    }

    /**
     * Injects a fault into a member.
     *
     * @param forNs how long the fault lasts until {@link #mend} is called
     */
    void strike(int member, Fault fault, FaultStrength by, long forNs);

    /** Injects a fault of its default strength, which lasts until it is removed. */
    default void strike(final int member, final Fault fault) {
        strike(member, fault, FaultStrength.usual(fault), TimeUnit.DAYS.toNanos(1));
    }

    /** Returns the longest time that a restarted member needs to rejoin, in nanoseconds. */
    default long startingNs() {
        return TimeUnit.MINUTES.toNanos(2);
    }

    /** Ends the fault: restarts, resumes or reconnects the member. */
    void mend(int member, Fault fault);

    /** A builder for {@link #connect}, with the cluster's id and transport. */
    ClientBuilder client();

    /** Connects an inline client to all members, as a client in another process would be. */
    QuorateClient connect(ClientBuilder builder);

    /** Connects a client to every shard, each with these settings. */
    default ShardRoutingClient clients(final UnaryOperator<ClientBuilder> settings) {
        return ShardRoutingClient.inline(List.of(connect(settings.apply(client()))));
    }

    /**
     * Returns the first number that a scenario writes as a value. It is higher than all that
     * earlier scenarios wrote to this cluster.
     */
    default long firstNumber() {
        return TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
    }

    /** Returns what a scenario's keys begin with, so that they overwrite no user's. */
    default String keyPrefix() {
        return "";
    }

    /**
     * Checks that the members' states agree, if this kind of cluster can read them.
     *
     * @throws IllegalStateException if a safety property of Raft is violated
     */
    void verify();

    @Override
    void close();
}
