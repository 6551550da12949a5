package io.quorate.internal.calls;

import io.quorate.node.NodeCounter;
import io.quorate.node.NodeCounters;
import io.quorate.wire.ClientReply;

/**
 * Tells a client of each new leader among the members of its own process. Their submitters carry
 * only answers, so it reads their counters. For one thread.
 */
public final class LocalLeaderNotices {
    private final LocalReply notice = new LocalReply();
    private long term;

    /** Returns a notice if the node leads a newer term than any before; else null. */
    public ClientReply poll(final int id, final NodeCounters node) {
        // A leader's last entry is of its term, and unlike TERM this is published after LEADER.
        final long itsTerm = node.get(NodeCounter.LAST_TERM);
        if (itsTerm > term && node.get(NodeCounter.LEADER) == id) {
            term = itsTerm;
            return notice.keepNotice(id, term);
        }
        return null;
    }
}
