package io.quorate.internal.sim.cluster;

import io.quorate.internal.sim.events.EventQueue;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.sim.Fault;

/**
 * Runs a member's duty cycles as a thread on a shared machine does: a few, at random times. With
 * {@link ExactTiming} it runs them as a busy thread does: at once, and until all is done.
 */
public final class DutyCycleRunner {
    private static final int CYCLES_MAX = 4;             // in one event, while there is work
    private static final int BUSY_CYCLES_MAX = 64;
    private static final long BUSY_IDLE_NS = 10 * RunParameters.MICROS;
    /** A node whose cycles do nothing although something is due idles longer each time. */
    private static final long IDLE_NS_MIN = 20 * RunParameters.MICROS;
    private static final long IDLE_NS_MAX = 2 * RunParameters.MILLIS;

    final WakeUpTimer alarm;
    private final SimulationContext sim;
    private final SimulatedNode node;
    private final SimulatedClock clock;
    private final SeededRandom random;
    private long slownessNs;
    private long periodNs;                               // between its events; 0 for any time
    private long idleNs = IDLE_NS_MIN;
    private Runnable interruption;                       // after the next message; null for none
    private long sentBefore;

    DutyCycleRunner(final SimulatedNode node, final SeededRandom random) {
        this.node = node;
        this.random = random;
        sim = node.sim();
        clock = node.clock();
        alarm = new WakeUpTimer(sim.time, this::onWake);
    }

    /** Makes each duty cycle take {@code byNs} longer. */
    public void slow(final long byNs) {
        slownessNs = byNs;
    }

    /** Lets the member run only once in that period, as on a starved host; 0 ends that. */
    public void runOnlyEvery(final long everyNs) {
        periodNs = everyNs;
    }

    /** Runs an action as soon as a duty cycle has sent something, if the node still leads. */
    public void afterSending(final Runnable action) {
        interruption = action;
        sentBefore = Long.MAX_VALUE;
    }

    /** Lets the work of the present cycle take its time, and plans the stand-in's first cycle. */
    void letStandInRun() {
        alarm.stand(clock.spent());
    }

    private void onWake() {
        if (node.crashPoints().isInCycle) {              // of a life that has ended as it stood
            alarm.after(RunParameters.MILLIS);
        } else if (periodNs > 0 && sim.time.nowNs() % periodNs != 0) {
            alarm.after(periodNs - sim.time.nowNs() % periodNs);
        } else if (sim.exact != null) {
            runBusy(node.wire());
            sim.exact.onWorked(node);
        } else {
            runShared(node.wire());
        }
    }

    private void runBusy(final SimulatedTransport wire) {
        wire.hold(true);                         // a busy thread knows the time before it receives
        int work = Math.max(1, node.cycle());
        wire.hold(false);
        for (int cycle = 0; cycle < BUSY_CYCLES_MAX && work > 0 && node.isUp(); cycle++) {
            work = node.cycle();
        }
        if (node.isUp()) {
            node.pollAnswers();
            alarm.after(Math.max(BUSY_IDLE_NS, clock.trueNs(dueNs())));
        }
    }

    private long dueNs() {
        return node.agent().cycle().nextDeadlineNs() - clock.nanoTime();
    }

    /** Runs the duty cycles of one event, and schedules the next event. */
    private void runShared(final SimulatedTransport wire) {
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
        final long dueNs = dueNs();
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
            sim.afterCycle.accept(node);
            if (node.isBlocked() || isInterrupted(wire.sent())) {
                break;
            }
            work = wire.bodies() > bodies || wire.hasFrame() || random.chance(0.25) ? work : 0;
        }
        node.pollAnswers();
        return work;
    }

    private boolean isInterrupted(final long sent) {
        final Runnable action = sim.isHealed || !node.isLeader() ? null : interruption;
        final boolean isDue = action != null && sent > sentBefore;
        interruption = isDue ? null : action;
        sentBefore = sent;
        if (isDue) {
            action.run();
        }
        return isDue;
    }

    /** Runs a process at the earliest time that was asked for, but never while it is paused. */
    static final class WakeUpTimer {
        private static final long NEVER = Long.MAX_VALUE;

        private final EventQueue time;
        private final Runnable wake;
        private long wakesAtNs = NEVER;
        private long standsUntilNs;
        private int lives;                           // what was planned for an earlier one is void

        WakeUpTimer(final EventQueue time, final Runnable wake) {
            this.time = time;
            this.wake = wake;
        }

        /** Cancels all planned wake-ups and pauses, because a new process starts or none runs. */
        void clear() {
            lives++;
            wakesAtNs = NEVER;
            standsUntilNs = 0;
        }

        void after(final long delayNs) {
            final long atNs = Math.max(time.nowNs() + delayNs, standsUntilNs);
            if (atNs < wakesAtNs) {
                final int life = lives;
                wakesAtNs = atNs;
                time.at(atNs, () -> ring(life, atNs));
            }
        }

        private void ring(final int life, final long atNs) {
            if (life != lives || atNs != wakesAtNs) {
                return;
            }
            wakesAtNs = NEVER;
            if (isPaused()) {
                after(0);
            } else {
                wake.run();
            }
        }

        /** Pauses the process for {@code durationNs}; nothing that arrives wakes it earlier. */
        void stand(final long durationNs) {
            standsUntilNs = time.nowNs() + durationNs;
            after(durationNs);
        }

        boolean isPaused() {
            return standsUntilNs > time.nowNs();
        }

        /** Ends a pause at once; returns how much of it was left. */
        long goOn() {
            final long leftNs = Math.max(0, standsUntilNs - time.nowNs());
            standsUntilNs = 0;
            return leftNs;
        }
    }
}
