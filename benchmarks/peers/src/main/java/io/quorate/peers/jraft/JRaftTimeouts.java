package io.quorate.peers.jraft;

import io.quorate.peers.adapter.Timeouts;
import java.util.LinkedHashMap;
import java.util.Map;

/** SOFAJRaft's timeouts, by the names of its options. The package's comment gives the reasons. */
public final class JRaftTimeouts {
    /** The timeouts that a user can replace. */
    public static final Timeouts TIMEOUTS =
            new Timeouts("sofajraft", JRaftTimeouts::advisedTimeouts);

    static final String ELECTION = "electionTimeoutMs";
    static final String FACTOR = "electionHeartbeatFactor";
    static final String DELAY = "maxElectionDelayMs";
    static final String CONNECT = "rpcConnectTimeoutMs";
    static final String REQUEST = "client.rpcTimeoutMillis";
    static final String REFRESH = "client.refreshLeaderTimeoutMs";

    private JRaftTimeouts() {
    }

    /** Returns the timeouts for a heartbeat and for the silence that makes a leader suspect. */
    private static Map<String, String> advisedTimeouts(final int heartbeatMs, final int timeoutMs) {
        final Map<String, String> timeouts = new LinkedHashMap<>();
        timeouts.put(ELECTION, Integer.toString(timeoutMs));
        timeouts.put(FACTOR, Integer.toString(timeoutMs / heartbeatMs));
        timeouts.put(DELAY, Integer.toString(timeoutMs));
        timeouts.put(CONNECT, Integer.toString(timeoutMs / 5));
        timeouts.put(REQUEST, Integer.toString(timeoutMs));
        timeouts.put(REFRESH, Integer.toString(timeoutMs / 5));
        return timeouts;
    }
}
