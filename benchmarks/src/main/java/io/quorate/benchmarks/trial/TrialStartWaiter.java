package io.quorate.benchmarks.trial;

import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.Member;
import io.quorate.benchmarks.rig.RigConfig;
import io.quorate.results.run.Measure;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Waits for the moment at which a trial begins: all members have got over the trial before, a
 * leader has led for at least two heartbeats, and the random wait of a {@link FaultSchedule} has
 * passed.
 */
final class TrialStartWaiter {
    private static final int HEARTBEATS_STABLE = 2;
    private static final int NEEDLESS_ELECTIONS_MAX = 200;

    private final ClusterRig rig;
    private final FaultSchedule schedule;
    private final SplittableRandom random;
    private boolean isFirstTrial = true;
    private long calmNs;
    private long seenTerm;                               // the newest that had a leader
    private long needless;
    private long watchedNs;

    /** For trials on an idle cluster. */
    TrialStartWaiter(final ClusterRig rig, final long seed) {
        this(rig, schedule(rig.config()), seed);
    }

    /** For trials under a load, which also begin at a random point between two requests. */
    TrialStartWaiter(final ClusterRig rig, final int ratePerSecond, final long seed) {
        this(rig, schedule(rig.config()).and(TimeUnit.SECONDS.toNanos(1) / ratePerSecond), seed);
    }

    private TrialStartWaiter(final ClusterRig rig, final FaultSchedule schedule, final long seed) {
        this.rig = rig;
        this.schedule = schedule;
        random = new SplittableRandom(seed);
    }

    private static FaultSchedule schedule(final RigConfig config) {
        return FaultSchedule.of(config.timing(), config.roundTripNs());
    }

    /** Adds that much time to each later wait, in which needless elections can show. */
    void watchFor(final long ns) {
        calmNs = ns;
    }

    /** Returns the needless elections during the last wait, and its length. */
    Map<Measure, Long> counts() {
        return Map.of(Measure.NEEDLESS_ELECTIONS, needless, Measure.WATCHED_NS, watchedNs);
    }

    /**
     * Waits for the moment to start a trial, running {@code load} in every cycle; returns the
     * leader.
     */
    Member await(final Runnable load) {
        rig.prepareRestarts(load);
        rig.awaitHealthy(load);
        if (!isFirstTrial && schedule.needsNewTerm()) {
            startNewTerm(load);
        }
        isFirstTrial = false;
        seenTerm = rig.awaitLeader().term();
        needless = 0;
        final long startNs = System.nanoTime();
        while (System.nanoTime() - startNs < calmNs) {
            turn(load);
        }
        final Member leader = awaitTenure(load, schedule.drawWaitNs(random)
                + HEARTBEATS_STABLE * rig.config().timing().heartbeatNs());
        watchedNs = System.nanoTime() - startNs;
        return leader;
    }

    private void turn(final Runnable load) {
        final Member leader = rig.leader();
        if (leader != null && leader.term() > seenTerm) {
            seenTerm = leader.term();
            needless++;
        }
        rig.turn();
        load.run();
        rig.idle(0);
    }

    /**
     * Waits until one leader has led for that long. After a needless election the same wait begins
     * again: of new draws only the short ones would get through.
     */
    private Member awaitTenure(final Runnable load, final long waitNs) {
        for (int elections = 0; elections < NEEDLESS_ELECTIONS_MAX; elections++) {
            final Member leader = rig.awaitLeader();
            final long term = leader.term();
            final long startNs = System.nanoTime();
            while (rig.leader() == leader && leader.term() == term) {
                if (System.nanoTime() - startNs >= waitNs) {
                    return leader;
                }
                turn(load);
            }
        }
        throw new IllegalStateException("none of " + NEEDLESS_ELECTIONS_MAX + " leaders kept its"
                + " leadership for the " + TimeUnit.NANOSECONDS.toMillis(waitNs) + " ms until the"
                + " fault; this machine needs longer timeouts, which \"quorate tune\" can find");
    }

    /** Transfers the leadership. A transfer that ends without a new term is asked for again. */
    private void startNewTerm(final Runnable load) {
        final long term = rig.awaitLeader().term();
        final Future<?>[] transfer = {CompletableFuture.completedFuture(null)};
        rig.await("a transfer of leadership", () -> {
            load.run();
            final Member leader = rig.leader();
            if (leader != null && leader.term() == term && transfer[0].isDone()) {
                transfer[0] = leader.node().transfer(0);
            }
            return leader != null && leader.term() > term;
        });
    }
}
