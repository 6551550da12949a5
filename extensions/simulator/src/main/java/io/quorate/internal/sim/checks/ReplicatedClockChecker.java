package io.quorate.internal.sim.checks;

import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.sim.Fault;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The rule of the date, in runs that let hours pass. Every member applies a command at the same
 * date, which never runs backwards. While the right date is known, commands can be held to it.
 */
public final class ReplicatedClockChecker {
    public static final long TOLERANCE_MS = 2_000;

    private final SimulationContext sim;
    private final Map<Long, Long> datesMs = new HashMap<>();     // by index
    private long newestMs = Long.MIN_VALUE;
    private LongSupplier rightMs;                        // null while the clocks run freely
    private String after;                                // what came before; null while not checked

    ReplicatedClockChecker(final SimulationContext sim) {
        this.sim = sim;
    }

    /** Whether this run gives its state machines the wall clock time. */
    public boolean isOn() {
        return sim.has(Fault.LONG_OUTAGE) || sim.has(Fault.QUIET_HOURS);
    }

    /** Whether all wall clocks but one are being kept right, so that no fault may step them. */
    public boolean keepsClocks() {
        return rightMs != null;
    }

    /** Checks that all members apply a command at the same date. */
    public void onApply(final SimulatedNode node, final long index, final long dateMs) {
        final Long firstMs = datesMs.putIfAbsent(index, dateMs);
        if (firstMs == null) {
            onFirstApply(index, dateMs);
        } else if (firstMs != dateMs) {
            throw new RuleViolation("date: node {} applied the entry at {} with the date {}, but"
                    + " another node used {}", node.id(), index, dateMs, firstMs);
        }
    }

    private void onFirstApply(final long index, final long dateMs) {
        if (dateMs < newestMs) {
            throw new RuleViolation("date: the replicated date goes back by {} ms at entry {}",
                    newestMs - dateMs, index);
        }
        newestMs = dateMs;
        if (after != null && Math.abs(dateMs - rightMs.getAsLong()) > TOLERANCE_MS) {
            throw new RuleViolation("date: after {}, the command at {} is {} ms behind the clocks"
                    + " of a majority", after, index, rightMs.getAsLong() - dateMs);
        }
    }

    /** Returns the date of the newest applied command. */
    public long newestMs() {
        return newestMs;
    }

    /** Sets the date at which the wall clocks are kept; null lets them run freely. */
    public void keepClocksAt(final LongSupplier dateMs) {
        rightMs = dateMs;
    }

    /** Runs {@code commands}, which must have the right date after {@code what} has happened. */
    public void requireRightDate(final String what, final Runnable commands) {
        after = what;
        commands.run();
        after = null;
    }
}
