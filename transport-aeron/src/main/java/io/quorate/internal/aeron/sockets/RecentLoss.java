package io.quorate.internal.aeron.sockets;

/**
 * Tells whether a socket should guard against the loss of a datagram that nothing follows.
 *
 * <p>A receiver notices a lost datagram when the next one arrives. If the last datagram of a burst
 * is lost, or the status message that opens the window, both ends wait for Aeron's next heartbeat,
 * which takes 100 ms. A second, short datagram right behind it prevents that, and costs about 5 us.
 * That pays if one burst in 20,000 is lost. So a loss turns the guard on for the next
 * {@value #BURSTS} bursts, and a link that loses nothing pays nothing.
 */
final class RecentLoss {
    static final int BURSTS = 10_000;

    private int burstsLeft;

    void onLoss() {
        burstsLeft = BURSTS;
    }

    /** Counts a burst; returns whether a second datagram should follow it. */
    boolean guardsNext() {
        if (burstsLeft == 0) {
            return false;
        }
        burstsLeft--;
        return true;
    }
}
