package io.quorate.benchmarks.virtual;

import io.quorate.benchmarks.trial.FaultSchedule;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.raft.Role;
import java.util.ArrayList;
import java.util.List;

/**
 * One election after another in one cluster: the leader crashes at a moment that a
 * {@link FaultSchedule} draws, the others elect a new one, the old one comes back.
 */
public final class VirtualElectionRunner {
    private static final int NEEDLESS_ELECTIONS_MAX = 200;

    private final VirtualClusterSettings settings;
    private final VirtualCluster cluster;
    private final FaultSchedule schedule;
    private final Role[] roles;
    private final long[] terms;
    private final long[] standingSince;
    private final long[] suspicionsBeforeNs;             // each member's newest, at the fault
    private long faultNs;
    private long suspectedNs;
    private long stoodNs;
    private long electedNs;
    private long heardNs;
    private SimulatedNode winner;

    /** A cluster that has not started yet. */
    public VirtualElectionRunner(final VirtualClusterSettings settings) {
        this.settings = settings;
        cluster = new VirtualCluster(settings);
        schedule = FaultSchedule.of(settings.heartbeatNs(), settings.detection().detector(),
                settings.wire().delayNsMin() + settings.wire().delayNsMax()
                        + settings.wire().network().longestRoundTripNs(settings.nodes()));
        roles = new Role[settings.nodes() + 1];
        terms = new long[settings.nodes() + 1];
        standingSince = new long[settings.nodes() + 1];
        suspicionsBeforeNs = new long[settings.nodes() + 1];
        cluster.watch(this::onWorked);
    }

    /** Runs that many elections, and returns them in order. */
    public static List<VirtualElectionResult> run(final VirtualClusterSettings settings,
            final int elections) {
        final VirtualElectionRunner all = new VirtualElectionRunner(settings);
        final List<VirtualElectionResult> trials = new ArrayList<>(elections);
        for (int i = 0; i < elections; i++) {
            trials.add(all.next());
        }
        return trials;
    }

    /** Runs and measures the next election. */
    public VirtualElectionResult next() {
        final SimulatedNode victim = prepareUndisturbed();
        final long oldTerm = victim.raft().term();
        final long saidBefore = cluster.sent();
        fault(victim);
        cluster.until(() -> heardNs != 0);
        final long said = cluster.sent() - saidBefore;
        final SimulatedNode leader = winner;
        final long term = leader.raft().term();
        final VirtualElectionResult trial = trial((int) (term - oldTerm), said,
                leader.raft().commitIndex());
        recover(victim);
        return trial;
    }

    /**
     * Counts the needless elections while the leader is alive and members pause now and then.
     *
     * @param pausesNs    the pause lengths to draw from
     * @param perSecond   how often each member pauses
     * @param virtualSeconds how long to watch
     */
    public int falseElections(final long[] pausesNs, final double perSecond,
            final int virtualSeconds) {
        cluster.until(cluster::isSettled);
        final long termBefore = cluster.leader().raft().term();
        final long endNs = cluster.nowNs() + virtualSeconds * 1_000_000_000L;
        while (cluster.nowNs() < endNs && pausesNs.length > 0) {
            final double mean = 1e9 / perSecond / settings.nodes();
            cluster.pass((long) (-mean * Math.log(1 - cluster.random().nextDouble())) + 1);
            cluster.nodes().get(cluster.random().nextInt(settings.nodes()))
                    .stand(pausesNs[cluster.random().nextInt(pausesNs.length)], false);
        }
        cluster.until(cluster::isSettled);
        return (int) (cluster.leader().raft().term() - termBefore);
    }

    private VirtualElectionResult trial(final int rounds, final long messages,
            final long committed) {
        final SimulatedNode leader = winner;
        final long announcedNs = heardNs;
        final long detectNs = suspectedNs - faultNs;
        final long standNs = stoodNs - suspectedNs;
        final long voteNs = electedNs - stoodNs;
        cluster.until(() -> leader.raft().commitIndex() > committed
                || leader.role() != Role.LEADER);
        return new VirtualElectionResult(detectNs, standNs, voteNs, announcedNs - electedNs,
                cluster.nowNs() - announcedNs, rounds, messages);
    }

    /** Prepares again if the network has deposed the leader, so that the crash would be idle. */
    private SimulatedNode prepareUndisturbed() {
        for (int i = 0; i < NEEDLESS_ELECTIONS_MAX; i++) {
            final SimulatedNode leader = prepare();
            if (settings.wire().network().isNone() || cluster.nodes().stream()
                    .allMatch(node -> !node.isUp() || node.raft().leaderId() == leader.id())) {
                return leader;
            }
        }
        throw new IllegalStateException("none of " + NEEDLESS_ELECTIONS_MAX + " leaders kept its"
                + " leadership until the crash; this network needs longer timeouts");
    }

    /** Waits for a stable cluster, then for a random moment between two heartbeats or checks. */
    private SimulatedNode prepare() {
        cluster.until(cluster::isSettled);
        if (schedule.needsNewTerm()) {
            cluster.startNewTerm();
        }
        final SimulatedNode leader = cluster.leader();
        cluster.pass(2 * settings.heartbeatNs() + 4 * settings.oneWayNsMax());
        final long sentBefore = cluster.sent();
        cluster.until(() -> cluster.sent() > sentBefore);
        cluster.pass(schedule.drawWaitNs(cluster.random()));
        return leader;
    }

    private void fault(final SimulatedNode victim) {
        suspectedNs = 0;
        stoodNs = 0;
        electedNs = 0;
        heardNs = 0;
        winner = null;
        for (final SimulatedNode node : cluster.nodes()) {
            roles[node.id()] = node.role();
            suspicionsBeforeNs[node.id()] = newestSuspicionNs(node);
        }
        faultNs = cluster.nowNs();
        victim.crash(false);
    }

    private void recover(final SimulatedNode victim) {
        victim.startIfDown();
        cluster.until(cluster::isSettled);
    }

    /** Whether a member has begun to suspect since the fault, or acts on an older suspicion. */
    private boolean isSuspicious(final SimulatedNode node) {
        return newestSuspicionNs(node) != suspicionsBeforeNs[node.id()]
                || node.role() == Role.PRE_CANDIDATE || node.role() == Role.CANDIDATE;
    }

    private static long newestSuspicionNs(final SimulatedNode node) {
        return node.isUp() ? node.raft().status().leaderSuspectedNs() : 0;
    }

    private void onWorked(final SimulatedNode node) {
        final Role role = node.role();
        final long nowNs = cluster.nowNs();
        if (faultNs == 0 || heardNs != 0) {
            return;
        }
        if (suspectedNs == 0 && isSuspicious(node)) {
            suspectedNs = nowNs;
        }
        if (role == Role.LEADER && roles[node.id()] != Role.LEADER) {
            electedNs = nowNs;
            stoodNs = standingSince[node.id()];
            winner = node;
        } else if (role == Role.CANDIDATE
                && (roles[node.id()] != Role.CANDIDATE || terms[node.id()] != node.raft().term())) {
            standingSince[node.id()] = nowNs;
        } else if (role == Role.FOLLOWER && winner != null && node.raft().leaderId() == winner.id()
                && node.raft().term() == winner.raft().term()) {
            heardNs = nowNs;
        }
        roles[node.id()] = role;
        terms[node.id()] = node.raft().term();
    }

    /**
     * One election in virtual time; its phases add up to {@code electionNs}.
     *
     * @param detectNs    until the first survivor's detector suspects the leader
     * @param standNs     from then until the winning candidacy
     * @param voteNs      from then until its majority
     * @param announceNs  from then until another member hears the new leader
     * @param establishNs from then until the leader's first entry is committed, which is not part
     *                    of the election's time
     * @param rounds      terms that it took
     * @param messages    that were said from the crash until the new leader was heard
     */
    public record VirtualElectionResult(long detectNs, long standNs, long voteNs, long announceNs,
            long establishNs, int rounds, long messages) {
        /**
         * Returns the time from the crash until another member hears from the new leader, as in the
         * thesis.
         */
        public long electionNs() {
            return detectNs + standNs + voteNs + announceNs;
        }
    }
}
