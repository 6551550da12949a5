package io.quorate.sim.cluster;

import io.quorate.sim.Fault;
import io.quorate.sim.network.SimulatedTransport;
import io.quorate.sim.settings.RunParameters;
import io.quorate.sim.settings.SeededRandom;

/** Runs a member's duty cycles as a thread on a shared machine does: a few, at random times. */
final class RandomDutyCycleRunner {
    private static final int CYCLES_MAX = 4;             // in one event, while there is work
    /** A node whose cycles do nothing although something is due idles longer each time. */
    private static final long IDLE_NS_MIN = 20 * RunParameters.MICROS;
    private static final long IDLE_NS_MAX = 2 * RunParameters.MILLIS;

    private final SimulationContext sim;
    private final SimulatedNode node;
    private final SimulatedClock clock;
    private final SeededRandom random;
    private final WakeUpTimer alarm;
    private final LeaderPause leaderPause;
    private long slownessNs;                             // that each duty cycle takes longer
    private long idleNs = IDLE_NS_MIN;

    RandomDutyCycleRunner(final SimulatedNode node, final SeededRandom random,
            final WakeUpTimer alarm, final LeaderPause leaderPause) {
        this.node = node;
        this.random = random;
        this.alarm = alarm;
        this.leaderPause = leaderPause;
        sim = node.sim();
        clock = node.clock();
    }

    void slow(final long byNs) {
        slownessNs = byNs;
    }

    /** Runs the duty cycles of one event, and schedules the next event. */
    void run(final SimulatedTransport wire) {
        final int work = work(wire);
        final long spentNs = clock.spent();
        if (!node.isUp()) {
            return;
        }
        if (spentNs > 0) {
            sim.struck(Fault.SLOW_WORK, node);
            alarm.stand(spentNs);
        }
        if (work > 0) {
            node.wakeSoon();
        } else if (wire.wasRefused()) {
            alarm.after(random.between(50 * RunParameters.MICROS, 4 * RunParameters.MILLIS));
        }
        final long dueNs = node.agent().nextDeadlineNs() - clock.nanoTime();
        idleNs = work > 0 || dueNs > 0 ? IDLE_NS_MIN : Math.min(2 * idleNs, IDLE_NS_MAX);
        alarm.after(Math.max(idleNs, dueNs + dueNs / 64)
                + random.between(0, 100 * RunParameters.MICROS));
    }

    /**
     * Runs a duty cycle, and further cycles while there is surely more work. Other work often waits
     * for the next event, as on a busy machine.
     */
    private int work(final SimulatedTransport wire) {
        int work = 1;
        for (int cycle = 0; cycle < CYCLES_MAX && work > 0; cycle++) {
            final long bodies = wire.bodies();
            clock.spend(slownessNs);
            work = node.cycle();
            if (work < 0) {
                return 0;
            }
            if (sim.jointConfigTrigger != null) {
                sim.jointConfigTrigger.afterCycle(node);
            }
            if (node.isBlocked() || leaderPause.begins(node, wire.sent())) {
                break;
            }
            work = wire.bodies() > bodies || wire.hasFrame() || random.chance(0.25) ? work : 0;
        }
        node.pollAnswers();
        return work;
    }
}
