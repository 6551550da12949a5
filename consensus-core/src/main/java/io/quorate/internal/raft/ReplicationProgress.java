package io.quorate.internal.raft;

import io.quorate.internal.frames.BatchLimit;
import io.quorate.internal.messages.HeldEntryState;
import io.quorate.port.Snapshot;
import io.quorate.raft.Configuration;

/**
 * What a leader knows of one peer's log, and how it sends to that peer:
 * <pre>
 *   PROBE      finds the last entry on which both logs agree, one message at a time
 *   REPLICATE  sends entries ahead of the replies, up to the in-flight window
 *   SNAPSHOT   sends a snapshot, as the leader no longer has the entries that the peer lacks
 * </pre>
 * Entries are sent again only after the peer has rejected a message. If it makes no progress, it
 * gets a <i>loss check</i>: an append without entries, behind those in flight. It accepts that if
 * they were only slow, and rejects it if any was lost.
 *
 * <p>Once entries have been sent, PROBE lasts until the peer accepts an entry. A heartbeat must not
 * end it, because it can overtake old messages. Their rejections would then look like a new loss,
 * and the leader would send a whole window twice.
 */
final class ReplicationProgress {
    /** How entries are sent to a peer. */
    enum State {
        PROBE,
        REPLICATE,
        SNAPSHOT
    }

    /** Heartbeat rounds without progress after which entries in flight are checked for loss. */
    private static final int IDLE_ROUNDS_MAX = 2;
    private static final int ROUND_TRIP_SMOOTHING = 8;

    final int id;
    final int slot;
    /** The transfer of a snapshot to the peer; idle except in {@link State#SNAPSHOT}. */
    final SnapshotSendProgress snapshotTransfer = new SnapshotSendProgress();
    final Delivery delivery = new Delivery();
    final BatchLimit batchLimit = new BatchLimit();
    private final InflightWindow window;
    private State state = State.PROBE;
    private long matchIndex;          // the peer's last entry on disk
    private long agreedIndex;         // the last that it has at all
    private long nextIndex;
    private boolean isProbing;        // a probe is in flight
    private long probeEnd;            // its last entry
    private long resumeIndex;         // PROBE lasts until the peer has this entry
    private int idleRounds;           // rounds since the peer's last progress
    private boolean isLossCheckDue;
    private boolean isHeartbeatDue;
    private long acknowledgedRound;
    private long contactNs;           // when its newest acknowledged round was sent
    private long measuredNs;          // the contact whose round trip was measured last
    private long roundTripNs;         // 0 before the first
    private int incarnation;          // of the peer's storage; 0 before its first reply
    private long firstRound;          // replies to earlier rounds are of an older storage
    private long identity;            // of the peer's storage; 0 while unknown
    private boolean isUnhealthy;      // as the peer itself reports
    private boolean isRestoring;      // likewise
    private long appliedIndex;        // likewise; -1 if it does not say
    private HeldEntryState heldEntry; // likewise

    ReplicationProgress(final int id, final int slot, final RaftConfig config) {
        this.id = id;
        this.slot = slot;
        window = new InflightWindow(config.windowMessages(), config.windowBytes());
    }

    /**
     * Forgets all that is known of the peer, for a new term or a new member.
     *
     * @param nextIndex the first entry to send
     * @param fromRound the first heartbeat round whose acknowledgement counts; replies to earlier
     *                  ones may come from another storage
     */
    void begin(final long nextIndex, final long fromRound, final long nowNs) {
        matchIndex = 0;
        agreedIndex = 0;
        acknowledgedRound = 0;
        contactNs = nowNs;
        measuredNs = nowNs;
        roundTripNs = 0;
        incarnation = 0;
        firstRound = fromRound;
        identity = Configuration.UNBOUND;
        isUnhealthy = false;
        isRestoring = false;
        appliedIndex = -1;
        heldEntry = HeldEntryState.NOT_PAUSED;
        isHeartbeatDue = false;
        delivery.begin();
        becomeProbe(nextIndex);
    }

    private void becomeProbe(final long from) {
        state = State.PROBE;
        nextIndex = from;
        resumeIndex = 0;
        isProbing = false;
        isLossCheckDue = false;
        idleRounds = 0;
        window.clear();
        snapshotTransfer.end();
    }

    /** Starts probing after the entries up to {@code sentIndex} may have been sent in vain. */
    private void probeAgain(final long from, final long sentIndex) {
        becomeProbe(from);
        resumeIndex = Math.min(from, sentIndex);
    }

    /** Starts to send a snapshot, as the peer lacks entries that this log no longer has. */
    void becomeSnapshot(final Snapshot snapshot) {
        state = State.SNAPSHOT;
        isProbing = false;
        isLossCheckDue = false;
        window.clear();
        snapshotTransfer.begin(snapshot);
    }

    /** Stops sending a snapshot, if one is being sent. */
    void cancelSnapshot() {
        if (state == State.SNAPSHOT) {
            becomeProbe(nextIndex);
        }
    }

    private void becomeReplicate() {
        state = State.REPLICATE;
        isProbing = false;
        isLossCheckDue = false;
        nextIndex = agreedIndex + 1;
        snapshotTransfer.end();
    }

    /**
     * Whether a message with entries may be sent now.
     *
     * @param lastIndex the last entry of the leader's log
     */
    boolean isDue(final long lastIndex) {
        if (nextIndex > lastIndex) {
            return false;
        }
        return switch (state) {
            case PROBE -> !isProbing;
            case REPLICATE -> !window.isFull();
            case SNAPSHOT -> false;
        };
    }

    /**
     * Returns the {@code prevIndex} for a heartbeat. Normally that is the match index, so the
     * heartbeat is accepted even if it overtakes entries. While probing without entries to send, it
     * is the index to probe.
     */
    long heartbeatPrev(final long lastIndex) {
        return state == State.PROBE && nextIndex > lastIndex ? nextIndex - 1 : matchIndex;
    }

    /** Records that a message with entries up to {@code lastIndex} has been sent. */
    void sent(final long lastIndex, final int bytes) {
        if (state == State.PROBE) {
            isProbing = true;
            probeEnd = lastIndex;
            resumeIndex = nextIndex;
        } else {
            nextIndex = lastIndex + 1;
            window.add(lastIndex, bytes);
        }
    }

    /**
     * Records that the peer has accepted entries: its log agrees up to {@code agreed}, and is
     * durable up to {@code match}. A successful probe starts replication.
     *
     * @param match  the last matching entry on the peer's disk
     * @param agreed the last matching entry in the peer's log
     */
    void accepted(final long match, final long agreed) {
        matched(match, agreed);
        if (state == State.PROBE && agreed >= Math.max(nextIndex - 1, resumeIndex)) {
            becomeReplicate();
        }
    }

    /**
     * Records that the peer's log agrees up to {@code agreed}, and is durable up to {@code match}.
     */
    void matched(final long match, final long agreed) {
        if (agreed > agreedIndex || match > matchIndex) {
            idleRounds = 0;
        }
        agreedIndex = Math.max(agreedIndex, agreed);
        matchIndex = Math.max(matchIndex, match);
        batchLimit.onAcknowledged(window.free(agreedIndex));
        nextIndex = Math.max(nextIndex, agreedIndex + 1);
        if (state == State.SNAPSHOT && agreedIndex >= snapshotTransfer.snapshot().lastIndex()) {
            becomeReplicate();                 // by this snapshot, another one or entries
        }
    }

    /**
     * Returns whether a reply comes from the peer's current process. If the reply shows a restart,
     * the match index is reset, as the peer may have lost entries. Its replies then count again
     * from {@code nextRound} on.
     *
     * @param its       the incarnation that the reply names
     * @param round     the heartbeat round that it acknowledges
     * @param nextRound the next round to begin
     */
    boolean checkIncarnation(final int its, final long round, final long nextRound) {
        if (round < firstRound) {
            return false;
        }
        final boolean isReopened = incarnation != 0 && incarnation != its;
        incarnation = its;
        if (isReopened) {
            firstRound = nextRound;
            delivery.begin();
            // While probing, the match index can still be 0 although the peer has the whole log.
            final long probeAt = state == State.PROBE ? nextIndex : matchIndex + 1;
            matchIndex = 0;
            agreedIndex = 0;
            if (state != State.SNAPSHOT) {
                probeAgain(probeAt, lastSentIndex());
            }
        }
        return !isReopened;
    }

    /**
     * Handles a rejected append: the peer lacks entry {@code rejectedPrev}. Starts probing after
     * {@code probeAt}, where the logs may match, unless the rejection is stale.
     */
    void rejected(final long rejectedPrev, final long probeAt) {
        final boolean isStale = rejectedPrev <= matchIndex || state == State.SNAPSHOT
                || state == State.PROBE && rejectedPrev != nextIndex - 1
                        && rejectedPrev != lastSentIndex();
        if (!isStale) {
            agreedIndex = matchIndex;          // entries that were not on its disk may be gone
            probeAgain(Math.max(Math.min(probeAt, nextIndex - 1), matchIndex) + 1, rejectedPrev);
        }
    }

    /** Schedules a heartbeat, and a check for lost entries if the peer's replies are overdue. */
    void onHeartbeatRound() {
        isHeartbeatDue = true;
        snapshotTransfer.onHeartbeatRound();
        if (!window.isEmpty() && !isOverdue()) {
            idleRounds++;
        }
        isLossCheckDue = isProbing || isOverdue();
    }

    /** Whether to send an empty append, to find out if the entries in flight were lost. */
    boolean isLossCheckDue() {
        return isLossCheckDue;
    }

    /** The last entry that is in flight or has arrived. */
    long lastSentIndex() {
        return isProbing ? probeEnd : nextIndex - 1;
    }

    /**
     * Whether entries in flight have been unacknowledged for so long that a loss check is needed.
     */
    boolean isOverdue() {
        return !window.isEmpty() && idleRounds > IDLE_ROUNDS_MAX;
    }

    void lossCheckSent() {
        isLossCheckDue = false;
    }

    /**
     * Treats the entries in flight as lost, and starts probing again. Call it when the log no
     * longer has the last entry that was sent.
     */
    void giveUpInFlight() {
        becomeProbe(state == State.PROBE ? nextIndex : agreedIndex + 1);
    }

    /** Schedules an extra heartbeat, for a round that only confirms reads. */
    void requestHeartbeat() {
        isHeartbeatDue = true;
    }

    boolean isHeartbeatDue() {
        return isHeartbeatDue;
    }

    void heartbeatSent() {
        isHeartbeatDue = false;
    }

    /** Records that the peer has acknowledged {@code round}, which was sent at {@code sentNs}. */
    void acknowledged(final long round, final long sentNs) {
        acknowledgedRound = Math.max(acknowledgedRound, round);
        if (sentNs - contactNs > 0) {
            contactNs = sentNs;
        }
    }

    /**
     * Measures the round that was acknowledged in this cycle, if any. The estimate falls at once
     * and rises slowly, so that a pause of either member hardly changes it.
     */
    void measureRoundTrip(final long nowNs) {
        if (measuredNs != contactNs) {
            measuredNs = contactNs;
            final long tookNs = nowNs - contactNs;
            roundTripNs = roundTripNs == 0 ? tookNs
                    : Math.min(tookNs, roundTripNs + (tookNs - roundTripNs) / ROUND_TRIP_SMOOTHING);
        }
    }

    long roundTripNs() {
        return roundTripNs;
    }

    /** The newest round that the peer has acknowledged in this term; 0 before the first. */
    long acknowledgedRound() {
        return acknowledgedRound;
    }

    long contactNs() {
        return contactNs;
    }

    /** Records the identity of the peer's storage; true if it has changed. */
    boolean updateIdentity(final long itsIdentity) {
        final boolean isNews = identity != itsIdentity;
        identity = itsIdentity;
        return isNews;
    }

    int incarnation() {
        return incarnation;
    }

    long identity() {
        return identity;
    }

    void isUnhealthy(final boolean saysSo) {
        isUnhealthy = saysSo;
    }

    /** Whether the peer reports that it is too unhealthy to lead, or is restoring a snapshot. */
    boolean isUnhealthy() {
        return isUnhealthy || isRestoring;
    }

    /**
     * Records whether the peer says that it is restoring a snapshot. Ignores a reply that was sent
     * before the snapshot arrived.
     */
    void onRestoring(final boolean saysSo, final long agreed) {
        isRestoring = agreed >= agreedIndex ? saysSo : isRestoring;
    }

    /** Whether the peer reports that its state machine has a snapshot to restore. */
    boolean isRestoring() {
        return isRestoring;
    }

    void onApplied(final long index, final HeldEntryState ofNext) {
        appliedIndex = index;
        heldEntry = ofNext;
    }

    /** What the peer has last said of the entry after its applied index. */
    HeldEntryState heldEntry() {
        return heldEntry;
    }

    /** The last entry that the peer has stored and applied; only stored, until it reports both. */
    long appliedIndex() {
        return appliedIndex < 0 ? matchIndex : Math.min(appliedIndex, matchIndex);
    }

    State state() {
        return state;
    }

    boolean isWindowFull() {
        return window.isFull();
    }

    long agreedIndex() {
        return agreedIndex;
    }

    long matchIndex() {
        return matchIndex;
    }

    long nextIndex() {
        return nextIndex;
    }
}
