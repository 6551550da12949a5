/**
 * MicroRaft.
 *
 * <p><b>Tuning.</b> Defaults, one thread a node. Its heartbeats are whole seconds: at the common
 * setting its clock runs 20 times as fast, at the lowest (1 s) it is true. A killed node is paused,
 * and returns with what it had in memory, which no real process could.
 */
package io.quorate.peers.microraft;
