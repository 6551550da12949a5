package io.quorate.node.addresses;

import io.quorate.raft.Configuration;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.Raft;
import io.quorate.raft.Role;

/**
 * Refuses to move a member while a process with its storage still runs at the old address. Members
 * that reach the old one and members that reach the new one could each elect a leader.
 */
public final class AddressChangeGuard {
    /** Returned while it is too early to tell whether a process runs at the old address. */
    public static final String UNDECIDED = "undecided";

    private final Raft raft;
    private final PeerAddresses addresses;

    public AddressChangeGuard(final Raft raft, final PeerAddresses addresses) {
        this.raft = raft;
        this.addresses = addresses;
    }

    /**
     * Returns why a change of a member's address must be refused; empty if it may go ahead.
     *
     * @param askedTicks the ticks since the change was requested
     */
    public String objection(final MembershipChange change, final long askedTicks) {
        if (raft.role() != Role.LEADER) {
            return "";                           // Raft refuses it
        }
        for (final MembershipChange.Wanted wanted : change.members()) {
            final Configuration.Member now = raft.configuration().member(wanted.id());
            if (now != null && !now.address().isEmpty()
                    && !now.address().equals(wanted.address())) {
                final String objection = objection(now, wanted.address(), askedTicks);
                if (!objection.isEmpty()) {
                    return objection;
                }
            }
        }
        return "";
    }

    private String objection(final Configuration.Member member, final String to,
            final long askedTicks) {
        if (member.id() == addresses.self()) {
            return member.address().equals(addresses.ownAddress()) ? refusal(member, to) : "";
        }
        final PeerAddressChooser route = addresses.route(member.id());
        if (route == null) {
            return "";
        }
        final PeerProcess stayed = processAt(route, member.address(), to);
        if (stayed == null) {
            final boolean looksElsewhere = !route.address().equals(member.address());
            return looksElsewhere && !addresses.hasLedForAWhile() ? UNDECIDED : "";
        }
        return stayed.silentTicks() < askedTicks - 1 ? refusal(member, to) : UNDECIDED;
    }

    /** Finds a process that may still be the member at its old address; null if there is none. */
    private static PeerProcess processAt(final PeerAddressChooser route, final String from,
            final String to) {
        final PeerProcess other = route.processes.other();
        if (other != null && route.hasStorage(other) && other.ownAddress().equals(from)) {
            return other;
        }
        if (!route.isAnswered()) {
            return null;
        }
        // One that listens under another name, or has not said where, may be at both addresses.
        final PeerProcess answering = route.processes.answering();
        final boolean isOneOfTwo = route.processes.rival() != null
                && answering.reachedAt().equals(from) && !answering.ownAddress().equals(to);
        return answering.ownAddress().equals(from) || isOneOfTwo ? answering : null;
    }

    private static String refusal(final Configuration.Member member, final String to) {
        return "member " + member.id() + " is not moved to " + to + ", as a process with its"
                + " identity still answers at " + member.address() + "; two copies of one"
                + " directory must never run: stop the one at " + member.address()
                + " for good and ask again, or stop the one at " + to;
    }
}
