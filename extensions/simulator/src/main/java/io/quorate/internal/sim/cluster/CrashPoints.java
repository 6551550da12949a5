package io.quorate.internal.sim.cluster;

import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.node.Clocks;
import io.quorate.sim.Fault;

/**
 * Ends or suspends a process between two steps of its duty cycle: at a call of a port or a reading
 * of the clock. While one process is suspended there, all others run on.
 */
public final class CrashPoints {
    /** Whether a duty cycle runs. Planned pauses happen only within one. */
    boolean isInCycle;
    private final SimulationContext sim;
    private final SimulatedNode node;
    private final SeededRandom random;
    private int fuse = -1;                               // port calls until the process ends
    private int steps;                                   // until it stands still; 0 for never
    private long standsNs;
    private Runnable onPaused;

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

    /** Makes the process crash within the next {@code calls} calls of a port. */
    public void crashWithin(final int calls) {
        fuse = calls;
    }

    /** Sometimes schedules a crash right now; called where a crash would do most harm. */
    void onPerilousMoment() {
        if (!sim.isHealed && fuse < 0 && random.chance(0.05)
                && sim.conditions.troubles().contains(Fault.CRASH_WITHIN_CYCLE)) {
            crashWithin(1 + random.below(8));
        }
    }

    /**
     * Pauses the process after {@code afterSteps} steps within duty cycles, then runs an action.
     */
    public void pauseWithinCycle(final int afterSteps, final long durationNs,
            final Runnable action) {
        steps = afterSteps;
        standsNs = durationNs;
        onPaused = action;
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
        sim.observer.withinCycle(node);
        sim.struck(Fault.PAUSE_WITHIN_CYCLE, node);
        node.stand(standsNs, false);
        onPaused.run();
        sim.time.runFor(standsNs);
        if (node.agent() != life) {                      // it was ended as it stood
            throw new SimulatedCrash();
        }
    }
}
