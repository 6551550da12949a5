package io.quorate.client;

import java.util.concurrent.TimeUnit;

/**
 * Limits the reads that are under way, by the length of recent replies. A member drops replies for
 * which it has no room, those to commands too, and repeating all reads would only repeat that.
 *
 * <p>Requests are numbered, and a reply shows that the member has taken all earlier ones. Those
 * that it holds, as queries that wait for a change, then no longer count. If the window is full and
 * nothing comes, a <em>probe</em> fetches such a reply. A probe also overtakes reads that wait for
 * a majority, so it comes much later if there may be any.
 */
final class ReadWindow {
    /** What the smallest member holds for one client. */
    private static final long REPLY_BYTES_MAX = 4 << 20;
    private static final int READS_MAX = 1024;
    private static final int FIRST_BYTES = 16 << 10;
    private static final int DECAY = 16;
    private static final long PROBE_AFTER_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long CONFIRMATION_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final int readsMax;
    private long readBytes = FIRST_BYTES;        // the longest recent answer to the application
    private long otherBytes = FIRST_BYTES;       // the same for watches, which mostly get nothing
    private long newestSent;
    private long newestTaken;
    private long newestToConfirm;
    private long sentNs;
    private long probe;                          // the number of the newest one

    /** A client with a large window of commands may have as many reads. */
    ReadWindow(final int commandWindow, final long beforeFirst) {
        readsMax = Math.max(READS_MAX, commandWindow);
        newestSent = beforeFirst;
        newestTaken = beforeFirst;
    }

    boolean hasRoom(final CallKind kind) {
        final long replyBytes = kind == CallKind.READ ? readBytes : otherBytes;
        final long underWay = newestSent - newestTaken;
        return underWay < readsMax && underWay * replyBytes < REPLY_BYTES_MAX;
    }

    /** Whether a probe is due, given that there is no room. */
    boolean needsProbe(final long nowNs) {
        return probe <= newestTaken && nowNs - sentNs
                >= (newestToConfirm > newestTaken ? CONFIRMATION_NS : PROBE_AFTER_NS);
    }

    void onSent(final long number, final boolean mayNeedMajority, final long nowNs) {
        newestToConfirm = mayNeedMajority ? number : newestToConfirm;
        newestSent = number;
        sentNs = nowNs;
    }

    void onProbeSent(final long number) {
        newestSent = number;
        probe = number;
    }

    /** Takes the reply to the probe; returns false if that number is another request's. */
    boolean takesProbeReply(final long number) {
        newestTaken = number == probe ? Math.max(newestTaken, number) : newestTaken;
        return number == probe;
    }

    void onReply(final long number) {
        newestTaken = Math.max(newestTaken, number);
    }

    /** Learns the length of an answer. A refusal is none, as it is short whatever was asked. */
    void onAnswer(final CallKind kind, final int bytes) {
        if (kind == CallKind.READ) {
            readBytes = Math.max(bytes, readBytes - readBytes / DECAY);
        } else {
            otherBytes = Math.max(bytes, otherBytes - otherBytes / DECAY);
        }
    }

    /** Records that no reply is awaited any more. */
    void clear() {
        newestTaken = newestSent;
    }
}
