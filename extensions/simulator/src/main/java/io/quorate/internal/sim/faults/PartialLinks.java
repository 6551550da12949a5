package io.quorate.internal.sim.faults;

import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.sim.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * Links that work in part: some drop only long messages, and some members reach each other only
 * through a third one. The star is the partition of the Omni-Paxos paper (Ng, Haridi and Carbone,
 * EuroSys 2023): its "quorum loss", with three members its "chain", and its "constrained election"
 * if the hub lacks entries. Each method that begins a fault returns what ends it.
 */
public final class PartialLinks {
    private static final int TIMEOUTS_MAX = 20;          // that a fault lasts, and between two

    private final SimulationContext sim;
    private final SeededRandom ofLong;
    private final SeededRandom ofShapes;

    public PartialLinks(final SimulationContext sim) {
        this.sim = sim;
        ofLong = sim.faults.random(Fault.LONG_MESSAGES_LOST);
        ofShapes = sim.faults.random(Fault.PARTIAL_PARTITION);
    }

    /** Lets these faults strike beside the others. */
    public void begin() {
        final long meanNs = TIMEOUTS_MAX * sim.cluster.electionNsMax();
        if (sim.has(Fault.LONG_MESSAGES_LOST)) {
            sim.repeat(ofLong, meanNs, () -> endLater(ofLong,
                    loseLongMessages(sim.leader() != null ? sim.leader() : sim.anyNode(ofLong))));
        }
        if (sim.has(Fault.PARTIAL_PARTITION)) {
            sim.repeat(ofShapes, meanNs, () -> endLater(ofShapes, star(anyHub())));
        }
    }

    private void endLater(final SeededRandom random, final Runnable end) {
        final long timeoutNs = sim.cluster.electionNsMax();
        sim.time.after(random.logUniform(timeoutNs, TIMEOUTS_MAX * timeoutNs), () -> {
            if (!sim.isHealed) {
                end.run();
            }
        });
    }

    public SimulatedNode anyHub() {
        return sim.anyNode(ofShapes);
    }

    /** Drops the entries that a member sends. */
    public Runnable loseLongMessages(final SimulatedNode sender) {
        sim.struck(Fault.LONG_MESSAGES_LOST, sender);
        sim.announce(sender.id(), "loses its long messages", 0);
        sim.network.loseLong(sender.id(), true);
        return () -> sim.network.loseLong(sender.id(), false);
    }

    /** Leaves only the links of the hub. */
    public Runnable star(final SimulatedNode hub) {
        sim.struck(Fault.PARTIAL_PARTITION, hub);
        sim.announce(hub.id(), "is the only node that the others can reach", 0);
        return cut((one, other) -> one != hub && other != hub);
    }

    /** Leaves the links within a majority, and a random half of the others. */
    public Runnable anyShapeAround(final List<SimulatedNode> majority) {
        sim.announce(0, "links fail outside a majority of", majority.size());
        return cut((one, other) -> !(majority.contains(one) && majority.contains(other))
                && ofShapes.chance(0.5));
    }

    private Runnable cut(final BiPredicate<SimulatedNode, SimulatedNode> isCut) {
        final List<Runnable> mends = new ArrayList<>();
        for (final SimulatedNode one : sim.nodes) {
            for (final SimulatedNode other : sim.nodes) {
                if (one.id() < other.id() && isCut.test(one, other)) {
                    sim.network.cut(one.id(), other.id());
                    sim.network.cut(other.id(), one.id());
                    mends.add(() -> sim.network.mend(one.id(), other.id()));
                    mends.add(() -> sim.network.mend(other.id(), one.id()));
                }
            }
        }
        return () -> mends.forEach(Runnable::run);
    }
}
