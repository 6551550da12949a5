package io.quorate.sim.faults;

import io.quorate.sim.Event;
import io.quorate.sim.Fault;
import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.cluster.SimulationContext;
import io.quorate.sim.settings.RunParameters;
import io.quorate.sim.settings.SeededRandom;

/** Sets wall clocks forward and back, by a second up to a day, and often puts them right again. */
public final class WallClockSteps {
    private static final long DAY_MS = 24 * 60 * 60 * 1000L;

    private final SimulationContext sim;
    private final SeededRandom random;
    private final boolean isOn;
    private boolean isOver;

    public WallClockSteps(final SimulationContext sim) {
        this.sim = sim;
        random = sim.faults.random(Fault.WALL_CLOCK_STEP);
        isOn = sim.faults.has(Fault.WALL_CLOCK_STEP);
    }

    public void begin() {
        if (isOn) {
            sim.time.after(random.exponential(20 * RunParameters.SECONDS), this::strike);
        }
    }

    public void end() {
        isOver = true;
    }

    private void strike() {
        if (isOver) {
            return;
        }
        final SimulatedNode node = sim.nodes.get(random.below(sim.nodes.size()));
        final long byMs = random.logUniform(1_000, DAY_MS) * (random.chance(0.5) ? 1 : -1);
        step(node, byMs);
        if (random.chance(0.7)) {
            sim.time.after(random.logUniform(RunParameters.MILLIS, 60 * RunParameters.SECONDS),
                    () -> step(node, -byMs));
        }
        begin();
    }

    /**
     * Moves a node's wall clock by {@code byMs}, but not while its machine is suspended, as the
     * step would hide the suspension.
     */
    private void step(final SimulatedNode node, final long byMs) {
        if (sim.checks.dates().keepsClocks()) {
            return;                          // it is right already: a step back would make it wrong
        }
        if (node.isPaused()) {
            sim.time.after(RunParameters.SECONDS, () -> step(node, byMs));
            return;
        }
        sim.struck(Fault.WALL_CLOCK_STEP, node);
        sim.trace.note(Event.WEATHER, node.id(), "has its wall clock set, in ms by", byMs);
        node.clock().stepWall(byMs);
    }
}
