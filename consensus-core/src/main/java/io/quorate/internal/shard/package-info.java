/** Runs the Raft groups of one process on shared threads and one transport. */
package io.quorate.internal.shard;
