package io.quorate.internal.raft;

/**
 * Tells since when a peer has lacked entries without receiving further bytes. Answered heartbeats
 * prove only that short messages pass. It is updated once in a heartbeat round.
 */
final class Delivery {
    private long agreedIndex;            // the highest so far
    private long probedIndex;            // the lowest since then; 0 for none
    private long snapshotBytes;
    private boolean isReceiving;         // as the peer has reported since the last round
    private long advancedNs;
    private long answeringNs;

    /** Starts anew, for a new term or a new process of the peer. */
    void begin() {
        agreedIndex = 0;
        probedIndex = 0;
        isReceiving = true;
    }

    /** Records the peer's word that data arrives which it has not stored yet. */
    void onReceiving() {
        isReceiving = true;
    }

    void update(final ReplicationProgress peer, final long lastIndex, final boolean isSilent,
            final long nowNs) {
        final boolean hasMore = peer.agreedIndex() > agreedIndex;
        final long probed = peer.state() == ReplicationProgress.State.PROBE ? peer.nextIndex() : 0;
        final boolean isProbedLower = probed != 0 && probed < probedIndex;
        final long written = peer.snapshotTransfer.written();
        if (hasMore || isProbedLower || written > snapshotBytes || isReceiving
                || peer.agreedIndex() >= lastIndex) {
            advancedNs = nowNs;
        }
        if (isSilent || advancedNs == nowNs) {
            answeringNs = nowNs;
        }
        probedIndex = probedIndex == 0 || hasMore || isProbedLower ? probed : probedIndex;
        agreedIndex = Math.max(agreedIndex, peer.agreedIndex());
        snapshotBytes = written;
        isReceiving = false;
    }

    /** When the peer last received further bytes, or lacked none. */
    long advancedNs() {
        return advancedNs;
    }

    /** For how long the peer has answered heartbeats and received nothing else. */
    long starvedNs(final long nowNs) {
        return nowNs - answeringNs;
    }
}
