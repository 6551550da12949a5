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

    /** Records a new session; requests sent in round {@code inRound} or later may belong to it. */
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

    /** Returns whether the session ended more than {@code limitNs} ago. */
    boolean hasEndedBefore(final long nowNs, final long limitNs) {
        return isEnded && nowNs - endedNs > limitNs;
    }

    /**
     * Returns the session's id, the index of the entry that opened it; 0 if there is no session.
     */
    long id() {
        return id;
    }

    /**
     * Returns the send round in which the session was opened; earlier rounds belong to earlier
     * sessions.
     */
    long round() {
        return round;
    }

    /** Records that commands were sent, which keeps the session open. */
    void onSent(final long nowNs) {
        lastSentNs = nowNs;
    }

    /** Records that a request to open, keep or close the session was sent. */
    void onRequested(final long nowNs) {
        awaitsReply = true;
        requestedNs = nowNs;
        lastSentNs = nowNs;
    }

    /** Forgets the pending request, which was answered or given up. */
    void forgetRequest() {
        awaitsReply = false;
    }

    /** Returns whether the pending session request has waited longer than {@code limitNs}. */
    boolean isOverdue(final long nowNs, final long limitNs) {
        return awaitsReply && nowNs - requestedNs > limitNs;
    }

    /** Returns whether the client may request a session now, given that none is open. */
    boolean mayBeOpened() {
        return !isEnded && !awaitsReply;
    }

    /** Returns whether a keep-alive is due, so that the cluster does not end the session. */
    boolean needsKeepAlive(final long nowNs) {
        return !awaitsReply && nowNs - lastSentNs > timeoutNs / 3;
    }

    /** How many commands may be unanswered at a time. */
    int window() {
        return window;
    }
}
