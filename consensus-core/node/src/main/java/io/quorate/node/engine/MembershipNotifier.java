package io.quorate.node.engine;

import io.quorate.port.MembershipListener;
import io.quorate.port.StateMachine;
import io.quorate.raft.Configuration;
import io.quorate.raft.MemberRole;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Tells a state machine who the members are, as configurations are applied. During a joint
 * configuration the old members count. The configuration that a node was started with is not
 * reported, as it may differ between members; the log has one soon after the cluster has begun.
 */
final class MembershipNotifier {
    private final MembershipListener listener;           // null if the state machine has none
    private List<MembershipListener.Member> members = List.of();
    private DirectBuffer configuration = new UnsafeBuffer(new byte[0]);

    MembershipNotifier(final StateMachine stateMachine) {
        listener = stateMachine.ability(MembershipListener.class);
    }

    /**
     * Sets the configuration of a restored state. The next {@link #tell} reports it even if
     * unchanged, as the state machine was cleared.
     */
    void onRestored(final DirectBuffer encoded) {
        members = List.of();
        configuration = encoded;
    }

    /** Reports an applied configuration to the state machine. */
    void onConfiguration(final DirectBuffer buffer, final int offset, final int length) {
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
        copy.putBytes(0, buffer, offset, length);
        configuration = copy;
        tell();
    }

    /** The last configuration in the log that was applied, encoded; empty before the first. */
    DirectBuffer configuration() {
        return configuration;
    }

    /** Reports the members if they have changed. */
    void tell() {
        if (listener == null || configuration.capacity() == 0) {
            return;
        }
        final List<MembershipListener.Member> next =
                Configuration.decode(configuration, 0, configuration.capacity()).members().stream()
                        .filter(member -> member.before() != MemberRole.NONE)
                        .map(member -> new MembershipListener.Member(member.id(),
                                member.address(), member.before() == MemberRole.VOTER))
                        .toList();
        if (!next.isEmpty() && !next.equals(members)) {
            members = next;
            listener.onMembers(next);
        }
    }
}
