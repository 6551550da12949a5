package io.quorate.sim.cluster;

import io.quorate.node.Clocks;
import io.quorate.sim.Fault;
import io.quorate.sim.settings.SeededRandom;

/**
 * Ends or suspends a process between two steps of its duty cycle: at a call of a port or a reading
 * of the clock. While one process is suspended there, all others run on.
 */
public final class CrashPoints {
    private final SimulationContext sim;
    private final SimulatedNode node;
    private final SeededRandom random;
    private int fuse = -1;                               // port calls until the process ends
    private int steps;                                   // until it stands still; 0 for never
    private long standsNs;
    private LeaderPause.Watcher watcher;
    private boolean isInCycle;

    CrashPoints(final SimulationContext sim, final SimulatedNode node, final SeededRandom random) {
        this.sim = sim;
        this.node = node;
        this.random = random;
    }

    /** Cancels any crash or pause that is planned for the process. */
    void forget() {
        fuse = -1;
        steps = 0;
    }

    /**
     * Marks the start or end of a duty cycle. Planned crashes and pauses happen only within a
     * cycle.
     */
    void isInCycle(final boolean isIn) {
        isInCycle = isIn;
    }

    boolean isInCycle() {
        return isInCycle;
    }

    /** Makes the process crash within the next {@code calls} calls of a port. */
    public void crashWithin(final int calls) {
        fuse = calls;
    }

    /** Marks a moment at which a crash does most harm, and sometimes plans a crash for it. */
    public void onPerilousMoment() {
        if (!sim.isHealed && fuse < 0 && random.chance(0.05)
                && sim.conditions.troubles().contains(Fault.CRASH_WITHIN_CYCLE)) {
            crashWithin(1 + random.below(8));
        }
    }

    /**
     * Pauses the process after {@code afterSteps} steps within duty cycles, and notifies the
     * watcher {@code told}.
     */
    public void pauseWithinCycle(final int afterSteps, final long durationNs,
            final LeaderPause.Watcher told) {
        steps = afterSteps;
        standsNs = durationNs;
        watcher = told;
    }

    public void onPortCall() {
        if (fuse > 0) {
            fuse--;
        }
        if (fuse == 0) {
            throw new SimulatedCrash();
        }
        onStep();
    }

    /** Wraps clocks so that the process may be paused after each reading. */
    Clocks clocks(final Clocks clocks) {
        return new Clocks(() -> {
            final long nowNs = clocks.monotonic().nanoTime();
            onStep();
            return nowNs;
        }, clocks.wall());
    }

    private void onStep() {
        if (steps > 0 && isInCycle && --steps == 0
                && !sim.isHealed && !sim.isPausedWithinCycle) {
            sim.isPausedWithinCycle = true;
            stand();
            sim.isPausedWithinCycle = false;
        }
    }

    private void stand() {
        final Object life = node.agent();
        final long untilNs = sim.time.nowNs() + standsNs;
        sim.checks.withinCycle(node);
        sim.struck(Fault.PAUSE_WITHIN_CYCLE, node);
        node.stand(standsNs, false);
        watcher.onAsleep(node, standsNs);
        sim.time.runUntil(untilNs);
        if (node.agent() != life) {                      // it was ended as it stood
            throw new SimulatedCrash();
        }
    }
}
