/**
 * A member of a cluster, to be embedded: {@link io.quorate.node.RaftNode} runs it,
 * {@link io.quorate.node.NodeConfig} configures it, and {@link io.quorate.node.Submitter} or
 * {@link io.quorate.node.Caller} hands it commands.
 *
 * <p>{@link io.quorate.node.cycle.DutyCycle} tells the whole program. A
 * command passes through the sub-packages, which are internal, in this order:
 *
 * <pre>
 *   Submitter ─┐                                          ┌─► StateMachine
 *              ├─► requests ─► log, raft ─► apply ────────┤
 *   Transport ─┘   admission                              └─► replies ─► Submitter, Transport
 *                      └────► reads ──────────────────────────────┘
 * </pre>
 *
 * <p>Beside that way lie {@code snapshots}, {@code membership}, {@code health}, {@code config} and
 * {@code counters}. All of it but the submitters' side belongs to the one thread that runs the duty
 * cycle.
 */
package io.quorate.node;
