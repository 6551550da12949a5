package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.cluster.ObservedGroup;
import io.quorate.benchmarks.rig.ElectionEvent;
import io.quorate.node.ClusterHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Records what happens to a cluster, as observed from outside. */
abstract class EventLog {
    /**
     * One event.
     *
     * @param atNs since the load began
     * @param what a sentence
     */
    record Entry(long atNs, String what) {
    }

    private final ObservedGroup clock;
    private final List<Entry> entries = new ArrayList<>();
    private ClusterHealth health = ClusterHealth.GREEN;
    private ClusterHealth worst = ClusterHealth.GREEN;
    private long startNs;

    /** A log by that group's time. */
    EventLog(final ObservedGroup clock) {
        this.clock = clock;
    }

    /** Clears the log, and counts time from now. */
    final void begin() {
        startNs = clock.nowNs();
        entries.clear();
    }

    /** Sets the health with which the load begins. */
    final void beginWith(final ClusterHealth first) {
        health = first;
        worst = first;
    }

    /** Records the health if it has changed, with the reason. */
    final void onHealth(final ClusterHealth now, final Function<ClusterHealth, String> reason) {
        if (now != health) {
            note("health " + now + ": " + reason.apply(now));
            health = now;
            worst = now.compareTo(worst) > 0 ? now : worst;
        }
    }

    /** Records an event; {@code atNs} is the time since the load began. */
    final void note(final long atNs, final String what) {
        entries.add(new Entry(atNs, what));
    }

    final void note(final String what) {
        note(clock.nowNs() - startNs, what);
    }

    /** Starts recording changes from the members' current roles. */
    abstract void start();

    /** Records what has changed since the last call. */
    abstract void look();

    /** Ends the part of the log that counts for the scenario. */
    abstract void end();

    /** Called just before a fault is injected into a member. */
    void onStrike(final int member) {
    }

    /** Whether the cluster is ready for the load: GREEN, and led by the members that it prefers. */
    abstract boolean isReady();

    /** Returns the leader's id; with shards, the member that leads most shards; 0 for none. */
    abstract int leader();

    abstract boolean runs(int member);

    // ---- results --------------------------------------------------------------------------------

    final long startNs() {
        return startNs;
    }

    final List<Entry> entries() {
        return entries;
    }

    final ClusterHealth health() {
        return health;
    }

    final ClusterHealth worst() {
        return worst;
    }

    /** How many leaders were elected since {@link #start}. */
    abstract int elections();

    /**
     * Returns the election events since {@code fromNs}; none with shards, whose elections overlap.
     */
    List<ElectionEvent> eventsSince(final long fromNs) {
        return List.of();
    }

    /**
     * Returns when a member first saw another process's stream end after {@code afterNs}; else -1.
     */
    long streamEndNs(final long afterNs) {
        return -1;
    }
}
