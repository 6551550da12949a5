/**
 * What a member reports about itself. {@code MemberReporter} collects the
 * state, and this package renders it.
 * <pre>
 *   each cycle:  CounterValues --&gt; counters file, MemberStatus, metrics
 *   on demand:   MemberReport  --&gt; Explanation
 * </pre>
 * Each part logs its own events to a {@code NodeLog}, and another thread
 * writes them. The Raft core has no logger, so {@code RaftEventLogger} watches it.
 */
package io.quorate.internal.node.status;
