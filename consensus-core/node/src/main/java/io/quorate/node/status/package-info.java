/**
 * Internal: what a member reports about itself. The engine's {@code MemberReporter} collects the
 * state, and this package renders it.
 * <pre>
 *   each cycle:  CounterValues --&gt; counters file, MemberStatus, metrics, log lines
 *   on demand:   MemberReport  --&gt; Explanation
 * </pre>
 * For log lines, the node's thread only compares a few numbers; another one writes to the
 * {@link System.Logger} named {@code io.quorate.node}.
 */
@Internal
package io.quorate.node.status;

import io.quorate.Internal;
