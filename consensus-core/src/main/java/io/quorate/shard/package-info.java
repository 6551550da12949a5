/**
 * Spreads keys over several Raft groups on the same members, each with a leader of its own: {@link
 * io.quorate.shard.ShardedNode} runs them, {@link io.quorate.shard.ShardedClient} finds the group
 * of a key. Nothing spans two groups.
 */
package io.quorate.shard;
