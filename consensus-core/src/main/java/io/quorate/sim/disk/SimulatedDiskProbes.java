package io.quorate.sim.disk;

import io.quorate.port.DiskProbe;
import io.quorate.sim.cluster.SimulatedNode;
import io.quorate.sim.cluster.SimulationContext;
import io.quorate.sim.settings.RunParameters;
import io.quorate.sim.settings.SeededRandom;

/**
 * What asks the nodes' disks, if a run has it: a sync that takes its time and stalls as any other,
 * with chance of its own, so that a run without it is as it was.
 */
public final class SimulatedDiskProbes {
    private final SimulationContext sim;
    private final SeededRandom random;
    private final long intervalNs;

    /** Probes that ask so long after each answer; 0 for none. */
    public SimulatedDiskProbes(final SimulationContext sim, final SeededRandom random,
            final long intervalNs) {
        this.sim = sim;
        this.random = random;
        this.intervalNs = intervalNs;
    }

    /**
     * Draws how often members probe their disks: never in most runs, often or rarely in the others.
     */
    public static SimulatedDiskProbes draw(final SimulationContext sim, final SeededRandom random) {
        final RunParameters.Cluster cluster = sim.cluster;
        return new SimulatedDiskProbes(sim, random, random.chance(0.75) ? 0
                : random.logUniform(cluster.heartbeatNs(), 10 * cluster.electionNsMax()));
    }

    /** Creates the probe of a node that starts. */
    public DiskProbe of(final SimulatedNode node) {
        return intervalNs == 0 ? DiskProbe.NONE : new Asking(node);
    }

    private final class Asking implements DiskProbe {
        private final SimulatedNode node;
        private final int life;
        private boolean isWaiting;
        private long sinceNs;

        Asking(final SimulatedNode node) {
            this.node = node;
            life = node.lives();
            sim.time.after(intervalNs, this::ask);
        }

        private void ask() {
            if (node.isUp() && node.lives() == life) {
                isWaiting = true;
                sinceNs = sim.time.nowNs();
                node.disk().afterSync(random, this::onAnswer);
            }
        }

        private void onAnswer() {
            isWaiting = false;
            sim.time.after(intervalNs, this::ask);
        }

        @Override
        public long intervalNs() {
            return intervalNs;
        }

        @Override
        public long waitedNs() {
            return isWaiting ? sim.time.nowNs() - sinceNs : 0;
        }

        @Override
        public void close() {
            // its node has ended, and it asks no more
        }
    }
}
