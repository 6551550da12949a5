package io.quorate.peers;

import io.quorate.benchmarks.process.Host;
import io.quorate.peers.adapter.PeerSetup;
import io.quorate.port.Durability;
import io.quorate.results.Links;
import java.nio.file.Path;

/** What a {@link PeerProvider} starts its system with; {@link PeerSetup} describes each value. */
public record PeerConfig(Durability durability, int payload, int window, int heartbeatMs,
        int electionTimeoutMs, boolean keepsLog, Path directory, Links links) {
    static PeerConfig of(final PeerSetup setup) {
        return new PeerConfig(setup.durability(), setup.payload(), setup.window(),
                setup.heartbeatMs(), setup.electionTimeoutMs(), setup.keepsLog(),
                setup.directory(), setup.links());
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
