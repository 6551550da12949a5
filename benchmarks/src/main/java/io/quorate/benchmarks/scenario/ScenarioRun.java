package io.quorate.benchmarks.scenario;

import io.quorate.benchmarks.cluster.ClusterUnderTest;
import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.trial.FaultSchedule;
import io.quorate.node.NodeConfig;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs a scenario on a cluster, from the first healthy moment to the verdict. */
public final class ScenarioRun {
    /**
     * How long to wait: on a busy host three processes need more than a minute to elect a leader.
     */
    private static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(3);
    private static final long PROGRESS_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long DRAIN_NS = 30_000_000_000L;
    private static final String AWAITING_HEALTH = "waiting for all members to be healthy";

    private final Scenario scenario;
    private final ClusterUnderTest cluster;
    private final ScenarioEventLog log;
    private final ScenarioStepExecutor script;
    private final OpenLoopWriter traffic;
    private volatile Supplier<String> activity = () -> AWAITING_HEALTH;

    /** Prepares a run; the caller closes the cluster. */
    public ScenarioRun(final Scenario scenario, final ClusterUnderTest cluster) {
        this.scenario = scenario;
        this.cluster = cluster;
        log = scenario.shards() == 1 ? new ScenarioEventLog(cluster, scenario)
                : new ShardEventLog(cluster, scenario);
        traffic = new OpenLoopWriter(cluster, scenario);
        script = new ScenarioStepExecutor(scenario, cluster, log, traffic.loop());
    }

    /**
     * Runs the scenario once. All faults end with the load, so that the written values can be read
     * back. The load goes on longer if a restarted member is not back yet.
     *
     * @throws IllegalStateException if the cluster does not become ready, a member fails, or a
     *                               safety property of Raft is violated
     */
    public ScenarioOutcome run() {
        return play(() -> {});
    }

    /**
     * As {@link #run()}, for one of several runs on a cluster. It begins at a random point of the
     * periods of heartbeats, checks and writes, so that no fixed phase decides the failover.
     *
     * @param mayTransfer whether it may begin with a transfer, which restarts all members' checks
     */
    public ScenarioOutcome runAsTrial(final SplittableRandom random, final boolean mayTransfer) {
        final NodeConfig config = scenario.config();
        final FaultSchedule schedule = FaultSchedule.of(config.timing().heartbeatNs(),
                config.timing().detection().detector(),
                scenario.network().longestRoundTripNs(scenario.nodes()));
        return play(() -> {
            // A member that is preferred would take the leadership back during the load.
            if (mayTransfer && schedule.needsNewTerm() && scenario.nodes() > 1
                    && scenario.shards() == 1 && config.roles().priorities().isEmpty()) {
                final long term = log.groups.get(0).term();
                cluster.strike(log.leader(), Fault.TRANSFER);
                prepare(() -> "transferring the leadership", () -> log.groups.get(0).term() > term);
            }
            activity = () -> "waiting for a random moment to begin";
            traffic.shift(random);
            until(schedule.drawWaitNs(random), () -> false);
        });
    }

    /**
     * Waits until all members of a cluster that runs elsewhere are healthy. If it returns false,
     * this run is over.
     *
     * @param onSlow runs if that takes more than a few seconds
     */
    public boolean awaitHealth(final Runnable onSlow) {
        if (until(PROGRESS_NS, log::isReady)) {
            return true;
        }
        onSlow.run();
        if (until(PATIENCE_NS, log::isReady)) {
            return true;
        }
        traffic.close();
        return false;
    }

    /** Describes what the run is doing, for a line of progress. Any thread may call this. */
    public String activity() {
        return activity.get();
    }

    /** Polls {@code isDone} whenever the cluster is ready, until it returns true. */
    private void prepare(final Supplier<String> what, final BooleanSupplier isDone) {
        final boolean isInTime = until(PATIENCE_NS, () -> {
            final boolean isReady = log.isReady();
            activity = isReady ? what : () -> AWAITING_HEALTH;
            return isReady && isDone.getAsBoolean();
        });
        if (!isInTime) {
            throw new IllegalStateException("this run injected no fault, because after 3 min it"
                    + " was still " + activity());
        }
    }

    private ScenarioOutcome play(final Runnable prelude) {
        try (traffic) {
            prepare(() -> AWAITING_HEALTH, () -> true);
            prelude.run();
            prepare(traffic::describeWarmUp, traffic::warmUp);
            activity = () -> "running the scenario's load and steps";
            log.start();
            traffic.start();
            while (cluster.nowNs() - log.startNs() < scenario.lengthNs()) {
                script.takeDueSteps();
                cluster.turn(traffic.step() == 0);
                log.look();
            }
            script.finish();
            if (script.hasRestartedMember()) {
                until(cluster.startingNs(), () -> {
                    log.look();
                    return scenario.expected().allowsEnd(log.health());
                });
            }
            traffic.loop().stop();
            final long endNs = cluster.nowNs();
            log.end();
            script.mend(ScenarioStep.Mend.ALL);
            activity = () -> "waiting for the last replies, and reading back every key";
            until(DRAIN_NS, () -> traffic.loop().unanswered() == 0);
            until(DRAIN_NS, traffic.readBack());
            cluster.verify();
            return ScenarioOutcome.of(scenario, cluster, observations(endNs));
        }
    }

    /** Runs cluster and load until a condition holds; returns false if the time is over first. */
    private boolean until(final long limitNs, final BooleanSupplier holds) {
        final long lateNs = cluster.nowNs() + limitNs;
        while (!holds.getAsBoolean()) {
            if (cluster.nowNs() - lateNs >= 0) {
                return false;
            }
            cluster.turn(traffic.step() == 0);
        }
        return true;
    }

    private Observations observations(final long endNs) {
        final List<Long> stepsNs = script.stepsNs().isEmpty() ? List.of(endNs) : script.stepsNs();
        final ClientImpact clients =
                new ClientImpact(traffic, log.startNs(), stepsNs.get(0), endNs);
        final Function<List<Integer>, ClientImpactByShard> impact =
                shards -> new ClientImpactByShard(traffic, log.groups, shards, stepsNs, endNs);
        return log instanceof ShardEventLog shards
                ? new Observations(log, clients, impact.apply(shards.touched()),
                        impact.apply(shards.untouched()), traffic.lost())
                : new Observations(log, clients, impact.apply(List.of(0)), null, traffic.lost());
    }
}
