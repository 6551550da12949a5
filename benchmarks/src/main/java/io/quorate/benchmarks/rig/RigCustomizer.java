package io.quorate.benchmarks.rig;

import io.quorate.benchmarks.cluster.Fault;
import io.quorate.benchmarks.cluster.FaultStrength;
import io.quorate.node.Clocks;
import io.quorate.node.FileProbe;
import io.quorate.node.HealthLimits;
import io.quorate.node.IngressConfig;
import io.quorate.port.StateMachine;
import io.quorate.port.Storage;
import io.quorate.port.Transport;
import io.quorate.raft.RaftConfig;
import java.util.concurrent.TimeUnit;

/** Replaces or wraps parts of a rig's members: state machine, transport, storage, clocks. */
public interface RigCustomizer {
    /** Replaces nothing, as for most measurements. */
    RigCustomizer BARE = new RigCustomizer() {
    };

    /** The state machine for one run of a member. */
    default StateMachine machine(final int member, final StateMachine usual) {
        return usual;
    }

    /** The transport for one run of a member. */
    default Transport transport(final int member, final Transport bare) {
        return bare;
    }

    /** The storage for one run of a member. */
    default Storage storage(final int member, final Storage bare) {
        return bare;
    }

    /** The clocks of a member. */
    default Clocks clocks(final int member) {
        return Clocks.system();
    }

    /** By how much the member's monotonic clock is ahead of {@code System.nanoTime}. */
    default long aheadNs(final int member) {
        return 0;
    }

    /** Whether the member may run its next duty cycle; called by its thread. */
    default boolean mayWork(final int member) {
        return true;
    }

    /** Injects a fault that a member survives. */
    default void inject(final int member, final Fault fault, final FaultStrength by) {
        throw fault.impossibleIn("a rig without RigFaultInjector");
    }

    /** Ends an injected fault that the member survived. */
    default void mend(final int member, final Fault fault) {
        // none was injected
    }

    /** Whether a fault has paused the member. */
    default boolean isPaused(final int member) {
        return false;
    }

    /** The limits of requests that a member accepts. */
    default IngressConfig ingress(final IngressConfig usual) {
        return usual;
    }

    /** The limits beyond which a member counts as unhealthy; off unless overridden. */
    default HealthLimits health() {
        return HealthLimits.off();
    }

    /** The interval of the disk probe; 0 for none. */
    default long probeNs() {
        return health().diskNs() == 0 ? 0 : TimeUnit.SECONDS.toNanos(1);
    }

    /** The probe of a member's disk. */
    default FileProbe.Question disk(final int member, final FileProbe.Question bare) {
        return bare;
    }

    /** The configuration of a member's Raft core. */
    default RaftConfig config(final RaftConfig usual) {
        return usual;
    }

    /** The longest reply of a state machine, in bytes. */
    default int maxReplyLength() {
        return 0;
    }

    /** Whether the log must not be purged, as a restarted member needs all of it. */
    default boolean keepsLog() {
        return false;
    }
}
