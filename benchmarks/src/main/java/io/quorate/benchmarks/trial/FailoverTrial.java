package io.quorate.benchmarks.trial;

import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.cluster.FaultStrength;
import io.quorate.benchmarks.input.MemberSettings;
import io.quorate.benchmarks.rig.ClusterRig;
import io.quorate.benchmarks.rig.Member;
import io.quorate.benchmarks.rig.RigConfig;
import io.quorate.detector.DetectorSettings;
import io.quorate.internal.node.config.Units;
import io.quorate.node.NodeConfig;
import io.quorate.results.network.Network;
import io.quorate.results.run.Measure;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.results.Result;

/**
 * Runs one failover at a time on a rig: injects a fault into the leader under an open-loop load,
 * repairs the cluster afterwards, and divides the {@link FailoverTimer}'s time into phases.
 */
public final class FailoverTrial implements RepeatableTrial {
    private final ClusterRig rig;
    private final Fault fault;
    private final FaultStrength strength;
    private final OpenLoopClient client;
    private final TrialStartWaiter start;
    private Member victim;
    private boolean isStruck;
    private FailoverTimer outage;

    /**
     * Trials on a rig of three members or more, which was launched for that fault.
     *
     * @param ratePerSecond requests that the client issues in a second
     * @param seed          decides when each fault strikes; see {@link FaultSchedule}
     */
    public FailoverTrial(final ClusterRig rig, final Fault fault, final int ratePerSecond,
            final long seed) {
        this.rig = rig;
        this.fault = fault;
        requireFailoverPossible(rig.config());
        strength = FaultStrength.crippling(fault, rig.config().timing().electionTimeoutNsMax());
        client = new OpenLoopClient(rig, ratePerSecond);
        start = new TrialStartWaiter(rig, ratePerSecond, seed);
    }

    /**
     * Refuses a cluster that is too small to survive the loss of its leader, or whose round trip is
     * too long to elect or to keep one.
     *
     * @throws IllegalArgumentException naming the parameter to change
     */
    public static void requireFailoverPossible(final RigConfig config) {
        requireMajorityWithoutOne(config.nodes());
        requireRoundTripFits(config.timing(), config.network(), config.nodes() + config.spares());
    }

    /** Refuses a round trip that is too long to elect or to keep a leader. */
    public static void requireRoundTripFits(final NodeConfig.Timing timing, final Network network,
            final int voters) {
        final long roundTripNs = network.longestRoundTripNs(voters);
        if (timing.electionTimeoutNsMin() - timing.heartbeatNs() <= roundTripNs) {
            throw new IllegalArgumentException("the shortest election-timeout of "
                    + Units.duration(timing.electionTimeoutNsMin()) + " must be above heartbeat="
                    + Units.duration(timing.heartbeatNs()) + " plus "
                    + network.describeRoundTrip(voters)
                    + ", or a leader steps down between two heartbeats: raise it");
        }
        final DetectorSettings detector = timing.detection().detector();
        if (MemberSettings.hasChecks(detector.toString())
                && detector.checkTimeoutNs() <= roundTripNs) {
            throw new IllegalArgumentException("check.timeout="
                    + Units.duration(detector.checkTimeoutNs()) + " must be above "
                    + network.describeRoundTrip(voters) + ", or every check fails: raise it");
        }
    }

    /**
     * Refuses a cluster that is too small to survive the loss of its leader.
     *
     * @throws IllegalArgumentException if there are fewer than three members
     */
    public static void requireMajorityWithoutOne(final int nodes) {
        if (nodes < 3) {
            throw new IllegalArgumentException("nodes=" + nodes
                    + " has no majority once a member is down: use 3 or more");
        }
    }

    /**
     * The fault of that name, if it can be injected into a member of this JVM.
     *
     * @throws IllegalArgumentException if it cannot be injected
     */
    public static Fault faultOf(final String label) {
        final Fault fault = Fault.ofLabel(label);
        if (fault == Fault.KILL9) {
            throw new IllegalArgumentException("fault=kill9 needs processes, but these members are"
                    + " threads in one JVM: use fault=crash, or run \"quorate scenario"
                    + " leader-killed --processes --repeat 30\"");
        }
        return fault;
    }

    /** Has each later trial watch the healthy cluster for that long, before its fault. */
    public void watchFor(final long calmNs) {
        start.watchFor(calmNs);
    }

    @Override
    public Map<Measure, Long> counts() {
        return start.counts();
    }

    /** Starts the load and waits for the moment to inject the fault. */
    @Override
    public void prepare() {
        client.start();
        victim = start.await(client::step);
        client.brownout().learn();
    }

    /** Injects the fault; returns when a new leader has committed a request issued after it. */
    @Override
    public void perform() {
        final long term = victim.term();
        outage = client.sufferOutage(() -> strikeIfLeading(term));
    }

    /**
     * Spares a victim that has lost its term since it was chosen, as no failover would follow. The
     * timer runs already, so one that still leads has led at t0. Returns the term; 0 if spared.
     */
    private long strikeIfLeading(final long term) {
        isStruck = rig.leader() == victim && victim.term() == term;
        if (!isStruck) {
            return 0;
        }
        rig.strike(victim.id(), fault, strength, Long.MAX_VALUE);
        return term;
    }

    /**
     * Waits under load until latency is normal, ends the fault, and lets the member catch up. Then
     * checks that no acknowledged write is lost and that all members agree.
     *
     * @throws io.quorate.benchmarks.load.SafetyViolation if either check fails
     */
    @Override
    public Result recover() {
        if (!isStruck) {
            client.drain();
            client.acknowledged().verify();
            return Result.MISSED;
        }
        awaitUsualLatency();
        if (!fault.endsProcess()) {
            rig.mend(victim.id(), fault);      // it answers what it was sent then
        }
        client.drain();
        final long faultNs = outage.faultNs();
        final TrialEvents moments = new TrialEvents(faultNs);
        moments.began(rig.members(), victim, fault.endsProcess());
        moments.elections(rig.eventsSince(faultNs));
        client.tellRequests(moments::request);
        if (fault.endsProcess()) {
            rig.mend(victim.id(), fault);
        }
        client.acknowledged().verify();
        // Only a cluster at rest has surely recorded all of its election.
        return new Result(ElectionPhases.of(rig.eventsSince(faultNs), faultNs, outage.recoveredNs())
                .filter(phases -> !rig.wasElectingAt(faultNs))
                .map(this::times).orElse(Map.of()), moments.all());
    }

    /**
     * Waits until latency is normal again. Gives up after the longest election timeout or a second,
     * whichever is longer; the trial then has no drain time.
     */
    private void awaitUsualLatency() {
        final RecoveryTimeMeter brownout = client.brownout();
        final long untilNs = System.nanoTime() + Math.max(TimeUnit.SECONDS.toNanos(1),
                rig.config().timing().electionTimeoutNsMax());
        if (brownout.canEnd()) {
            rig.await("a request that is committed with normal latency", () -> {
                client.step();
                return brownout.isOver() || client.isSwamped()
                        || System.nanoTime() - untilNs >= 0;
            });
        }
    }

    private Map<Measure, Long> times(final ElectionPhases phases) {
        final Map<Measure, Long> times = phases.timesOfFailover(outage.recoveredNs());
        times.put(Measure.UNANSWERED, client.unanswered());
        if (client.brownout().isOver()) {
            times.put(Measure.DRAIN_NS, client.brownout().overNs() - outage.recoveredNs());
        }
        return times;
    }

    OpenLoopClient client() {
        return client;
    }
}
