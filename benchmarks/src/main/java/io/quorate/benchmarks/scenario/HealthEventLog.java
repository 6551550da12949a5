package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.cluster.ObservedGroup;
import io.quorate.node.ClusterHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The events of a cluster by time, the changes of its health among them. */
abstract class HealthEventLog implements EventLog {
    private final ObservedGroup clock;
    private final List<Entry> entries = new ArrayList<>();
    private ClusterHealth health = ClusterHealth.GREEN;
    private ClusterHealth worst = ClusterHealth.GREEN;
    private long startNs;

    /** A log by that group's time. */
    HealthEventLog(final ObservedGroup clock) {
        this.clock = clock;
    }

    /** Begins anew, at this moment. */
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

    /** Records an event of that time since the load began. */
    final void note(final long atNs, final String what) {
        entries.add(new Entry(atNs, what));
    }

    @Override
    public final void note(final String what) {
        note(clock.nowNs() - startNs, what);
    }

    @Override
    public final long startNs() {
        return startNs;
    }

    @Override
    public final List<Entry> entries() {
        return entries;
    }

    @Override
    public final ClusterHealth health() {
        return health;
    }

    @Override
    public final ClusterHealth worst() {
        return worst;
    }
}
