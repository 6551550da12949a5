package io.quorate.benchmarks.rig;

import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.cluster.FaultStrength;
import io.quorate.node.HealthLimits;
import java.util.concurrent.TimeUnit;

/** Injects faults into the members of a rig. One thread. */
public final class FaultyRig {
    private final ClusterRig rig;
    private final InjectedFaults faults;               // null where processes can only end

    /**
     * Launches a rig for repeated faults of one kind. For a crash the members are the same as in
     * any other measurement.
     */
    public static FaultyRig launch(final RigConfig config, final Fault fault) {
        if (fault.endsProcess()) {
            return new FaultyRig(ClusterRig.launch(config), null);
        }
        final HealthLimits health =
                fault == Fault.DISK_STALL ? ofDisks(config) : HealthLimits.off();
        final InjectedFaults faults = new InjectedFaults(config.nodes() + config.observers()) {
            @Override
            public HealthLimits health() {
                return health;
            }
        };
        return new FaultyRig(ClusterRig.launch(config, faults), faults);
    }

    /**
     * Health limits for disk stalls, after which a leader transfers its leadership. Other limits
     * are off: on a busy machine all members have late duty cycles, and would hesitate to start an
     * election.
     */
    private static HealthLimits ofDisks(final RigConfig config) {
        final HealthLimits usual = HealthLimits.of(
                TimeUnit.MILLISECONDS.toNanos(config.electionTimeoutMinMs()),
                TimeUnit.MILLISECONDS.toNanos(config.electionTimeoutMaxMs()));
        return new HealthLimits(usual.diskNs(), 0, 0, usual.delayNs(), usual.quietNs(),
                usual.standAfter());
    }

    /** The rig. */
    public ClusterRig rig() {
        return rig;
    }

    /** Wraps a rig that was launched with those faults available. */
    public FaultyRig(final ClusterRig rig, final InjectedFaults faults) {
        this.rig = rig;
        this.faults = faults;
    }

    /** Injects a fault, until {@link #mend} ends it. */
    public void strike(final Member member, final Fault fault, final FaultStrength by) {
        switch (fault) {
            case CRASH, KILL9 -> rig.crash(member);
            case PAUSE -> faults.stand(member.id(), true);
            case PARTITION, ONE_WAY, ONE_WAY_OUT, LOSSY_LINK ->
                lose(member, fault.sentLoss(by), fault.receivedLoss(by));
            case REPLACED_DISK, RESTORED_COPY -> throw fault.impossibleIn("one JVM");
            case DISK_STALL -> faults.stall(member.id(), true);
            case SLOW_NODE -> faults.slow(member.id(), by.byNs());
            case CLOCK_STEP -> faults.stepClock(member.id(), by.byNs());
            case TRANSFER -> member.transfer();
        }
    }

    /** Ends a fault. */
    public void mend(final Member member, final Fault fault) {
        switch (fault) {
            case CRASH, KILL9 -> rig.restart(member);
            case PAUSE -> faults.stand(member.id(), false);
            case PARTITION, ONE_WAY, ONE_WAY_OUT, LOSSY_LINK -> lose(member, 0, 0);
            case DISK_STALL -> faults.stall(member.id(), false);
            case SLOW_NODE -> faults.slow(member.id(), 0);
            default -> {
                // over at once
            }
        }
    }

    private void lose(final Member member, final double sentShare, final double receivedShare) {
        faults.links().loseOf(member.id(), sentShare, receivedShare);
    }
}
