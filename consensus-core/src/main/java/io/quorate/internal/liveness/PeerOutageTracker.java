package io.quorate.internal.liveness;

import java.lang.System.Logger.Level;

/**
 * The time from the end of a connection to a peer until the next one is open. It decides whether
 * refused connections prove that the peer's process has ended.
 *
 * <p>A firewall refuses connections just as the host of an ended process does. Two things tell them
 * apart. The host closes the connections of an ended process in order, with a FIN, while a firewall
 * resets them or lets them time out. And an ended process sends no more messages. A message that
 * follows the first report may have been under way; one that follows the second disproves all
 * further refusals.
 */
final class PeerOutageTracker {
    private static final int REPORTS_BEFORE_DISPROOF = 2;
    /** About five seconds of refusals. A peer that has just restarted is connected far sooner. */
    private static final int REFUSALS_BEFORE_WARNING = 50;

    private final int peer;
    private boolean wasClosedInOrder;            // of the liveness thread
    private int disprovedRefusals;               // of the liveness thread
    private long lastPoll = -1;                  // of the polling thread
    private volatile int reports;                // written by the polling thread
    private volatile boolean isDisproved;
    private volatile boolean isStillHeard;

    /** Made while the connection is open, so that no class is loaded during a failover. */
    PeerOutageTracker(final int peer) {
        this.peer = peer;
    }

    /**
     * Starts an outage: the connection has ended, by a FIN if {@code isEndOfStream}, else by an
     * error.
     */
    PeerOutageTracker begin(final boolean isEndOfStream) {
        wasClosedInOrder = isEndOfStream;
        return this;
    }

    int peer() {
        return peer;
    }

    /**
     * Records a refused connection; returns whether it proves that the peer's process has ended.
     */
    boolean onRefused(final String address) {
        if (isDisproved && ++disprovedRefusals == REFUSALS_BEFORE_WARNING / 2) {
            isStillHeard = false;                // the messages so far may have been under way
        } else if (disprovedRefusals == REFUSALS_BEFORE_WARNING && isStillHeard) {
            System.getLogger("io.quorate.node").log(Level.WARNING, "member " + peer + " is alive,"
                    + " but TCP connections to " + address + " are refused, so only a timeout will"
                    + " detect that it has stopped; allow TCP to that port in the firewall, and set"
                    + " detector.link = tcp on every member");
        }
        return wasClosedInOrder && !isDisproved;
    }

    /**
     * Returns whether to report the peer as lost now. It is reported at most once per {@code poll},
     * however many connections were refused.
     */
    boolean report(final long poll) {
        if (isDisproved || poll == lastPoll) {
            return false;
        }
        lastPoll = poll;
        reports = Math.min(reports + 1, REPORTS_BEFORE_DISPROOF);
        return true;
    }

    /**
     * Records a message from the peer; returns whether the peer is proven alive despite the
     * refusals.
     */
    boolean onHeard() {
        if (reports == REPORTS_BEFORE_DISPROOF && !isDisproved) {
            isDisproved = true;
        }
        if (!isStillHeard) {
            isStillHeard = true;
        }
        return isDisproved;
    }
}
