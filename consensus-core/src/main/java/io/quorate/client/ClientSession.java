package io.quorate.client;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.quorate.wire.ClientReply;

/**
 * The client's session: its id and limits, from the reply that opened it, and whether the cluster
 * has ended it. A session that has ended executes no more commands; later replies still tell which
 * ones it had executed.
 */
final class ClientSession {
    private long id;                     // 0 while there is none
    private long round;
    private long timeoutNs;
    private int window;
    private boolean isEnded;
    private long endedNs;
    private boolean awaitsReply;         // to a request that opens the session or keeps it open
    private long requestedNs;
    private long lastSentNs;

    /** Records a new session; what is sent from that round on may belong to it. */
    void open(final ClientReply reply, final long inRound, final int windowMax,
            final long nowNs) {
        lastSentNs = nowNs;
        final int at = ClientReply.bodyOffset();
        id = reply.index();
        round = inRound;
        timeoutNs = reply.buffer().getLong(at, LITTLE_ENDIAN) * 1_000_000;
        window = Math.min(windowMax, reply.buffer().getInt(at + Long.BYTES, LITTLE_ENDIAN));
        isEnded = false;
    }

    /** Records that the cluster has ended the session. */
    void end(final long nowNs) {
        if (!isEnded) {
            isEnded = true;
            endedNs = nowNs;
        }
    }

    /** Forgets the session. */
    void clear() {
        id = 0;
        isEnded = false;
    }

    boolean exists() {
        return id != 0;
    }

    boolean isEnded() {
        return isEnded;
    }

    /** Whether commands can be sent. */
    boolean isOpen() {
        return id != 0 && !isEnded;
    }

    /** Whether it ended longer ago than that. */
    boolean hasEndedBefore(final long nowNs, final long limitNs) {
        return isEnded && nowNs - endedNs > limitNs;
    }

    /** The index of the entry that opened it; 0 if there is none. */
    long id() {
        return id;
    }

    /** The round in which it was opened; replies of earlier rounds are of earlier sessions. */
    long round() {
        return round;
    }

    /** Commands were sent, which keep it open. */
    void onSent(final long nowNs) {
        lastSentNs = nowNs;
    }

    /** A request about the session itself was sent. */
    void onRequested(final long nowNs) {
        awaitsReply = true;
        requestedNs = nowNs;
        lastSentNs = nowNs;
    }

    /** Forgets the pending request, which was answered or given up. */
    void forgetRequest() {
        awaitsReply = false;
    }

    /** Whether that request has waited for its reply for longer than the limit. */
    boolean isOverdue(final long nowNs, final long limitNs) {
        return awaitsReply && nowNs - requestedNs > limitNs;
    }

    /** Whether a session that is not open may be asked for now. */
    boolean mayBeOpened() {
        return !isEnded && !awaitsReply;
    }

    /** Whether the cluster ends it soon unless it gets a keep-alive. */
    boolean needsKeepAlive(final long nowNs) {
        return !awaitsReply && nowNs - lastSentNs > timeoutNs / 3;
    }

    /** How many commands may be unanswered at a time. */
    int window() {
        return window;
    }
}
