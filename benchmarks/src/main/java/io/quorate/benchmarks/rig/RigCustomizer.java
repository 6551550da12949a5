package io.quorate.benchmarks.rig;

import io.quorate.benchmarks.cluster.Fault;
import io.quorate.internal.raft.RaftConfig;
import io.quorate.node.HealthLimits;
import io.quorate.node.IngressConfig;
import io.quorate.port.StateMachine;

/** Replaces the state machine and settings of a rig's members, beyond what parameters can say. */
public interface RigCustomizer {
    /** Replaces nothing, as for most measurements. */
    RigCustomizer BARE = new RigCustomizer() {
    };

    /**
     * Returns the customizer for repeated faults of one kind. For a crash, members are set up as in
     * any other measurement. For a disk stall they get only the disk's health limit, after which a
     * leader transfers its leadership. Other limits stay off: on a busy machine all members have
     * late duty cycles, and would delay their elections.
     */
    static RigCustomizer forFault(final Fault fault) {
        return new RigCustomizer() {
            @Override
            public boolean hasFaults() {
                return !fault.endsProcess();
            }

            @Override
            public HealthLimits health(final HealthLimits usual) {
                return fault != Fault.DISK_STALL ? HealthLimits.off()
                        : new HealthLimits(usual.diskNs(), 0, 0, usual.delayNs(), usual.quietNs(),
                                usual.standAfter());
            }
        };
    }

    /** Returns the settings of {@code wanted}, with the ids, members and seed of {@code own}. */
    static RaftConfig withSettingsOf(final RaftConfig wanted, final RaftConfig own) {
        return RaftConfig.of(own.clusterId(), own.self(), own.configuration(), wanted.heartbeatNs(),
                wanted.electionTimeoutNsMin(), wanted.electionTimeoutNsMax(), own.seed())
                .withPromise(wanted.promiseNs())
                .withLimits(wanted.windowMessages(), wanted.windowBytes(), wanted.maxUncommitted())
                .withLeading(wanted.leasePercent(), wanted.preferenceHoldNs())
                .with(wanted.detection());
    }

    /**
     * Whether faults that a member survives can be injected. That wraps its storage, transport and
     * clocks, and costs a few reads in each duty cycle.
     */
    default boolean hasFaults() {
        return false;
    }

    /** The state machine for one run of a member. */
    default StateMachine machine(final int member, final StateMachine usual) {
        return usual;
    }

    /** The configuration of a member's Raft core. */
    default RaftConfig config(final RaftConfig usual) {
        return usual;
    }

    /** The limits of requests and replies; replies are empty unless this is overridden. */
    default IngressConfig ingress(final IngressConfig usual) {
        return usual;
    }

    /** Returns a member's health limits, given the default ones; off unless overridden. */
    default HealthLimits health(final HealthLimits usual) {
        return HealthLimits.off();
    }

    /** The interval of the disk probe; 0 for none. */
    default long probeNs(final long usual) {
        return usual;
    }

    /** Whether to keep the whole log, because members restart without snapshots. */
    default boolean keepsLog() {
        return false;
    }
}
