package io.quorate.internal.sim.faults;

import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.sim.Fault;

/**
 * Pauses processes where it does most harm: within a duty cycle, between a decision and its
 * message; and a leader with unread acknowledgements, which it reads when another member leads.
 */
public final class ProcessPauses {
    private static final int STEPS_MAX = 40;             // of a cycle or several

    private final SimulationContext sim;
    private final SeededRandom random;
    private final Partitions partitions;

    public ProcessPauses(final SimulationContext sim, final SeededRandom random) {
        this.sim = sim;
        this.random = random;
        partitions = new Partitions(sim, random);
    }

    public void begin() {
        final long calmNs = random.logUniform(300 * RunParameters.MILLIS,
                8 * RunParameters.SECONDS);
        sim.repeat(random, Math.min(2 * sim.conditions.calmNs(), calmNs), this::strike);
    }

    private void strike() {
        final SimulatedNode victim = victim();
        if (victim.isUp() && random.chance(0.7)) {
            final boolean isCutOff = victim.isLeader() && random.chance(0.5);
            final int steps = 1 + random.below(STEPS_MAX);
            final long durationNs = duration();
            victim.crashPoints().pauseWithinCycle(steps, durationNs,
                    isCutOff ? () -> cutOff(victim, durationNs) : () -> {});
            victim.wakeSoon();
        } else if (victim.isLeader()) {
            final long durationNs = duration();
            victim.runner().afterSending(() -> pauseWithAnswers(victim, durationNs));
        }
    }

    /** Draws the length of a pause, often just long enough for another member to be elected. */
    private long duration() {
        final long electionNs = sim.cluster.electionNsMax();
        return random.chance(0.5) ? random.between(electionNs, 3 * electionNs)
                : random.logUniform(5 * RunParameters.MILLIS, 4 * electionNs);
    }

    private SimulatedNode victim() {
        final SimulatedNode any = sim.anyNode(random);
        return random.chance(0.6) ? sim.leaders().findFirst().orElse(any) : any;
    }

    private void pauseWithAnswers(final SimulatedNode leader, final long durationNs) {
        leader.stand(durationNs, false);
        sim.struck(Fault.UNREAD_ANSWERS, leader);
        cutOff(leader, durationNs);
    }

    /** Cuts a node off once its last messages are answered, until some time after its pause. */
    private void cutOff(final SimulatedNode sleeper, final long sleepsNs) {
        final RunParameters.Network wires = sim.conditions.network();
        final long afterNs = 4 * (wires.delayNs() + wires.jitterNs());
        final long awakeNs = sim.cluster.electionNsMin();
        sim.time.after(afterNs, () -> partitions.isolate(sleeper,
                Math.max(1, sleepsNs - afterNs) + random.between(0, awakeNs)));
    }
}
