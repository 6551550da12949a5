package io.quorate.node.engine;

import io.quorate.linux.BareMetalDetector;
import io.quorate.node.NodeConfig;
import io.quorate.raft.RaftConfig;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Turns leases off where no clock can measure them. A hypervisor that pauses, saves or migrates a
 * machine may stop its monotonic clock and its wall clock together. A leader there would go on
 * trusting a lease that has expired, and answer reads with old values.
 */
final class LeaseClockGuard {
    private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();     // once for all shards

    private LeaseClockGuard() {
    }

    /** The settings of the Raft core on this host. */
    static RaftConfig raftOf(final NodeConfig config) {
        return raftOf(config, Path.of("/"));
    }

    /**
     * Returns the Raft settings, with leases turned off unless the clock is trusted or the host is
     * bare metal. A member without leases asks for no lease promise, but still gives and keeps
     * promises to others.
     */
    static RaftConfig raftOf(final NodeConfig config, final Path root) {
        if (config.timing().promiseNs() == 0 || config.timing().leading().isClockTrusted()
                || BareMetalDetector.isProven(root)) {
            return config.raft();
        }
        if (!HAS_WARNED.getAndSet(true)) {
            System.getLogger("io.quorate.node").log(Level.WARNING, "member " + config.memberId()
                    + " holds no lease and answers LEASE reads as LINEARIZABLE: its host may be a"
                    + " virtual machine, whose clocks stand still while it is paused or migrated;"
                    + " set lease.trust-clock = true if that never happens, or promise = 0");
        }
        return config.raft().withPromise(0);
    }
}
