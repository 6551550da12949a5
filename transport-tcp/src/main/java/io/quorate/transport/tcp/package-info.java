/**
 * The transport {@code tcp}: for clients of any member, and between members whose network has no
 * UDP. docs/operate/network.md explains its use, and docs/reference/protocol.md what it sends.
 * <pre>
 *   member A                                           member B, at its port plus the offset
 *   TcpTransport                                       MemberPort
 *     OutgoingLink, control  ──────────────────────►     IncomingLink
 *     OutgoingLink, bulk     ──────────────────────►     IncomingLink
 *   client
 *     OutgoingLink to B      ◄─────────────────────►     IncomingLink
 *     OutgoingLink to C      ◄─────────────────────►     IncomingLink, Relay  ◄────►  member C
 * </pre>
 * Begin with {@code Connection}, which carries frames, and {@code Sockets}, which runs all
 * connections of a transport on the thread of its duty cycle. The two links add the greeting and
 * the keys.
 *
 * <p><b>Each member opens its own connections.</b> A pair of members has four: one for each
 * direction and lane. So heartbeats never wait behind entries, and no rule must decide which of two
 * simultaneous calls survives.
 *
 * <p><b>A member relays connections, not requests.</b> A client behind a balancer cannot choose
 * where it lands. Forwarding requests would serve writes, but not backups, changes of members or
 * the status of one member, and the forwarding member would have to vouch for the client's key. A
 * relay serves them all, and the client's logic stays the same for every network.
 *
 * <p><b>Silence ends a connection, and proves nothing else.</b> The called end answers whatever it
 * hears within half a second, by a pulse if it has nothing to say. A caller that hears nothing for
 * three seconds opens a new connection. Only Raft's timeouts and the liveness links decide that a
 * member is dead.
 *
 * <p><b>An idle connection has no buffer.</b> It borrows one while a frame is incomplete or unsent.
 * A member limits the sum for all clients, and closes those whose bytes have stood still longest.
 */
package io.quorate.transport.tcp;
