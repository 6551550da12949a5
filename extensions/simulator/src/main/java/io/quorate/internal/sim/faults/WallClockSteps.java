package io.quorate.internal.sim.faults;

import io.quorate.internal.sim.checks.ReplicatedClockChecker;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.sim.Fault;

/** Sets wall clocks forward and back, by a second up to a day, and often puts them right again. */
public final class WallClockSteps extends OptionalFaultInjector {
    private static final long DAY_MS = 24 * 60 * 60 * 1000L;

    private final ReplicatedClockChecker dates;

    public WallClockSteps(final SimulationContext sim, final ReplicatedClockChecker dates) {
        super(sim, Fault.WALL_CLOCK_STEP);
        this.dates = dates;
    }

    public void begin() {
        repeat(20 * RunParameters.SECONDS, this::strike);
    }

    private void strike() {
        final SimulatedNode node = sim.anyNode(random);
        final long byMs = random.logUniform(1_000, DAY_MS) * (random.chance(0.5) ? 1 : -1);
        step(node, byMs);
        if (random.chance(0.7)) {
            sim.time.after(random.logUniform(RunParameters.MILLIS, 60 * RunParameters.SECONDS),
                    () -> step(node, -byMs));
        }
    }

    /**
     * Moves a node's wall clock by {@code byMs}, but not while its machine is suspended, as the
     * step would hide the suspension.
     */
    private void step(final SimulatedNode node, final long byMs) {
        if (dates.keepsClocks()) {
            return;                          // it is right already: a step back would make it wrong
        }
        if (node.isPaused()) {
            sim.time.after(RunParameters.SECONDS, () -> step(node, byMs));
            return;
        }
        struck(node, "has its wall clock stepped; offset in ms:", byMs);
        node.clock().stepWall(byMs);
    }
}
