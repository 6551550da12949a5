package io.quorate.internal.sim.faults;

import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.node.Outcome;
import io.quorate.sim.Fault;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Gives some commands and queries an answer above the limit. Such a command counts as executed and
 * every attempt gets {@code ANSWER_TOO_LONG}; such a query is refused; no member stops.
 */
public final class OversizedReplies extends OptionalFaultInjector {
    private static final int ONE_IN = 61;
    /** The whole of such a query; no workload has one as short. */
    private static final DirectBuffer QUERY = new UnsafeBuffer(new byte[1]);

    OversizedReplies(final SimulationContext sim) {
        super(sim, Fault.LONG_ANSWER);
    }

    /** Whether the command of that number has an oversized reply; the same on every member. */
    boolean isOf(final long number) {
        return isOn() && number % ONE_IN == 0;
    }

    /** Writes an oversized reply, and returns its length. */
    int write(final MutableDirectBuffer reply) {
        final int length = 3 * sim.ingress.replyCapacity();
        reply.putByte(length - 1, (byte) 1);
        return length;
    }

    /**
     * Returns a query whose answer is oversized if read {@code number} is chosen for that;
     * otherwise returns {@code usual}.
     */
    public DirectBuffer queryOr(final DirectBuffer usual, final long number) {
        return isOf(number) ? QUERY : usual;
    }

    static boolean isQuery(final int length) {
        return length == QUERY.capacity();
    }

    /** Checks that a command's reply is missing if and only if it was too long. */
    public void check(final SimulatedNode node, final long number, final Outcome outcome) {
        if (outcome == Outcome.ANSWER_TOO_LONG) {
            struck(node);
        }
        if (outcome == (isOf(number) ? Outcome.COMMITTED : Outcome.ANSWER_TOO_LONG)) {
            throw new RuleViolation("answers: command {} got the wrong outcome {}", number,
                    outcome);
        }
    }
}
