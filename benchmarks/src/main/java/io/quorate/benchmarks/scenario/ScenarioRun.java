package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.cluster.ClusterUnderTest;
import io.quorate.node.ClusterHealth;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Runs a scenario on a cluster, from the first healthy moment to the verdict. */
public final class ScenarioRun {
    /**
     * How long to wait: on a busy host three processes need more than a minute to elect a leader.
     */
    private static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(3);
    private static final long DRAIN_NS = 30_000_000_000L;

    private final Scenario scenario;
    private final ClusterUnderTest cluster;
    private final EventLog timeLine;
    private final ActiveFaults faults;
    private final OpenLoopWriter traffic;
    private long faultNs;
    private int next;

    /** Prepares a run; the caller closes the cluster. */
    public ScenarioRun(final Scenario scenario, final ClusterUnderTest cluster) {
        this.scenario = scenario;
        this.cluster = cluster;
        timeLine = scenario.shards() == 1 ? new ClusterEventLog(cluster, scenario)
                : new ShardEventLog(cluster, scenario);
        faults = new ActiveFaults(scenario, cluster, timeLine);
        traffic = new OpenLoopWriter(cluster, scenario);
    }

    /**
     * Runs the scenario once. All faults end with the load, so that the written values can be read
     * back. The load goes on longer if a restarted member is not back yet.
     *
     * @throws IllegalStateException if the cluster does not come to work at first, if a member
     *                               stops by itself, or if a promise of Raft was broken
     */
    public ScenarioOutcome run() {
        try (traffic) {
            until(PATIENCE_NS, () -> timeLine.isReady() && traffic.warmUp());
            if (!timeLine.isReady() || !traffic.warmUp()) {
                throw new IllegalStateException("the cluster has not come to work within 3 min,"
                        + " and so nothing was done to it");
            }
            timeLine.start();
            traffic.start();
            act();
            if (faults.isAnyStartedAgain()) {
                until(cluster.startingNs(), this::isWhereItShouldEnd);
            }
            traffic.loop().stop();
            final long endNs = cluster.nowNs();
            timeLine.end();
            faults.mend("all");
            until(DRAIN_NS, () -> traffic.loop().unanswered() == 0);
            final long readUntilNs = cluster.nowNs() + DRAIN_NS;
            final List<String> lost =
                    traffic.readBack(() -> cluster.nowNs() - readUntilNs >= 0);
            cluster.verify();
            final long firstNs = faultNs == 0 ? endNs : faultNs;
            final ClientImpact impact =
                    new ClientImpact(traffic, timeLine.startNs(), firstNs, endNs);
            final ShardImpact shards = timeLine instanceof ShardEventLog log
                    ? new ShardImpact(traffic, log.touched(), firstNs, endNs) : null;
            return ScenarioOutcome.of(scenario, cluster, timeLine, impact, shards,
                    new ExpectationCheck(scenario.expected(), timeLine, impact, shards, traffic,
                            lost), faultNs);
        }
    }

    private boolean isWhereItShouldEnd() {
        final ClusterHealth end = scenario.expected().end();
        return end == null || timeLine.health() == end;
    }

    private void until(final long patienceNs, final BooleanSupplier holds) {
        final long lateNs = cluster.nowNs() + patienceNs;
        while (!holds.getAsBoolean() && cluster.nowNs() - lateNs < 0) {
            cluster.turn(traffic.step() == 0);
            timeLine.look();
        }
    }

    private void act() {
        final long endNs = timeLine.startNs() + scenario.lengthNs();
        while (cluster.nowNs() - endNs < 0) {
            faults.mendDue();
            while (isDue() && isPossible(scenario.steps().get(next))) {
                take(scenario.steps().get(next++));
            }
            final int work = traffic.step();
            cluster.turn(work == 0);
            timeLine.look();
        }
        if (isDue()) {
            take(scenario.steps().get(next));            // which says who was never there
        }
    }

    private boolean isDue() {
        return next < scenario.steps().size() && cluster.nowNs() - timeLine.startNs()
                >= scenario.steps().get(next).atNs();
    }

    /**
     * Whether the step's targets exist now; the leader may just have been lost, as after a pause of
     * the host.
     */
    private boolean isPossible(final ScenarioStep step) {
        return !(step instanceof ScenarioStep.Strike strike) || faults.areThere(strike);
    }

    private void take(final ScenarioStep step) {
        if (step instanceof ScenarioStep.Mend mend) {
            faults.mend(mend.target());
            return;
        }
        faultNs = faultNs == 0 ? cluster.nowNs() : faultNs;
        if (step instanceof ScenarioStep.Strike strike) {
            faults.strike(strike);
        } else if (step instanceof ScenarioStep.Rate rate) {
            traffic.loop().rate(rate.perSecond());
            timeLine.note(String.format(Locale.ROOT, "load of %,d writes/s", rate.perSecond()));
        }
    }
}
