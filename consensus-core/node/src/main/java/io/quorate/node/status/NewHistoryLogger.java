package io.quorate.node.status;

import io.quorate.raft.Raft;
import io.quorate.raft.RaftStatusView;
import java.lang.System.Logger.Level;

/** Logs that a new history has begun while this process ran, once that is committed. */
final class NewHistoryLogger {
    private final Raft raft;
    private final LazyLogSink log;
    private long seenIndex;
    private long seenDroppedFrom;

    NewHistoryLogger(final Raft raft, final LazyLogSink log) {
        this.raft = raft;
        this.log = log;
        seenIndex = raft.membership().historyIndex();
    }

    /** Logs what has changed since the last call. */
    void report() {
        final RaftStatusView status = raft.status();
        if (status.droppedFrom() != seenDroppedFrom) {       // perhaps with its own last history
            seenDroppedFrom = status.droppedFrom();
            seenIndex = Math.min(seenIndex, seenDroppedFrom - 1);
        }
        final long index = raft.membership().historyIndex();
        if (index > seenIndex && index <= raft.commitIndex()) {
            seenIndex = index;
            log.log(Level.WARNING, "follows a new history from entry ", index, " on: after"
                    + " \"quorate recover\" acknowledged writes may be lost, and sessions end");
            if (status.droppedFrom() > 0 && status.droppedFrom() <= index) {
                log.log(Level.WARNING, "has dropped its entries " + status.droppedFrom() + " to "
                        + status.droppedTo() + ", which that history lacks; they may have been"
                        + " acknowledged");
            }
        }
    }
}
