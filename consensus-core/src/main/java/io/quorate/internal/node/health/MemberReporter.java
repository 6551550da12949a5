package io.quorate.internal.node.health;

import io.quorate.internal.frames.UpgradeEntry;
import io.quorate.internal.node.addresses.PeerAddresses;
import io.quorate.internal.node.apply.Applier;
import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.node.requests.RequestPipeline;
import io.quorate.internal.node.snapshots.ApplyPipeline;
import io.quorate.internal.node.snapshots.SnapshotManager;
import io.quorate.internal.node.standin.StandIn;
import io.quorate.internal.node.status.CounterValues;
import io.quorate.internal.node.status.MemberReport;
import io.quorate.internal.node.status.MetricsSampler;
import io.quorate.internal.raft.ExecutionComparison;
import io.quorate.internal.raft.Raft;
import io.quorate.internal.raft.ReceivedDamage;
import io.quorate.internal.raft.StoredDamage;
import io.quorate.node.ClusterHealth;
import io.quorate.node.Health;
import io.quorate.node.NodeCounter;
import io.quorate.node.NodeCounters;
import io.quorate.port.GrowingStateMachine;
import io.quorate.port.Liveness;
import io.quorate.port.Storage;
import io.quorate.port.Transport;
import io.quorate.port.TransportCounters;
import io.quorate.raft.Role;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Collects the state of the node's parts. At the end of each cycle it copies the numbers into the
 * counters, without allocating; status replies and metrics take them from there. On demand it
 * makes a {@link MemberReport} with the details that an explanation needs.
 */
public final class MemberReporter {
    private static final long SLOW_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final NodeCounters published;
    private final CounterValues counters;
    private final Raft raft;
    private final Storage storage;
    private final Transport transport;
    private final Liveness links;
    private final RequestPipeline pipeline;
    private final Applier applier;
    private final SnapshotManager snapshots;
    private final HealthyLeaderPolicy health;
    private final PeerAddresses addresses;
    private final MetricsSampler sampler;
    private final ElectionStepTimes elections;
    private long committedNs;            // when the commit index last moved
    private boolean isDamaged;           // as last published

    public MemberReporter(final NodeDescription node, final Raft raft,
            final RequestPipeline pipeline,
            final ApplyPipeline apply, final HealthyLeaderPolicy health,
            final PeerAddresses addresses, final long nowNs) {
        this.raft = raft;
        this.pipeline = pipeline;
        this.health = health;
        this.addresses = addresses;
        committedNs = nowNs;
        sampler = apply.sampler;
        published = node.counters;
        counters = published.values();
        storage = node.storage;
        transport = node.transport;
        links = node.links;
        applier = apply.applier;
        snapshots = apply.snapshots;
        elections = new ElectionStepTimes(this.counters);
        isDamaged = raft.repair().isUnderWay();
    }

    /** Reads all parts of the node, then lets any thread see the values. */
    @SuppressWarnings("EnumOrdinal")
    public void publish(final long nowNs) {
        if (raft.commitIndex() != counters.get(NodeCounter.COMMIT_INDEX)) {
            committedNs = nowNs;
        }
        final TransportCounters lost = transport.counters();
        counters.set(NodeCounter.ROLE, raft.role().ordinal());
        counters.set(NodeCounter.TERM, raft.term());
        counters.set(NodeCounter.LEADER, raft.leaderId());
        counters.set(NodeCounter.LAST_INDEX, raft.lastIndex());
        counters.set(NodeCounter.LAST_TERM, raft.status().lastTerm());
        counters.set(NodeCounter.TERM_BEFORE_LAST, raft.status().termBeforeLast());
        counters.set(NodeCounter.DURABLE_INDEX, raft.durableIndex());
        counters.set(NodeCounter.COMMIT_INDEX, raft.commitIndex());
        counters.set(NodeCounter.APPLIED_INDEX, applier.finishedIndex());
        counters.set(NodeCounter.EXECUTED, applier.executed());
        counters.set(NodeCounter.FIRST_INDEX, storage.log().firstIndex());
        counters.set(NodeCounter.SNAPSHOT_INDEX, snapshots.newestIndex());
        snapshots.progress().publish(counters);
        counters.set(NodeCounter.CONFIRMED_ROUND, raft.reads().confirmedRound());
        counters.set(NodeCounter.INACTIVE_PEERS, raft.status().inactivePeers());
        counters.set(NodeCounter.CONFIGURATION_INDEX, raft.configurationIndex());
        counters.set(NodeCounter.CLUSTER, ClusterHealth.of(raft).ordinal());
        final int version = raft.upgrade().versionAt(raft.commitIndex());
        counters.set(NodeCounter.FORMAT_VERSION, version);
        counters.set(NodeCounter.UPGRADED, version >= UpgradeEntry.FIRST_VERSION ? 1 : 0);
        publishHealth();
        publishDamage();
        publishState(pipeline.loan.isTaken() ? null : pipeline.sizeLimiter.machine());
        counters.set(NodeCounter.READS_WAITING, pipeline.reads.waiting());
        counters.set(NodeCounter.SESSIONS, pipeline.sessions.size());
        counters.set(NodeCounter.MALFORMED_ENTRIES, raft.malformed());
        counters.set(NodeCounter.STALE_INCARNATION, raft.status().staleReplies());
        counters.set(NodeCounter.REFUSED, raft.refused());
        counters.set(NodeCounter.TRANSPORT_LOST, lost.lost());
        counters.set(NodeCounter.TRANSPORT_REFUSED, lost.refused());
        counters.set(NodeCounter.TRANSPORT_RECONNECTS, lost.reconnects());
        counters.set(NodeCounter.TRANSPORT_ERRORS, lost.errors());
        counters.set(NodeCounter.TRANSPORT_REJECTED, lost.rejected());
        counters.set(NodeCounter.TRANSPORT_EXPELLED, lost.expelled());
        counters.set(NodeCounter.LEADER_HEARD_NS, raft.status().leaderHeardNs());
        counters.set(NodeCounter.LEADER_SUSPECTED_NS, raft.status().leaderSuspectedNs());
        counters.set(NodeCounter.LINK_ENDED_NS, links.endedNs());
        elections.publish(nowNs);
        sampler.sample(nowNs, applier.appliedBytes());
        published.publish();
    }

    /** Reports the state as it is now, which may be ahead of the counters within a cycle. */
    public MemberReport report(final long nowNs) {
        final HealthMonitor monitor = health.monitor();
        return new MemberReport(raft.status().standing(), ClusterHealth.of(raft),
                nowNs - health.leaderSeenNs(), nowNs - committedNs,
                raft.comparison().isSilenced() ? Health.DIVERGED : monitor.health(),
                nowNs - monitor.sinceNs(),
                applier.finishedIndex(), monitor.applyNs(), applier.isPaused(raft.commitIndex()),
                pipeline.reads.waiting(), pipeline.admission.recent(nowNs),
                raft.founding().answers(), raft.founding().logHolder(),
                raft.founding().waitsForOrder(),
                raft.troubles().all(), raft.cluster().foreignMember(),
                raft.cluster().leftOutMember(),
                raft.status().waitAfterLossNs(), addresses.warnings(), damage(), slowCall(),
                health.divergence.finding());
    }

    /** Says in which call the state machine is, if that is slow; else returns an empty text. */
    public String slowCall() {
        final StandIn standIn = pipeline.loan.standIn();
        return standIn.takenCall() != 0 && Math.max(health.stuckNs(), standIn.lateNs()) >= SLOW_NS
                ? pipeline.loan.describeCall(health.stuckNs()) : "";
    }

    private MemberReport.Damage damage() {
        final StoredDamage stored = raft.storedDamage();
        final ReceivedDamage received = raft.receivedDamage();
        return new MemberReport.Damage(stored.logFinding(), stored.isLogDamaged(),
                stored.snapshotFinding(), stored.isSnapshotDamaged(),
                received.isWithin(MemberReport.RECENT_NS) ? received.describeLast() : "",
                raft.repair().isUnderWay());
    }

    /** Resets the counters that are only true while the node runs, and publishes them. */
    @SuppressWarnings("EnumOrdinal")
    public void publishNoLeader() {
        sampler.forgetLags();
        counters.set(NodeCounter.ROLE, Role.FOLLOWER.ordinal());
        counters.set(NodeCounter.LEADER, 0);
        counters.set(NodeCounter.CLUSTER, ClusterHealth.RED.ordinal());
        counters.set(NodeCounter.CONFIRMED_ROUND, 0);
        counters.set(NodeCounter.INACTIVE_PEERS, 0);
        counters.set(NodeCounter.READS_WAITING, 0);
        published.publish();
    }

    private void publishDamage() {
        final boolean wasDamaged = isDamaged;
        isDamaged = raft.repair().isUnderWay() || raft.storedDamage().isLogDamaged()
                || raft.storedDamage().isSnapshotDamaged();
        if (wasDamaged && !isDamaged) {
            counters.set(NodeCounter.REPAIRS, counters.get(NodeCounter.REPAIRS) + 1);
        }
        counters.set(NodeCounter.REPAIRING, raft.repair().isUnderWay() ? 1 : 0);
        counters.set(NodeCounter.DAMAGE_IN_LOG, raft.storedDamage().inLog());
        counters.set(NodeCounter.DAMAGE_IN_SNAPSHOTS, raft.storedDamage().inSnapshots());
        counters.set(NodeCounter.DAMAGE_RECEIVED,
                raft.receivedDamage().count() + counters.get(NodeCounter.CORRUPT));
    }

    private void publishState(final GrowingStateMachine machine) {
        if (machine != null) {
            counters.set(NodeCounter.STATE_ITEMS, machine.items());
            counters.set(NodeCounter.STATE_BYTES, machine.usedBytes());
            counters.set(NodeCounter.STATE_LIMIT, raft.stateLimits().own());
        }
    }

    @SuppressWarnings("EnumOrdinal")
    private void publishHealth() {
        final HealthMonitor monitor = health.monitor();
        counters.set(NodeCounter.HAND_OVERS, health.transfers());
        final ExecutionComparison comparison = raft.comparison();
        counters.set(NodeCounter.COMPARED_INDEX, comparison.agreedIndex());
        counters.set(NodeCounter.DIVERGENCE, comparison.isSilenced() ? 3
                : comparison.divergence() != null ? 2 : comparison.dispute() != null ? 1 : 0);
        counters.set(NodeCounter.HEALTH, health.health().ordinal());
        counters.set(NodeCounter.DISK_WAIT_US, monitor.diskNs() / 1000);
        counters.set(NodeCounter.APPLY_WAIT_US, monitor.applyNs() / 1000);
    }

    /**
     * Publishes when this member's newest election reached each of its steps, so that another
     * process can tell where the time of a failover went.
     */
    private static final class ElectionStepTimes {
        private static final Map<Role, NodeCounter> STEPS = Map.of(
                Role.PRE_CANDIDATE, NodeCounter.SUSPECTED_NS,
                Role.CANDIDATE, NodeCounter.STOOD_NS,
                Role.LEADER, NodeCounter.ELECTED_NS);

        private final CounterValues counters;
        private Role role = Role.FOLLOWER;
        private boolean isEstablished = true;
        private long firstIndex;          // of the newest election's own entries, or a little later

        ElectionStepTimes(final CounterValues counters) {
            this.counters = counters;
        }

        /**
         * Publishes the time {@code nowNs} if this member has just become pre-candidate, candidate
         * or leader, or has made its first commit as leader.
         */
        void publish(final long nowNs) {
            if (counters.role() != role) {
                role = counters.role();
                isEstablished = role != Role.LEADER;
                firstIndex = counters.get(NodeCounter.LAST_INDEX);
                if (role != Role.FOLLOWER) {
                    counters.set(STEPS.get(role), nowNs);
                }
            }
            if (!isEstablished && counters.get(NodeCounter.COMMIT_INDEX) >= firstIndex) {
                isEstablished = true;
                counters.set(NodeCounter.ESTABLISHED_NS, nowNs);
            }
        }
    }
}
