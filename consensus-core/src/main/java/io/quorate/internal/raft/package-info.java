/**
 * The Raft algorithm of one member, without threads, clocks, files or sockets: the caller passes in
 * time, messages and the disk's progress. A test can therefore run a whole cluster in one thread.
 *
 * <p><b>Update first, then send.</b> Inputs only change the member's state. Once per duty cycle
 * {@code Raft.emit} sends every message that has become due; a message that could
 * not be sent stays due. No message of a term leaves before its term and vote are durable.
 *
 * <p><b>Where each rule is implemented</b> (section of the paper; "t" marks the thesis):
 * <pre>
 *   5.1           terms of received messages      MessageRouter
 *   5.2, 9.6t     elections and pre-vote          Election, Candidacy
 *   5.2           election timer, health checks   ElectionTimer, PeerHealthChecks
 *   5.3           entries accepted, conflicts     Follower, ReceivedEntries
 *   5.3           entries sent, flow control      Leader, EntrySender, ReplicationProgress
 *   5.4.1         up-to-date logs                 RaftLog
 *   5.4.2, 8      commit only the own term        Leader
 *   6, 4t         membership, joint consensus     Membership, Reconfiguration, Quorum
 *   4.2.1t        learners catch up               LearnerCatchUp
 *   4.2.3t        leader stickiness               LeaderStickiness
 *   3.10t         leadership transfer, priority   LeadershipTransfer, PreferredLeaderPolicy
 *   6.2t, 6.4.1t  check-quorum, leader lease      Leader, LeaderLease, Resignation
 *   6.4t          linearizable reads              Reads, ReadIndexRequester, ReadIndexResponder
 *   7             snapshots                       SnapshotSender, SnapshotReceiver, Compaction
 * </pre>
 *
 * <p><b>A command</b> is appended by the leader ({@code lastIndex}) and written by each member's
 * disk ({@code durableIndex}). The followers report that, and once a quorum has it, the leader
 * raises {@code commitIndex}. The node applies entries up to there ({@code appliedIndex}) and then
 * replies to the client.
 *
 * <p><b>A read</b> gets a number from {@code Reads.join}. A heartbeat round that a
 * quorum acknowledges, or the leader's answer to a follower, confirms that number. Once the read
 * index is applied, the node queries the state machine and replies.
 *
 * <p><b>An acknowledgement has two indexes.</b> {@code matchIndex} is agreed and durable, and alone
 * counts for commits. {@code agreedIndex} may be ahead while the disk is working. The leader frees
 * the peer's in-flight window by {@code agreedIndex}. With one index a slow disk would look like a
 * lost message.
 *
 * <p><b>Entries are sent again only after a rejection.</b> When {@code agreedIndex} has not moved
 * for two heartbeats, the leader sends a *loss check*: an empty append on the bulk stream, behind
 * the entries in flight. The peer accepts it if they were only slow, and rejects it if any was
 * lost. Sending the window again after a timeout would fill a slow link with copies. An unanswered
 * probe is checked in the same way, and a stalled snapshot by its newest byte.
 *
 * <p><b>A peer that is behind gets limited bandwidth.</b> Committed entries that a peer lacks are
 * sent two messages a cycle while no new entries come in, and at twice the incoming rate otherwise
 * ({@code EntrySender}). Sending whole windows made the slowest commits of others about twenty
 * times slower. Twice the incoming rate lets the peer catch up at any load.
 *
 * <p><b>Priority and health never prevent a leader.</b> Priorities delay a candidate by turns or
 * whole timeouts; voters do not know them. A member of priority 0, or an unhealthy one, starts
 * an election as a last resort when no leader was known for several election timeouts, because it
 * may be the only one with the newest committed entry. It takes no commands until it has
 * transferred leadership, or until half the shortest election timeout has passed without another
 * willing voter. A membership change that leaves only voters of priority 0 is refused.
 *
 * <p>An unhealthy leader (slow disk, state machine or loop) transfers leadership to a healthy voter
 * instead of stepping down, which would cost an election timeout and could bring it back. It waits
 * three heartbeats first, since a shared disk or a paused host makes all members unhealthy at once.
 * The same delay applies before it counts as healthy again, so leadership does not flap. Another
 * thread checks the disk of an idle node with a small file.
 *
 * <p><b>Leadership transfer.</b> The leader stops taking commands, brings the target up to date and
 * tells it to start an election; if nothing came of it within the shortest election timeout it
 * continues as before. If anyone may lead, it picks a voter that answered one of the last two
 * heartbeats, and another one if that falls silent. The vote request says that it was ordered by
 * the leader, which releases the promise to that leader. Leadership returns to the preferred member
 * after it has kept up for {@code priority.hold}, and with growing pauses if that fails. A leader
 * that is closed transfers leadership first.
 *
 * <p><b>Every accepted loss begins a new history, if it may have cost a committed entry.</b> After
 * {@code recover} a member marks its votes until it has an entry of a later leader. A leader that
 * was elected without a quorum of unmarked votes appends a forced configuration first ({@code
 * VotesAfterLoss}), so all members see the new history at one entry. Terms jump at a recovery and
 * are never used twice, so index and term still identify an entry. Followers compare them below
 * their commit index too, and stop if they have committed what the leader lacks.
 *
 * <p><b>Members have fixed slots.</b> Arrays on the hot path are indexed by slots. A member keeps
 * its slot as long as the current or the previous configuration names it (only the newest one can
 * be truncated). Messages of non-members are processed, because a returning node may not know the
 * current configuration, but only voters count.
 */
package io.quorate.internal.raft;
