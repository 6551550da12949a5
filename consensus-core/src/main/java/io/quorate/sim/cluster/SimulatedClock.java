package io.quorate.sim.cluster;

import io.quorate.node.Clocks;
import io.quorate.sim.settings.RunParameters;
import io.quorate.sim.settings.SeededRandom;
import org.agrona.concurrent.NanoClock;

/**
 * One machine's monotonic clock: its origin is anywhere, it runs a little fast or slow, it stops
 * while the machine is suspended, and within a duty cycle it moves by the time that work takes.
 */
public final class SimulatedClock implements NanoClock {
    private final EventQueue time;
    private long offsetNs;
    private long driftPpm;
    private final boolean wraps;
    private final long wallOffsetMs;
    private long suspendedNs;
    private long spentNs;
    private long steppedMs;
    private boolean isSetBack;                           // since the wall clock was read last

    SimulatedClock(final EventQueue time, final SeededRandom random, final long driftPpmMax) {
        this.time = time;
        wraps = random.chance(0.2);
        offsetNs = wraps ? Long.MAX_VALUE - random.between(0, 200 * RunParameters.SECONDS)
                : random.seed() >> 2;
        driftPpm = random.chance(0.5) ? random.between(-driftPpmMax, driftPpmMax) : 0;
        wallOffsetMs = random.between(-5_000, 5_000);
    }

    @Override
    public long nanoTime() {
        return offsetNs + rated(time.nowNs() - suspendedNs + spentNs);
    }

    /**
     * The machine is suspended for so long; nobody asks the clock meanwhile.
     *
     * @return false if it can't be: its wall clock was just set back, which would hide it
     */
    boolean suspend(final long durationNs) {
        suspendedNs += isSetBack ? 0 : durationNs;
        return !isSetBack;
    }

    /** Ends a suspension earlier, by that much. */
    void resume(final long leftNs) {
        suspendedNs -= leftNs;
    }

    /** Both clocks of the machine jump ahead, as after a migration. */
    public void step(final long byNs) {
        suspendedNs -= byNs;
        steppedMs += byNs / RunParameters.MILLIS;
    }

    /** Both clocks go on by exactly that much, whatever their rate. */
    public void skip(final long byNs) {
        offsetNs += byNs;
        steppedMs += byNs / RunParameters.MILLIS;
    }

    /** The wall clock alone is set forward, or back if that is negative. */
    public void stepWall(final long byMs) {
        steppedMs += byMs;
        isSetBack |= byMs < 0;
    }

    /** The duty cycle that is running spends time on its work. */
    public void spend(final long workNs) {
        spentNs += workNs;
    }

    /** What the work since the last call has taken; nobody asks the clock until it is over. */
    long spent() {
        final long spent = spentNs;
        spentNs = 0;
        return spent;
    }

    /**
     * With the wall clock of the same machine, which any operator may have set to anything. It has
     * the same rate, and goes on while the machine is suspended.
     */
    public Clocks both() {
        return new Clocks(this, () -> {
            isSetBack = false;
            return wallMs();
        });
    }

    /** What the wall clock shows. */
    public long wallMs() {
        return wallOffsetMs + steppedMs + rated(time.nowNs()) / RunParameters.MILLIS;
    }

    /** From the start on it runs faster by that many millionths, or slower if that is negative. */
    public void drift(final long ppm) {
        driftPpm = ppm;
    }

    /** How long it takes until this clock has gone on by so much. */
    long trueNs(final long ratedNs) {
        return driftPpm == 0 ? ratedNs : (long) (ratedNs / (1 + driftPpm / 1e6));
    }

    private long rated(final long trueNs) {
        return trueNs + trueNs / 1_000_000 * driftPpm;
    }

    boolean drifts() {
        return driftPpm != 0;
    }

    boolean wraps() {
        return wraps;
    }
}
