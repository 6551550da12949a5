package io.quorate.client;

/**
 * Limits the reads that are under way, by the length of recent replies. A member drops replies for
 * which it has no room, those to commands too, and repeating all reads would only repeat that.
 */
final class ReadWindow {
    /** What the smallest member holds for one client. */
    private static final long REPLY_BYTES_MAX = 4 << 20;
    private static final int READS_MAX = 4096;
    private static final int AVERAGED = 8;

    private final int readsMax;
    private long recentBytes;                    // of about AVERAGED replies
    private int underWay;

    /** A client with a large window of commands may have as many reads. */
    ReadWindow(final int commandWindow) {
        readsMax = Math.max(READS_MAX, commandWindow);
    }

    static boolean limits(final Call call) {
        return call.kind == CallKind.READ;
    }

    boolean hasRoom() {
        return underWay < readsMax && underWay * (recentBytes / AVERAGED) < REPLY_BYTES_MAX;
    }

    void onSent(final Call call) {
        underWay += limits(call) ? 1 : 0;
    }

    /** Records that a sent call is answered, lost or expired. */
    void onEnded(final Call call) {
        underWay -= limits(call) ? 1 : 0;
    }

    void onAnswer(final Call call, final int bytes) {
        recentBytes += limits(call) ? bytes - recentBytes / AVERAGED : 0;
    }
}
