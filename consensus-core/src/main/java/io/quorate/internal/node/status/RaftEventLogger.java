package io.quorate.internal.node.status;

import io.quorate.internal.messages.MemberProblem;
import io.quorate.internal.raft.Raft;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.internal.raft.RaftStatusView;
import io.quorate.internal.raft.ReceivedDamage;
import io.quorate.internal.raft.Repair;
import io.quorate.internal.raft.StoredDamage;
import io.quorate.node.ClusterHealth;
import io.quorate.port.Liveness;
import io.quorate.raft.Configuration;
import io.quorate.raft.Configuration.Member;
import io.quorate.raft.MemberRole;
import io.quorate.raft.Role;
import io.quorate.wire.Message;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntHashSet;

/**
 * Logs what has happened in the Raft core, which has no logger: elections, changes of members,
 * damage and upgrades. It looks at the core five times a second, so that no line delays an election
 * and a flapping member cannot flood the log. It allocates only for what it logs.
 */
public final class RaftEventLogger {
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long LEADERLESS_NS_MIN = TimeUnit.SECONDS.toNanos(3);

    private final Raft raft;
    private final LeadershipChangeLogger leadership;
    private final ClusterHealthLogger voters;
    private final MembershipChangeLogger members;
    private final PeerConnectionLogger peers;
    private final MemberProblemLogger troubles;
    private final UpgradeLogger upgrade;
    private final NewHistoryLogger history;
    private final DamageLogger damage;
    private long nextNs;

    /**
     * Creates the logger of one member.
     *
     * @param links       what watches the processes of the peers
     * @param corrupt     how many messages have arrived with a damaged header
     * @param explanation what keeps the member or its cluster from working
     */
    public RaftEventLogger(final RaftConfig config, final Raft raft, final Liveness links,
            final LongSupplier corrupt, final Supplier<?> explanation, final NodeLog log,
            final long nowNs) {
        this.raft = raft;
        leadership = new LeadershipChangeLogger(config.self(), raft.status()::lastLeaderLoss,
                Math.max(LEADERLESS_NS_MIN, 3 * config.electionTimeoutNsMax()), nowNs,
                explanation, log);
        voters = new ClusterHealthLogger(explanation, log);
        members = new MembershipChangeLogger(raft.configuration(), raft.configurationIndex(), log);
        peers = new PeerConnectionLogger(links, log);
        troubles = new MemberProblemLogger(config.self(), raft, log);
        upgrade = new UpgradeLogger(raft, log);
        history = new NewHistoryLogger(raft, log);
        damage = new DamageLogger(raft, corrupt, nowNs, log);
        nextNs = nowNs;
    }

    /** Logs what has changed, if it is time to look. Call it at the end of each duty cycle. */
    public void onCycle(final long nowNs) {
        if (nowNs - nextNs < 0) {
            return;
        }
        nextNs = nowNs + INTERVAL_NS;
        peers.report(raft.configuration().members());
        leadership.report(nowNs, raft.role(), raft.term(), raft.leaderId(),
                raft.status().leaderLosses());
        troubles.report(nowNs);
        upgrade.report();
        history.report();
        damage.report(nowNs);
        voters.report(nowNs, ClusterHealth.of(raft), raft.role() == Role.LEADER);
        members.report(raft.configuration(), raft.configurationIndex(), raft.commitIndex());
    }

    /** Logs a change of the cluster's health once it has lasted for a second. */
    private static final class ClusterHealthLogger {
        private static final long DELAY_NS = TimeUnit.SECONDS.toNanos(1);

        private final Supplier<?> explanation;
        private final NodeLog log;
        private ClusterHealth logged = ClusterHealth.GREEN;
        private ClusterHealth seen = ClusterHealth.GREEN;
        private long sinceNs;

        ClusterHealthLogger(final Supplier<?> explanation, final NodeLog log) {
            this.explanation = explanation;
            this.log = log;
        }

        /** Only a leader logs, because only it knows which voters are silent or behind. */
        void report(final long nowNs, final ClusterHealth health, final boolean isLeader) {
            if (health != seen) {
                seen = health;
                sinceNs = nowNs;
            }
            if (health != logged && isLeader && nowNs - sinceNs >= DELAY_NS) {
                logged = health;
                if (health == ClusterHealth.GREEN) {
                    log.info("sees that ", health.sentence());
                } else {
                    log.warn("sees that ", health.sentence(), System.lineSeparator(),
                            explanation.get());
                }
            }
        }
    }

    /** Logs when the processes of the other members come and go, as the links to them tell. */
    private static final class PeerConnectionLogger {
        private final Liveness links;
        private final NodeLog log;
        private final IntHashSet connected = new IntHashSet();

        PeerConnectionLogger(final Liveness links, final NodeLog log) {
            this.links = links;
            this.log = log;
        }

        void report(final List<Configuration.Member> members) {
            for (int i = 0; i < members.size(); i++) {           // an iterator would be allocated
                final int id = members.get(i).id();
                final boolean isConnected = links.isWatching(id);
                if (isConnected ? connected.add(id) : connected.remove(id)) {
                    log.info(isConnected ? "is connected" : "has lost its link",
                            " to member ", id);
                }
            }
        }
    }

    /**
     * Logs the upgrade of a cluster, and the members that it shuts out because they are old builds.
     */
    private static final class UpgradeLogger {
        private final Raft raft;
        private final NodeLog log;
        private int version = Message.NEWEST_VERSION;       // the lowest that the log was seen with
        private List<Integer> refused = List.of();

        UpgradeLogger(final Raft raft, final NodeLog log) {
            this.raft = raft;
            this.log = log;
        }

        void report() {
            if (raft.lastIndex() > 0) {
                version = Math.min(version, raft.upgrade().versionInLog());
            }
            final int inEffect = raft.upgrade().versionAt(raft.commitIndex());
            if (inEffect > version) {
                version = inEffect;
                log.info("sees that the cluster is upgraded to format " + inEffect
                        + ", so no member can go back to a build that lacks it");
            }
            if (raft.role() == Role.LEADER || raft.leaderId() == 0) {
                reportRefused(raft.upgrade().shutOut());
            }
        }

        private void reportRefused(final List<Integer> old) {
            for (int i = 0; i < old.size(); i++) {
                if (!refused.contains(old.get(i))) {
                    log.warn("refuses ", raft.upgrade().name(old.get(i)), ": it runs an old build,"
                            + " and the cluster is upgraded; start it with the new build, or remove"
                            + " it");
                }
            }
            refused = old;
        }
    }

    /** Logs that a new history has begun while this process ran, once that is committed. */
    private static final class NewHistoryLogger {
        private final Raft raft;
        private final NodeLog log;
        private long seenIndex;
        private long seenDroppedFrom;

        NewHistoryLogger(final Raft raft, final NodeLog log) {
            this.raft = raft;
            this.log = log;
            seenIndex = raft.membership().historyIndex();
        }

        void report() {
            final RaftStatusView status = raft.status();
            if (status.droppedFrom() != seenDroppedFrom) {      // perhaps with its own last history
                seenDroppedFrom = status.droppedFrom();
                seenIndex = Math.min(seenIndex, seenDroppedFrom - 1);
            }
            final long index = raft.membership().historyIndex();
            if (index > seenIndex && index <= raft.commitIndex()) {
                seenIndex = index;
                log.warn("follows a new history from entry ", index, " on: after"
                        + " \"quorate recover\", acknowledged writes may be lost, and all sessions"
                        + " end");
                if (status.droppedFrom() > 0 && status.droppedFrom() <= index) {
                    log.warn("has dropped its entries " + status.droppedFrom() + " to "
                            + status.droppedTo() + ", which that history lacks; they may have been"
                            + " acknowledged");
                }
            }
        }
    }

    /**
     * Logs what is wrong with a member once it has been so for a second: at the leader for each
     * member, and at a member that has lost its disk for itself. A lost disk needs an operator, so
     * that warning is repeated. What turns the cluster yellow is left to
     * {@link ClusterHealthLogger}.
     */
    private static final class MemberProblemLogger {
        private static final long DELAY_NS = TimeUnit.SECONDS.toNanos(1);
        private static final long REPEAT_NS = TimeUnit.MINUTES.toNanos(10);

        private static final class Watched {
            private MemberProblem trouble = MemberProblem.NONE;
            private boolean isDue;
            private long dueNs;
        }

        private final int self;
        private final Raft raft;
        private final NodeLog log;
        private final Int2ObjectHashMap<Watched> watched = new Int2ObjectHashMap<>();
        private long stalledTerm;
        private boolean wasTroubled;         // at the report before

        MemberProblemLogger(final int self, final Raft raft, final NodeLog log) {
            this.self = self;
            this.raft = raft;
            this.log = log;
        }

        /** Logs the members' problems that have lasted long enough to report. */
        void report(final long nowNs) {
            final boolean isLeader = raft.role() == Role.LEADER;
            if (raft.stall().term() != stalledTerm) {
                stalledTerm = raft.stall().term();
                log.warn("has stepped down as the leader of term ", stalledTerm,
                        ", because a majority answered its heartbeats but received none of its"
                                + " entries. ",
                        ExplanationBuilder.LONG_DATAGRAMS);
            }
            wasTroubled = !watched.isEmpty();
            final boolean isDisplaced = raft.troubles().of(self) == MemberProblem.DISPLACED;
            watch(self, isDisplaced ? MemberProblem.DISPLACED : MemberProblem.NONE, nowNs);
            final List<Configuration.Member> members = raft.configuration().members();
            for (int i = 0; i < members.size(); i++) {           // an iterator would be allocated
                final int id = members.get(i).id();
                if (id != self) {
                    watch(id, isLeader ? raft.troubles().of(id) : MemberProblem.NONE, nowNs);
                }
            }
        }

        private void watch(final int id, final MemberProblem trouble, final long nowNs) {
            if (trouble == MemberProblem.NONE) {
                watched.remove(id);
                return;
            }
            final Watched member = watched.computeIfAbsent(id, any -> new Watched());
            if (member.trouble != trouble) {
                member.trouble = trouble;
                member.isDue = wasTroubled || trouble == MemberProblem.DISPLACED
                        || trouble == MemberProblem.STARVED;
                member.dueNs = nowNs + DELAY_NS;
            } else if (member.isDue && nowNs - member.dueNs >= 0) {
                member.isDue = trouble == MemberProblem.DISPLACED;
                member.dueNs = nowNs + REPEAT_NS;
                log.warn(id == self ? "" : "sees that member " + id + " ",
                        ExplanationBuilder.describeProblem(id, trouble));
            }
        }
    }

    /**
     * Logs the damage that a member finds on its disk, its repair, and the damage that it receives.
     * The last is logged every ten seconds at most, because a bad link may damage many messages.
     */
    private static final class DamageLogger {
        private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(10);

        private final StoredDamage stored;
        private final ReceivedDamage received;
        private final Repair repair;
        private final LongSupplier corrupt;
        private final NodeLog log;
        private long inLog;                  // these four as last logged
        private long inSnapshots;
        private long inBodies;
        private long inHeaders;
        private boolean isRepairing;
        private boolean isRepairDue;
        private long receivedDueNs;

        DamageLogger(final Raft raft, final LongSupplier corrupt, final long nowNs,
                final NodeLog log) {
            stored = raft.storedDamage();
            received = raft.receivedDamage();
            repair = raft.repair();
            isRepairing = repair.isUnderWay();
            this.corrupt = corrupt;
            this.log = log;
            receivedDueNs = nowNs;
        }

        void report(final long nowNs) {
            reportStored();
            if (nowNs - receivedDueNs >= 0) {
                reportReceived(nowNs);
            }
        }

        private void reportStored() {
            if (stored.inLog() > inLog) {
                inLog = stored.inLog();
                onFound(stored.logFinding(), "lets others lead until a snapshot covers the damage");
            }
            if (stored.inSnapshots() > inSnapshots) {
                inSnapshots = stored.inSnapshots();
                onFound(stored.snapshotFinding(), "takes a new snapshot");
            }
            if (isRepairing && !repair.isUnderWay()) {
                isRepairing = false;
                log.info("has repaired its log");
            }
            if (isRepairDue && !stored.isLogDamaged() && !stored.isSnapshotDamaged()) {
                isRepairDue = false;
                log.info("no longer needs the damaged data");
            }
        }

        private void onFound(final String place, final String consequence) {
            isRepairDue = true;
            log.warn("has found damage in ", place, ", and ", consequence,
                    "; check its disk");
        }

        private void reportReceived(final long nowNs) {
            if (received.count() > inBodies) {
                inBodies = received.count();
                receivedDueNs = nowNs + PAUSE_NS;
                log.warn("has dropped damaged data (", inBodies, " times so far): ",
                        received.describeLast());
            }
            if (corrupt.getAsLong() > inHeaders) {
                inHeaders = corrupt.getAsLong();
                receivedDueNs = nowNs + PAUSE_NS;
                log.warn("has dropped messages that were damaged in transit (", inHeaders,
                        " so far); check the network");
            }
        }
    }

    /** Logs who joins, leaves, changes its role or moves, once that is committed. */
    static final class MembershipChangeLogger {
        private final NodeLog log;
        private long seenIndex;
        private Map<Integer, String> members;

        MembershipChangeLogger(final Configuration atStart, final long index, final NodeLog log) {
            seenIndex = index;
            members = describe(atStart);
            this.log = log;
        }

        void report(final Configuration newest, final long index, final long commitIndex) {
            if (index == seenIndex || index > commitIndex || newest.isJoint()) {
                return;
            }
            seenIndex = index;
            final Map<Integer, String> now = describe(newest);
            if (!now.equals(members)) {
                log.info("has new members: ", differences(members, now),
                        "; now they are ", now.values());
                members = now;
            }
        }

        private static String differences(final Map<Integer, String> before,
                final Map<Integer, String> now) {
            final StringBuilder text = new StringBuilder();
            now.forEach((id, member) -> {
                if (!member.equals(before.get(id))) {
                    text.append(text.isEmpty() ? "" : ", ").append(id)
                            .append(before.containsKey(id) ? " changed" : " joined");
                }
            });
            before.keySet().stream().filter(id -> !now.containsKey(id)).forEach(id ->
                    text.append(text.isEmpty() ? "" : ", ").append(id).append(" left"));
            return text.toString();
        }

        private static Map<Integer, String> describe(final Configuration configuration) {
            final Map<Integer, String> members = new TreeMap<>();
            for (final Member member : configuration.members()) {
                if (member.after() != MemberRole.NONE) {
                    members.put(member.id(), member.id() + " "
                            + member.after().toString().toLowerCase(Locale.ROOT)
                            + (member.address().isEmpty() ? "" : " at " + member.address()));
                }
            }
            return members;
        }
    }
}
