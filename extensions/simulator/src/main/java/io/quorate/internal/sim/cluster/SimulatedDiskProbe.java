package io.quorate.internal.sim.cluster;

import io.quorate.internal.sim.events.EventQueue;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.port.DiskProbe;
import java.util.function.Function;

/** Asks the disk of one process for a sync again and again. It stalls as any other sync does. */
public final class SimulatedDiskProbe implements DiskProbe {
    private final EventQueue time;
    private final SimulatedNode node;
    private final SeededRandom random;
    private final long intervalNs;
    private final int processId;
    private boolean isWaiting;
    private long sinceNs;

    private SimulatedDiskProbe(final SimulatedNode node, final SeededRandom random,
            final long intervalNs) {
        this.node = node;
        this.random = random;
        this.intervalNs = intervalNs;
        time = node.sim().time;
        processId = node.processId();
        time.after(intervalNs, this::ask);
    }

    /**
     * Returns a factory of disk probes with this interval; 0 turns them off. They have their own
     * generator, so they do not change the disks' random timing.
     */
    public static Function<SimulatedNode, DiskProbe> every(final long intervalNs,
            final SeededRandom random) {
        return node -> intervalNs == 0 ? NONE : new SimulatedDiskProbe(node, random, intervalNs);
    }

    private void ask() {
        if (node.isUp() && node.processId() == processId) {
            isWaiting = true;
            sinceNs = time.nowNs();
            node.disk().afterSync(random, this::onAnswer);
        }
    }

    private void onAnswer() {
        isWaiting = false;
        time.after(intervalNs, this::ask);
    }

    @Override
    public long intervalNs() {
        return intervalNs;
    }

    @Override
    public long waitedNs() {
        return isWaiting ? time.nowNs() - sinceNs : 0;
    }

    @Override
    public void close() {
        // its node has ended, and it asks no more
    }
}
