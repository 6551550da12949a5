package io.quorate.sim.settings;

import io.quorate.node.IngressConfig;
import io.quorate.raft.RaftConfig;
import io.quorate.session.SessionLimits;
import io.quorate.sim.Fault;
import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.cluster.SimulationContext;
import io.quorate.sim.faults.OptionalFaultInjector;
import java.util.HashMap;
import java.util.Map;

/**
 * The limits in each member's file. In a run with {@link Fault#MIXED_LIMITS} they differ between
 * members, and an operator raises or lowers them before each start. Limits that the checkers rely
 * on are never above those of the run.
 */
public final class RandomMemberLimits extends OptionalFaultInjector {
    private static final int COMMAND_MIN = 64;           // every query of a workload fits
    private static final int SESSION_WINDOW_MIN = 3;     // what the simulated clients use

    private final Map<Integer, IngressConfig> drawn = new HashMap<>();     // by id

    public RandomMemberLimits(final SimulationContext sim) {
        super(sim, Fault.MIXED_LIMITS);
    }

    /** Draws the limits on requests for a starting process. */
    public IngressConfig draw(final SimulatedNode node) {
        final IngressConfig usual = sim.ingress;
        if (!isOn()) {
            return usual;
        }
        final int longest = random.chance(0.5) ? usual.maxCommandLength()
                : (int) random.logUniform(COMMAND_MIN, usual.maxCommandLength());
        final IngressConfig own =
                new IngressConfig(longest, usual.maxReplyLength(), usual.ringBytes())
                        .withStaleness(usual.stalenessNs()).with(sessions(usual.sessions()))
                        .forwarding(random.chance(0.7))
                        .with(RandomSettings.admission(random, longest));
        sim.coverage.count(Fault.MIXED_LIMITS);
        drawn.put(node.id(), own);
        return own;
    }

    private SessionLimits sessions(final SessionLimits usual) {
        return new SessionLimits(usual.maxSessions() + random.below(3) - 1,
                SESSION_WINDOW_MIN + random.below(8),
                random.between(usual.timeoutMs() / 2, usual.timeoutMs()), usual.replyBytes());
    }

    /**
     * Returns the Raft settings for a starting process: {@code usual}, with random in-flight limits
     * if this run mixes limits.
     */
    public RaftConfig draw(final RaftConfig usual) {
        return !isOn() ? usual : usual.withLimits(1 << random.below(7),
                (int) random.logUniform(64, 1 << 16), (int) random.logUniform(4, 2000));
    }

    /** Returns the limits that {@link #draw(SimulatedNode)} gave the member's current process. */
    public IngressConfig of(final SimulatedNode node) {
        return drawn.getOrDefault(node.id(), sim.ingress);
    }
}
