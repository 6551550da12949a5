package io.quorate.peers;

/** A system of your own, as your {@link PeerProvider} has started it. */
public interface Peer extends PeerCluster {
}
