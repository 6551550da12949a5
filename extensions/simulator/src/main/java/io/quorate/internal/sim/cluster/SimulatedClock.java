package io.quorate.internal.sim.cluster;

import io.quorate.internal.sim.events.EventQueue;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.node.Clocks;
import io.quorate.sim.Fault;
import org.agrona.concurrent.NanoClock;

/**
 * One machine's monotonic clock: its origin is anywhere, it runs a little fast or slow, it stops
 * while the machine is suspended, and within a duty cycle it moves by the time that work takes.
 */
public final class SimulatedClock implements NanoClock {
    private final EventQueue time;
    private long offsetNs;
    private long driftPpm;
    private final long wallOffsetMs;
    private long suspendedNs;
    private long spentNs;
    private long steppedMs;
    private boolean isSetBack;                           // since the wall clock was read last

    SimulatedClock(final SimulationContext sim, final SeededRandom random) {
        time = sim.time;
        final long driftPpmMax = sim.conditions.driftPpmMax();
        final boolean wraps = random.chance(0.2);
        offsetNs = wraps ? Long.MAX_VALUE - random.between(0, 200 * RunParameters.SECONDS)
                : random.seed() >> 2;
        driftPpm = random.chance(0.5) ? random.between(-driftPpmMax, driftPpmMax) : 0;
        wallOffsetMs = random.between(-5_000, 5_000);
        sim.countIf(Fault.CLOCK_DRIFT, driftPpm != 0);
        sim.countIf(Fault.CLOCK_WRAP, wraps);
    }

    @Override
    public long nanoTime() {
        return offsetNs + rated(time.nowNs() - suspendedNs + spentNs);
    }

    /**
     * Suspends the machine for {@code durationNs}. The clock must not be read meanwhile.
     *
     * @return false, without suspending, if the wall clock was just set back; the node could not
     *     notice the suspension then
     */
    boolean suspend(final long durationNs) {
        suspendedNs += isSetBack ? 0 : durationNs;
        return !isSetBack;
    }

    /** Ends a suspension {@code leftNs} earlier than planned. */
    void resume(final long leftNs) {
        suspendedNs -= leftNs;
    }

    /** Makes the machine's monotonic and wall clock jump ahead, as a VM's migration may. */
    public void step(final long byNs) {
        suspendedNs -= byNs;
        steppedMs += byNs / RunParameters.MILLIS;
    }

    /** Advances the monotonic and the wall clock by exactly {@code byNs}, whatever their rate. */
    public void skip(final long byNs) {
        offsetNs += byNs;
        steppedMs += byNs / RunParameters.MILLIS;
    }

    /** Sets only the wall clock forward, or back for a negative step. */
    public void stepWall(final long byMs) {
        steppedMs += byMs;
        isSetBack |= byMs < 0;
    }

    /** Adds {@code workNs} to the time that the running duty cycle takes. */
    public void spend(final long workNs) {
        spentNs += workNs;
    }

    /**
     * Returns the simulated work time since the last call, and resets it. Do not read the clock
     * until that much virtual time has passed.
     */
    long spent() {
        final long spent = spentNs;
        spentNs = 0;
        return spent;
    }

    /**
     * Returns this monotonic clock and the machine's wall clock. The wall clock has an arbitrary
     * offset and the same rate, and keeps running during a suspension.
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

    /** Makes the clock run {@code ppm} millionths faster from its start, or slower if negative. */
    public void drift(final long ppm) {
        driftPpm = ppm;
    }

    /** Converts a duration on this drifting clock to true virtual time. */
    long trueNs(final long ratedNs) {
        return driftPpm == 0 ? ratedNs : (long) (ratedNs / (1 + driftPpm / 1e6));
    }

    private long rated(final long trueNs) {
        return trueNs + trueNs / 1_000_000 * driftPpm;
    }
}
