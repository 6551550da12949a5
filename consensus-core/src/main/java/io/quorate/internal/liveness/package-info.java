/**
 * TCP connections by which a process notices at once that another one has ended.
 *
 * <p>With {@code detector.link = tcp} each member holds an otherwise silent TCP connection to each
 * other member. The kernel closes it however the process ends, and refuses new ones. An orderly end
 * of a connection (FIN) plus a refused reconnect is evidence; a message that was still under way
 * withdraws it until the next refusal. A firewall refuses connections too, so a message after the
 * second refusal withdraws the evidence until a connection is open again
 * ({@code PeerOutageTracker}). A hang, a core dump, a partition or a lost host gives no such
 * evidence and is left to the detector. A member's port closes only when the member ends, whatever
 * {@code accept} returns, and names are looked up on threads of their own. With native calls and
 * Linux 5.9 or newer the connections are held by a thread with its own file table, so they
 * close before the process frees its memory ({@code detector.link-unshare}).
 *
 * <p>All survivors notice at the same instant and would split the vote. So they start in order of
 * priority and id, one slot apart: a fifth of the shortest election timeout, 20 ms at most. A
 * candidate that grants a pre-vote to a preferred one no longer starts its own election, so of
 * three members two survivors cannot split the vote. With more members a split round is followed by
 * a short one, which doubles each time up to the normal timeout ({@code SplitVoteTest}).
 *
 * <p>Clients hold such connections too ({@code ClientBuilder.link}). A member reserves 960 places
 * for clients and keeps the rest of 1,024 for members. TCP keepalive frees the place of a vanished
 * host after a minute. A connection that shows no handshake is closed after a second; with keys it
 * must show a number that it has got over the sealed transport ({@code InboundLinkSlots}).
 */
package io.quorate.internal.liveness;
