/**
 * Internal: what a member reports about itself. The engine's {@code MemberReporter} collects the
 * state, and this package renders it.
 * <pre>
 *   each cycle:  CounterValues --&gt; counters file, MemberStatus, metrics
 *   on demand:   MemberReport  --&gt; Explanation
 * </pre>
 * Each part logs its own events to a {@link io.quorate.internal.node.status.NodeLog}, and another thread
 * writes them. The Raft core has no logger, so {@code RaftEventLogger} watches it.
 */
@Internal
package io.quorate.internal.node.status;

import io.quorate.Internal;
