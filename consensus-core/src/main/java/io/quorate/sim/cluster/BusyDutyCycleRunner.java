package io.quorate.sim.cluster;

import io.quorate.sim.network.SimulatedTransport;
import io.quorate.sim.settings.RunParameters;

/** Runs a member's duty cycles as a busy thread does: at once, and until all is done. */
final class BusyDutyCycleRunner {
    private static final int CYCLES_MAX = 64;
    private static final long IDLE_NS_MIN = 10 * RunParameters.MICROS;

    private BusyDutyCycleRunner() {
    }

    /**
     * Runs duty cycles until no work is left, and schedules the next one for when something is due.
     */
    static void run(final SimulatedNode node, final SimulatedTransport transport,
            final WakeUpTimer timer) {
        transport.hold(true);                    // a busy thread knows the time before it receives
        int work = Math.max(1, node.cycle());
        transport.hold(false);
        for (int cycle = 0; cycle < CYCLES_MAX && work > 0 && node.isUp(); cycle++) {
            work = node.cycle();
        }
        if (node.isUp()) {
            node.pollAnswers();
            timer.after(Math.max(IDLE_NS_MIN, node.clock().trueNs(
                    node.agent().nextDeadlineNs() - node.clock().nanoTime())));
        }
    }
}
