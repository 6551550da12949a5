package io.quorate.internal.sim.faults;

import io.quorate.internal.raft.ClusterFounding.Answer;
import io.quorate.internal.sim.checks.CommittedLogChecker;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.sim.Fault;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What happens while members are empty. An operator founds the cluster by command when they wait
 * for that, when listed members are missing, or when it takes too long. Where a standalone member
 * is grown, it pauses or stops while a majority of the members that the others list is still empty.
 */
public final class BootstrapFaults extends OptionalFaultInjector {
    /** After so many election timeouts the operator founds the cluster though nobody is away. */
    private static final int TIMEOUTS_MAX = 8;
    private static final int OLD_MEMBER = 1;

    private final CommittedLogChecker commitment;
    private final SeededRandom operator;
    private final long timeoutNs;

    public BootstrapFaults(final SimulationContext sim, final CommittedLogChecker commitment) {
        super(sim, Fault.EMPTY_BESIDE_OLD);
        this.commitment = commitment;
        operator = sim.faults.random(Fault.LATE_FOUNDER).fork();
        timeoutNs = sim.cluster.electionNsMax();
    }

    public void begin() {
        if (sim.growsStandalone()) {
            planSilence();
        }
        if (!sim.growsStandalone() || sim.has(Fault.ORDERED_FOUNDING)) {
            planOrder();
        }
    }

    private boolean isFounded() {
        return commitment.lastIndex() > 0;
    }

    // ---- the operator's command -----------------------------------------------------------------

    private void planOrder() {
        sim.time.after(operator.between(timeoutNs, 2 * timeoutNs), this::order);
    }

    /** Founds the cluster as an operator would, unless that has happened. */
    private void order() {
        if (isFounded()) {
            return;
        }
        final List<SimulatedNode> voters = sim.nodes.stream()
                .filter(node -> node.isUp() && sim.founders.member(node.id()) != null).toList();
        final boolean isLate = sim.time.nowNs() > TIMEOUTS_MAX * timeoutNs;
        final boolean isAnyAway = sim.nodes.stream().anyMatch(SimulatedNode::isAway);
        if (!voters.isEmpty() && (isLate || isAnyAway || sim.has(Fault.ORDERED_FOUNDING))) {
            final SimulatedNode asked = voters.get(operator.below(voters.size()));
            final Set<Integer> without = asked.raft().founding().answers().entrySet().stream()
                    .filter(other -> sim.node(other.getKey()).isAway()
                            || isLate && other.getValue() == Answer.SILENT)
                    .map(Map.Entry::getKey).collect(Collectors.toSet());
            sim.announce(asked.id(), "is told to found the cluster", 0);
            var _ = asked.agent().found(without);    // a refusal is followed by the next order
            asked.wakeSoon();
        }
        planOrder();
    }

    // ---- the old member -------------------------------------------------------------------------

    private void planSilence() {
        sim.time.after(random.exponential(timeoutNs), this::silence);
    }

    private void silence() {
        final long empty = sim.nodes.stream()
                .filter(node -> node.stored().log.lastIndex() == 0).count();
        if (sim.isHealed || empty <= sim.nodes.size() / 2) {
            return;
        }
        final SimulatedNode old = sim.node(OLD_MEMBER);
        if (!isFounded() || !old.isUp() || old.isPaused()) {
            planSilence();
            return;
        }
        final long durationNs = random.between(timeoutNs, 6 * timeoutNs);
        struck(old);
        if (random.chance(0.6)) {
            old.stand(durationNs, false);
        } else {
            old.stop();
            sim.time.after(durationNs, old::startIfDown);
        }
        sim.time.after(durationNs + random.exponential(8 * timeoutNs), this::silence);
    }
}
