/**
 * A member of a cluster, to be embedded: {@link io.quorate.node.RaftNode} runs it,
 * {@link io.quorate.node.NodeConfig} configures it, and {@link io.quorate.node.Submitter} or
 * {@link io.quorate.node.Caller} hands it commands.
 */
package io.quorate.node;
