package io.quorate.sim.faults;

import io.quorate.port.Durability;
import io.quorate.sim.Event;
import io.quorate.sim.Fault;
import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.cluster.SimulationContext;
import io.quorate.sim.settings.RunParameters;
import io.quorate.sim.settings.SeededRandom;

/**
 * Lets hours pass, while all members are down or no command comes. All clocks skip those hours, as
 * simulating their heartbeats would take longer than all the rest of a run.
 */
public final class LongOutages {
    private static final long HOUR_NS = 3_600 * RunParameters.SECONDS;

    private final SimulationContext sim;
    private final SeededRandom random;
    private long skippedNs;

    public LongOutages(final SimulationContext sim) {
        this.sim = sim;
        random = sim.faults.random(Fault.LONG_OUTAGE);
    }

    /** Whether members keep their logs when they stop. */
    public boolean canRestart() {
        return sim.conditions.cluster().durability() != Durability.MEMORY;
    }

    /** Whether the run has outages. */
    public boolean isOn() {
        return sim.faults.has(Fault.LONG_OUTAGE) && canRestart();
    }

    /** Plans outages among the other faults. */
    public void begin() {
        if (isOn()) {
            sim.time.after(random.exponential(30 * RunParameters.SECONDS), () -> {
                if (!sim.isHealed) {
                    strike();
                    begin();
                }
            });
        }
    }

    /** Ends all processes, and starts them again hours later. */
    public void strike() {
        sim.struck(Fault.LONG_OUTAGE, sim.nodes);
        for (final SimulatedNode node : sim.nodes) {
            if (node.isUp()) {
                node.crash(false);
            }
        }
        skipHours("all members are down, for seconds");
        sim.nodes.forEach(SimulatedNode::startIfDown);
    }

    /** Lets hours pass in which the processes run and no command arrives. */
    public void passQuietHours() {
        sim.struck(Fault.QUIET_HOURS, sim.nodes);
        skipHours("no command comes, for seconds");
    }

    private void skipHours(final String what) {
        final long durationNs = random.between(HOUR_NS, 12 * HOUR_NS);
        sim.trace.note(Event.WEATHER, 0, what, durationNs / RunParameters.SECONDS);
        skippedNs += durationNs;
        for (final SimulatedNode node : sim.nodes) {
            node.clock().skip(durationNs);
            node.wakeSoon();
        }
    }

    /** Milliseconds since the run began, with the hours that were skipped. */
    public long elapsedMs() {
        return (sim.time.nowNs() + skippedNs) / RunParameters.MILLIS;
    }
}
