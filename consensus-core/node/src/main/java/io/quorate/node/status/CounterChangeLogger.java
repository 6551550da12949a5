package io.quorate.node.status;

import io.quorate.node.Breaker;
import io.quorate.node.ClusterHealth;
import io.quorate.node.Health;
import io.quorate.node.NodeCounter;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** Logs refusals, health and snapshots, as a node's counters show them. */
final class CounterChangeLogger {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final Breaker[] BREAKERS = Breaker.values();
    private static final Health[] HEALTH = Health.values();
    private static final ClusterHealth[] CLUSTER = ClusterHealth.values();

    private final ToLongFunction<NodeCounter> counters;
    private final Supplier<?> explanation;
    private final NodeLog log;
    private final long[] refused = new long[BREAKERS.length];
    private long refusalsDueNs;
    private long health;
    private long cluster;                // as last reported
    private long clusterSeen;
    private long clusterSinceNs;
    private long snapshotIndex;
    private boolean wasReceiving;

    CounterChangeLogger(final ToLongFunction<NodeCounter> counters, final long nowNs,
            final Supplier<?> explanation, final NodeLog log) {
        this.counters = counters;
        this.explanation = explanation;
        this.log = log;
        snapshotIndex = counters.applyAsLong(NodeCounter.SNAPSHOT_INDEX);
        refusalsDueNs = nowNs;
        clusterSinceNs = nowNs;
    }

    /**
     * Logs what has changed since the last call.
     *
     * @param isLeader    only a leader knows which voters are silent or behind
     * @param isReceiving whether a leader's snapshot was being received since the last call
     */
    void report(final long nowNs, final boolean isLeader, final boolean isReceiving) {
        reportRefusals(nowNs);
        reportHealth();
        reportVoters(nowNs, isLeader);
        reportSnapshot(isReceiving);
    }

    private void reportSnapshot(final boolean isReceiving) {
        final long newest = counters.applyAsLong(NodeCounter.SNAPSHOT_INDEX);
        if (newest != snapshotIndex) {
            snapshotIndex = newest;
            log.log(Level.INFO, "has ",
                    wasReceiving || isReceiving ? "received" : "taken",
                    " a snapshot up to entry ", newest);
            wasReceiving = false;
            return;
        }
        if (wasReceiving && !isReceiving) {
            log.log(Level.WARNING, "has abandoned a snapshot that its leader was sending");
        }
        wasReceiving = isReceiving;
    }

    private void reportRefusals(final long nowNs) {
        if (nowNs - refusalsDueNs < 0) {
            return;
        }
        StringBuilder text = null;
        for (int i = 0; i < BREAKERS.length; i++) {
            final long trips = counters.applyAsLong(BREAKERS[i].trips());
            if (trips != refused[i]) {
                text = text == null ? new StringBuilder("is overloaded and refused ")
                        : text.append(", ");
                text.append(trips - refused[i]).append(" requests because of breaker.")
                        .append(BREAKERS[i].label()).append(" (")
                        .append(counters.applyAsLong(BREAKERS[i].used())).append(" bytes in use)");
                refused[i] = trips;
            }
        }
        if (text != null) {
            refusalsDueNs = nowNs + SECOND_NS;
            log.log(Level.WARNING, text);
        }
    }

    private void reportHealth() {
        final long now = counters.applyAsLong(NodeCounter.HEALTH);
        if (now != health) {
            health = now;
            final Health state = HEALTH[(int) now];
            if (state == Health.HEALTHY) {
                log.log(Level.INFO, "is healthy again");
            } else if (state == Health.SLOW_APPLY) {     // or it is paused by hold-entries
                log.log(Level.WARNING, "is not healthy enough to lead: ", state,
                        System.lineSeparator(), explanation.get());
            } else {
                log.log(Level.WARNING, "is not healthy enough to lead: ", state);
            }
        }
    }

    /** Logs a change of the cluster's health once it has lasted for a second. */
    private void reportVoters(final long nowNs, final boolean isLeader) {
        final long now = counters.applyAsLong(NodeCounter.CLUSTER);
        if (now != clusterSeen) {
            clusterSeen = now;
            clusterSinceNs = nowNs;
        }
        if (now != cluster && isLeader && nowNs - clusterSinceNs >= SECOND_NS) {
            cluster = now;
            final ClusterHealth state = CLUSTER[(int) now];
            if (state == ClusterHealth.GREEN) {
                log.log(Level.INFO, "sees that ", state.sentence());
            } else {
                log.log(Level.WARNING, "sees that ", state.sentence(),
                        System.lineSeparator(), explanation.get());
            }
        }
    }
}
