package io.quorate.node.status;

import io.quorate.node.MembershipView;
import io.quorate.node.NodeCounter;
import io.quorate.port.Liveness;
import io.quorate.raft.Configuration;
import io.quorate.raft.Raft;
import io.quorate.raft.RaftConfig;
import io.quorate.raft.RaftStatusView;
import io.quorate.raft.Role;
import io.quorate.wire.Message;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.agrona.collections.IntHashSet;

/**
 * Logs a node's elections, members, snapshots, refusals and health. The node's thread calls it
 * after each duty cycle. It looks at the counters a few times a second, reads the clock only when
 * the node is idle or every {@value #CYCLES} cycles, and allocates only for what it logs.
 */
public final class NodeEventLogger {
    /** The name of the logger. */
    public static final String NAME = "io.quorate.node";
    private static final int CYCLES = 64;
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long LEADERLESS_NS_MIN = TimeUnit.SECONDS.toNanos(3);

    private final Raft raft;
    private final ToLongFunction<NodeCounter> counters;
    private final Supplier<MembershipView> membership;
    private final BackgroundLogger log;
    private final LeadershipChangeLogger leadership;
    private final CounterChangeLogger counterEvents;
    private final MembershipChangeLogger members;
    private final PeerConnectionLogger peers;
    private final MemberProblemLogger troubles;
    private final UpgradeLogger upgrade;
    private final NewHistoryLogger history;
    private final DamageLogger damage;
    private long nextNs;
    private int cycles;
    private boolean isReceiving;         // a snapshot, at any time since the last look

    /**
     * Creates the logger of one node.
     *
     * @param group       what messages call the node's group, such as "cluster 1"
     * @param links       what watches the processes of the peers
     * @param membership  the members as the node knows them
     * @param explanation what keeps the node or its cluster from working
     */
    public NodeEventLogger(final String group, final RaftConfig config, final Raft raft,
            final Liveness links, final ToLongFunction<NodeCounter> counters,
            final Supplier<MembershipView> membership, final Supplier<?> explanation) {
        this.raft = raft;
        this.counters = counters;
        this.membership = membership;
        log = new BackgroundLogger(config.self(), group);
        final long nowNs = System.nanoTime();
        leadership = new LeadershipChangeLogger(config.self(), raft.status()::lastLeaderLoss,
                Math.max(LEADERLESS_NS_MIN, 3 * config.electionTimeoutNsMax()), nowNs, explanation,
                log);
        counterEvents = new CounterChangeLogger(counters, nowNs, explanation, log);
        members = new MembershipChangeLogger(membership.get(), log);
        peers = new PeerConnectionLogger(links, log);
        troubles = new MemberProblemLogger(config.self(), raft, log);
        upgrade = new UpgradeLogger(raft, log);
        history = new NewHistoryLogger(raft, log);
        damage = new DamageLogger(raft, counters, nowNs, log);
        nextNs = nowNs;
    }

    /**
     * Looks for events after a duty cycle.
     *
     * @param work what the cycle has returned
     * @return {@code work}
     */
    public int onCycle(final int work) {
        isReceiving |= raft.compaction().isReceiving();
        if (work == 0 || ++cycles >= CYCLES) {
            cycles = 0;
            final long nowNs = System.nanoTime();
            if (nowNs - nextNs >= 0) {
                nextNs = nowNs + INTERVAL_NS;
                report(nowNs);
            }
        }
        return work;
    }

    /** Logs a text of {@link NodeLoggerFacade}, without waiting for the logger. */
    public void log(final Level level, final String text) {
        log.log(level, text);
    }

    /** Logs the node's failure directly, after the application's failure handler has thrown. */
    public void onUnhandledFailure(final Throwable failure) {
        System.getLogger(NAME).log(Level.ERROR, log.name + "has stopped", failure);
    }

    private void report(final long nowNs) {
        peers.report(raft.configuration().members());
        leadership.report(nowNs, raft.role(), raft.term(), raft.leaderId(),
                raft.status().leaderLosses());
        troubles.report(nowNs);
        upgrade.report();
        history.report();
        damage.report(nowNs);
        counterEvents.report(nowNs, raft.role() == Role.LEADER, isReceiving);
        isReceiving = raft.compaction().isReceiving();
        members.report(membership.get(), counters.applyAsLong(NodeCounter.COMMIT_INDEX));
    }

    /** Logs when the processes of the other members come and go, as the links to them tell. */
    private static final class PeerConnectionLogger {
        private final Liveness links;
        private final LazyLogSink log;
        private final IntHashSet connected = new IntHashSet();

        PeerConnectionLogger(final Liveness links, final LazyLogSink log) {
            this.links = links;
            this.log = log;
        }

        /** Logs what has changed since the last call. */
        void report(final List<Configuration.Member> members) {
            for (int i = 0; i < members.size(); i++) {           // an iterator would be allocated
                final int id = members.get(i).id();
                final boolean isConnected = links.isWatching(id);
                if (isConnected ? connected.add(id) : connected.remove(id)) {
                    log.log(Level.INFO, isConnected ? "is connected" : "has lost its link",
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
        private final LazyLogSink log;
        private int version = Message.NEWEST_VERSION;       // the lowest that the log was seen with
        private List<Integer> refused = List.of();

        UpgradeLogger(final Raft raft, final LazyLogSink log) {
            this.raft = raft;
            this.log = log;
        }

        /** Logs what has changed since the last call. */
        void report() {
            if (raft.lastIndex() > 0) {
                version = Math.min(version, raft.upgrade().versionInLog());
            }
            if (raft.upgrade().versionAt(raft.commitIndex()) > version) {
                version = raft.upgrade().versionAt(raft.commitIndex());
                log.log(Level.INFO, "sees that the cluster is upgraded: it writes the new"
                        + " formats, and no member can go back to an old build");
            }
            if (raft.role() == Role.LEADER || raft.leaderId() == 0) {
                reportRefused(raft.upgrade().shutOut());
            }
        }

        private void reportRefused(final List<Integer> old) {
            for (int i = 0; i < old.size(); i++) {
                if (!refused.contains(old.get(i))) {
                    log.log(Level.WARNING, "refuses ",
                            raft.upgrade().name(old.get(i)),
                            ": it runs an old build, and the cluster"
                                    + " is upgraded; start it with the new build, or remove it");
                }
            }
            refused = old;
        }
    }

    /** Logs that a new history has begun while this process ran, once that is committed. */
    private static final class NewHistoryLogger {
        private final Raft raft;
        private final LazyLogSink log;
        private long seenIndex;
        private long seenDroppedFrom;

        NewHistoryLogger(final Raft raft, final LazyLogSink log) {
            this.raft = raft;
            this.log = log;
            seenIndex = raft.membership().historyIndex();
        }

        /** Logs what has changed since the last call. */
        void report() {
            final RaftStatusView status = raft.status();
            if (status.droppedFrom() != seenDroppedFrom) {      // perhaps with its own last history
                seenDroppedFrom = status.droppedFrom();
                seenIndex = Math.min(seenIndex, seenDroppedFrom - 1);
            }
            final long index = raft.membership().historyIndex();
            if (index > seenIndex && index <= raft.commitIndex()) {
                seenIndex = index;
                log.log(Level.WARNING, "follows a new history from entry ", index, " on: after"
                        + " \"quorate recover\" acknowledged writes may be lost, and sessions end");
                if (status.droppedFrom() > 0 && status.droppedFrom() <= index) {
                    log.log(Level.WARNING, "has dropped its entries " + status.droppedFrom()
                            + " to "
                            + status.droppedTo() + ", which that history lacks; they may have been"
                            + " acknowledged");
                }
            }
        }
    }
}
