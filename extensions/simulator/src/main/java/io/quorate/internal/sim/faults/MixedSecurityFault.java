package io.quorate.internal.sim.faults;

import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.security.KeyList;
import io.quorate.security.Keyring;
import io.quorate.security.OwnKey;
import io.quorate.security.SecurityMode;
import io.quorate.security.TrustedKey;
import io.quorate.sim.Fault;
import java.util.HashMap;
import java.util.Map;

/**
 * Starts most processes with {@code security = accepted}, as while it is being turned on. The
 * simulated network seals nothing, but these members forward names and give sessions owners. So a
 * session may exist through one member and not through another. Each command must have the same
 * sender on all members, after each replay and each snapshot.
 */
final class MixedSecurityFault extends OptionalFaultInjector {
    private static final OwnKey KEY = OwnKey.of(new byte[32]);           // no handshake uses it
    private static final double SHARE_WITH_KEYS = 0.8;

    private final Map<Long, String> senders = new HashMap<>();           // by index

    MixedSecurityFault(final SimulationContext sim) {
        super(sim, Fault.SESSION_OWNERS);
    }

    /** Turns security on in a random share of the starting processes. */
    void secure(final SimulatedNode node, final NodeDescription parts) {
        if (isOn() && !sim.builds.isOld(node) && random.chance(SHARE_WITH_KEYS)) {
            parts.keyring = Keyring.of(SecurityMode.ACCEPTED, KEY,
                    KeyList.of(TrustedKey.member(KEY.publicKey(), "member", node.id())));
        }
    }

    /** Checks the sender that a state machine was given for the command of that number. */
    void onApply(final SimulatedNode node, final long index, final long number,
            final String sender) {
        if (!isOn()) {
            return;
        }
        final String first = senders.putIfAbsent(index, sender);
        if (first != null && !first.equals(sender)) {
            throw new RuleViolation("owners: node {} attributes the command at {} to '{}', but"
                    + " another node attributes it to '{}'", node.id(), index, sender, first);
        }
        if (first == null && number < 0 && !sender.isEmpty()) {
            struck(node);
        }
    }
}
