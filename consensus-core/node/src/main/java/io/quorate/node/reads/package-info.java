/**
 * Internal: reads that need no entry in the log: by read index, by the lease of the leader, or from
 * what this member has applied.
 *
 * <p><b>Lease reads depend on a watched clock.</b> A leader holds a lease while the newest round
 * that a quorum acknowledged was sent less than 90 % of the promise ago. The 10 % cover clocks
 * whose rates are wrong by 4 % on either side, and a suspend too short to notice. There is no lease
 * while the newest configuration is uncommitted, nor for the rest of a term in which the leader
 * ordered a transfer. The monotonic clock stops while a machine is suspended, so the wall clock is
 * compared with it ({@code SuspendDetector}). A wall clock that is set back during the suspend
 * hides it. {@code LeaseTest} shows both sides of the bound. A hypervisor may stop both clocks,
 * which nothing in the guest can notice. So a leader asks for promises only on proven bare metal,
 * or on the operator's word ({@code LeaseClockGuard}).
 *
 * <p><b>Bounded reads count from the question.</b> A bounded read is answered locally if a
 * read-index request or a round of this node was confirmed, and sent less than
 * {@code read.staleness} ago. Counting from the receipt of a leader's message would be wrong: the
 * message may have waited longer than the bound.
 */
@Internal
package io.quorate.node.reads;

import io.quorate.Internal;
