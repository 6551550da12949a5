package io.quorate.internal.sim.liveness;

import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.internal.sim.faults.PartialLinks;
import io.quorate.raft.Role;
import io.quorate.sim.Fault;

/**
 * Checks that a healed cluster commits while links fail in part and are not mended, and that a
 * member which reaches no majority deposes nobody.
 */
final class PartialLinksChecker {
    /** Longer than a leader waits before it hands over to a preferred member. */
    private static final long WATCH_NS = 25_000_000_000L;
    private static final int PLAIN_MAJORITY_MAX = 3;     // members, of which any two are one

    private final SimulationContext sim;
    private final LivenessChecker liveness;
    private final PartialLinks links;

    PartialLinksChecker(final SimulationContext sim, final LivenessChecker liveness) {
        this.sim = sim;
        this.liveness = liveness;
        links = new PartialLinks(sim);
    }

    void run() {
        if (sim.nodes.size() < PLAIN_MAJORITY_MAX) {
            return;
        }
        if (sim.has(Fault.LONG_MESSAGES_LOST)) {
            commitsBefore(links.loseLongMessages(liveness.awaitLeader(sim.nodes)));
        }
        if (sim.has(Fault.PARTIAL_PARTITION)) {
            commitsBefore(links.anyShapeAround(liveness.someMajority()));
            final SimulatedNode hub = links.anyHub();
            final Runnable mend = links.star(hub);
            liveness.awaitCommit(sim.nodes);
            if (sim.nodes.size() > PLAIN_MAJORITY_MAX) {
                requireNoCandidateBut(hub);
            }
            commitsBefore(mend);
        }
    }

    private void commitsBefore(final Runnable mend) {
        liveness.awaitCommit(sim.nodes);
        mend.run();
        liveness.goesOn(sim.nodes);
    }

    private void requireNoCandidateBut(final SimulatedNode hub) {
        sim.time.runFor(2 * sim.cluster.electionNsMax());    // what they knew before is outdated
        final long endNs = sim.time.nowNs() + WATCH_NS;
        while (sim.time.next(endNs)) {
            for (final SimulatedNode node : sim.nodes) {
                if (node != hub && node.role() == Role.CANDIDATE) {
                    throw new RuleViolation("no needless term: node {} begins term {}, although it"
                            + " reaches only node {}", node.id(), node.raft().term(), hub.id());
                }
            }
        }
    }
}
