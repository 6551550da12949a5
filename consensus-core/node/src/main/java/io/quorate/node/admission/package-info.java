/**
 * Internal: circuit breakers. They count the bytes that requests hold, and refuse more than the
 * limits allow.
 *
 * <p><b>Overload is refused with a reason.</b> A node counts requests in flight, uncommitted
 * commands, unapplied entries and heap use. A request that would exceed a limit is answered at once
 * with {@code OVERLOADED}, the breaker's name, its use and its limit. Raft's own entries and
 * session entries are never refused, so an overloaded cluster still elects leaders and keeps its
 * clients. Nothing is reserved and given back: the queues in which requests wait know their bytes.
 * A command of the leader counts twice for the total limit: in flight and in the log.
 */
@Internal
package io.quorate.node.admission;

import io.quorate.Internal;
