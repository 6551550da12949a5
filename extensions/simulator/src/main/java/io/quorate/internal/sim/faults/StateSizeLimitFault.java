package io.quorate.internal.sim.faults;

import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.node.Outcome;
import io.quorate.port.GrowingStateMachine;
import io.quorate.sim.Fault;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.agrona.DirectBuffer;

/**
 * Gives the state a size, and all members a {@code max-state} that it often reaches. Most commands
 * add some bytes, and each eighth halves the size. Whatever leaders come and go, no command may
 * take the size beyond the limit.
 */
public final class StateSizeLimitFault extends OptionalFaultInjector {
    private static final int HALVES_ONE_IN = 8;
    private static final int ADDED_MAX = 16;

    private final long limitBytes;
    private final NavigableMap<Long, Long> sizes = new TreeMap<>(Map.of(0L, 0L));     // by index
    private final Map<Long, Long> added = new HashMap<>();                            // by number

    StateSizeLimitFault(final SimulationContext sim) {
        super(sim, Fault.FULL_STATE);
        limitBytes = random.logUniform(ADDED_MAX, 8 * ADDED_MAX);
    }

    /** Sets the state size limit of a starting process. */
    void limit(final NodeDescription parts) {
        if (isOn()) {
            parts.maxStateBytes = limitBytes;
        }
    }

    /**
     * Returns an object that reports the node's simulated state size, which depends only on its
     * applied index.
     */
    GrowingStateMachine sizeOf(final SimulatedNode node) {
        return new GrowingStateMachine() {
            @Override
            public long items() {
                return 0;
            }

            @Override
            public long usedBytes() {
                return node.isUp() ? sizes.floorEntry(node.agent().appliedIndex()).getValue() : 0;
            }

            @Override
            public long addedBytes(final DirectBuffer command, final int offset, final int length) {
                return addedBy(command.getLong(offset));
            }
        };
    }

    /**
     * Returns how many bytes command {@code number} adds to the state. New commands add nothing
     * once the faults have ended, so that they can commit.
     */
    private long addedBy(final long number) {
        return added.computeIfAbsent(number, absent -> sim.isHealed || number % HALVES_ONE_IN == 0
                ? 0L : 1 + Math.floorMod(7 * number, ADDED_MAX));
    }

    /** Updates and checks the state's size when the first member applies command {@code number}. */
    void onApply(final SimulatedNode node, final long index, final long number) {
        if (!isOn() || sizes.containsKey(index)) {
            return;
        }
        final long before = sizes.floorEntry(index).getValue();
        final long more = addedBy(number);
        sizes.put(index, more == 0 ? before / 2 : before + more);
        if (more > 0 && before + more > limitBytes) {
            throw new RuleViolation("max-state: the command at {} grows the state to {} bytes,"
                    + " above the limit of {}", index, before + more, limitBytes);
        }
    }

    /**
     * Counts the fault if a command was refused because the state is full. Such a refusal is
     * {@code TOO_LARGE} with a reason in its reply.
     */
    public void onAnswer(final SimulatedNode node, final Outcome outcome,
            final DirectBuffer reply) {
        if (isOn() && outcome == Outcome.TOO_LARGE && reply.capacity() > 0) {
            struck(node);
        }
    }
}
