package io.quorate.node.status;

import io.quorate.port.Liveness;
import io.quorate.raft.Configuration;
import java.lang.System.Logger.Level;
import java.util.List;
import org.agrona.collections.IntHashSet;

/** Logs when the processes of the other members come and go, as the links to them tell. */
final class PeerConnectionLogger {
    private final Liveness links;
    private final LazyLogSink log;
    private final IntHashSet connected = new IntHashSet();

    PeerConnectionLogger(final Liveness links, final LazyLogSink log) {
        this.links = links;
        this.log = log;
    }

    /** Logs what has changed since the last call. */
    void report(final List<Configuration.Member> members) {
        for (int i = 0; i < members.size(); i++) {           // an iterator would be allocated
            final int id = members.get(i).id();
            final boolean isConnected = links.isWatching(id);
            if (isConnected ? connected.add(id) : connected.remove(id)) {
                log.log(Level.INFO, isConnected ? "is connected" : "has lost its link",
                        " to member ", id);
            }
        }
    }
}
