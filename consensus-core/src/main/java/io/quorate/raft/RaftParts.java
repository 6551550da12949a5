package io.quorate.raft;

import io.quorate.detector.Detection;
import io.quorate.port.Storage;
import io.quorate.wire.AppendEntries;
import io.quorate.wire.AppendReply;
import io.quorate.wire.Check;
import io.quorate.wire.CheckReply;
import io.quorate.wire.InstallSnapshot;
import io.quorate.wire.Message;
import io.quorate.wire.ReadReply;
import io.quorate.wire.ReadRequest;
import io.quorate.wire.RequestVote;
import io.quorate.wire.SnapshotReply;
import io.quorate.wire.TimeoutNow;
import io.quorate.wire.VoteReply;
import java.util.SplittableRandom;

/** Creates the parts of one member and connects them: each gets only the parts that it uses. */
final class RaftParts {
    final RaftState state;
    final Invariants invariants = new Invariants();
    final ClusterIdentity cluster;
    final BootstrapGuard bootstrap;
    final ElectionTimer electionTimer;
    final Reads reads;
    final ReadIndexRequester readRequester;
    final Follower follower;
    final SnapshotReceiver receiver;
    final LeaderLease lease;
    final LeadershipTransfer transfer;
    final Leader leader;
    final RoleTransitions roles;
    final VoteResponder votes;
    final Candidate candidate;
    final ClusterFounding founding;
    final TroubledMembers troubles;
    final StaleLeaderNotice staleLeaders;
    final FollowerHealthChecks followerChecks;
    final PeerHealthChecks checks;
    private final RaftConfig config;

    RaftParts(final RaftConfig config, final Storage disk, final long nowNs) {
        this.config = config;
        state = new RaftState(config, disk, nowNs);
        cluster = new ClusterIdentity(state);
        electionTimer = electionTimer();
        bootstrap = new BootstrapGuard(state, config, fromSelf(RequestVote.allocated()));
        lease = new LeaderLease(
                Math.max(config.electionTimeoutNsMin(), config.promiseNs()), config.leaseNs());
        readRequester = new ReadIndexRequester(state, fromSelf(ReadRequest.allocated()),
                config.heartbeatNs());
        reads = new Reads(state, lease, readRequester);
        transfer = new LeadershipTransfer(state, config, lease, fromSelf(TimeoutNow.allocated()));
        leader = new Leader(state, config, fromSelf(AppendEntries.allocated()), lease, reads,
                new ReadIndexResponder(state, lease, fromSelf(ReadReply.allocated())), transfer,
                new SnapshotSender(state, disk.snapshots(), config,
                        fromSelf(InstallSnapshot.allocated())));
        follower = new Follower(state, fromSelf(AppendReply.allocated()), leader.clocks());
        receiver = new SnapshotReceiver(state, follower, disk.snapshots(),
                fromSelf(SnapshotReply.allocated()));
        roles = new RoleTransitions(state, invariants, electionTimer, reads, follower, leader,
                receiver);
        votes = new VoteResponder(state, config, electionTimer, roles, bootstrap,
                fromSelf(VoteReply.allocated()));
        candidate = new Candidate(state, config, electionTimer, roles, votes, bootstrap,
                fromSelf(RequestVote.allocated()));
        founding = new ClusterFounding(state, bootstrap, candidate);
        troubles = new TroubledMembers(state, config, leader.tracker());
        staleLeaders = new StaleLeaderNotice(state, fromSelf(AppendReply.allocated()));
        followerChecks = new FollowerHealthChecks(state, leader.tracker(),
                config.detection().detector());
        checks = new PeerHealthChecks(state, electionTimer, followerChecks,
                fromSelf(Check.allocated()), fromSelf(CheckReply.allocated()));
    }

    /** Creates an attempt that gives the members the longest election timeout to answer. */
    UpgradeAttempt upgradeAttempt() {
        return new UpgradeAttempt(this,
                state.nowNs() + config.heartbeatNs() + config.electionTimeoutNsMax());
    }

    private ElectionTimer electionTimer() {
        final SplittableRandom random = new SplittableRandom(config.seed());
        final long minNs = config.electionTimeoutNsMin();
        final long maxNs = config.electionTimeoutNsMax();
        final Detection detection = config.detection();
        return new ElectionTimer(state, detection.detector().detector(config.heartbeatNs(), minNs,
                maxNs, random, state.nowNs()),
                detection.schedule(config.heartbeatNs(), minNs, maxNs, random),
                config.electionSlotNs());
    }

    /** Fills in the sender of a message that is reused for all that this member sends. */
    private <M extends Message> M fromSelf(final M message) {
        message.speaker(config.clusterId(), config.self(), state.incarnation().number());
        return cluster.stamp(message);
    }
}
