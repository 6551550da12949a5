package io.quorate.internal.sim.faults;

import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.node.Answer;
import io.quorate.node.Outcome;
import io.quorate.session.SessionLimits;
import io.quorate.sim.Fault;
import org.agrona.MutableDirectBuffer;

/**
 * Lengthens the replies to commands of sessions, and leaves room to keep only one or two. A
 * repetition may then go without its reply, but is never executed again, and all members must keep
 * the same replies, also those that began with a snapshot.
 */
public final class ReplyCacheOverflowFault extends OptionalFaultInjector {
    private static final int LENGTH_MIN = 33;            // shorter ones are always kept
    private static final int LENGTHS = 24;
    private static final int KEPT_BYTES = 100;

    ReplyCacheOverflowFault(final SimulationContext sim) {
        super(sim, Fault.UNKEPT_REPLY);
    }

    /** Returns the session limits {@code usual}, with a small reply cache if this fault is on. */
    public SessionLimits limit(final SessionLimits usual) {
        return !isOn() ? usual : new SessionLimits(usual.maxSessions(), usual.window(),
                usual.timeoutMs(), KEPT_BYTES, usual.lockTimeoutMsMax());
    }

    /** Pads the reply if command {@code number} belongs to a session; returns the new length. */
    int pad(final long number, final MutableDirectBuffer reply, final int length) {
        final int padded = LENGTH_MIN + Math.floorMod(number, LENGTHS);
        if (!isOn() || number >= 0 || padded <= length || padded > sim.ingress.maxReplyLength()) {
            return length;
        }
        reply.setMemory(length, padded - length, (byte) 0);
        return padded;
    }

    /**
     * Returns whether an answer reports that its reply was dropped from the cache. Fails the run if
     * that command was sent only once.
     */
    public boolean isUnkept(final SimulatedNode node, final Answer answer,
            final boolean isRepeated) {
        if (!isOn() || answer.outcome() != Outcome.ANSWER_TOO_LONG
                || answer.reply().capacity() == 0) {
            return false;
        }
        if (!isRepeated) {
            throw new RuleViolation("answers: the command at {} was sent only once, but its reply"
                    + " was lost", answer.index());
        }
        struck(node);
        return true;
    }
}
