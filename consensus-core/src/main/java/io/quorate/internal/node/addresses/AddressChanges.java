package io.quorate.internal.node.addresses;

import io.quorate.internal.raft.Raft;
import io.quorate.raft.Configuration;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.Role;

/**
 * Decides when a leader may record a member's new address. It never may while a process with that
 * member's storage still runs at the old address: members that reach the old one and members that
 * reach the new one could each elect a leader.
 *
 * <p>A leader also records a move by itself. A member's own word is never enough for that: another
 * member's file must have the new address too.
 */
final class AddressChanges {
    private final Raft raft;
    private final PeerAddresses addresses;
    private long seenTicks;

    AddressChanges(final Raft raft, final PeerAddresses addresses) {
        this.raft = raft;
        this.addresses = addresses;
    }

    /** See {@link PeerAddresses#pollMoves}. */
    MembershipChange poll() {
        if (seenTicks == addresses.ticks()) {
            return null;
        }
        seenTicks = addresses.ticks();
        final Configuration now = raft.configuration();
        if (!addresses.hasLedForAWhile() || now.isJoint()) {
            return null;
        }
        MembershipChange change = null;
        for (int i = 0; i < now.members().size(); i++) {
            final Configuration.Member member = now.members().get(i);
            final String address = member.id() == addresses.self() ? ownAddress(member, now)
                    : addressOf(addresses.route(member.id()), member.address());
            if (!address.isEmpty() && !address.equals(member.address()) && !isWildcard(address)) {
                change = (change != null ? change
                        : MembershipChange.of(now, raft.configurationIndex()))
                        .move(member.id(), address);
            }
        }
        return change;
    }

    /**
     * Returns a peer's address from the configuration file, if the peer is confirmed to listen
     * there. Returns an empty string otherwise, or if another process may still run at {@code old}.
     */
    private static String addressOf(final PeerAddressChooser route, final String old) {
        if (route == null || !route.isAnswered() || route.processes.mayHaveOtherAt(old)) {
            return "";
        }
        final PeerProcess process = route.processes.answering();
        return process.ageTicks() >= PeerAddresses.SETTLED_TICKS
                && process.ownAddress().equals(route.inFile())
                        ? route.inFile() : "";
    }

    /**
     * Returns this member's new address if a majority of the voters have it in their configuration
     * files; else empty.
     */
    private String ownAddress(final Configuration.Member self, final Configuration now) {
        final String own = addresses.ownAddress();
        if (own.equals(self.address())) {
            return "";
        }
        int balance = 0;
        for (int i = 0; i < now.members().size(); i++) {
            final Configuration.Member member = now.members().get(i);
            if (member.isVoter()) {
                balance += member.id() == self.id() || lists(member.id(), own) ? 1 : -1;
            }
        }
        return balance > 0 ? own : "";
    }

    private boolean lists(final int id, final String own) {
        final PeerAddressChooser route = addresses.route(id);
        return route != null && route.isAnswered()
                && route.processes.answering().receiverAddress().equals(own);
    }

    /** Whether the address is a wildcard, at which a process can listen but cannot be reached. */
    static boolean isWildcard(final String address) {
        return address.startsWith("0.0.0.0:") || address.startsWith("[::]:");
    }

    /** See {@link PeerAddresses#objection}. */
    String objection(final MembershipChange change, final long askedTicks) {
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
            return looksElsewhere && !addresses.hasLedForAWhile() ? PeerAddresses.UNDECIDED : "";
        }
        return stayed.silentTicks() < askedTicks - 1 ? refusal(member, to)
                : PeerAddresses.UNDECIDED;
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
        return "cannot move member " + member.id() + " to " + to + ", because a process with its"
                + " identity still answers at " + member.address() + "; two processes must never"
                + " run on copies of one directory, so permanently stop the process at "
                + member.address() + " and try again, or stop the process at " + to;
    }
}
