package io.quorate.peers.adapter;

/**
 * How often a leader is heard, and after which silence it is missed, in milliseconds; for a peer
 * that lets them be set.
 */
public record ElectionTiming(int heartbeatMs, int electionTimeoutMs) {
}
