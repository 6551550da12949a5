/**
 * A member of a cluster, to be embedded: {@link io.quorate.node.RaftNode} runs it,
 * {@link io.quorate.node.NodeConfig} configures it, and {@link io.quorate.node.Submitter} or
 * {@link io.quorate.node.Caller} hands it commands.
 *
 * <p>The sub-packages are internal. {@code engine} is the duty cycle. It uses {@code addresses} to
 * find the other members, {@code status} to tell about itself, and {@code config} for its settings.
 */
package io.quorate.node;
