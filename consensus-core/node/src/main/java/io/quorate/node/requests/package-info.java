/**
 * Internal: requests on their way into the log. {@link io.quorate.node.requests.RequestDispatcher}
 * checks a client's frame and decides what happens to each request,
 * {@link io.quorate.node.requests.Proposer} appends it if this member leads, and
 * {@link io.quorate.node.requests.ForwardedRequests} sends it to the leader if not.
 *
 * <p><b>A run stays a run.</b> A client's commands have the layout in its message that they have in
 * the log. The leader checks them once for each frame, copies them from the network's buffer to the
 * log, and remembers them as one range of indexes. Only what cannot be appended that way is taken
 * apart, so that each command is refused or forwarded by itself.
 *
 * <p><b>Local and remote requests take turns at random.</b> Each cycle polls local submitters first
 * or remote requests first, at random. A fixed order, or strict alternation, can starve one side
 * when there is room for only a few commands.
 *
 * <p><b>A forwarded write is accepted at most once.</b> A follower forwards writes with the
 * leader's term and a number that rises as long as its storage is open. The leader ignores other
 * terms and numbers that it has seen. It stays silent instead of refusing, because a refusal would
 * claim that the write was not accepted. An unanswered write is {@code INDETERMINATE} after four
 * election timeouts. With {@code writes = redirect} the follower refuses and names the leader.
 *
 * <p><b>Admin requests are client requests.</b> Status, members, membership changes, leadership
 * transfers and snapshots use the client protocol and are never forwarded. A change is sent once
 * and answered when it is done, so a lost answer never leads to a second transfer.
 */
@Internal
package io.quorate.node.requests;

import io.quorate.Internal;
