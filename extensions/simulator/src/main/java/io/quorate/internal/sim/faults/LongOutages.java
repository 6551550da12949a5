package io.quorate.internal.sim.faults;

import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.sim.Fault;

/**
 * Lets hours pass, while all members are down or no command comes. All clocks skip those hours, as
 * simulating their heartbeats would take longer than all the rest of a run.
 */
public final class LongOutages extends OptionalFaultInjector {
    private static final long HOUR_NS = 3_600 * RunParameters.SECONDS;

    private long skippedNs;

    public LongOutages(final SimulationContext sim) {
        super(sim, Fault.LONG_OUTAGE);
    }

    /** Whether the run has outages, which need members that keep their logs. */
    @Override
    public boolean isOn() {
        return super.isOn() && sim.cluster.canRestart();
    }

    /** Plans outages among the other faults. */
    public void begin() {
        repeat(30 * RunParameters.SECONDS, this::strike);
    }

    /** Ends all processes, and starts them again hours later. */
    public void strike() {
        sim.struck(Fault.LONG_OUTAGE, sim.nodes);
        sim.nodes.stream().filter(SimulatedNode::isUp).forEach(node -> node.crash(false));
        skipHours("all members are down; duration in seconds:");
        sim.nodes.forEach(SimulatedNode::startIfDown);
    }

    /**
     * Lets hours pass in which the processes run and no command arrives. Their first moments are
     * simulated, because a leader learns of a changed clock only by its next heartbeat.
     */
    public void passQuietHours() {
        sim.struck(Fault.QUIET_HOURS, sim.nodes);
        sim.time.runFor(sim.cluster.electionNsMax());
        skipHours("no commands arrive; duration in seconds:");
    }

    private void skipHours(final String what) {
        final long durationNs = random.between(HOUR_NS, 12 * HOUR_NS);
        sim.announce(0, what, durationNs / RunParameters.SECONDS);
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
