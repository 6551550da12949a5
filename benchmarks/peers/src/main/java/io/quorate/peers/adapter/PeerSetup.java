package io.quorate.peers.adapter;

import io.quorate.benchmarks.process.Host;
import io.quorate.port.Durability;
import io.quorate.results.Links;
import java.nio.file.Path;

/**
 * What a peer is started with.
 *
 * @param durability        what an acknowledged command survives
 * @param payload           bytes of the longest command, 8 to 65,536
 * @param window            commands outstanding at most
 * @param heartbeatMs       how often a leader is heard at least, where the peer lets it be set
 * @param electionTimeoutMs the silence after which a leader is suspected, where it can be set
 * @param keepsLog          whether a node that is restarted must find its log; otherwise a peer may
 *                          drop what all have applied, as a snapshot would allow
 * @param directory         where the nodes store; exists, and is removed by its creator
 * @param links             what connects nodes and client; a user's peer always gets loopback
 */
public record PeerSetup(Durability durability, int payload, int window, int heartbeatMs,
        int electionTimeoutMs, boolean keepsLog, Path directory, Links links) {
    private static final int HEARTBEAT_MS = 50;
    private static final int PATIENT_MS = 5_000;

    /** Settings for nodes on loopback. */
    public PeerSetup(final Durability durability, final int payload, final int window,
            final int heartbeatMs, final int electionTimeoutMs, final boolean keepsLog,
            final Path directory) {
        this(durability, payload, window, heartbeatMs, electionTimeoutMs, keepsLog, directory,
                Links.LOOPBACK);
    }

    /**
     * The settings for a measurement under load, with timeouts so long that a busy host deposes no
     * leader.
     */
    public static PeerSetup ofLoad(final Durability durability, final int payload,
            final int window, final Path directory) {
        return new PeerSetup(durability, payload, window, HEARTBEAT_MS, PATIENT_MS, false,
                directory);
    }

    /** The settings for a measurement of failovers. */
    public static PeerSetup ofFailover(final Durability durability, final ElectionTiming timing,
            final Path directory) {
        return new PeerSetup(durability, 32, 1024, timing.heartbeatMs(),
                timing.electionTimeoutMs(), true, directory);
    }

    /** Returns the same settings on other links. */
    public PeerSetup on(final Links other) {
        return new PeerSetup(durability, payload, window, heartbeatMs, electionTimeoutMs, keepsLog,
                directory, other);
    }

    /** Returns the host of a node, counted from 0. */
    public Host host(final int node) {
        return Host.ofMember(links, node + 1);
    }

    /** Returns whether commands are synced to disk before they are answered. */
    public boolean isSynced() {
        return durability == Durability.FSYNC;
    }

    /** A node's own directory; it need not exist. */
    public Path directory(final int node) {
        return directory.resolve("node-" + node);
    }
}
