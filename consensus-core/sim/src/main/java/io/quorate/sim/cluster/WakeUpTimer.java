package io.quorate.sim.cluster;

/** Runs a process at the earliest time that was asked for, but never while it is paused. */
final class WakeUpTimer {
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
    public void clear() {
        lives++;
        wakesAtNs = NEVER;
        standsUntilNs = 0;
    }

    public void after(final long delayNs) {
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
    public void stand(final long durationNs) {
        standsUntilNs = time.nowNs() + durationNs;
        after(durationNs);
    }

    public boolean isPaused() {
        return standsUntilNs > time.nowNs();
    }

    /** Ends a pause at once; returns how much of it was left. */
    public long goOn() {
        final long leftNs = Math.max(0, standsUntilNs - time.nowNs());
        standsUntilNs = 0;
        return leftNs;
    }
}
