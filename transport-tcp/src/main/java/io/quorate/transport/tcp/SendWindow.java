package io.quorate.transport.tcp;

import java.util.concurrent.TimeUnit;

/**
 * Limits the bytes of entries that are under way to another member. TCP alone sends until a router
 * drops packets, and heartbeats then wait in that router's full queue, whichever connection they
 * use.
 *
 * <p>The receiver reports how many bytes it has read, in a frame of {@value #REPORT_LENGTH} bytes.
 * The time until a write is reported, less the shortest such time, is the queue's delay. The window
 * doubles while that is short, and halves while it is long.
 */
final class SendWindow {
    static final int REPORT_LENGTH = Long.BYTES;
    /** The receiver reports whenever it has read so many more bytes. */
    static final int REPORT_BYTES = 16 << 10;

    private static final long BYTES_MIN = 2 * REPORT_BYTES;
    private static final long BYTES_FIRST = 64 << 10;
    private static final long BYTES_MAX = 16 << 20;
    private static final long SHORT_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long LONG_NS = TimeUnit.MILLISECONDS.toNanos(80);
    /** After so long without a report, the link may have become another. */
    private static final long STALE_NS = TimeUnit.SECONDS.toNanos(5);

    private long bytes = BYTES_FIRST;
    private long written;
    private long reported;
    private long reportedNs;
    private long timed;                          // a report beyond this ends the timing; 0: none
    private long timedNs;
    private long timesFrom;                      // the burst into a wider window is not timed
    private long shortestNs = Long.MAX_VALUE;
    private boolean wasFull;

    /** @param written the bytes that the connection has carried so far */
    SendWindow(final long written, final long nowNs) {
        this.written = written;
        reportedNs = nowNs;
    }

    /** Returns how many of that many bytes may be written now. */
    int allow(final int wanted, final long nowNs) {
        if (nowNs - reportedNs > STALE_NS) {
            reportedNs = nowNs;
            bytes = Math.min(bytes, BYTES_FIRST);
        }
        final long room = Math.max(0, bytes - (written - reported));
        wasFull |= wanted > room;
        return (int) Math.min(wanted, room);
    }

    /** Counts a write. Only a long one is timed, because only that is sure to be reported. */
    void onWritten(final int count, final long nowNs) {
        if (timed == 0 && count >= REPORT_BYTES && written >= timesFrom) {
            timed = written;
            timedNs = nowNs;
        }
        written += count;
    }

    void onReport(final long read, final long nowNs) {
        reported = Math.max(reported, Math.min(read, written));
        reportedNs = nowNs;
        if (timed == 0 || reported <= timed) {
            return;
        }
        final boolean isFirst = shortestNs == Long.MAX_VALUE;
        shortestNs = Math.min(shortestNs, nowNs - timedNs);
        final long delayNs = nowNs - timedNs - shortestNs;
        if (delayNs > LONG_NS && bytes == BYTES_MIN) {
            shortestNs += delayNs;               // so little makes no queue: the path is longer now
        } else if (delayNs > LONG_NS) {
            bytes = Math.max(BYTES_MIN, bytes / 2);
        } else if (delayNs < SHORT_NS && wasFull && !isFirst) {
            bytes = Math.min(BYTES_MAX, 2 * bytes);
            timesFrom = written + bytes;
        }
        timed = 0;
        wasFull = false;
    }
}
