package io.quorate.internal.sim.settings;

import io.quorate.sim.Fault;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides which of the faults with a switch a run has. Each has a generator of its own, so that a
 * run without one of them is the same as if that fault did not exist.
 */
public final class FaultSwitches {
    private static final List<Fault> SWITCHABLE =
            Stream.of(Fault.values()).filter(Fault::hasSwitch).toList();

    private final long seed;
    private final Set<Fault> on = EnumSet.noneOf(Fault.class);
    private final Set<Fault> chosen = EnumSet.noneOf(Fault.class);       // instead of drawn

    public FaultSwitches(final long seed) {
        this.seed = seed;
        SWITCHABLE.stream().filter(fault -> new SeededRandom(~seedOf(fault)).chance(fault.share()))
                .forEach(on::add);
    }

    /** Switches with all faults off. */
    public static FaultSwitches none() {
        final FaultSwitches none = new FaultSwitches(0);
        none.on.clear();
        return none;
    }

    /** Turns faults on or off, whatever the seed has drawn. */
    public void set(final boolean isOn, final Fault... faults) {
        for (final Fault fault : faults) {
            if (!fault.hasSwitch()) {
                throw new IllegalArgumentException(fault + " cannot be switched on or off; these"
                        + " can: " + SWITCHABLE);
            }
        }
        chosen.addAll(List.of(faults));
        if (isOn) {
            on.addAll(List.of(faults));
        } else {
            on.removeAll(List.of(faults));
        }
    }

    /** Whether the run has that fault. */
    public boolean has(final Fault fault) {
        return on.contains(fault);
    }

    /** The random generator of that fault. */
    public SeededRandom random(final Fault fault) {
        return new SeededRandom(seedOf(fault));
    }

    private long seedOf(final Fault fault) {
        return seed * 0x9E37_79B9_7F4A_7C15L ^ fault.name().hashCode();
    }

    /** The Java calls that set these switches, for a replay. */
    public String calls() {
        return call("with", true) + call("without", false);
    }

    private String call(final String name, final boolean isOn) {
        return chosen.stream().filter(fault -> has(fault) == isOn).map(fault -> "Fault." + fault)
                .reduce((some, next) -> some + ", " + next)
                .map(faults -> "." + name + "(" + faults + ")").orElse("");
    }

    /** The faults that the run has, in words. */
    @Override
    public String toString() {
        return on.toString();
    }
}
