package io.quorate.node.status;

import io.quorate.node.MembershipView;
import io.quorate.node.NodeCounter;
import io.quorate.port.Liveness;
import io.quorate.raft.Raft;
import io.quorate.raft.RaftConfig;
import io.quorate.raft.Role;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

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
        leadership = new LeadershipChangeLogger(config.self(), new LeaderLossReasons(raft, links),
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
        leadership.onCycle(raft.role(), raft.term(), raft.leaderId());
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
        leadership.report(nowNs);
        troubles.report(nowNs);
        upgrade.report();
        history.report();
        damage.report(nowNs);
        counterEvents.report(nowNs, raft.role() == Role.LEADER, isReceiving);
        isReceiving = raft.compaction().isReceiving();
        members.report(membership.get(), counters.applyAsLong(NodeCounter.COMMIT_INDEX));
    }
}
