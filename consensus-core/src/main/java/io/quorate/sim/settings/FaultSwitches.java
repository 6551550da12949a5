package io.quorate.sim.settings;

import io.quorate.sim.Fault;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which of the faults with a switch a run has. Each has a generator of its own, so that a
 * run without one of them is the same as if that fault did not exist.
 */
public final class FaultSwitches {
    private final long seed;
    private final Set<Fault> wanted = EnumSet.noneOf(Fault.class);
    private final Set<Fault> unwanted = EnumSet.noneOf(Fault.class);

    public FaultSwitches(final long seed) {
        this.seed = seed;
    }

    /** Switches with all faults off. */
    public static FaultSwitches none() {
        final FaultSwitches none = new FaultSwitches(0);
        none.remove(switchable());
        return none;
    }

    private static List<Fault> switchable() {
        return Stream.of(Fault.values()).filter(Fault::hasSwitch).toList();
    }

    public void add(final Collection<Fault> faults) {
        faults.forEach(FaultSwitches::requireSwitch);
        wanted.addAll(faults);
        unwanted.removeAll(faults);
    }

    public void remove(final Collection<Fault> faults) {
        faults.forEach(FaultSwitches::requireSwitch);
        unwanted.addAll(faults);
        wanted.removeAll(faults);
    }

    private static void requireSwitch(final Fault fault) {
        if (!fault.hasSwitch()) {
            throw new IllegalArgumentException(fault + " cannot be switched on or off; these can: "
                    + switchable());
        }
    }

    /** Whether the run has that fault. */
    public boolean has(final Fault fault) {
        return wanted.contains(fault)
                || !unwanted.contains(fault)
                        && new SeededRandom(~seedOf(fault)).chance(fault.share());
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
        return call("with", wanted) + call("without", unwanted);
    }

    private static String call(final String name, final Set<Fault> faults) {
        return faults.isEmpty() ? "" : faults.stream().map(fault -> "Fault." + fault)
                .collect(Collectors.joining(", ", "." + name + "(", ")"));
    }

    /** The faults that the run has, in words. */
    @Override
    public String toString() {
        return switchable().stream().filter(this::has).toList().toString();
    }
}
