package io.quorate.node.membership;

import io.quorate.raft.Configuration;
import io.quorate.wire.AddressReport;

/**
 * What is known of one process that sends as a peer. A process keeps its storage and its address
 * for life. Times are counted in the ticks of {@link PeerAddresses}.
 */
final class PeerProcess {
    final int incarnation;
    /** The newest probe that had been sent when its first message arrived. */
    final long firstProbe;
    private boolean isHeard = true;      // since the last tick
    private int silentTicks;
    private int ageTicks;
    private boolean isIgnored;
    private int ignoredTicks;            // in which it was heard although it is ignored
    private String reachedAt = "";
    private boolean hasReported;         // builds of wire version 4 never do
    private String ownAddress = "";
    private String receiverAddress = "";
    private long identity;
    private long configurationIndex;

    PeerProcess(final int incarnation, final long firstProbe) {
        this.incarnation = incarnation;
        this.firstProbe = firstProbe;
    }

    void onMessage() {
        isHeard = true;
    }

    /** Notes a report; returns whether it is the first. */
    boolean onReport(final AddressReport report) {
        identity = report.identity();
        configurationIndex = report.configurationIndex();
        if (hasReported) {
            return false;
        }
        hasReported = true;
        ownAddress = report.ownAddress();
        receiverAddress = report.receiverAddress();
        return true;
    }

    /** Records that this process has answered a probe sent to that address. */
    void onAnswer(final String address) {
        reachedAt = address;
        isIgnored = false;
        ignoredTicks = 0;
    }

    void onTick() {
        silentTicks = isHeard ? 0 : silentTicks + 1;
        ignoredTicks += isHeard && isIgnored ? 1 : 0;
        ageTicks++;
        isHeard = false;
    }

    /** Another process answers at the peer's address, so this one's messages are dropped. */
    void ignore() {
        isIgnored = true;
    }

    boolean isIgnored() {
        return isIgnored;
    }

    /**
     * Whether it goes on sending while it is ignored, as a process that has ended would not. It may
     * send no more than a pre-vote in each election timeout.
     */
    boolean isRival() {
        return ignoredTicks >= 2 && silentTicks() < 2 * PeerAddressChooser.TICKS_PER_TRY;
    }

    /** Whether a message of it has arrived within the time that an address is tried. */
    boolean isAlive() {
        return silentTicks() < PeerAddressChooser.TICKS_PER_TRY;
    }

    int silentTicks() {
        return isHeard ? 0 : silentTicks;
    }

    int ageTicks() {
        return ageTicks;
    }

    /**
     * Whether it has the storage that the member has by this log. A process with a newer
     * configuration gets the benefit of the doubt, as the member's disk may have been replaced.
     *
     * @param member null if the configuration does not name it
     */
    boolean hasStorageOf(final Configuration.Member member, final long index) {
        return member == null || member.identity() == 0 || !hasReported
                || member.identity() == identity || configurationIndex > index;
    }

    /** The address at which it has answered; empty if it never did. */
    String reachedAt() {
        return reachedAt;
    }

    /** Where it listens, by its own file; empty if it has not reported that. */
    String ownAddress() {
        return ownAddress;
    }

    /** This member's address in its file; empty if it has not reported one. */
    String receiverAddress() {
        return receiverAddress;
    }
}
