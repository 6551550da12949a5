package io.quorate.port;

import java.util.List;

/**
 * Optional: a {@link StateMachine} that implements this learns who the members are. All members
 * call it at the same place between the same commands, so {@link StateMachine#apply} may depend on
 * it.
 */
public interface MembershipListener {
    /**
     * A member of the cluster.
     *
     * @param id      its number
     * @param address where it is reached; empty if the transport needs none
     * @param isVoter whether it votes; if not, it only receives the log
     */
    record Member(int id, String address, boolean isVoter) {
    }

    /**
     * Called when the members have changed, first soon after the cluster is founded. Also called
     * after a state was restored, with members that the state machine may know already.
     *
     * @param members in the order of their numbers
     */
    void onMembers(List<Member> members);
}
