package io.quorate.transport.aeron;

import java.util.concurrent.TimeUnit;

/**
 * What a media driver knows about the datagrams that wait in one of its sockets. A read that would
 * find none costs a system call, so it is left out.
 *
 * <p>A datagram that this driver has sent to its own socket is expected there. Others may come at
 * any time, and nothing tells but a wait or a read. So a socket counts as empty only for a while,
 * and not at all while another driver sends data to it, unless the thread waits for its sockets.
 */
final class SocketReadPredictor {
    /** How long a socket counts as empty to which others send data; and how late one's own is. */
    static final long EMPTY_NS = TimeUnit.MICROSECONDS.toNanos(20);
    /**
     * How long the sockets count as empty that a wait did not name: as long as it takes to answer a
     * message. A thread without work waits again by then, which tells of all sockets in one call.
     */
    static final long AFTER_WAIT_NS = TimeUnit.MICROSECONDS.toNanos(60);
    /** How long any other socket does. Status messages may come so late: windows are large. */
    static final long QUIET_NS = TimeUnit.MICROSECONDS.toNanos(200);
    /** How long another driver counts as sending; it sends a heartbeat every 100 ms. */
    static final long SENDER_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long NEVER = -1;

    private final boolean isForData;
    private long readableAfter = NEVER;          // the last wait that found a datagram
    private int expected;                        // sent by this driver, and not yet received
    private long sentNs;                         // when the last of them was sent
    private long emptyNs;                        // when it was last found empty
    private long otherSenderNs;                  // when another driver's datagram was received
    private boolean hasOtherSender;

    /** For a socket that receives data, which is urgent, or one for status messages. */
    SocketReadPredictor(final boolean isForData) {
        this.isForData = isForData;
    }

    /** Records that select number {@code wait} has found this socket readable. */
    void onReadable(final long wait) {
        readableAfter = wait;
    }

    /** Records that this driver has sent a datagram to this socket, which is one of its own. */
    void onSent(final long nowNs) {
        expected++;
        sentNs = nowNs;
    }

    /** Records that a read has received a datagram. */
    void onReceived(final long nowNs) {
        if (expected == 0) {
            hasOtherSender = isForData;
            otherSenderNs = nowNs;
        } else if (--expected == 0) {
            emptyNs = nowNs;
        }
    }

    /** Records that a read has found no datagram. */
    void onEmpty(final long nowNs) {
        readableAfter = NEVER;
        if (nowNs - sentNs >= EMPTY_NS) {
            expected = 0;                        // what was sent is lost
        }
        emptyNs = nowNs;
    }

    /**
     * Returns whether a datagram is known to be waiting: the select numbered {@code lastWait} found
     * one, or this driver sent one to itself.
     */
    boolean hasDatagram(final long lastWait) {
        return expected > 0 || readableAfter == lastWait;
    }

    /**
     * Whether the socket was recently found empty, and no datagram is likely to have arrived since.
     *
     * @param isWaitedFor whether the thread waits for its sockets as soon as there is nothing to do
     */
    boolean isEmpty(final long nowNs, final boolean isWaitedFor) {
        return hasOtherSender(nowNs) ? isWaitedFor && nowNs - emptyNs < EMPTY_NS
                : nowNs - emptyNs < QUIET_NS;
    }

    private boolean hasOtherSender(final long nowNs) {
        hasOtherSender &= nowNs - otherSenderNs < SENDER_NS;
        return hasOtherSender;
    }
}
