package io.quorate.node.addresses;

import io.quorate.raft.Configuration;
import io.quorate.raft.MembershipChange;
import io.quorate.raft.Raft;

/**
 * Finds the members whose new address a leader records by itself. A member's own word is never
 * enough: another member's file must have that address too, and no process may run at the old.
 */
public final class AddressChangeDetector {
    private final Raft raft;
    private final PeerAddresses addresses;
    private long seenTicks;

    public AddressChangeDetector(final Raft raft, final PeerAddresses addresses) {
        this.raft = raft;
        this.addresses = addresses;
    }

    /** Returns a membership change that records moved members; null if none is needed now. */
    public MembershipChange poll() {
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
}
