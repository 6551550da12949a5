package io.quorate.internal.node.addresses;

import io.quorate.internal.messages.AddressReport;
import io.quorate.raft.Configuration;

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

    /**
     * Marks this process's messages to be dropped, as another process answers at the peer's
     * address.
     */
    void ignore() {
        isIgnored = true;
    }

    boolean isIgnored() {
        return isIgnored;
    }

    /** Whether this process is ignored but still running, as a clone of the member would be. */
    boolean isRival() {
        return ignoredTicks >= 2 && silentTicks() < 2 * PeerAddressChooser.TICKS_PER_TRY;
    }

    /** Whether this process has sent a message recently. */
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
     * Returns whether this process may be the member, judging by its storage identity. A mismatch
     * is tolerated if the process knows a configuration newer than {@code index}, as its disk may
     * have been replaced.
     *
     * @param member null if the configuration does not name it
     */
    boolean hasStorageOf(final Configuration.Member member, final long index) {
        return member == null || member.identity() == 0 || !hasReported
                || member.identity() == identity || configurationIndex > index;
    }

    /** Returns the address at which this process answered a probe; empty if it never did. */
    String reachedAt() {
        return reachedAt;
    }

    /**
     * Returns the address at which this process says it listens; empty if it has not reported one.
     */
    String ownAddress() {
        return ownAddress;
    }

    /**
     * Returns the address that the peer's configuration file has for this member; empty if not
     * reported.
     */
    String receiverAddress() {
        return receiverAddress;
    }
}
