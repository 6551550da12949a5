/**
 * The transports {@code aeron-udp} and {@code aeron-ipc}: members exchange messages over Aeron, by
 * UDP or through shared memory.
 * <pre>
 *   member A                                                    member B
 *   PeerConnection                                              PeerConnection
 *     PeerPublication, control  ~~~ Aeron stream ~~~►  PeerSubscription, control
 *     PeerPublication, bulk     ~~~ Aeron stream ~~~►  PeerSubscription, bulk
 * </pre>
 * Each pair of members has four streams: one for each direction and lane. So heartbeats do not wait
 * behind entries, and no peer waits behind another. The stream id tells the sender, and the session
 * id tells its process incarnation. When a member receives the first message of a new incarnation,
 * it opens new publications to it at once; Aeron by itself would try only every 100 ms.
 *
 * <p>With keys, each publication makes a handshake of its own ({@code internal.sealing}), and an
 * image counts only once a frame under its keys has come. Without keys none of those classes is
 * used, and frames are the messages themselves.
 *
 * <p>For users: {@link io.quorate.transport.aeron.AeronTransportFactory}, and
 * {@link io.quorate.transport.aeron.AeronDriver} to share a media driver. Each package in
 * {@code io.quorate.internal.aeron} uses only those listed after it:
 * <pre>
 *   member      a member's connections to its peers and clients
 *   client      a client's connections to the members
 *   encryption  the handshake and the keys of one stream
 *   driver      starts, runs and shares media drivers
 *   sockets     all that extends Aeron's driver: batching, windows, waiting
 *   streams     addresses, stream ids, offers and errors
 * </pre>
 *
 * <p><b>A batch spans many datagrams.</b> A frame of up to 64 KiB is one Aeron message, which Aeron
 * cuts into fragments of one datagram each. The embedded driver moves them together: after each of
 * its cycles {@code OutgoingStreams} sends all that waits, {@code SegmentingSender} hands the
 * fragments of a message to the kernel in one call, and {@code BatchingReceiveEndpoint} reads until
 * the socket is empty. The wire carries Aeron's ordinary datagrams, so the other end may be any
 * build or an external driver.
 *
 * <p><b>Undeliverable frames count as sent.</b> A frame to an absent peer is dropped and counted;
 * only back pressure refuses a frame. Otherwise a dead peer would cause endless retries. Exception:
 * entries for a peer that has just returned are refused until its connection is open.
 *
 * <p><b>A restarted peer is connected at once.</b> The stream id tells the sender and the session
 * id its incarnation. When a message of a new incarnation arrives, the member opens its own
 * publications anew. Aeron alone would take seconds; this takes 2 to 5 ms.
 *
 * <p><b>What does not connect gets a new socket.</b> Aeron shares one socket among all publications
 * to an endpoint, so a new publication would keep a source address or a translated flow that no
 * longer works ({@code SendSocketChooser}). Only the small control stream tries this with a silent
 * peer.
 *
 * <p><b>A receiver's window follows losses and the queue's delay</b>
 * ({@code AdaptiveReceiverWindow}). Aeron's static window overruns slow links, and its CUBIC reacts
 * to losses alone, which leaves a long queue in front of heartbeats. A gap is asked for in the
 * cycle after it was found, then once a round trip ({@code NakTiming}). After a loss, the ends
 * of bursts are guarded by a second datagram ({@code RecentLoss}).
 *
 * <p><b>Connections are reopened together.</b> If the media driver or Aeron client fails, or the
 * driver's files are removed or replaced, the transport closes everything and starts as a new
 * process does. Clients of dead processes are removed from a shared driver first
 * ({@code StaleAeronClientRemover}), since their unread data would block the stream.
 *
 * <p><b>A shared invoked driver runs once per need.</b> Where members of one loop share a driver, a
 * poll runs it only if it received nothing while something is expected. One run takes one short
 * message from each socket. A commit at a window of 1 takes two runs.
 *
 * <p><b>A crowd of clients is paced.</b> Clients and members send to the same socket. So a
 * driver with many streams empties it in each run ({@code BatchingReceiveEndpoint}), and accepts
 * new clients at a limited pace ({@code NewClientPacer}). An external driver does neither.
 *
 * <p><b>A driver reads no socket that is known to be empty.</b> Each such read costs a system call,
 * and delays the next datagram. A driver knows what it has sent to its own sockets, as members and
 * clients of one process do. A socket that was found empty is left out for 200 us, unless another
 * driver sends data to it ({@code SocketReadPredictor}).
 *
 * <p><b>A member with a driver of its own sends within the cycle.</b> {@code Transport.flush} runs
 * the driver once after the messages to members and once after the replies, and such a run reads no
 * socket. A run goes on until nothing is left to send; otherwise the rest would wait for the next
 * message. Sockets without a datagram are left out for 60 us after a wait has shown that, and for
 * 20 us after a read. So all a follower does in the kernel for a commit is to wait, to receive and
 * to send. Shards flush once a round, so that messages of all groups share datagrams.
 *
 * <p><b>Wall-clock steps are harmless.</b> An embedded driver and its clients use a clock that
 * starts at wall-clock time and continues monotonically. Programs that clean up after killed
 * processes check a file lock in the driver's directory instead of its heartbeat.
 *
 * <p><b>Peers change in the duty cycle.</b> Publications are opened without waiting, on the node's
 * thread, and no lock is needed. Connections to the members of the previous configuration, and to
 * those in the node's file, stay open, so removed and returning members learn what happened.
 *
 * <p><b>The member's thread runs the driver</b>, on any number of processors, because a hand-over
 * to another thread takes longer than sending a datagram. While that thread is stalled, a
 * {@code DriverThread} stands in, so that the streams stay open. With
 * {@code transport.aeron.threading = shared} the {@code DriverThread} runs the driver all the time;
 * a flush wakes it, and it wakes the member's thread through an {@code InputSignal}.
 *
 * <p><b>Waiting.</b> The thread that runs the driver of one member (or client) waits in a
 * {@code Selector} for the driver's sockets. {@code DriverSocketWaiter} registers each socket when
 * the driver opens it. {@code WaitingIdleStrategy} sets a flag before it looks at the request
 * queue, and a submitter reads the flag after it has written to the queue, so no wake-up is lost. A
 * wait lasts until the next deadline, 20 ms at most, because the driver has timers of its own.
 * While datagrams follow each other closely, it begins with polls ({@code PollBeforeSleep}).
 */
package io.quorate.transport.aeron;
