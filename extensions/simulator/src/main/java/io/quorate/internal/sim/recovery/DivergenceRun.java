package io.quorate.internal.sim.recovery;

import static io.quorate.node.ClusterHealth.RED;

import io.quorate.internal.node.parts.NodeDescription;
import io.quorate.internal.raft.ExecutionComparison.Difference;
import io.quorate.internal.sim.checks.InvariantChecker;
import io.quorate.internal.sim.cluster.SimulatedClientGroup;
import io.quorate.internal.sim.cluster.SimulatedNode;
import io.quorate.internal.sim.cluster.SimulationContext;
import io.quorate.internal.sim.events.RuleViolation;
import io.quorate.internal.sim.settings.RunParameters;
import io.quorate.internal.sim.settings.SeededRandom;
import io.quorate.node.Answer;
import io.quorate.node.ClusterHealth;
import io.quorate.node.Outcome;
import io.quorate.node.ReadLevel;
import io.quorate.node.SnapshotPolicy;
import io.quorate.port.StateMachine;
import io.quorate.sim.Fault;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A cluster of counters, one of which miscounts. A majority must silence that member and
 * no other, also across its restarts, and go on with its vote. Two voters must serve on, and show
 * red.
 */
public final class DivergenceRun implements SimulatedClientGroup, SimulationContext.ProcessSetup {
    private static final long PATIENCE_NS = 20 * RunParameters.SECONDS;
    private static final DirectBuffer QUERY = new UnsafeBuffer(new byte[Long.BYTES]);

    private final SimulationContext sim;
    private final SeededRandom random;
    private final int victimId;
    private final SimulatedNode victim;
    private Difference stored;                           // in the victim's directory
    private boolean isToDiverge;
    private long number;
    private long silencedNumber = Long.MAX_VALUE;        // later requests came after the verdict
    private long committed;

    /** Creates the cluster, which has no faults of its own. */
    public DivergenceRun(final SimulationContext sim, final InvariantChecker checks,
            final SeededRandom random) {
        this.sim = sim;
        this.random = random;
        checks.allowLostWrites();                        // the other checkers expect equal replies
        checks.allowDivergence();
        sim.processSetup = this;
        sim.clients.add(this);
        sim.machines = Counter::new;
        victimId = 1 + random.below(sim.cluster.nodes());
        sim.startCalm(random);
        victim = sim.node(victimId);
    }

    /** Runs it, and throws if the members react wrongly. */
    public void run() {
        keepAsking();
        await("a first comparison", () -> sim.nodes.stream()
                .allMatch(node -> node.raft().comparison().agreedIndex() > 0));
        isToDiverge = true;
        sim.struck(Fault.DIVERGENT_MEMBER, victim);
        if (sim.nodes.size() == 2) {
            await("both voters to show red", () -> sim.nodes.stream().allMatch(node ->
                    node.raft().leaderId() != 0 && ClusterHealth.of(node.raft()) == RED));
            requireCommits();
        } else {
            await("the member that differs to stop", victim.raft().comparison()::isSilenced);
            silencedNumber = number;
            requireCommitsWithItsVote();
        }
        if (sim.nodes.stream().anyMatch(node -> node.isUp()
                && node.raft().comparison().isSilenced() && !isVictim(node))) {
            throw new RuleViolation("I16 comparison: a member of the majority has stopped");
        }
    }

    private boolean isVictim(final SimulatedNode node) {
        return node.id() == victimId && sim.nodes.size() > 2;
    }

    /** Stops so many followers that each commit needs the victim. */
    private void requireCommitsWithItsVote() {
        requireCommits();
        if (sim.cluster.canRestart()) {
            victim.restart();
        }
        sim.time.runFor(sim.cluster.electionNsMax());
        await("a leader", () -> sim.leader() != null && victim.isUp() && !victim.isLeader());
        final SimulatedNode leader = sim.leader();
        final List<SimulatedNode> others = sim.nodes.stream()
                .filter(node -> node.id() != leader.id() && !isVictim(node))
                .limit((sim.nodes.size() - 1) / 2).toList();
        others.forEach(SimulatedNode::stayAway);
        requireCommits();
        if (sim.nodes.size() == 3 && sim.cluster.canRestart() && leader.isLeader()) {
            leader.stayAway();                           // only the victim has the newest entries
            others.getFirst().comeBack();
        }
        requireCommits();
    }

    private void requireCommits() {
        final long before = committed;
        await("further commits", () -> committed > before + 10);
    }

    private void keepAsking() {
        final SimulatedNode node = sim.anyNode(random);
        if (node.isUp()) {
            var _ = random.chance(0.5) ? node.submitter(this).submit(++number, QUERY, 0, Long.BYTES)
                    : node.submitter(this).read(random.chance(0.5) ? ReadLevel.LOCAL
                            : ReadLevel.LINEARIZABLE, ++number, QUERY, 0, Long.BYTES);
            node.wakeSoon();
        }
        sim.time.after(random.exponential(RunParameters.SECONDS / 20), this::keepAsking);
    }

    @Override
    public void onAnswer(final SimulatedNode node, final Answer answer) {
        committed += answer.outcome() == Outcome.COMMITTED ? 1 : 0;
        if (answer.outcome().isDone() && answer.correlationId() > silencedNumber
                && answer.reply().getLong(0) % 2 != 0) {
            throw new RuleViolation("I16 comparison: node {} answers from the state of a member"
                    + " that has diverged", node.id());
        }
    }

    private void await(final String what, final BooleanSupplier isThere) {
        final long deadlineNs = sim.time.nowNs() + PATIENCE_NS + 100 * sim.cluster.electionNsMax();
        while (!isThere.getAsBoolean()) {
            if (!sim.time.next(deadlineNs)) {
                throw new RuleViolation("I16 comparison: timed out waiting for {}: {}", what,
                        sim.describe());
            }
        }
    }

    @Override
    public void configure(final SimulatedNode node, final NodeDescription parts) {
        parts.snapshots = SnapshotPolicy.OFF;            // or it could miss the leader's entries
        if (node.id() == victimId) {
            parts.divergence = stored;
            parts.onDiverged = where -> stored = where;
        }
    }

    /** Counts in steps of two, so an odd reply comes from the victim. */
    private final class Counter implements StateMachine {
        private final SimulatedNode node;
        private long count;

        Counter(final SimulatedNode node) {
            this.node = node;
        }

        @Override
        public int apply(final long index, final DirectBuffer command, final int offset,
                final int length, final MutableDirectBuffer reply) {
            count = count + 2 | (isToDiverge && node.id() == victimId ? 1 : 0);
            return query(command, offset, length, reply);
        }

        @Override
        public int query(final DirectBuffer query, final int offset, final int length,
                final MutableDirectBuffer reply) {
            reply.putLong(0, count);
            return Long.BYTES;
        }
    }
}
