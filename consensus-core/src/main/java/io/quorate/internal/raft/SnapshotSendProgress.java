package io.quorate.internal.raft;

import io.quorate.port.Snapshot;

/**
 * One snapshot on its way to one peer: how many bytes were sent and how many the peer has written.
 * <pre>
 *   [ written there | in flight, at most a window | still to be sent ]
 *                   ^ written                     ^ sent
 * </pre>
 */
final class SnapshotSendProgress {
    /** Heartbeat rounds without progress after which bytes in flight are checked for loss. */
    private static final int IDLE_ROUNDS_MAX = 2;

    private Snapshot snapshot;        // null while idle
    private long written;
    private long sent;
    private boolean isLossCheckDue;
    private long rewoundAt;           // the newest gap from which bytes were sent again
    private int idleRounds;

    void begin(final Snapshot newest) {
        end();
        snapshot = newest;
        snapshot.retain();
        written = 0;
        sent = 0;
        isLossCheckDue = false;
        rewoundAt = -1;
        idleRounds = 0;
    }

    void end() {
        if (snapshot != null) {
            snapshot.release();
            snapshot = null;
        }
    }

    Snapshot snapshot() {
        return snapshot;
    }

    /** The offset of the next bytes to send. */
    long sent() {
        return sent;
    }

    /** How many bytes the peer has written. */
    long written() {
        return written;
    }

    /** Whether there are bytes to send and the window has room. */
    boolean isDue(final int windowBytes) {
        return snapshot != null && sent < snapshot.length()
                && (sent == written || sent - written < windowBytes || isLossCheckDue);
    }

    /** Returns the length of the next chunk, at most {@code room} bytes. */
    int nextLength(final int room) {
        return isLossCheckDue ? 1 : (int) Math.min(room, snapshot.length() - sent);
    }

    void sent(final int bytes) {
        sent += bytes;
        isLossCheckDue = false;
    }

    /**
     * Records that the peer has written all bytes before {@code offset}; {@code isGap} says that
     * later bytes were lost.
     */
    void onReply(final long offset, final boolean isGap) {
        if (offset > snapshot.length() || offset < written && !isGap) {
            return;                            // impossible, or older than another reply
        }
        if (offset > written) {
            idleRounds = 0;
        }
        isLossCheckDue = false;
        written = offset;
        sent = Math.max(sent, written);
        if (isGap && offset != rewoundAt) {
            rewoundAt = offset;                // only once; onHeartbeatRound repairs a second loss
            sent = offset;
        }
    }

    /**
     * Counts a heartbeat round. After several rounds without progress it resends the last byte,
     * which makes the peer report any lost chunks.
     */
    void onHeartbeatRound() {
        if (snapshot != null && ++idleRounds > IDLE_ROUNDS_MAX) {
            idleRounds = 0;
            rewoundAt = -1;
            if (sent > 0 && !isLossCheckDue) {
                isLossCheckDue = true;
                sent--;
            }
        }
    }
}
