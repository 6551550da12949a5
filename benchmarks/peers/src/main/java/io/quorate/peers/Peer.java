package io.quorate.peers;

import io.quorate.peers.adapter.PeerCluster;

/** A system of your own, as your {@link PeerProvider} has started it. */
public interface Peer extends PeerCluster {
}
